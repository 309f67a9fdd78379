/**
 * Message queues. A queue responds to the producer immediately, stores the message, and delivers it when a consumer has
 * a free worker. A message that is not acknowledged within `visibility` is redelivered, even if it is still being
 * processed.
 */
import { poolOf } from './failover.ts';
import { lengthOf, take } from './fifo.ts';
import type { Context } from '../context.ts';
import { isReady } from './reach.ts';
import type { Job } from '../state.ts';
import { enqueue, takeNewest } from '../traffic/admission.ts';

/** Acknowledges a message and stores it for delivery. */
export function storeMessage(context: Context, job: Job, links: readonly number[]): void {
  const { state } = context;
  const kept = context.stages.answerEarly(context, { ...job, phase: 'parked', pending: links.length }, 200);
  if (links.length === 0) {
    context.stages.finish(context, kept, 200);
    return;
  }
  state.jobs.set(job.id, kept);
  for (const link of links) {
    enqueue(state, state.links[poolOf(state.config, link)[0]!]!.ready, kept);
    handOut(context, link);
  }
}

/** The maximum number of messages in flight to a consumer: its worker count, capped by `in-flight`. */
function consumerCapacity({ state }: Context, link: number): number {
  const { to, inFlight } = state.config.links[link]!;
  const up = state.nodes[to]!.replicas.filter(isReady).length;
  const workers = up * state.config.nodes[to]!.workers;
  return inFlight > 0 ? Math.min(inFlight, workers) : workers;
}

/** Competing consumers share the first one's backlog. Any with a free worker can get the next message. */
export function handOut(context: Context, link: number): void {
  const { state, world } = context;
  const pool = poolOf(state.config, link);
  const { ready, deliveries } = state.links[pool[0]!]!;
  const { order } = state.config.nodes[state.config.links[link]!.from]!;
  const consumers = pool.map((each) => ({
    link: each,
    free: consumerCapacity(context, each) - state.links[each]!.open,
  }));
  while (lengthOf(ready) > 0) {
    const idle = consumers.filter(({ free }) => free > 0);
    if (idle.length === 0) return;
    const job = state.jobs.get((order === 'lifo' ? takeNewest(state, ready) : take(ready))!)!;
    const consumer = idle[idle.length === 1 ? 0 : world.random('consumers').integer(0, idle.length - 1)]!;
    consumer.free -= 1;
    context.stages.attempt(context, job, consumer.link, (deliveries.get(job.id) ?? 0) + 1, job.rank);
  }
}

/** Requeues a message after a failed delivery. */
export function putBack(context: Context, job: Job, link: number, deliveries: number): void {
  context.state.links[link]!.deliveries.set(job.id, deliveries);
  enqueue(context.state, context.state.links[link]!.ready, job);
  handOut(context, link);
}

/** Removes the messages that were lost when the queue crashed. */
export function forgetLost({ state }: Context, node: number): void {
  state.config.links.forEach(({ from }, link) => {
    if (from !== node) return;
    const { ready, deliveries } = state.links[link]!;
    const kept = ready.items.slice(ready.head).filter((id) => state.jobs.has(id));
    state.monitor.links[link]!.undelivered += lengthOf(ready) - kept.length;
    Object.assign(ready, { items: kept, head: 0 });
    for (const id of deliveries.keys()) if (!state.jobs.has(id)) deliveries.delete(id);
  });
}

/** Delivers waiting messages to a part whose capacity has increased. */
export function handOutTo(context: Context, node: number): void {
  const { links, nodes } = context.state.config;
  links.forEach(({ from, to }, link) => {
    if (to === node && nodes[from]!.kind === 'queue') handOut(context, link);
  });
}
