/** All metrics of a running system. Times are in ms, shares are 0–1, and null means that there is no data. */
import { latencyOf, overdueAges, sampleWindow } from './overdue.ts';
import { partLoad } from './rates.ts';
import type { SystemState } from '../state.ts';
import { expectedWait, meanWait } from './waits.ts';
import { TimeWindow } from './window.ts';

export { systemReadouts } from './headline.ts';
export { linkReadouts, tracesOf } from './rates.ts';
export type { LinkReadouts } from './rates.ts';
export { partFor } from '../actions/targets.ts';

/** The expensive values are lazy getters, so read them before the run advances. */
export function partReadouts(state: SystemState, at: number, nowUs: number, recent = new TimeWindow(state, nowUs)) {
  const latency = (quantile: number): number | null => {
    const ages = overdueAges(recent, at);
    return latencyOf(sampleWindow(recent, [at], ages.length), [at], ages, quantile);
  };
  return {
    ...partLoad(state, at, nowUs),
    /** Latency from arrival to response, including queueing. An overdue request counts with its current age. */
    get p50() {
      return latency(0.5);
    },
    get p99() {
      return latency(0.99);
    },
    /** Over the last 10 s. */
    get meanWait() {
      return meanWait(recent.long, at);
    },
    /** The wait that queueing theory predicts at this load, or null if the queue is unstable or no formula applies. */
    get expectedWait() {
      const wait = expectedWait(recent.long, at);
      return wait === Infinity ? null : wait;
    },
  };
}

export type PartReadouts = Readonly<ReturnType<typeof partReadouts>>;
