/** Recognises a system in which each read of one cached key can be followed. */
import { mostAccesses } from '../../models/system/measures/key-history.ts';
import type { SystemState } from '../../models/system/state.ts';

/** The indexes of its parts. Only cache-aside has an `app`: a read-through cache calls the `source` itself. */
export function oneKeyParts({ config: { nodes, links }, monitor, outcomes }: SystemState) {
  const isPlain =
    monitor.key !== undefined &&
    outcomes.asked <= mostAccesses &&
    links.every(
      ({ kind, retries, fanOut, hedgeUs = Infinity }) => !kind && !retries && fanOut === 1 && hedgeUs === Infinity,
    ) &&
    nodes.every(({ kind, rate, users, replicas, keys, coalesce, stale }) =>
      kind === 'clients'
        ? rate + users === 0
        : replicas === 1 && !coalesce && !stale && (kind !== 'cache' || keys === 1),
    );
  if (!isPlain || links.length !== nodes.length - 1) return undefined;
  const at = (wanted: string): number => nodes.findIndex(({ kind }) => kind === wanted);
  const client = at('clients');
  const cache = at('cache');
  const service = at('service');
  const calls = (from: number, to: number): boolean => links.some((link) => link.from === from && link.to === to);
  if (nodes.length === 3 && calls(client, cache) && calls(cache, service)) return { client, cache, source: service };
  const isAside =
    nodes.length === 4 &&
    calls(client, service) &&
    nodes[service]!.steps.map(({ when }) => when).join() === 'lookup,miss';
  return isAside ? { client, cache, source: at('database'), app: service } : undefined;
}
