/** The readouts and their units. The reference is generated from these comments. */
import { unitsOf } from '../../story/text/measures.ts';
import type { readouts } from './load-balancer.words.ts';

export const measures = unitsOf<typeof readouts>()({
  /** The current algorithm. */
  algorithm: 'word',
  /** Backends in the pool. */
  backends: 'count',
  /** Backends in rotation: not draining, and healthy according to the first running balancer. */
  healthy: 'count',
  /** Open requests on a backend. */
  'active.<backend>': 'count',
  /** Requests queued at a backend. */
  'queued.<backend>': 'count',
  /** Requests queued at all backends. Unlike the latencies, it shows a change at once. */
  totalQueued: 'count',
  /** A backend's share of the requests forwarded over the last 60 s. Retries on the same backend do not count. */
  'share.<backend>': 'share',
  /** A backend's expected share, based on its weight and slow start. Null with `routes`. */
  'expected.<backend>': 'share',
  /** Fraction of a backend's capacity in use. */
  'utilisation.<backend>': 'share',
  /** Mean `utilisation` of the running backends. */
  meanUtilisation: 'share',
  /** Health status in HAProxy's format, such as `UP 2/3`. */
  'health.<backend>': 'word',
  /** Open requests that have waited longer than the round trip plus ten times `service-time`, or half of `client-timeout`. */
  overdue: 'count',
  /** How long the oldest open request has waited for its response, or 0 if none is open. */
  longestWait: 'ms',
  /** Median latency of recent successful and overdue requests. After 5 s without a success, only overdue requests count. */
  latencyP50: 'ms',
  /** 99th percentile of the same requests. */
  latencyP99: 'ms',
  /** Requests that clients sent over the last 10 s. The balancer's retries do not count. */
  requestsPerSecond: 'per-second',
  /** Requests that clients have sent. The balancer's retries do not count. */
  requests: 'count',
  /** Answered requests. */
  responses: 'count',
  /** Responses with a status of 500 or above. */
  errors: 'count',
  /** Requests that were rejected by a full queue, were reset or timed out. */
  dropped: 'count',
  /** Requests answered with 503 because no backend was in rotation. */
  noBackend: 'count',
  /** The sum of `errors`, `dropped` and `noBackend`. */
  failed: 'count',
  /** Clients whose backend has changed since the latest crash, or since a reader or `fault` added, removed or drained a backend, judged by the last 200 requests before it and now. Null unless a cookie, a connection or a hash keeps each client on one backend. */
  clientsMoved: 'count',
});
