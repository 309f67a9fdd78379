/** Analyses a trace: whether its request failed, how long it took and which service is to blame. */
import { groupBy } from '../kernel/group-by.ts';
import { memoized } from '../kernel/memoized.ts';
import { slowTraceUs } from './durations.ts';
import { foldedServiceOf, nestedSpans } from './span-tree.ts';
import type { Span } from './state.ts';

type Interval = Pick<Span, 'startUs' | 'endUs'>;

const lengthOf = (intervals: readonly Interval[]): number =>
  intervals.reduce((sum, { startUs, endUs }) => sum + endUs - startUs, 0);

/** The parts of an interval that none of the others cover. */
function gapsIn({ startUs, endUs }: Interval, others: readonly Interval[]): readonly Interval[] {
  const gaps: Interval[] = [];
  let coveredUs = startUs;
  for (const other of [...others].sort((a, b) => a.startUs - b.startUs)) {
    gaps.push({ startUs: coveredUs, endUs: Math.min(other.startUs, endUs) });
    coveredUs = Math.max(coveredUs, other.endUs);
  }
  return [...gaps, { startUs: coveredUs, endUs }].filter((gap) => gap.startUs < gap.endUs);
}

const isCall = ({ isBackground }: Span): boolean => !isBackground;

const childrenIn = memoized((spans: readonly Span[]) =>
  groupBy(spans.filter(isCall), ({ parentSpanId }) => parentSpanId),
);
export const ownIntervals = (span: Span, spans: readonly Span[]): readonly Interval[] =>
  gapsIn(span, childrenIn(spans).get(span.spanId) ?? []);

/** A span's self time, excluding its calls, in µs. */
export const ownTimeOf = (span: Span, spans: readonly Span[]): number => lengthOf(ownIntervals(span, spans));

/** The service that was busy longest within a period, with its longest span. Parallel spans count once. */
function busiest(spans: readonly Span[], period: Interval): { readonly span: Span; readonly ownUs: number } {
  return [...groupBy(spans, (span) => foldedServiceOf(span) ?? span.service).values()]
    .map((own) => ({
      span: own.reduce((best, span) => (ownTimeOf(span, spans) > ownTimeOf(best, spans) ? span : best)),
      ownUs:
        lengthOf([period]) -
        lengthOf(
          gapsIn(
            period,
            own.flatMap((span) => ownIntervals(span, spans)),
          ),
        ),
    }))
    .reduce((best, each) => (each.ownUs > best.ownUs ? each : best));
}

/** Follows an error down to where it began: the first failure among calls, unless it succeeded on a retry. Later ones are often cancellations. */
function originOf(span: Span, childrenOf: (parent: Span) => readonly Span[]): Span | undefined {
  const calls = childrenOf(span)
    .filter(isCall)
    .sort((a, b) => Number(b.error) - Number(a.error) || a.endUs - b.endUs);
  const wasRetried = ({ service, name, endUs }: Span): boolean =>
    calls.some((next) => !next.error && next.service === service && next.name === name && next.startUs >= endUs);
  for (const call of calls) {
    // Inner spans often lack the error flag. Another service that reports success has handled its errors.
    const origin = (call.error ? !wasRetried(call) : call.service === span.service) && originOf(call, childrenOf);
    if (origin) return origin;
  }
  return span.error ? span : undefined;
}

export interface Diagnosis {
  /** Only the root span decides this. An error below it may have been retried or handled. */
  readonly failed: boolean;
  /** How long the client waited. Background work can make the trace longer. */
  readonly durationUs: number;
  /** Where the error began, or the longest span of the service that made the request slow; otherwise null. */
  readonly culprit: Span | null;
  /** The longest span of the busiest service, however fast the request was. */
  readonly slowest: Span;
  /** How much of the duration the busiest service took. */
  readonly ownUs: number;
}

/** Diagnoses the spans of one trace; there must be at least one. */
export const diagnose = memoized((spans: readonly Span[]): Diagnosis => {
  const nodes = nestedSpans(spans);
  const root = nodes[0]!.span;
  // If the real root is missing, its children are the best evidence of how long it took.
  const tops = [root, ...(root.parentSpanId === null ? [] : (childrenIn(spans).get(root.parentSpanId) ?? []))];
  const period = { startUs: root.startUs, endUs: Math.max(...tops.map(({ endUs }) => endUs)) };
  const awaited = new Set([root]);
  for (const { span, parent } of nodes) {
    // A caller that succeeded well before its call ended was not waiting for it. The margin allows for imprecise clocks.
    const endsLate = parent?.error === false && span.endUs - parent.endUs > lengthOf([span]) / 10;
    if (isCall(span) && (!parent || (awaited.has(parent) && !endsLate))) awaited.add(span);
  }
  const { span: slowest, ownUs } = busiest([...awaited], period);
  const durationUs = lengthOf([period]);
  const children = groupBy(nodes.slice(1), ({ parent }) => parent ?? root);
  const origin = root.error && originOf(root, (parent) => children.get(parent)?.map(({ span }) => span) ?? []);
  return {
    failed: root.error,
    durationUs,
    slowest,
    ownUs,
    culprit: origin || (durationUs > slowTraceUs ? slowest : null),
  };
});
