/** A write-ahead log. Positions (LSNs) number its records from 1. */
import type { Entry } from './entries.ts';

/** Immutable. */
export interface LogRecord {
  readonly lsn: number;
  /** The timeline of the primary that wrote it. */
  readonly timeline: number;
  /** The previous record's timeline, or 0 for the first record. */
  readonly previous: number;
  /** The write's id, unique within a run. */
  readonly write: number;
  /** Creation time by its primary's clock, in µs. */
  readonly clockUs: number;
  readonly entry?: Entry;
}

/** Values by key, each with the id of its write, or 0 for an initial value. */
export type Data = ReadonlyMap<string, { readonly value: string; readonly write: number }>;

/** Holds the records above `base`. Older ones are part of the base data. */
export interface Log {
  base: number;
  baseTimeline: number;
  /** Timestamp of the record at `base`, in µs. */
  baseClockUs: number;
  /** The values at `base`, if there are any. */
  data?: Data | undefined;
  records: LogRecord[];
}

export const emptyLog = (): Log => ({ base: 0, baseTimeline: 0, baseClockUs: 0, records: [] });
export const copyLog = (log: Log): Log => ({ ...log, records: log.records.slice() });
export const endOf = (log: Log): number => log.base + log.records.length;
export const recordAt = (log: Log, lsn: number): LogRecord | undefined => log.records[lsn - log.base - 1];
export const lastTimeline = (log: Log): number => log.records.at(-1)?.timeline ?? log.baseTimeline;

/** Up to `count` records after a position. */
export function recordsAfter(log: Log, lsn: number, count: number): readonly LogRecord[] {
  return log.records.slice(lsn - log.base, lsn - log.base + count);
}

/** Removes everything after `lsn`, which must be at or above the base. */
export function truncate(log: Log, lsn: number): void {
  if (lsn < endOf(log)) log.records.length = Math.max(0, lsn - log.base);
}

/** The values once the records up to `lsn` are applied. */
export function dataAt({ data, records }: Log, upTo: number): Data | undefined {
  const written = records.filter(({ entry, lsn }) => entry && lsn <= upTo);
  if (written.length === 0) return data;
  const after = new Map(data);
  for (const { entry, write } of written) after.set(entry!.key, { value: entry!.value, write });
  return after;
}

/** The values that precede the first record, while the log still starts there. */
export const initialOf = ({ base, data }: Log): Data | undefined => (base === 0 ? data : undefined);

/** Discards the records up to `lsn`. */
export function forgetUpTo(log: Log, lsn: number): void {
  if (lsn <= log.base) return;
  const last = recordAt(log, lsn);
  if (last !== undefined) {
    log.baseTimeline = last.timeline;
    log.baseClockUs = last.clockUs;
  }
  log.data = dataAt(log, lsn);
  log.records = log.records.slice(lsn - log.base);
  log.base = lsn;
}
