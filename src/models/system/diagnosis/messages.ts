/** Findings about harm that fails no request: queue backlogs, messages that their sender gave up on, and stale reads. */
import { backlogOf, laggingConsumer, queuesOf } from '../measures/backlog.ts';
import { linksOf } from '../measures/demand.ts';
import type { TimeWindow } from '../measures/window.ts';
import { highest } from '../measures/window.ts';
import type { SystemState } from '../state.ts';
import type { Finding } from './finding.ts';

/** The lagging queue with the largest backlog, and the link to the consumer that it is waiting for. */
export function worstBacklog({ state }: TimeWindow): { readonly at: number; readonly link: number } | undefined {
  const at = highest(queuesOf(state), (each) =>
    laggingConsumer(state, each) === undefined ? 0 : backlogOf(state, each),
  );
  return at === undefined ? undefined : { at, link: laggingConsumer(state, at)! };
}

export const backlogFinding = (at: number): Finding => ({ key: 'absorbs', parts: { name: at } });

/** Finds a database downstream of a consumer that has stopped receiving requests. */
export function starvedStore(recent: TimeWindow, link: number): Finding | undefined {
  const { config, nodes } = recent.state;
  const behind = new Set([config.links[link]!.to]);
  for (const at of behind) for (const each of linksOf(config.nodes[at]!)) behind.add(config.links[each]!.to);
  const at = [...behind]
    .slice(1)
    .find(
      (each) =>
        config.nodes[each]!.kind === 'database' &&
        nodes[each]!.meter.arrived > 0 &&
        recent.meter(each, 'arrived') === 0,
    );
  return at === undefined ? undefined : { key: 'starved', parts: { name: at } };
}

/** A database whose replicas lag, or a cache of a single key. Other caches do not track versions. */
export function staleReads({ nodes, config, monitor }: SystemState): Finding | undefined {
  const hasStaleHit = Object.values(monitor.key?.accesses ?? {}).some(({ isStale }) => isStale);
  const at = config.nodes.findIndex(
    ({ kind, keys }, each) => nodes[each]!.meter.outdated > 0 || (hasStaleHit && kind === 'cache' && keys === 1),
  );
  return at < 0 ? undefined : { key: 'stale', parts: { name: at } };
}

/** The link that has lost the most messages, in a window or else in the whole run. Lost telemetry is ignored. */
export function undelivered({ config, monitor }: SystemState, window?: TimeWindow): Finding | undefined {
  const link = highest(config.links.keys(), (each) =>
    config.links[each]!.kind === 'telemetry'
      ? 0
      : (window?.link(each, 'undelivered') ?? monitor.links[each]!.undelivered),
  );
  if (link === undefined) return undefined;
  const { from, to } = config.links[link]!;
  return { key: 'undelivered', parts: { from, name: to }, values: { count: monitor.links[link]!.undelivered } };
}
