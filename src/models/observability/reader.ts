/**
 * Parses real-world traces: OTLP JSON (one object, or one per line), and Tempo, Jaeger and Zipkin JSON. An invalid file
 * is rejected as a whole, with a one-sentence error.
 */
import { groupBy } from '../kernel/group-by.ts';
import { diagnose } from './diagnosis.ts';
import { checkSpanCount, fail, readLimits } from './reader-fields.ts';
import type { RawSpan, ReadSpan } from './reader-fields.ts';
import { spansIn } from './reader-formats.ts';
import { withPublicNames } from './reader-names.ts';
import {
  attributeRemotes,
  closeGaps,
  correctSkew,
  dropNegativeDurations,
  markConsumers,
  separateNamespaces,
} from './reader-repairs.ts';
import { documentsIn } from './reader-text.ts';
import { foldedSeparator, nestedSpans } from './span-tree.ts';

export { readLimits, UnreadableTrace } from './reader-fields.ts';
export type { ReadSpan } from './reader-fields.ts';

export interface Recording {
  /** Service names, in order of their first call. */
  readonly services: readonly string[];
  /** Sorted by start time. */
  readonly spans: readonly ReadSpan[];
}

/** Removes duplicate spans. Exporters resend a batch if they get no response. */
function dedupeSpans(spans: readonly RawSpan[]): readonly RawSpan[] {
  const seen = new Map<string, string>();
  return spans.filter((span) => {
    const key = `${span.traceId} ${span.spanId}`;
    const told = JSON.stringify(span);
    const before = seen.get(key);
    if (before !== undefined && before !== told) fail(`span ${span.spanId} appears twice with different data`);
    seen.set(key, told);
    return before === undefined;
  });
}

/** Keeps the entry service, the culprits and the busiest services, and folds the rest into one named "N others". */
function foldMinorServices(spans: readonly ReadSpan[]): readonly ReadSpan[] {
  const counts = new Map<string, number>();
  for (const { service } of spans) counts.set(service, (counts.get(service) ?? 0) + 1);
  if (counts.size <= readLimits.services) return spans;
  const [first, ...rest] = counts.keys();
  const traces = [...groupBy(spans, ({ traceId }) => traceId).values()];
  const ranked = new Set([
    first,
    ...traces.flatMap((trace) => diagnose(trace.map((span) => ({ ...span, request: 0 }))).culprit?.service ?? []),
    ...spans.flatMap(({ error, service }) => (error ? service : [])),
    ...rest.sort((a, b) => counts.get(b)! - counts.get(a)!),
  ]);
  const kept = new Set([...ranked].slice(0, readLimits.services - 1));
  const others = `${counts.size - kept.size} others`;
  return spans.map((span) =>
    kept.has(span.service) ? span : { ...span, service: others, name: span.service + foldedSeparator + span.name },
  );
}

/**
 * Builds a recording from parsed JSON documents.
 * @throws {UnreadableTrace}
 */
export function recordingOf(all: readonly unknown[]): Recording {
  const raw = dedupeSpans(spansIn(all));
  if (raw.length === 0) fail('the file contains no spans');
  checkSpanCount(raw.length);
  const timed = correctSkew(dropNegativeDurations(markConsumers(separateNamespaces(withPublicNames(raw)))));
  const spans = closeGaps(attributeRemotes(timed));
  checkSpanCount(spans.length);
  // The sort is stable, so a caller comes before a span that starts at the same time.
  const ordered = foldMinorServices(
    nestedSpans(spans)
      .map(({ span }) => span)
      .sort((a, b) => a.startUs - b.startUs),
  );
  return { services: [...new Set(ordered.map(({ service }) => service))], spans: ordered };
}

/**
 * Parses the text of a trace file.
 * @throws {UnreadableTrace}
 */
export function readTraces(text: string): Recording {
  if (text.length > readLimits.characters) fail('the file is larger than 8 MB');
  return recordingOf(documentsIn(text));
}
