/**
 * Trace context propagation between services, and the head sampling decision made at the root.
 *
 * @see W3C Trace Context (Recommendation), §3.2; OpenTelemetry, TraceState probability sampling (consistent sampling by
 * the 56 rightmost bits of the trace id).
 */
import type { RandomStream } from '../kernel/model.ts';

/** Immutable. */
export interface TraceContext {
  /** 32 hex digits, not all 0. */
  readonly traceId: string;
  /** 16 hex digits, not all 0. */
  readonly spanId: string;
  /** Bit 0 of the flags: the caller may have recorded this trace. */
  readonly sampled: boolean;
}

const shape = /^([0-9a-f]{2})-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?$/;

/**
 * Parses a request's `traceparent` headers. Returns null, meaning that a new trace must start, unless there is exactly
 * one well-formed header. Unknown versions are parsed as version 00 with trailing fields.
 */
export function parseTraceparent(headers: readonly string[]): TraceContext | null {
  if (headers.length !== 1) return null;
  const [, version, traceId = '', spanId = '', flags = '', rest] =
    shape.exec(headers[0]!.replace(/^[ \t]+|[ \t]+$/g, '')) ?? [];
  if (version === undefined || version === 'ff' || (version === '00' && rest !== undefined)) return null;
  if (/^0+$/.test(traceId) || /^0+$/.test(spanId)) return null;
  return { traceId, spanId, sampled: (parseInt(flags, 16) & 1) === 1 };
}

export const formatTraceparent = ({ traceId, spanId, sampled }: TraceContext): string =>
  `00-${traceId}-${spanId}-${sampled ? '01' : '00'}`;

/** A random id of `digits` hex digits (a multiple of 8), never all zeros. */
export function newId(random: RandomStream, digits: number): string {
  let id = '';
  while (id.length < digits) id += random.integer(0, 4_294_967_295).toString(16).padStart(8, '0');
  return /[1-9a-f]/.test(id) ? id : `${id.slice(1)}1`;
}

/** Only 48 of the 56 random bits are compared, so that they fit exactly in a double. */
const scale = 281_474_976_710_656;

/**
 * Whether a trace is sampled at this rate. Every service gets the same result, and a higher rate keeps a superset of a
 * lower one.
 */
export function isSampledAt(traceId: string, share: number): boolean {
  if (share >= 1) return true;
  return share > 0 && parseInt(traceId.slice(18, 30), 16) >= Math.floor((1 - share) * scale);
}
