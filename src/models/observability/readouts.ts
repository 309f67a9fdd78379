/** Readouts of an observed system. Times are in ms and shares are 0–1. Null means not known yet. */
import { recentMetrics } from './alerts.ts';
import { productOf } from './series.ts';
import type { ObservabilityState } from './state.ts';
import { rateOf } from './stats.ts';
import { activeSeries } from './views.ts';

export * from './views.ts';

export interface ObservabilityReadouts extends Readonly<ObservabilityState['counters']> {
  readonly services: number;
  /** Received by the collector, over the last second. */
  readonly linesPerSecond: number | null;
  readonly spansPerSecond: number | null;
  readonly bytesPerSecond: {
    readonly logs: number | null;
    readonly metrics: number | null;
    readonly traces: number | null;
  };
  readonly activeSeries: number;
  /** Product of all label cardinalities, which is the maximum number of series for each service's counter. */
  readonly labelProduct: number;
  /** Estimated from the entry service's histogram, over the last second. */
  readonly latencyP50: number | null;
  readonly latencyP95: number | null;
  readonly latencyP99: number | null;
  /** Fraction of the last second's requests that failed, according to the metrics. */
  readonly errorShare: number | null;
  readonly requests: number;
  readonly errors: number;
  /** Requests refused because the entry service was down. They appear in no telemetry. */
  readonly refused: number;
  /** Unanswered for more than 1.5 s. Metrics and traces do not include them yet. */
  readonly overdue: number;
  readonly tracesStarted: number;
  readonly sampledOutByHead: number;
  /** Fraction of decided traces that were kept, or null before the first decision. */
  readonly tracesKeptShare: number | null;
  readonly contextsLost: number;
  /** Names of the firing alerts. */
  readonly alerts: readonly string[];
  /** Batches queued or in progress at the collector. */
  readonly queue: number;
  readonly batchesRefused: number;
  /** Spans and log lines that were lost. */
  readonly dropped: number;
}

/** Longer than the entry service waits for its calls. */
const overdueUs = 1_500_000;

export function overdueRequests({ services, network }: ObservabilityState, nowUs: number): number {
  const started = [...services.get('s1')!.handling.values()].map(({ startUs }) => startUs);
  const queued = (network.waiting.get('s1') ?? []).flatMap(({ message, sentUs }) =>
    message.kind === 'call' ? sentUs : [],
  );
  return [...started, ...queued].filter((us) => nowUs - us > overdueUs).length;
}

export function observabilityReadouts(state: ObservabilityState, nowUs: number): ObservabilityReadouts {
  const { stats, config, collector, counters } = state;
  const { p50, p95, p99, errorShare } = recentMetrics(state);
  const settled = counters.tracesKept + stats.headOut + counters.sampledOutByTail;
  return {
    services: state.services.size,
    linesPerSecond: rateOf(stats, nowUs, 'logs'),
    spansPerSecond: rateOf(stats, nowUs, 'spans'),
    bytesPerSecond: {
      logs: rateOf(stats, nowUs, 'logBytes'),
      metrics: rateOf(stats, nowUs, 'metricBytes'),
      traces: rateOf(stats, nowUs, 'traceBytes'),
    },
    activeSeries: activeSeries(state),
    labelProduct: productOf(config.labels),
    latencyP50: p50,
    latencyP95: p95,
    latencyP99: p99,
    errorShare,
    requests: stats.requests,
    errors: stats.errors,
    refused: stats.refused,
    overdue: overdueRequests(state, nowUs),
    tracesStarted: stats.traces,
    sampledOutByHead: stats.headOut,
    tracesKeptShare: settled === 0 ? null : counters.tracesKept / settled,
    contextsLost: stats.contextsLost,
    alerts: state.alerts.filter(({ firing }) => firing).map(({ name }) => name),
    queue: collector.queue.length + (collector.working === null ? 0 : 1),
    batchesRefused: stats.refusedBatches,
    dropped: stats.dropped,
    ...counters,
  };
}

/** The same as plain JSON. */
export const plainReadouts = (state: ObservabilityState, nowUs: number) => ({
  ...observabilityReadouts(state, nowUs),
});
