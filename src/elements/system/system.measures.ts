/** The readouts and their units. The reference is generated from these comments. */
import { unitsOf } from '../../story/text/measures.ts';
import type { readouts } from './system.words.ts';

export const measures = unitsOf<typeof readouts>()({
  /** Client requests over the last 2 s, or the last 10 s if few have finished. */
  requestsPerSecond: 'per-second',
  /** Client requests plus their retries and hedges, over the same period. */
  offered: 'per-second',
  /** Requests that succeeded while the client was still waiting. */
  goodput: 'per-second',
  /** Estimate of the highest request rate that every part can keep up with right now; null where mean times do not determine it. */
  capacity: 'per-second',
  /** The part that limits `capacity`. */
  bottleneck: 'name',
  /** Successful requests, as a share of those that ended or became overdue. */
  success: 'share',
  /** The same for one group of clients. Scripts read it as `readouts['success.users']`. */
  'success.<clients>': 'share',
  /** Requests in progress that should have been answered by now. */
  overdue: 'count',
  /** Median latency of client requests over the same period, including retries, failures and overdue requests; null if none succeeded. */
  p50: 'ms',
  /** 99th percentile latency of the same requests. */
  p99: 'ms',
  /** Attempts per request on the call path with the most retries and hedges. */
  attempts: 'ratio',
  /** Client requests so far. */
  asked: 'count',
  /** Client requests that succeeded. */
  answered: 'count',
  /** Client requests rejected with 429 or 503. */
  refused: 'count',
  /** Client requests that failed with another error, including a 504 from further down. */
  failed: 'count',
  /** Client requests whose own timeout expired. */
  timedOut: 'count',
  /** Client requests dropped because the simulator reached one of its limits. */
  dropped: 'count',
  /** Requests queued across all parts. */
  waitingAll: 'count',
  /** Fraction of worker time in use over the last 2 s. */
  'utilisation.<part>': 'share',
  /** Requests queued at a part. */
  'waiting.<part>': 'count',
  /** Reads queued at a part behind a cache, whose key is already in that queue. */
  'duplicateFetches.<part>': 'count',
  /** Messages in a queue that are not yet acknowledged by all their consumers. */
  'backlog.<queue>': 'count',
  /** Age of the oldest of those messages, or 0 if there is none. */
  'oldest.<queue>': 'ms',
  /**
   * One-way or queued messages that were abandoned after their last attempt, or were waiting in a queue when it
   * crashed.
   */
  'undelivered.<link>': 'count',
  /** Median of a part's response times over the last 2 s, or 10 s if there are few; null if none was a success. */
  'partP50.<part>': 'ms',
  /** 99th percentile of the same response times. */
  'partP99.<part>': 'ms',
  /** Cache hit rate over the last 2 s. */
  'hitShare.<part>': 'share',
  /** Mean time that requests waited before a worker took them, over the last 10 s. */
  'meanWait.<part>': 'ms',
  /** Mean wait predicted by queueing theory at this load, if a formula applies. */
  'expectedWait.<part>': 'ms',
  /** Replicas of a part, whether up or down. */
  'replicas.<part>': 'count',
  /** Replicas that serve requests. With health checks, a crashed or frozen one counts until they notice. */
  'ready.<part>': 'count',
  /** Replicas that are booting or waiting for a part that they need. */
  'starting.<part>': 'count',
  /** Automatic restarts since the start of the run. */
  'restarts.<part>': 'count',
  /** CPU use of the running replicas over the last 2 s. Waiting for a callee uses none. */
  'cpu.<part>': 'share',
  /** Factor by which contention slows down work. */
  'slowdown.<part>': 'ratio',
  /** Expected share of requests for the most popular shard, including keys that it has taken over from others. */
  'hotShard.<part>': 'share',
  /** Calls on a link such as `api>postgres`, over the last 2 s. */
  'calls.<link>': 'per-second',
  /** Calls on a link in this tenth of a second or the previous one, whichever has more. It shows short bursts. */
  'peakCalls.<link>': 'count',
  /** Calls on a link that await a response. */
  'inFlight.<link>': 'count',
  /** Whole tokens in the bucket of a link with a `limit`. */
  'tokensLeft.<link>': 'count',
  /** Hedged copies sent on a link. */
  'hedged.<link>': 'per-second',
  /** Calls rejected by a link's rate limit. */
  'throttled.<link>': 'per-second',
  /** Queued requests dropped by CoDel or for a higher priority. */
  'shed.<part>': 'per-second',
  /** Requests cancelled at their deadline. */
  'cancelled.<part>': 'per-second',
  /** Writes applied more than once at parts with `effects`. */
  duplicates: 'count',
  /** Writes that never reached a part with `effects`, although the request succeeded or wrote elsewhere. */
  lostWrites: 'count',
  /** Messages waiting in outboxes. */
  outbox: 'count',
});
