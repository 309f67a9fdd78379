/**
 * Judges the reads of one key, however long the run. It forgets a write only when every later read of it must be stale,
 * so its memory grows only with the writes that were never confirmed. Those can take effect at any time.
 */
import { contradict, judgeRegister, widen, witnessOf, zoneOf } from './history.ts';
import type { Zone } from './history.ts';
import type { Register } from './history-state.ts';
import type { Operation } from './operation.ts';

/** The source of a value that predates the history. */
export const INITIAL = 0;

/** Linearizability with repeated values is NP-complete, so only histories up to this length are searched. */
const maxSearched = 64;
const searchSteps = 20_000;

export const makeRegister = (): Register => ({
  current: new Map([[INITIAL, zoneOf(null)]]),
  unconfirmed: new Map(),
  operations: new Map(),
  hasForgotten: false,
  mode: 'zones',
});

/** A copy that knows only the writes. */
export function withoutReads({ current, unconfirmed, operations, hasForgotten }: Register): Register {
  const unread = (zones: Map<number, Zone>) => new Map([...zones].map(([id, { write }]) => [id, zoneOf(write)]));
  return {
    current: unread(current),
    unconfirmed: unread(unconfirmed),
    operations: operations && new Map([...operations].filter(([, { kind }]) => kind !== 'read')),
    hasForgotten,
    mode: 'zones',
  };
}

function log(register: Register, operation: Operation): void {
  if (register.operations && register.operations.set(operation.id, operation).size > maxSearched)
    register.operations = null;
}

export function addWrite(register: Register, write: Operation): void {
  log(register, write);
  register.unconfirmed.set(write.id, zoneOf(write));
}

export function removeWrite({ current, unconfirmed, operations }: Register, id: number): void {
  for (const byId of [current, unconfirmed, operations]) byId?.delete(id);
}

const zoneIn = ({ current, unconfirmed }: Register, id: number) => current.get(id) ?? unconfirmed.get(id);

function makeCurrent({ current, unconfirmed }: Register, id: number, zone: Zone): void {
  unconfirmed.delete(id);
  current.set(id, zone);
}

/** The last write to begin, of those that were confirmed before a time and have another value than `unlike`. */
function latestWrite({ current }: Register, beforeUs: number, unlike?: Operation): Operation | undefined {
  let latest: Operation | undefined;
  for (const { write } of current.values()) {
    if (write === null || (write.answeredUs ?? Infinity) >= beforeUs || write.value === unlike?.value) continue;
    if (!latest || write.invokedUs > latest.invokedUs) latest = write;
  }
  return latest;
}

/** @param openSinceUs - No read that is still to be answered began before this time. */
export function confirmWrite(register: Register, write: Operation, openSinceUs: number): void {
  const own = zoneIn(register, write.id);
  if (!own) return;
  log(register, write);
  makeCurrent(register, write.id, widen({ ...own, write, begun: own.begun === own.write ? write : own.begun }, write));
  // Two writes with different values follow what is forgotten, so a read of it differs from at least one of them.
  const earlier = latestWrite(register, openSinceUs, latestWrite(register, openSinceUs));
  if (!earlier) return;
  for (const [id, zone] of register.current) {
    if (Math.max(zone.beginUs, zone.write?.answeredUs ?? zone.endUs) >= earlier.invokedUs) continue;
    register.current.delete(id);
    // Only a read shows that it was overwritten, and `withoutReads` can take that back.
    if (zone.write?.answeredUs === null) register.unconfirmed.set(id, zone);
    else register.hasForgotten = true;
  }
}

/**
 * Records a read of the write `of`. Returns whether another value was written after that one, and confirmed before the
 * read began.
 */
export function addRead(register: Register, read: Operation, of: number): boolean {
  log(register, read);
  const zone = zoneIn(register, of);
  if (!zone) return register.hasForgotten;
  makeCurrent(register, of, widen(zone, read));
  return zone.endUs < (latestWrite(register, read.invokedUs, read)?.invokedUs ?? -Infinity);
}

/** The operations that contradict a read, if each read must have come from the write that really produced it. */
function conflictOf(register: Register, read: Operation, of: number): readonly Operation[] | null {
  const zone = register.current.get(of);
  if (!zone) {
    const newer = register.hasForgotten && latestWrite(register, read.invokedUs, read);
    return newer ? [newer, read] : null;
  }
  for (const other of register.current.values())
    if (other !== zone && contradict(zone, other)) return witnessOf(zone, other);
  return null;
}

/** Whether a write outside a conflict could explain one of its reads, or two of its writes look the same. */
function isAmbiguous({ current, unconfirmed }: Register, conflict: readonly Operation[]): boolean {
  const zones = [...current.values(), ...unconfirmed.values()];
  return conflict.some(({ kind, value }) => {
    const source = conflict.find((other) => other.kind === 'write' && other.value === value);
    return kind === 'read' && zones.some(({ write }) => write?.value === value && write.id !== source?.id);
  });
}

/** Call after `addRead`, until the first violation. Returns the operations that cannot be linearized, or null. */
export function judgeRead(register: Register, read: Operation, of: number): readonly Operation[] | null {
  const conflict = conflictOf(register, read, of);
  if (conflict && !isAmbiguous(register, conflict)) return conflict;
  if (register.mode === 'undecided' || (register.mode === 'zones' && !conflict)) return null;
  const judged = register.operations && judgeRegister([...register.operations.values()], null, searchSteps);
  register.mode = !judged || judged.verdict === 'undecided' ? 'undecided' : 'search';
  return judged?.verdict === 'violated' ? judged.witness : null;
}
