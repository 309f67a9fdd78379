/** Helpers shared by all trace formats: safe field access, ids, names and the parse error. */
import type { Span } from './state.ts';

/** A span read from a file. `service` is a name here, and times are relative to the earliest span. */
export type ReadSpan = Omit<Span, 'request'>;

/** A span as its format describes it, before `reader-repairs.ts` has used and removed the extra fields. */
export interface RawSpan extends ReadSpan {
  /** `client`, `server`, `producer` or `consumer`; anything else is local work. */
  readonly kind: string;
  /** The service, database or broker at the other end; empty if it is not named. */
  readonly remote: string;
  /** The service's `service.namespace`, which may be empty. */
  readonly namespace: string;
}

/** An invalid trace file. The message is a single sentence for the page's author. */
export class UnreadableTrace extends Error {
  override readonly name = 'UnreadableTrace';
}

export type Json = { readonly [key: string]: unknown };

export const fail = (why: string): never => {
  throw new UnreadableTrace(why);
};

/** Limits on a trace file. */
export const readLimits = { characters: 8_388_608, spans: 2000, services: 12, depth: 32 } as const;

export function checkSpanCount(count: number): void {
  if (count > readLimits.spans) fail(`${count} spans, more than ${readLimits.spans}`);
}

export const isRecord = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const records = (value: unknown): readonly Json[] => (Array.isArray(value) ? value.filter(isRecord) : []);
export const field = (record: unknown, name: string): unknown =>
  isRecord(record) && Object.hasOwn(record, name) ? record[name] : undefined;

const sixBits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Converts a base64 id to hex. Tempo and other tools that use protobuf's JSON mapping encode ids this way. */
function hexOf(base64: string, digits: number): string {
  const bare = base64.replace(/=+$/, '').replace(/-/g, '+').replace(/_/g, '/');
  if (bare.length !== Math.ceil((digits * 4) / 6) || !/^[A-Za-z0-9+/]+$/.test(bare)) return '';
  const bits = [...bare].map((each) => sixBits.indexOf(each).toString(2).padStart(6, '0')).join('');
  return bits.slice(0, digits * 4).replace(/.{4}/g, (four) => parseInt(four, 2).toString(16));
}

export function idOf(value: unknown, digits: number, what: string): string {
  const given = typeof value === 'string' ? value : '';
  const id = /^[0-9a-f]+$/i.test(given) ? given.toLowerCase() : hexOf(given, digits);
  if (id === '' || id.length > digits || /^0+$/.test(id)) fail(`a span has no ${what} of ${digits} hex digits`);
  return id.padStart(digits, '0');
}

/** Parses a parent id. Returns null if it is absent, empty or all zeros. */
export const parentOf = (value: unknown): string | null =>
  value === undefined || value === null || (typeof value === 'string' && /^(?:0*|A+=*)$/.test(value))
    ? null
    : idOf(value, 16, 'parent id');

/** Parses a Jaeger or Zipkin time in µs. */
export function parseMicroseconds(value: unknown, span: string): number {
  const us = typeof value === 'string' && /^\d{1,16}$/.test(value) ? Number(value) : value;
  return typeof us === 'number' && Number.isSafeInteger(us) && us >= 0 ? us : fail(`span ${span} has no time`);
}

/** Parses a duration in µs. Returns -1 if it is negative, which Jaeger wraps around to an unsigned integer. */
export const parseDuration = (value: unknown, span: string): number =>
  (typeof value === 'number' || typeof value === 'string') &&
  (Number(value) < 0 || Number(value) > Number.MAX_SAFE_INTEGER)
    ? -1
    : parseMicroseconds(value, span);

/** Tags that name the other end of a call, most specific first. Each row has OpenTelemetry's name, then older ones. */
const remoteTags = [
  ['server.service.name', 'service.peer.name', 'peer.service'],
  ['db.system.name', 'db.system', 'db.type'],
  ['messaging.system.name', 'messaging.system'],
].flat();

export const remoteIn = (tag: (key: string) => unknown): string =>
  remoteTags.map((key) => nameIn(tag(key), '')).find((name) => name !== '') ?? '';

/** `reader-names.ts` shortens a name further, once it has found the private values in it. */
export const nameIn = (value: unknown, otherwise: string): string =>
  typeof value === 'string' && value.trim() !== '' ? value.trim().slice(0, 256).replaceAll('›', '>') : otherwise;
