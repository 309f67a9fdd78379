/** Read-outs of the element with their units. The reference takes names and meanings from here, `<ds-value>` how to write them. */
import type { Measures } from '../base/text/index.ts';

export const measures = {
  /** Services that answer a request. */
  services: 'count',
  /** Log lines, over the last second. */
  linesPerSecond: 'per-second',
  /** Spans, over the last second. */
  spansPerSecond: 'per-second',
  /** Bytes of logs. */
  'bytesPerSecond.logs': 'per-second',
  /** Bytes of metrics. */
  'bytesPerSecond.metrics': 'per-second',
  /** Bytes of traces. */
  'bytesPerSecond.traces': 'per-second',
  /** Time series that metrics keep. */
  activeSeries: 'count',
  /** Label combinations that a counter of a service can have. */
  labelProduct: 'count',
  /** Half of the requests of the last second were faster. */
  latencyP50: 'ms',
  /** 95% of the requests of the last second were faster. */
  latencyP95: 'ms',
  /** 99% of the requests of the last second were faster. */
  latencyP99: 'ms',
  /** Requests of the last second that failed. */
  errorShare: 'share',
  /** Requests so far. */
  requests: 'count',
  /** Those of them that failed. */
  errors: 'count',
  /** Requests that found the entry down, of which no telemetry tells. */
  refused: 'count',
  /** Requests unanswered for more than 1.5 s. Metrics and traces do not include them yet. */
  overdue: 'count',
  /** Traces that began. */
  tracesStarted: 'count',
  /** Traces that were kept. */
  tracesKept: 'count',
  /** The same, of all that ended. */
  tracesKeptShare: 'share',
  /** Traces that were dropped at their start. */
  sampledOutByHead: 'count',
  /** Traces that the collector dropped at their end. */
  sampledOutByTail: 'count',
  /** Calls that did not pass the trace on. */
  contextsLost: 'count',
  /** Alerts that fire now. */
  alerts: 'word',
  /** Batches that wait at the collector. */
  queue: 'count',
  /** Batches that the collector rejected. */
  batchesRefused: 'count',
  /** Spans and log lines that were lost. */
  dropped: 'count',
} as const satisfies Measures;
