/** Extracts spans from OTLP (including Tempo's wrapper), Jaeger and Zipkin JSON. */
import { hashOf } from '../kernel/hash.ts';
import {
  fail,
  field,
  hasFailureStatus,
  idOf,
  isRecord,
  nameIn,
  parentOf,
  records,
  remoteIn,
  parseMicroseconds,
} from './reader-fields.ts';
import type { Json, RawSpan } from './reader-fields.ts';
import { zipkinSpans } from './reader-zipkin.ts';

/**
 * Converts ns to µs. Strings are exact, because their last three digits are dropped before parsing. A present-day
 * timestamp given as a number is already off by up to 128 ns, so it is rounded.
 */
function microsecondsOf(value: unknown, span: string): number {
  if (typeof value === 'number' && value >= 0 && value < 1e20)
    return Number.isSafeInteger(value) ? Math.floor(value / 1000) : Math.round(value / 1000);
  if (typeof value !== 'string' || !/^\d{1,20}$/.test(value)) return fail(`span ${span} has no time`);
  return Number(value.slice(0, -3));
}

const valueIn = (pairs: unknown, key: string): unknown => records(pairs).find((pair) => pair['key'] === key)?.['value'];

function attributeOf(owner: unknown, key: string): unknown {
  const value = valueIn(field(owner, 'attributes'), key);
  return field(value, 'stringValue') ?? field(value, 'intValue');
}

const otlpKinds = ['', 'internal', 'server', 'client', 'producer', 'consumer'];
const otlpKind = (kind: unknown): string =>
  typeof kind === 'number' ? (otlpKinds[kind] ?? '') : nameIn(kind, '').replace('SPAN_KIND_', '').toLowerCase();

function otlpSpans(resources: unknown): readonly RawSpan[] {
  return records(resources).flatMap((each) => {
    const service = nameIn(attributeOf(each['resource'], 'service.name'), 'unknown');
    // Before 2022, scopes were called instrumentation libraries.
    return records(each['scopeSpans'] ?? each['instrumentationLibrarySpans'])
      .flatMap((scope) => records(scope['spans']))
      .map((span): RawSpan => {
        const spanId = idOf(span['spanId'], 16, 'span id');
        const code = field(span['status'], 'code');
        return {
          traceId: idOf(span['traceId'], 32, 'trace id'),
          spanId,
          parentSpanId: parentOf(span['parentSpanId']),
          service,
          name: nameIn(span['name'], service),
          startUs: microsecondsOf(span['startTimeUnixNano'], spanId),
          endUs: microsecondsOf(span['endTimeUnixNano'], spanId),
          error: code === 2 || code === 'STATUS_CODE_ERROR' || hasFailureStatus((key) => attributeOf(span, key)),
          kind: otlpKind(span['kind']),
          remote: remoteIn((key) => attributeOf(span, key)),
        };
      });
  });
}

/** Jaeger's UI accepts any string as an id, and its sample traces have ids such as `span-1`. */
const jaegerId = (id: unknown): unknown => (typeof id === 'string' && !/^[0-9a-f]*$|=$/i.test(id) ? hashOf(id) : id);

function jaegerSpans(traces: unknown): readonly RawSpan[] {
  return records(traces).flatMap((trace) =>
    records(trace['spans']).map((span): RawSpan => {
      const spanId = idOf(jaegerId(span['spanID']), 16, 'span id');
      const traceId = idOf(jaegerId(span['traceID']), 32, 'trace id');
      const process = field(trace['processes'], String(span['processID'])) ?? span['process'];
      const service = nameIn(field(process, 'serviceName'), 'unknown');
      const tag = (key: string): unknown => valueIn(span['tags'], key);
      // FOLLOWS_FROM also counts as a parent reference, but links to other traces do not.
      const own = records(span['references']).filter(
        ({ traceID }) => traceID === undefined || idOf(jaegerId(traceID), 32, 'trace id') === traceId,
      );
      const parent = own.find(({ refType }) => refType === 'CHILD_OF') ?? own[0];
      const startUs = parseMicroseconds(span['startTime'], spanId);
      return {
        traceId,
        spanId,
        parentSpanId: parentOf(jaegerId(parent?.['spanID'] ?? span['parentSpanID'])),
        service,
        name: nameIn(span['operationName'], service),
        startUs,
        endUs: startUs + parseMicroseconds(span['duration'], spanId),
        error: /^true$/i.test(String(tag('error'))) || hasFailureStatus(tag),
        kind: nameIn(tag('span.kind'), '').toLowerCase(),
        remote: remoteIn(tag),
      };
    }),
  );
}

const isZipkin = (span: unknown): span is Json => isRecord(span) && 'traceId' in span && 'id' in span;

/** Extracts the spans from a parsed JSON value in any supported format. */
export function spansIn(document: unknown): readonly RawSpan[] {
  if (Array.isArray(document)) {
    const all = (document as readonly unknown[]).flat(2);
    const zipkin = all.filter(isZipkin);
    return [...zipkinSpans(zipkin), ...all.filter((each) => !isZipkin(each)).flatMap(spansIn)];
  }
  if (!isRecord(document)) return fail('not OTLP, Jaeger or Zipkin JSON');
  const { resourceSpans, batches, data, trace, result } = document;
  if (Array.isArray(resourceSpans)) return otlpSpans(resourceSpans);
  if (Array.isArray(batches)) return otlpSpans(batches);
  if (Array.isArray(data)) return jaegerSpans(data);
  if (isRecord(data) && Array.isArray(data['spans'])) return jaegerSpans([data]);
  if (Array.isArray(document['spans']) && isRecord(document['processes'])) return jaegerSpans([document]);
  // Since version 2, Tempo and Jaeger wrap OTLP in an outer object.
  const wrapped = trace ?? result;
  if (isRecord(wrapped)) return spansIn(wrapped);
  return Array.isArray(document['resourceMetrics']) || Array.isArray(document['resourceLogs'])
    ? []
    : fail('not OTLP, Jaeger or Zipkin JSON');
}
