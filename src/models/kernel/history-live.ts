/**
 * An online linearizability checker for registers. The simulation knows which write produced each value, so every
 * response is checked immediately against the zones of its key.
 *
 * A window of recent writes finds most violations, and chooses their witnesses. Saved runs contain its hash. It misses
 * conflicts with writes that it has evicted, and between repeated values, so `history-register.ts` judges each read too.
 */
import type { Zone } from './history.ts';
import type { Operation, Value } from './operation.ts';
import { contradict, widen, witnessOf, zoneOf } from './history.ts';
import type { History, KeyHistory, Register, Violation, ViolationKind } from './history-state.ts';
import { makeHistory } from './history-state.ts';
import {
  addRead,
  addWrite,
  confirmWrite,
  INITIAL,
  judgeRead,
  makeRegister,
  removeWrite,
  withoutReads,
} from './history-register.ts';

export type { History, Violation, ViolationKind } from './history-state.ts';
export { copyHistory, makeHistory } from './history-state.ts';
export { INITIAL } from './history-register.ts';

/** The source of a response that no single write produced, such as several siblings. */
export const NO_WRITE = -1;

const KEPT_WRITES = 48;
const KEPT_OPERATIONS = 64;
const KEPT_VIOLATIONS = 8;

function registerOf({ registers }: History, key: string): Register {
  if (!registers.has(key)) registers.set(key, makeRegister());
  return registers.get(key)!;
}

const isComplete = ({ sinceUs, hasAllWrites }: History): boolean => sinceUs === null || hasAllWrites === true;

/** Whether an operation began before the window did. It then counts only towards stale reads. */
const predates = (history: History, { invokedUs }: Operation): boolean =>
  !isComplete(history) && invokedUs < history.sinceUs!;

function keyHistory(history: History, key: string): KeyHistory {
  let known = history.keys.get(key);
  if (known === undefined) {
    known = {
      zones: new Map(isComplete(history) ? [[INITIAL, zoneOf(null)]] : []),
      floor: null,
      blurred: !isComplete(history),
    };
    history.keys.set(key, known);
  }
  return known;
}

/**
 * Discards all reads and violations but keeps the writes, so reading a value that was overwritten earlier is still
 * stale.
 */
export function restartVerdict(history: History, sinceUs: number): History {
  const restarted: History = { ...makeHistory(sinceUs), hasAllWrites: true };
  for (const [key, known] of history.keys) {
    const writes = [...known.zones].filter(([id, { write }]) => write !== null || id === INITIAL);
    restarted.keys.set(key, { ...known, zones: new Map(writes.map(([id, { write }]) => [id, zoneOf(write)])) });
  }
  for (const [key, register] of history.registers) restarted.registers.set(key, withoutReads(register));
  return restarted;
}

/** Judges linearizability by the operations from now on. Earlier writes still make a read stale. */
export const restartWindow = ({ registers }: History, sinceUs: number): History => ({
  ...makeHistory(sinceUs),
  registers,
});

/** Records the start of a write. It can take effect at any time after this. */
export function beginWrite(history: History, write: Operation): void {
  addWrite(registerOf(history, write.key), write);
  const known = keyHistory(history, write.key);
  known.zones.set(write.id, zoneOf(write));
  if (known.zones.size > KEPT_WRITES) forgetOne(known);
}

/** Evicts the oldest write that was definitely overwritten, or else the oldest write. */
function forgetOne(known: KeyHistory): void {
  const ids = known.zones.keys();
  for (const zone of known.zones.values()) {
    const id = ids.next().value!;
    const successor = completedAfter(known, zone);
    if (successor === null) continue;
    known.zones.delete(id);
    if (known.floor === null || (known.floor.answeredUs ?? 0) < (successor.answeredUs ?? 0)) known.floor = successor;
    return;
  }
  const oldest = known.zones.keys().next();
  if (oldest.done === true) return;
  known.zones.delete(oldest.value);
  known.blurred = true;
}

/** Returns the first write to complete among those that definitely follow the zone. */
function completedAfter(known: KeyHistory, zone: Zone): Operation | null {
  // Unanswered writes collect at the front, and nothing follows them.
  if (zone.endUs === Infinity) return null;
  let first: Operation | null = null;
  for (const { write } of known.zones.values()) {
    if (write === null || write.answeredUs === null || write.invokedUs <= zone.endUs) continue;
    // Writes that get this far are in the order in which they began, so none of the rest can complete sooner.
    if (first !== null && write.invokedUs >= (first.answeredUs ?? 0)) break;
    if (first === null || write.answeredUs < (first.answeredUs ?? 0)) first = write;
  }
  return first;
}

/**
 * Records an acknowledged write. `write` is the original operation with its response time set.
 *
 * @param open - The requests that may still be answered.
 */
export function endWrite(
  history: History,
  write: Operation,
  open: Iterable<{ readonly sentUs: number }>,
): Violation | null {
  let openSinceUs = write.answeredUs!;
  for (const { sentUs } of open) openSinceUs = Math.min(openSinceUs, sentUs);
  confirmWrite(registerOf(history, write.key), write, openSinceUs);
  if (predates(history, write)) return null;
  remember(history, write);
  const known = keyHistory(history, write.key);
  const zone = known.zones.get(write.id);
  if (zone === undefined) return null;
  const alone = zoneOf(write);
  // Keep the bounds that reads have already put on this zone.
  const before = zone.begun?.id === write.id ? alone : { ...zone, write };
  return settle(
    history,
    known,
    write,
    widen(zone.endUs < alone.endUs ? { ...before, endUs: zone.endUs, ended: zone.ended } : before, write),
  );
}

