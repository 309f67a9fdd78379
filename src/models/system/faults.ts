/** What the shared faults do to a replica. */
import { faultsOf } from '../kernel/faults.ts';
import type { ActionArguments } from '../kernel/model.ts';
import { done } from '../kernel/refusal.ts';
import { remove } from './cache.ts';
import { makeFifo } from './fifo.ts';
import { handOutTo } from './messages.ts';
import type { Context } from './context.ts';
import { count, countWorkers } from './context.ts';
import { answer, takeWaiting } from './serving.ts';
import type { Job, Node, Replica } from './state.ts';

export interface Asked extends Context {
  readonly target: string | undefined;
  readonly args: ActionArguments;
}

const jobsAt = ({ state }: Context, { node, at }: Replica): readonly Job[] =>
  [...state.jobs.values()].filter((job) => job.node === node && job.replica === at);

/** All that it had is lost, and its callers see their connections closed. A cache loses its share of the keys. */
function crash(replica: Replica, context: Context): void {
  const { state, world } = context;
  const node = state.nodes[replica.node]!;
  const lost = jobsAt(context, replica);
  count(node, world.nowUs);
  node.inside -= lost.length;
  node.waiting -= lost.filter(({ phase }) => phase === 'waiting').length;
  node.busy -= replica.busy;
  node.meter.lost += lost.length;
  Object.assign(replica, { busy: 0, frozenSinceUs: null, held: [], waiting: makeFifo() });
  for (const job of lost) state.jobs.delete(job.id);
  for (const { call, early } of lost) if (call !== null && !early) answer(context, call, 502, false);
  removeKeys(node, replica);
}

/** Empties one replica of a cache. */
export function removeKeys({ cache, replicas }: Node, replica: Replica): void {
  if (cache === null) return;
  for (let key = replica.at; key < cache.keys; key += replicas.length) remove(cache, key);
}

/** Work goes on where it was, and what came due meanwhile is due now. */
function thaw(replica: Replica, context: Context): void {
  const { state, world } = context;
  const stoodUs = world.nowUs - (replica.frozenSinceUs ?? world.nowUs);
  const { held } = replica;
  Object.assign(replica, { frozenSinceUs: null, held: [] });
  for (const job of jobsAt(context, replica)) {
    if (job.phase !== 'working') continue;
    state.jobs.set(job.id, { ...job, endsUs: job.endsUs + stoodUs });
    world.schedule(job.endsUs + stoodUs - world.nowUs, 'done', job.id);
  }
  for (const { kind, data } of held) world.schedule(0, kind, data);
  takeWaiting(context, replica.node, replica.at);
}

export const replicaFaults = faultsOf<Replica, Asked>({
  id: ({ id }) => id,
  condition: ({ up, frozenSinceUs }) => (!up ? 'down' : frozenSinceUs === null ? 'up' : 'frozen'),
  // Since when it stood still is forgotten by those who need to know it.
  mark(replica, condition, context) {
    replica.up = condition !== 'down';
    countWorkers(context, replica.node);
    if (condition === 'frozen') replica.frozenSinceUs = context.world.nowUs;
  },
  crash,
  recover: (replica, context) => handOutTo(context, replica.node),
  thaw,
  // It works more slowly; what it sends travels as fast as before.
  slow(replica, factor) {
    replica.slow = factor;
    return done;
  },
});
