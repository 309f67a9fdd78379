/**
 * Derives what the diagram shows of an observed system: active requests, stored telemetry and the trace to highlight.
 */
import { diagnose } from './diagnosis.ts';
import { callsIn, requestsIn } from './span-tree.ts';
import type { Call } from './span-tree.ts';
import { calleesOf } from './topology.ts';
import type { Finished, LogRecord, ObservabilityState, Point, Service, Span, StoredTrace } from './state.ts';

export { ownTimeOf } from './diagnosis.ts';
export { nestedSpans } from './span-tree.ts';

/** Who calls whom. The calls of a recording are those of its spans, which need not form a tree. */
export const callsOf = ({ recording, callers }: ObservabilityState): readonly Call[] =>
  recording.length > 0 ? callsIn(recording) : callers.slice(1).map((caller, at) => [`s${caller}`, `s${at + 2}`]);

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
    logs: stores.logs
      .filter(({ request }) => request === each.request)
      .sort((a, b) => rank(a) - rank(b) || a.atUs - b.atUs),
    trace: stores.traces.get(each.traceId) ?? null,
    torn: traces.filter(({ traceId, spans }) => spans[0]?.request === each.request && traceId !== each.traceId),
    ...each,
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

/** Whether a service or the collector's queue holds one of these spans, and the store does not have it yet. */
export function isOnItsWay(state: ObservabilityState, isWanted: (span: Span) => boolean): boolean {
  const { services, collector, stores } = state;
  const isMissing = (span: Span): boolean =>
    isWanted(span) && !stores.traces.get(span.traceId)?.spans.some(({ spanId }) => spanId === span.spanId);
  return [
    ...[...services.values()].flatMap(({ up, sdk }) => (up ? [sdk, sdk.sending] : [])),
    ...collector.queue.map(({ batch }) => batch),
    collector.working?.item.batch,
  ].some((held) => held?.spans.some(isMissing));
}

type Traced = Pick<Column, 'trace' | 'atUs'>;

/** Whether spans of a request are still on their way to the store. Each service sends its own, so the root may be first. */
export const isArriving = (state: ObservabilityState, { trace, atUs }: Traced): boolean =>
  isOnItsWay(state, ({ traceId, endUs }) => traceId === trace?.traceId && endUs <= atUs);

/** A request's root cause, unless missing spans could shift the blame: the wait for a call would look like the caller's work. */
export function culpritOf(state: ObservabilityState, column: Traced | null, suspectIn = rootCauseOf): Span | null {
  if (!column?.trace) return null;
  const span = suspectIn(column.trace);
  if (!span || isArriving(state, column)) return null;
  // Only a simulated span that succeeded is known to have made all of its service's calls.
  if (span.error || state.recording.length > 0) return span;
  const calls = column.trace.spans.filter(({ parentSpanId }) => parentSpanId === span.spanId);
  return calls.length < calleesOf(state.services.get(span.service)!.number, state.callers).length ? null : span;
}

/** Requests that a service is working on, simulated or recorded. */
export const activeAt = ({ recording }: ObservabilityState, { id, handling }: Service, nowUs: number): number =>
  handling.size +
  [...requestsIn(recording).entries].filter(
    ({ service, startUs, endUs }) => service === id && startUs <= nowUs && nowUs < endUs,
  ).length;

/** The batches that the collector has accepted and not yet finished, including the one in progress. */
export const queuedBatches = ({ collector }: Pick<ObservabilityState, 'collector'>): number =>
  collector.queue.length + (collector.working === null ? 0 : 1);

/** Whether batches arrive faster than the collector processes them. */
export const isOverloaded = ({ collector }: Pick<ObservabilityState, 'collector'>): boolean =>
  collector.queue.length > 6;
