/** Read-outs of the element with their units. The reference takes names and meanings from here, `<ds-value>` how to write them. */
import type { Measures } from '../base/text/index.ts';

export const measures = {
  /** Requests of clients, over the last 2 s; over 10 s where few end. */
  requestsPerSecond: 'per-second',
  /** Requests of clients plus their retries, over the same time. */
  offered: 'per-second',
  /** Requests that succeeded while the client was still waiting. */
  goodput: 'per-second',
  /** Estimate of the highest request rate that every part can keep up with right now. */
  capacity: 'per-second',
  /** The part that limits `capacity`. */
  bottleneck: 'name',
  /** Answered requests, as a share of those that ended or became overdue. */
  success: 'share',
  /** The same for one group of clients. Scripts read it as `readouts['success.users']`. */
  'success.<clients>': 'share',
  /** Requests in progress that should have been answered by now. */
  overdue: 'count',
  /** Half of the latest requests of clients took less time, including retries, failures and overdue requests. */
  p50: 'ms',
  /** 99% of them were faster. */
  p99: 'ms',
  /** Attempts per request on the call path with the most retries. */
  attempts: 'ratio',
  /** Requests of clients since the start. */
  asked: 'count',
  /** Those answered. */
  answered: 'count',
  /** Those rejected with 429 or 503. */
  refused: 'count',
  /** Those that failed with another error. */
  failed: 'count',
  /** Those that clients gave up. */
  timedOut: 'count',
  /** Those that the simulator dropped at one of its own limits. */
  dropped: 'count',
  /** Requests that wait anywhere. */
  waitingAll: 'count',
  /** Share of the workers' time that was taken, over the last 2 s. */
  'utilisation.<part>': 'share',
  /** Requests that wait at a part. */
  'waiting.<part>': 'count',
  /** Half of a part's latest answers took less time. */
  'partP50.<part>': 'ms',
  /** 99% of them took less time. */
  'partP99.<part>': 'ms',
  /** Lookups that a cache could answer, over the last 2 s. */
  'hitShare.<part>': 'share',
  /** Mean time that requests waited before a worker took them, over the last 10 s. */
  'meanWait.<part>': 'ms',
  /** Mean wait that queueing theory expects at this load, where a formula applies. */
  'expectedWait.<part>': 'ms',
  /** Calls on a link such as `api>postgres`, over the last 2 s. */
  'calls.<link>': 'per-second',
} as const satisfies Measures;
