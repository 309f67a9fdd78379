/** The state of the online linearizability checker. The algorithm is in `history-live.ts`. */
import type { Zone } from './history.ts';
import type { Operation } from './operation.ts';

/** Why an operation cannot be linearized: its value had been overwritten, or was never written. */
export type ViolationKind = 'order' | 'unwritten';

export interface Violation {
  readonly kind: ViolationKind;
  readonly key: string;
  /** When the last operation in `witness` finished, in µs. */
  readonly timeUs: number;
  /** The conflicting operations, ordered by start time. */
  readonly witness: readonly Operation[];
}

/** The state needed to check one key. Zones are immutable. */
export interface KeyHistory {
  /** Keyed by write id, or `INITIAL` for the initial value. */
  readonly zones: Map<number, Zone>;
  /** A completed operation that follows every discarded write. Operations that start after it must not read those writes. */
  floor: Operation | null;
  /** True if discarded writes can still take effect. Unknown values are then checked using only their reads. */
  blurred: boolean;
}

export interface History {
  readonly keys: Map<string, KeyHistory>;
  /** When the history starts, or null if it is complete. */
  readonly sinceUs: number | null;
  /** True if writes before `sinceUs` are known, and only the checking starts then. */
  readonly hasAllWrites?: true;
  /** The first violation. It is permanent, because no later response can undo it. */
  first: Violation | null;
  /** The last 8 violations at most, oldest first. */
  latest: readonly Violation[];
  /** Number of responses that violate linearizability. */
  violations: number;
  staleReads: number;
  /** The last 64 finished or abandoned operations, oldest first. */
  recent: readonly Operation[];
}

/** @param sinceUs When to start checking, whatever the registers contain. Null if they are empty and unused. */
export function makeHistory(sinceUs: number | null = null): History {
  return { keys: new Map(), sinceUs, first: null, latest: [], violations: 0, staleReads: 0, recent: [] };
}

export function copyHistory(history: History): History {
  return {
    ...history,
    keys: new Map([...history.keys].map(([key, known]) => [key, { ...known, zones: new Map(known.zones) }])),
  };
}
