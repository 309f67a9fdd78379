/**
 * Finds requests that should have had a response by now. Statistics of finished requests alone look best when nothing
 * finishes, so success and latency include these too.
 */
import { withOverdue } from '../../kernel/quantile.ts';
import { memoized } from '../../kernel/memoized.ts';
import type { Spread, SystemConfig } from '../config.ts';
import { callOrder, demandOf, linksOf } from './demand.ts';
import type { Histogram } from './latencies.ts';
import { quantileOf, record } from './latencies.ts';
import { cutShare, isFrozen } from '../requests/reach.ts';
import type { SystemState } from '../state.ts';
import type { TimeWindow } from './window.ts';
import { sumOf } from './window.ts';

const leastUs = 1_000_000;
/** The multiple of the mean that covers more than 99% of service times. */
const tails: Readonly<Record<Spread, number>> = { fixed: 2, exponential: 5, lognormal: 20 };

/** For each part, a generous response time when nothing is wrong, µs. A system that is slow by design is not overdue. */
const allowancesOf = memoized((config: SystemConfig): readonly number[] => {
  const times = config.nodes.map(() => 0);
  const callUs = ({ link }: { readonly link: number }): number => {
    const { latencyUs, jitterUs, to } = config.links[link]!;
    return 2 * (latencyUs + jitterUs) + times[to]!;
  };
  for (const at of [...callOrder(config)].reverse()) {
    const { kind, steps, spread, timeUs, slowShare, slowTimeUs } = config.nodes[at]!;
    if (kind !== 'clients') times[at] = tails[spread] * Math.max(timeUs, slowShare > 0 ? slowTimeUs : 0);
    if (kind !== 'queue') times[at]! += sumOf(steps, ({ choices }) => Math.max(...choices.flat().map(callUs)));
  }
  return times;
});

/** Whether a part, or something that it waits for, is frozen or behind a cut. */
function canHang(state: SystemState, at: number): boolean {
  const { nodes, links } = state.config;
  const parts = new Set([at]);
  for (const part of parts) {
    const used = nodes[part]!.kind === 'queue' ? [] : linksOf(nodes[part]!);
    if (state.nodes[part]!.replicas.some(isFrozen) || used.some((link) => cutShare(state, link) === 1)) return true;
    for (const link of used) parts.add(links[link]!.to);
  }
  return false;
}

/** The age at which a request to a part is overdue, µs. A long queue that keeps moving raises it. */
export function overdueAfterUs(recent: TimeWindow, at: number): number {
  const observedUs = Math.max(leastUs, 2 * recent.slowestUs(at));
  const allowedUs = allowancesOf(recent.state.config)[at]!;
  // Slow work does not explain the wait when no work is being done.
  return allowedUs <= observedUs || canHang(recent.state, at) ? observedUs : allowedUs;
}

/** The ages in µs of the overdue requests at a group of clients or any other part. */
export function overdueAges(recent: TimeWindow, at: number): readonly number[] {
  const { state, nowUs } = recent;
  const dueUs = nowUs - overdueAfterUs(recent, at);
  const ages: number[] = [];
  // Both collections are ordered by age, so a healthy system checks only one entry.
  if (state.config.nodes[at]!.kind === 'clients')
    for (const id of state.monitor.open) {
      const { node, arrivedUs } = state.jobs.get(id)!;
      if (arrivedUs >= dueUs) break;
      if (node === at) ages.push(nowUs - arrivedUs);
    }
  else
    for (const { id, link, replica, sentUs } of state.calls.values()) {
      if (sentUs >= dueUs) break;
      if (state.config.links[link]!.to !== at) continue;
      if (state.jobs.get(id)?.early === false || isFrozen(state.nodes[at]!.replicas[replica]!))
        ages.push(nowUs - sentUs);
    }
  return ages;
}

/** With fewer requests than this, a single one changes a ratio too much. */
const fewest = 20;

/** The last 2 s, or the last 10 s if traffic is sparse. Traffic that is stuck or has stopped is not sparse. */
export function sampleWindow(recent: TimeWindow, parts: readonly number[], overdue: number): TimeWindow {
  const { state } = recent;
  const seen = sumOf(parts, (at) => Math.max(recent.part(at, 'timed'), recent.meter(at, 'arrived')));
  if (seen >= fewest || overdue > 0) return recent;
  const isSwitchedOff = parts.every((at) => {
    const { rate, users } = state.config.nodes[at]!;
    const { arrivals, surge } = state.nodes[at]!;
    return arrivals > 1 && (rate + users) * surge === 0;
  });
  // Two seconds without traffic is starvation rather than sparseness if the configuration implies many requests.
  const expected = seen > 0 ? [] : demandOf(recent.long).parts;
  const isStarved = 2 * sumOf(parts, (at) => expected[at] ?? 0) >= fewest;
  return isSwitchedOff || isStarved ? recent : recent.long;
}

/** A quantile of the response times in a window and the ages of overdue requests, ms; null if there are neither. */
export function timeTaken(
  window: TimeWindow,
  parts: readonly number[],
  ages: readonly number[],
  quantile: number,
): number | null {
  const waiting: Histogram = new Map();
  for (const age of ages) record(waiting, age);
  const finished = parts.flatMap((at) => window.latencies(at));
  const us = withOverdue((histograms) => quantileOf(quantile, histograms), finished, ages.length > 0 ? [waiting] : []);
  return us === null ? null : us / 1000;
}

/** The same, but null if no request has succeeded, because errors that come fast would pass for a fast system. */
export const latencyOf: typeof timeTaken = (window, parts, ages, quantile) =>
  parts.some((at) => window.part(at, 'succeeded') > 0) ? timeTaken(window, parts, ages, quantile) : null;
