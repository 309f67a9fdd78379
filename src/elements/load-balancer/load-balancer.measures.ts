/** Read-outs of the element with their units. The reference takes names and meanings from here, `<ds-value>` how to write them. */
import type { Measures } from '../base/text/index.ts';

export const measures = {
  /** The algorithm in force. */
  algorithm: 'word',
  /** Backends of the pool. */
  backends: 'count',
  /** Backends that get new requests. */
  healthy: 'count',
  /** Open requests of a backend. */
  'active.<backend>': 'count',
  /** Requests that wait at a backend. */
  'queued.<backend>': 'count',
  /** Requests of the last 60 s that a backend got. */
  'share.<backend>': 'share',
  /** What its weight entitles a backend to. */
  'expected.<backend>': 'share',
  /** Slots of a backend that are taken. */
  'utilisation.<backend>': 'share',
  /** The same, over all backends that are up. */
  meanUtilisation: 'share',
  /** As HAProxy shows it, such as `UP 2/3`. */
  'health.<backend>': 'word',
  /** Open requests that have waited longer than the round trip plus ten times `service-time`, or 5 s. */
  overdue: 'count',
  /** Median of the latest good answers and overdue requests. After 5 s without a good answer, only overdue requests count. */
  latencyP50: 'ms',
  /** 99th percentile of the same requests. */
  latencyP99: 'ms',
  /** Requests, over the last 10 s. */
  requestsPerSecond: 'per-second',
  /** Answered requests. */
  responses: 'count',
  /** Answers with a status of 500 or above. */
  errors: 'count',
  /** Requests that full queues rejected, or that were reset or given up. */
  dropped: 'count',
  /** Requests answered with 503 because no backend was in rotation. */
  noBackend: 'count',
} as const satisfies Measures;