interface ReadResult {
  readonly stale: boolean;
  readonly violation: Violation | null;
}

/** Records and checks a completed read. `of` is the id of the write it observed, or `INITIAL`, or `NO_WRITE`. */
export function endRead(history: History, read: Operation, of: number): ReadResult {
  const recent = predates(history, read) ? { stale: false, violation: null } : readInWindow(history, read, of);
  if (of === NO_WRITE) return recent;
  const register = registerOf(history, read.key);
  const stale = addRead(register, read, of) || recent.stale;
  if (stale) history.staleReads += 1;
  const witness = history.first === null && isComplete(history) && judgeRead(register, read, of);
  return { stale, violation: witness ? recordViolation(history, 'order', read, witness) : recent.violation };
}

function readInWindow(history: History, read: Operation, of: number): ReadResult {
  remember(history, read);
  const known = keyHistory(history, read.key);
  if (of === NO_WRITE) return { stale: false, violation: recordViolation(history, 'unwritten', read, [read]) };
  const zone = known.zones.get(of);
  if (zone === undefined) return readOfForgotten(history, known, read, of);
  const stale = isStale(known, zone, read);
  return { stale, violation: settle(history, known, read, widen(zone, read), of, stale) };
}

/** Whether the value was definitely overwritten by a write acknowledged before the read began. */
function isStale(known: KeyHistory, zone: Zone, read: Operation): boolean {
  for (const { write } of known.zones.values()) {
    if (
      write !== null &&
      write.answeredUs !== null &&
      write.answeredUs < read.invokedUs &&
      zone.endUs < write.invokedUs &&
      write.value !== read.value
    )
      return true;
  }
  return false;
}

/** The zone of an unknown write, which may have started at any time and may never have finished. */
const unknownZone: Zone = { ...zoneOf(null), endUs: Infinity };

function readOfForgotten(history: History, known: KeyHistory, read: Operation, of: number): ReadResult {
  const { floor } = known;
  if (known.blurred) return { stale: false, violation: settle(history, known, read, widen(unknownZone, read), of) };
  if (floor === null || (floor.answeredUs ?? 0) >= read.invokedUs || isRepeated(known, read.value))
    return { stale: false, violation: null };
  return { stale: true, violation: recordViolation(history, 'order', read, [floor, read]) };
}

/** Records an unanswered or rejected operation, for display only. */
export function giveUp(history: History, operation: Operation): void {
  if (!predates(history, operation)) remember(history, operation);
}

/** Records that a rejected write definitely did not take effect. */
export function neverHappened(history: History, write: Operation): void {
  removeWrite(registerOf(history, write.key), write.id);
  if (!predates(history, write)) keyHistory(history, write.key).zones.delete(write.id);
}

/** Stores the widened zone. Reports a violation if the operation introduces a conflict or is stale. */
function settle(
  history: History,
  known: KeyHistory,
  operation: Operation,
  zone: Zone,
  of = operation.id,
  stale = false,
): Violation | null {
  const before = known.zones.get(of);
  known.zones.set(of, zone);
  if (known.zones.size > KEPT_WRITES) forgetOne(known);
  // A stale read is checked in isolation. Other operations are reported only for new conflicts.
  const alone = stale && zone.write !== null ? widen(zoneOf(zone.write), operation) : zone;
  const culprit = stale ? find(known, of, (other) => contradict(alone, other)) : null;
  const other =
    culprit ?? find(known, of, (each) => contradict(zone, each) && (before === undefined || !contradict(before, each)));
  if (other === null || isRepeated(known, valueOf(zone))) return null;
  return recordViolation(history, 'order', operation, witnessOf(culprit === null ? zone : alone, other));
}

function find(known: KeyHistory, except: number, matches: (zone: Zone) => boolean): Zone | null {
  const skipped = known.zones.get(except);
  for (const zone of known.zones.values())
    if (zone !== skipped && matches(zone) && !isRepeated(known, valueOf(zone))) return zone;
  return null;
}

const valueOf = (zone: Zone): Value => (zone.write ?? zone.begun)?.value ?? null;

function isRepeated(known: KeyHistory, value: Value): boolean {
  let times = 0;
  for (const zone of known.zones.values()) if (valueOf(zone) === value) times += 1;
  return times > 1;
}

function recordViolation(
  history: History,
  kind: ViolationKind,
  operation: Operation,
  witness: readonly Operation[],
): Violation {
  const violation = { kind, key: operation.key, timeUs: operation.answeredUs ?? operation.invokedUs, witness };
  history.first ??= violation;
  history.latest = [...history.latest.slice(1 - KEPT_VIOLATIONS), violation];
  history.violations += 1;
  return violation;
}

function remember(history: History, operation: Operation): void {
  const recent = history.recent.slice(1 - KEPT_OPERATIONS);
  recent.push(operation);
  history.recent = recent;
}
