/**
 * Alerts are metric conditions that are evaluated periodically, and fire once they have held for long enough.
 *
 * @see Prometheus, alerting rules (`for`), `increase`, `histogram_quantile`.
 */
import { bucketOf, cumulative, histogramQuantile, increaseOf, wasReset } from './histogram.ts';
import type { Context } from './context.ts';
import { requestsIn } from './span-tree.ts';
import { evaluateUs } from './start.ts';
import type { Alert, AlertName, ObservabilityState, Span } from './state.ts';
import { activeSeries } from './views.ts';

/** The evaluation window. */
export const windowUs = 1_000_000;
/** How long a condition must hold. */
const holdUs = 50_000;
/** Minimum number of requests for the error and latency conditions. */
export const fewest = 3;

/** Alert thresholds. */
export const limits = { errorShare: 0.1, latencyMs: 300, series: 500 } as const;

export function onEvaluate(context: Context): void {
  const { state, world } = context;
  world.schedule(evaluateUs, 'evaluate', null);
  remember(state, world.nowUs);
  const { errorShare, p95, count } = measuredMetrics(state);
  const holds: Readonly<Record<AlertName, boolean>> = {
    HighErrorRate: count >= fewest && errorShare !== null && errorShare > limits.errorShare,
    HighLatency: count >= fewest && p95 !== null && p95 > limits.latencyMs,
    TooManySeries: activeSeries(state) > limits.series,
  };
  state.alerts = (Object.keys(holds) as AlertName[]).map((name) => alertAfter(context, name, holds[name]));
}

function alertAfter({ state, world }: Context, name: AlertName, holds: boolean): Alert {
  const before = state.alerts.find((alert) => alert.name === name) ?? { name, sinceUs: null, firing: false };
  const sinceUs = holds ? (before.sinceUs ?? world.nowUs) : null;
  const firing = sinceUs !== null && world.nowUs - sinceUs >= holdUs;
  if (firing !== before.firing) world.emit('obs.alert', { node: 's1', name, firing });
  return { name, sinceUs, firing };
}

function remember({ stores }: ObservabilityState, nowUs: number): void {
  const point = stores.points.get('s1');
  if (point === undefined) return;
  stores.history.push({ atUs: nowUs, histogram: point.histogram, errors: point.errors });
  while (stores.history.length > 1 && stores.history[1]!.atUs <= nowUs - windowUs) stores.history.shift();
}

/** The entry service's metrics over the window. Quantiles are in ms, or null if there were no requests. */
export interface RecentMetrics {
  /** By bucket. */
  readonly counts: readonly number[];
  readonly count: number;
  readonly errorShare: number | null;
  /** The quantiles come from recorded durations, and are not estimated from the buckets. */
  readonly isExact?: boolean;
  readonly p50: number | null;
  readonly p95: number | null;
  readonly p99: number | null;
}

/**
 * The sorted durations of the recorded requests that a histogram counted from `skipped` on, µs; null if it counted others too.
 * Buckets would turn one request of 15 s into a p99 of 10 s.
 */
function recordedDurations(recording: readonly Span[], skipped: number, counts: readonly number[]): number[] | null {
  if (recording.length === 0) return null;
  const durations = [...requestsIn(recording).entries]
    .filter(({ service }) => service === 's1')
    .sort((a, b) => a.endUs - b.endUs)
    .slice(skipped, skipped + counts.reduce((sum, each) => sum + each, 0))
    .map(({ startUs, endUs }) => endUs - startUs);
  const isSame = counts.every((count, bucket) => durations.filter((us) => bucketOf(us) === bucket).length === count);
  return isSame && durations.length > 0 ? durations.sort((a, b) => a - b) : null;
}

type Measured = Pick<ObservabilityState, 'stores' | 'recording'>;

/** @param isWhole - Counts from the start of the run, instead of the last second. */
function measuredMetrics({ stores, recording }: Measured, isWhole = false): RecentMetrics {
  const last = stores.history.at(-1);
  const first = !isWhole && stores.history.length > 1 ? stores.history[0]! : null;
  if (last === undefined) return { counts: [], count: 0, errorShare: null, p50: null, p95: null, p99: null };
  const start = first && first.errors <= last.errors && !wasReset(first.histogram, last.histogram) ? first : null;
  const counts = increaseOf(start?.histogram ?? null, last.histogram);
  const count = counts.reduce((sum, each) => sum + each, 0);
  const buckets = cumulative(counts);
  const exact = recordedDurations(recording, last.histogram.count - count, counts);
  const quantile = (q: number): number | null => {
    if (exact) return exact[Math.ceil(q * exact.length) - 1]! / 1000;
    const value = histogramQuantile(q, buckets);
    return Number.isNaN(value) ? null : value * 1000;
  };
  const errors = last.errors - (start?.errors ?? 0);
  return {
    counts,
    count,
    errorShare: count === 0 ? null : errors / count,
    isExact: exact !== null,
    p50: quantile(0.5),
    p95: quantile(0.95),
    p99: quantile(0.99),
  };
}

/**
 * The metrics as they are shown. Those of an imported trace cover all of it, because nothing follows it. If every request
 * failed, a latency would only say how soon they did.
 */
export function recentMetrics(state: Measured): RecentMetrics {
  const metrics = measuredMetrics(state, state.recording.length > 0);
  return metrics.errorShare === 1 ? { ...metrics, p50: null, p95: null, p99: null } : metrics;
}
