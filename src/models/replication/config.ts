/** Converts element settings (ms) to the model's config (µs). */
import { microseconds, microsecondsIn, plain } from '../kernel/grammar.ts';
import { optionalConfig } from '../kernel/optional-config.ts';
import type { OptionalConfig } from '../kernel/optional-config.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { settings as table } from './settings.ts';
import { microsecondsFrom, wholeWithin } from '../kernel/ranges.ts';

export type Mode = 'async' | 'sync' | 'semi-sync';
/** What a standby's acknowledgement means: in memory (`remote_write`), on disk (`on`) or visible (`remote_apply`). */
export type Level = 'received' | 'flushed' | 'applied';
export type ReadFrom = 'primary' | 'replica' | 'any';

/** Times in µs. */
export interface ReplicationConfig extends OptionalConfig<typeof table> {
  /** Sets the defaults for `acks`, `standbys` and `degradeAfterUs`. */
  readonly mode: Mode;
  readonly replicas: number;
  /** Required standby acknowledgements, overriding the mode. Null defers to `standbys`, then the mode. Not clamped. */
  readonly acks: number | null;
  readonly ackAt: Level;
  /** How long a write waits before the primary falls back to async. Null means forever. */
  readonly degradeAfterUs: number | null;
  /** Writes per second. */
  readonly writeRate: number;
  /** One-way latency to r1, r2, … The last value repeats. A link between two replicas uses the larger of theirs. */
  readonly latencyUs: readonly number[];
  readonly jitterUs: number;
  /** Fraction of messages lost, 0–1. Lost messages are resent. */
  readonly loss: number;
  /** Null uses the mode's default. */
  readonly standbys: { readonly method: 'all' | 'first' | 'any'; readonly count: number } | null;
  /** Per replica, like `latencyUs`. The initial primary uses the first value. */
  readonly flushTimeUs: readonly number[];
  readonly applyTimeUs: readonly number[];
  readonly failover: 'manual' | 'auto';
  readonly failoverAfterUs: number;
  readonly readFrom: ReadFrom;
}

/** Keyed by element property name. Durations are in ms, and lists are canonical strings. */
export type ReplicationSettings = GivenSettings;

/** MySQL's `rpl_semi_sync_source_timeout`. */
const SEMI_SYNC_TIMEOUT_US = 10_000_000;
/** The smallest non-zero duration. */
const LEAST_US = 1;

/** Parses a list of durations, using the fallback if it is empty. */
export function durationsOf(value: unknown, fallback: string): readonly number[] {
  const found = microsecondsIn(String(value));
  return found.length > 0 ? found.slice(0, 8) : microsecondsIn(fallback);
}

/** Parses `all`, `first 2` or `any 2`, in PostgreSQL's syntax. Returns null for anything else. */
export function standbysOf(text: string): ReplicationConfig['standbys'] {
  const [, method, count] = /^(all|first|any)(?: ?(\d+))?$/i.exec(plain(text)) ?? [];
  if (method === undefined) return null;
  const known = method.toLowerCase() as 'all' | 'first' | 'any';
  return { method: known, count: known === 'all' ? 0 : Number(count ?? 1) };
}

const oneOf = <Value extends string>(value: unknown, known: readonly Value[]): Value =>
  known.find((each) => each === value) ?? known[0]!;

export function replicationConfig(settings: ReplicationSettings): ReplicationConfig {
  const values = settingsBy(table, settings);
  const mode = oneOf<Mode>(values.mode, ['async', 'sync', 'semi-sync']);
  const acks = String(values.acks) === '' ? -1 : values.acks;
  const degradeMs =
    String(values.degradeAfter) === '' ? -1 : String(values.degradeAfter) === 'never' ? Infinity : values.degradeAfter;
  return {
    mode,
    replicas: wholeWithin(values.replicas, table.replicas),
    acks: acks >= 0 ? Math.trunc(acks) : null,
    ackAt: oneOf<Level>(values.ackAt, ['flushed', 'received', 'applied']),
    degradeAfterUs:
      degradeMs >= 0
        ? degradeMs === Infinity
          ? null
          : microseconds(degradeMs, LEAST_US)
        : mode === 'semi-sync'
          ? SEMI_SYNC_TIMEOUT_US
          : null,
    writeRate: values.writeRate,
    latencyUs: durationsOf(values.latency, table.latency.fallback),
    jitterUs: microseconds(values.jitter),
    loss: values.loss,
    standbys: standbysOf(values.standbys),
    flushTimeUs: durationsOf(values.flushTime, table.flushTime.fallback),
    applyTimeUs: durationsOf(values.applyTime, table.applyTime.fallback),
    failover: oneOf(values.failover, ['manual', 'auto']),
    failoverAfterUs: microsecondsFrom(values.failoverAfter, table.failoverAfter),
    readFrom: oneOf<ReadFrom>(values.readFrom, ['any', 'primary', 'replica']),
    ...optionalConfig(table, values),
  };
}
