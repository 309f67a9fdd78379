/**
 * Measurements that explain a run but never influence it. They are left out of the state hash, so adding one does not
 * invalidate saved runs. Counters are totals since the start; `window.ts` turns them into recent values.
 */
import type { SystemConfig } from '../config.ts';
import { makeKeyHistory } from './key-history.ts';
import type { KeyHistory } from './key-history.ts';
import type { Histogram } from './latencies.ts';
import { noTime } from './meters.ts';
import type { Breach } from '../diagnosis/verdicts.ts';

const partCounters = {
  /** Samples added to the latency histogram. */
  timed: 0,
  /** Those of them that were successful responses. */
  succeeded: 0,
  /** Responses of any status that the part has sent. */
  responses: 0,
  /** Lookups that a cache could not serve from its entries or from a fetch in progress. */
  fetches: 0,
  /** Misses that waited for the fetch of another request. */
  shared: 0,
  /** The service time of started requests, excluding calls, in µs. */
  workUs: noTime,
  /** Failures caused by `errors`, as opposed to those propagated from a callee. */
  errors: 0,
  /** Rejections by the part's own rate limit. */
  limited: 0,
  /** Client requests that ended in a timeout, whether their own or a downstream one. */
  timedOut: 0,
  restarts: 0,
  // Requests dropped by CoDel, displaced by a higher priority, or cancelled at their deadline.
  shed: 0,
  displaced: 0,
  cancelled: 0,
  duplicates: 0,
  deduplicated: 0,
  lostWrites: 0,
  // If usage is tracked, in µs: CPU utilisation × time, uptime, and work without and with contention.
  cpuUs: noTime,
  uptimeUs: noTime,
  aloneUs: noTime,
  contendedUs: noTime,
  // How often each simulator limit applied here; see `limits.ts`.
  requestLimit: 0,
  messageLimit: 0,
  fanOutLimit: 0,
  paceLimit: 0,
};

const linkCounters = {
  /** Finished calls, and the attempts that they needed. */
  settled: 0,
  attempts: 0,
  /** Second and later attempts, including those that failed before being sent. */
  retried: 0,
  /** Time that callers spent on finished attempts and on backoff, µs. */
  spentUs: noTime,
  /** Attempts rejected by `in-flight`. */
  capped: 0,
  /** Attempts whose timeout expired on this link. */
  expired: 0,
  hedged: 0,
  /** One-way or queued messages whose last attempt failed. */
  undelivered: 0,
  /** Calls rejected by the link's rate limit. They also count as `limited` at the callee. */
  throttled: 0,
  // The latest tenth of a second that had a call, its calls, and those of the tenth before it.
  tenth: 0,
  inTenth: 0,
  inTenthBefore: 0,
};

export type PartCounters = typeof partCounters;
export type LinkCounters = typeof linkCounters;

export function countCall(link: LinkCounters, nowUs: number): void {
  const tenth = Math.floor(nowUs / 100_000);
  if (tenth > link.tenth) link.inTenthBefore = tenth === link.tenth + 1 ? link.inTenth : 0;
  link.inTenth = tenth > link.tenth ? 1 : link.inTenth + 1;
  link.tenth = tenth;
}

/** The calls in this tenth of a second or in the previous one, whichever has more. */
export const peakCalls = ({ tenth, inTenth, inTenthBefore }: LinkCounters, nowUs: number): number =>
  [Math.max(inTenth, inTenthBefore), inTenth][Math.floor(nowUs / 100_000) - tenth] ?? 0;

export interface Counters {
  readonly parts: readonly PartCounters[];
  readonly links: readonly LinkCounters[];
  /** For each part, its slowest successful response since the previous mark, µs. */
  readonly slowestUs: number[];
  /** For each part, its response times since the previous mark. */
  readonly latencies: Histogram[];
}

export interface Monitor extends Counters {
  /** The counters at each of the state's `marks`. */
  history: readonly Counters[];
  /** Ids of client requests in progress, oldest first. */
  open: Set<number>;
  /** Client requests that the simulator dropped at one of its limits. */
  dropped: number;
  /** Violations that finished requests alone do not reveal; see `violations.ts`. */
  breaches: readonly Breach[];
  key: KeyHistory | undefined;
}

export const makeMonitor = ({ nodes, links }: SystemConfig): Monitor => ({
  parts: nodes.map(() => ({ ...partCounters })),
  links: links.map(() => ({ ...linkCounters })),
  slowestUs: nodes.map(() => 0),
  latencies: nodes.map(() => new Map<number, number>()),
  history: [],
  open: new Set(),
  dropped: 0,
  breaches: [],
  key: makeKeyHistory({ nodes, links }),
});

export const copyCounters = ({ parts, links, slowestUs, latencies }: Counters): Counters => ({
  parts: parts.map((part) => ({ ...part })),
  links: links.map((link) => ({ ...link })),
  slowestUs: [...slowestUs],
  latencies: latencies.map((histogram) => new Map(histogram)),
});

export const copyMonitor = (monitor: Monitor): Monitor => ({
  ...monitor,
  ...copyCounters(monitor),
  open: new Set(monitor.open),
});
