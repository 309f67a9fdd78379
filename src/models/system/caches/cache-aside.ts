/** Cache-aside: after a miss, the service fetches the value and stores it in its caches. */
import { isCut } from '../../kernel/network-state.ts';
import type { Update } from './cache.ts';
import { fetchId } from './cache.ts';
import { onUpdate } from './caching.ts';
import type { Context } from '../context.ts';
import { replicaId } from '../context.ts';
import { chooseReplica } from '../requests/replicas.ts';
import type { Job, Progress, Replica } from '../state.ts';
import { keyOf } from './zipf.ts';

/** The links to the caches that were looked up in the steps before `before`. */
function lookups({ state }: Context, { node }: Job, before: number): readonly number[] {
  const { steps } = state.config.nodes[node]!;
  const links: number[] = [];
  for (let at = 0; at < before; at += 1) {
    const { when, choices } = steps[at]!;
    if (when !== 'lookup') continue;
    for (const options of choices) for (const { link } of options) links.push(link);
  }
  return links;
}

/** The replica that left the fetch to this job, because requests may be waiting there, or else the one it would call. */
function recipientOf(context: Context, job: Job, link: number, key: number): Replica | undefined {
  const { cache, replicas } = context.state.nodes[context.state.config.links[link]!.to]!;
  const { fetches } = cache!;
  const lender = fetches.size > 0 ? replicas.find(({ at }) => fetches.get(fetchId(at, key))?.by === job.id) : undefined;
  return lender ?? replicas[chooseReplica(context, link, job.replica, job.rank, false)];
}

/** An update takes no time and is not retried, but whatever would stop a lookup also stops it. */
function sendUpdate(context: Context, job: Job, link: number, kind: Update['kind']): void {
  const { state, world } = context;
  const { id, to, loss } = state.config.links[link]!;
  const { keys, skew } = state.config.nodes[to]!;
  const key = keyOf(job.rank, keys, skew);
  const replica = recipientOf(context, job, link, key);
  if (!replica?.up || state.links[link]!.circuit.openUntilUs !== null) return;
  if (isCut(state.network, replicaId(state, job.node, job.replica), replica.id)) return;
  if (loss > 0 && world.random(`updates ${id}`).chance(loss)) return;
  onUpdate(context, to, { kind, replica: replica.at, key });
}

/**
 * Called after each step. The last step that could return the value fills the caches that missed. A write invalidates
 * them.
 */
export function settleCaches(context: Context, job: Job, { step, status, hit, writes }: Progress): void {
  const { steps } = context.state.config.nodes[job.node]!;
  const { when } = steps[step]!;
  if (when === 'always') return;
  if (hit) {
    // A hit in a later cache backfills the earlier ones.
    if (when === 'lookup') for (const link of lookups(context, job, step)) sendUpdate(context, job, link, 'fill');
    return;
  }
  const next = steps[step + 1]?.when ?? 'always';
  if (next !== 'always' && status === 200) return;
  const kind = writes ? 'invalidate' : status === 200 ? 'fill' : 'abandon';
  for (const link of lookups(context, job, step + 1)) sendUpdate(context, job, link, kind);
}
