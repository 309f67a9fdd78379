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

/** The window of recent writes to one key. Zones are immutable. */
export interface KeyHistory {
  /** Keyed by write id, or `INITIAL` for the initial value. */
  readonly zones: Map<number, Zone>;
  /** A completed operation that follows every discarded write. Operations that start after it must not read those writes. */
  floor: Operation | null;
  /** True if discarded writes can still take effect. Unknown values are then checked using only their reads. */
  blurred: boolean;
}

/** All that can still matter about one key. See `history-register.ts`. */
export interface Register {
  /** By id, the writes that were confirmed or read, until they are certainly overwritten. */
  readonly current: Map<number, Zone>;
  /** By id, the other writes that were never confirmed. */
  readonly unconfirmed: Map<number, Zone>;
  /** The whole history by id, or null once it is too long to search. */
  operations: Map<number, Operation> | null;
  hasForgotten: boolean;
  /** Zones decide until a conflict involves a repeated value. Then a search does, until it reaches a limit. */
  mode: 'zones' | 'search' | 'undecided';
}

export interface History {
  /** By key. Not hashed. */
  readonly registers: Map<string, Register>;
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
  return {
    registers: new Map(),
    keys: new Map(),
    sinceUs,
    first: null,
    latest: [],
    violations: 0,
    staleReads: 0,
    recent: [],
  };
}

export const hashedHistory = (history: History): object => ({ ...history, registers: undefined });

/** Whether the history is linearizable, or null if that could not be decided. */
export function consistencyOf({ first, registers }: History): boolean | null {
  if (first !== null) return false;
  for (const { mode } of registers.values()) if (mode === 'undecided') return null;
  return true;
}

const copyRegister = (register: Register): Register => ({
  ...register,
  current: new Map(register.current),
  unconfirmed: new Map(register.unconfirmed),
  operations: register.operations && new Map(register.operations),
});

export function copyHistory(history: History): History {
  return {
    ...history,
    registers: new Map([...history.registers].map(([key, register]) => [key, copyRegister(register)])),
    keys: new Map([...history.keys].map(([key, known]) => [key, { ...known, zones: new Map(known.zones) }])),
  };
}
