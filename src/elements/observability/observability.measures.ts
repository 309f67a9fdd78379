/** The readouts and their units. The reference is generated from these comments. */
import { unitsOf } from '../../story/text/measures.ts';
import type { readouts } from './observability.words.ts';

export const measures = unitsOf<typeof readouts>()({
  /** Number of services. */
  services: 'count',
  /** Rate at which the collector processed log lines over the last second. */
  linesPerSecond: 'per-second',
  /** Rate at which the collector processed spans over the last second. */
  spansPerSecond: 'per-second',
  /** Bytes of logs. */
  'bytesPerSecond.logs': 'per-second',
  /** Bytes of metrics. */
  'bytesPerSecond.metrics': 'per-second',
  /** Bytes of traces. */
  'bytesPerSecond.traces': 'per-second',
  /** Number of active time series. */
  activeSeries: 'count',
  /** Possible label combinations for one service's counter. */
  labelProduct: 'count',
  /** Median request latency over the last second, or over all of an imported trace, estimated from buckets. Null if none succeeded. */
  latencyP50: 'ms',
  /** 95th percentile request latency over the last second, or over all of an imported trace, estimated from buckets. Null if none succeeded. */
  latencyP95: 'ms',
  /** 99th percentile request latency over the last second, or over all of an imported trace, estimated from buckets. Null if none succeeded. */
  latencyP99: 'ms',
  /** Fraction of requests that failed over the last second, or over all of an imported trace. */
  errorShare: 'share',
  /** Requests so far. */
  requests: 'count',
  /** Failed requests so far. */
  errors: 'count',
  /** Requests that the first service never answered, because it was down, crashed or had no room. They produce no telemetry there. */
  refused: 'count',
  /** Requests that the first service has worked on, or kept waiting while frozen, for more than 1.5 s. Metrics and traces do not include them yet. */
  overdue: 'count',
  /** Traces started. */
  tracesStarted: 'count',
  /** Traces that were kept. */
  tracesKept: 'count',
  /** Fraction of finished traces that were kept. */
  tracesKeptShare: 'share',
  /** Duration of the trace that the picture opens if the reader selects none: a recent one that failed, or else the slowest. */
  traceDuration: 'ms',
  /** The service where that trace's error began, or else the one that made it take more than 300 ms. Null if missing spans leave that open. */
  rootCause: 'name',
  /** Traces dropped by head sampling. */
  sampledOutByHead: 'count',
  /** Traces dropped by tail sampling. */
  sampledOutByTail: 'count',
  /** Calls that did not propagate the trace context. */
  contextsLost: 'count',
  /** Alerts that are firing. */
  alerts: 'word',
  /** Batches that the collector has accepted and not yet processed. */
  queue: 'count',
  /** Batches that the collector rejected. */
  batchesRefused: 'count',
  /** Spans and log lines that a service or the collector discarded. A batch that was not acknowledged may still have arrived. */
  dropped: 'count',
});
