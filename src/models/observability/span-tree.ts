/** Builds span trees. Real traces can have missing parents and even cycles, and this module handles both. */
import { groupBy } from '../kernel/group-by.ts';
import { memoized } from '../kernel/memoized.ts';
import type { Span } from './state.ts';

type Linked = Pick<Span, 'traceId' | 'spanId' | 'parentSpanId' | 'startUs'>;

export interface SpanNode<Each> {
  readonly span: Each;
  readonly parent: Each | undefined;
  readonly depth: number;
}

/** Lists every span once, depth first, with siblings sorted by start time. Each trace's first span is its root. */
export function nestedSpans<Each extends Linked>(spans: readonly Each[]): readonly SpanNode<Each>[] {
  const sorted = [...spans].sort((a, b) => a.startUs - b.startUs);
  const ids = new Set(spans.map(({ traceId, spanId }) => traceId + spanId));
  const children = groupBy(sorted, ({ traceId, parentSpanId }) => traceId + parentSpanId);
  const nodes = new Map<Each, SpanNode<Each>>();
  const visit = (span: Each, parent?: Each, depth = 0): void => {
    if (nodes.has(span)) return;
    nodes.set(span, { span, parent, depth });
    for (const child of children.get(span.traceId + span.spanId) ?? []) visit(child, span, depth + 1);
  };
  const roots = sorted.filter(({ parentSpanId }) => parentSpanId === null);
  const orphans = sorted.filter(({ traceId, parentSpanId }) => !ids.has(traceId + parentSpanId));
  for (const span of [...roots, ...orphans, ...sorted]) visit(span);
  return [...nodes.values()];
}

/**
 * Finds each trace's root span, and the spans where a request enters a service. Only those count as requests, unlike a
 * service's inner spans, its outgoing calls and calls back into the root's service.
 */
export const requestsIn = memoized((recording: readonly Span[]) => {
  const roots = new Map<string, Span>();
  const entries = new Set<Span>();
  for (const { span, parent } of nestedSpans(recording)) {
    const root = roots.get(span.traceId);
    if (root === undefined) roots.set(span.traceId, span);
    if (span.service !== root?.service && span.service !== parent?.service) entries.add(span);
  }
  return { roots, entries };
});

/** A service that calls another. */
export type Call = readonly [caller: string, callee: string];

/** Every pair of services of which the first has the parent of a span of the second. */
export const callsIn = memoized((spans: readonly (Linked & Pick<Span, 'service'>)[]): readonly Call[] => {
  const services = new Map(spans.map(({ traceId, spanId, service }) => [traceId + spanId, service]));
  const calls = spans.map(({ traceId, parentSpanId, service }): Call => [
    services.get(traceId + parentSpanId) ?? service,
    service,
  ]);
  return [...new Map(calls.map((call) => [call.join('\n'), call])).values()].filter(([from, to]) => from !== to);
});

/**
 * A recording folds its least important services into one. Their span names start with the real service and this
 * separator.
 */
export const foldedSeparator = ' › ';

export const foldedServiceOf = ({ name }: Pick<Span, 'name'>): string | undefined =>
  name.includes(foldedSeparator) ? name.slice(0, name.indexOf(foldedSeparator)) : undefined;
