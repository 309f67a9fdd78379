/**
 * Derives what the diagram shows of an observed system: active requests, stored telemetry and the trace to highlight.
 */
import { diagnose } from './diagnosis.ts';
import { requestsIn } from './span-tree.ts';
import type { Finished, LogRecord, ObservabilityState, Point, Service, Span, StoredTrace } from './state.ts';

export { ownTimeOf } from './diagnosis.ts';
export { nestedSpans } from './span-tree.ts';

/**
 * A process's series count: labelled counters, buckets including +Inf, sum, count, errors and the active requests
 * gauge.
 */
export const seriesOf = ({ counters, histogram }: Point): number =>
  counters.seen + (counters.overflow > 0 ? 1 : 0) + histogram.counts.length + 4;

/** Total series across each process's latest export. */
export function activeSeries({ stores }: Pick<ObservabilityState, 'stores'>): number {
  let sum = 0;
  for (const point of stores.points.values()) sum += seriesOf(point);
  return sum;
}

/** A request as a column across the three lanes: its log lines, its measurement and, if kept, its trace. */
export interface Column extends Finished {
  readonly logs: readonly LogRecord[];
  readonly trace: StoredTrace | null;
  /** Other traces of the same request, split off because the context was lost. */
  readonly torn: readonly StoredTrace[];
}

const rank = ({ severity }: LogRecord): number => (severity === 'ERROR' ? 0 : severity === 'WARN' ? 1 : 2);

/** The latest requests known to the collector, newest first. Their log lines are sorted most severe first. */
export function columnsOf({ finished, stores }: ObservabilityState): readonly Column[] {
  const traces = [...stores.traces.values()];
  return [...finished].reverse().map((each) => ({
    ...each,
    logs: stores.logs
      .filter(({ request }) => request === each.request)
      .sort((a, b) => rank(a) - rank(b) || a.atUs - b.atUs),
    trace: stores.traces.get(each.traceId) ?? null,
    torn: traces.filter(({ traceId, spans }) => spans[0]?.request === each.request && traceId !== each.traceId),
  }));
}

/** Picks the kept trace to highlight: one with an error, or else the slowest. Ties go to the older one. */
export function isWorthFollowing(columns: readonly Column[]): Column | null {
  const score = ({ error, durationUs }: Column): number => durationUs + (error ? 10_000_000 : 0);
  return columns.reduce<Column | null>(
    (best, each) => (each.trace !== null && (best === null || score(each) >= score(best)) ? each : best),
    null,
  );
}

/** The span to blame, or null for an ordinary trace. See `Diagnosis`. */
export const rootCauseOf = ({ spans }: Pick<StoredTrace, 'spans'>): Span | null =>
  spans.length === 0 ? null : diagnose(spans).culprit;

/** Requests that a service is working on, simulated or recorded. */
export const activeAt = ({ recording }: ObservabilityState, { id, handling }: Service, nowUs: number): number =>
  handling.size +
  [...requestsIn(recording).entries].filter(
    ({ service, startUs, endUs }) => service === id && startUs <= nowUs && nowUs < endUs,
  ).length;

/** Whether batches arrive faster than the collector processes them. */
export const isOverloaded = ({ collector }: Pick<ObservabilityState, 'collector'>): boolean =>
  collector.queue.length > 6;
