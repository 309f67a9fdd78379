/**
 * Admission control: which requests a replica accepts, and in what order. Its queue is sorted by priority, then by
 * arrival.
 */
import type { LinkConfig } from '../config.ts';
import type { Context } from '../context.ts';
import type { Fifo } from '../requests/fifo.ts';
import { firstOf, lengthOf, take } from '../requests/fifo.ts';
import type { Call, Job, Replica, SystemState } from '../state.ts';
import { takeToken } from '../requests/token-bucket.ts';
import { partPolicySettings } from './settings.ts';

export const bucketSize = ({ limit = 0, burst }: LinkConfig): number => burst || Math.max(1, limit);

/** @see Envoy's `TokenBucket`: it starts full, and its size is independent of its rate. */
export function isThrottled({ state, world }: Context, link: number): boolean {
  const config = state.config.links[link]!;
  if (!config.limit) return false;
  const { buckets } = state.traffic!;
  const tokens = { left: bucketSize(config), atUs: 0, ...buckets.get(link) };
  buckets.set(link, tokens);
  if (takeToken(tokens, config.limit, world.nowUs, bucketSize(config))) return false;
  state.monitor.links[link]!.throttled += 1;
  return true;
}

export function tokensLeft({ config, traffic }: SystemState, link: number, nowUs: number): number {
  const { left = Infinity, atUs = 0 } = traffic?.buckets.get(link) ?? {};
  return Math.min(bucketSize(config.links[link]!), left + ((nowUs - atUs) * config.links[link]!.limit!) / 1_000_000);
}

const priorityOf = (call: Call | null): number => call?.headers?.priority ?? 0;

/** The index after the last waiting job with at least the priority of this one. */
function endOfClass({ jobs }: SystemState, { items, head }: Fifo, { call }: Job): number {
  let low = head;
  let high = items.length;
  if (low === high || priorityOf(jobs.get(items.at(-1)!)!.call) >= priorityOf(call)) return high;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (priorityOf(jobs.get(items[middle]!)!.call) >= priorityOf(call)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function enqueue(state: SystemState, waiting: Fifo, job: Job): void {
  waiting.items.splice(endOfClass(state, waiting, job), 0, job.id);
}

/** Takes the newest job of the highest priority. */
export function takeNewest(state: SystemState, waiting: Fifo): number | undefined {
  const first = firstOf(waiting);
  return first && waiting.items.splice(endOfClass(state, waiting, state.jobs.get(first)!) - 1, 1)[0];
}

export function removeFrom(waiting: Fifo, id: number): void {
  if (firstOf(waiting) === id) take(waiting);
  else waiting.items.splice(waiting.items.lastIndexOf(id), 1);
}

/** The job to evict from a full queue for a higher-priority call, if any. */
export function displacedBy({ jobs, config }: SystemState, { waiting, node }: Replica, call: Call): Job | undefined {
  if (lengthOf(waiting) === 0 || lengthOf(waiting) !== config.nodes[node]!.queue) return undefined;
  const last = jobs.get(waiting.items.at(-1)!)!;
  return !last.internal && priorityOf(last.call) < priorityOf(call) ? last : undefined;
}

/**
 * CoDel as servers use it: if even the shortest wait in an interval exceeded the target, the next interval drops
 * requests that have waited for more than twice the target.
 *
 * @see folly/executors/Codel.cpp
 */
export function shouldShed({ state, world: { nowUs } }: Context, replica: Replica, job: Job): boolean {
  const {
    shedTargetUs = partPolicySettings.shedTarget.fallback * 1000,
    shedIntervalUs = partPolicySettings.shedInterval.fallback * 1000,
  } = state.config.nodes[job.node]!;
  const { codels } = state.traffic!;
  const codel = codels.get(replica.id);
  const delayUs = nowUs - job.arrivedUs;
  if (codel === undefined || nowUs > codel.untilUs) {
    const isOverloaded = (codel?.minDelayUs ?? 0) > shedTargetUs;
    codels.set(replica.id, { untilUs: nowUs + shedIntervalUs, minDelayUs: delayUs, isOverloaded });
    return false;
  }
  if (delayUs < codel.minDelayUs) codels.set(replica.id, { ...codel, minDelayUs: delayUs });
  return codel.isOverloaded && delayUs > 2 * shedTargetUs && !job.internal;
}
