/**
 * A global record of what was committed, acknowledged and processed, on which the invariants are based. Brokers and
 * clients never read it. It counts losses and duplicates as they happen, and keeps the first violation.
 */
import type { World } from '../kernel/model.ts';
import { InvariantViolation } from '../kernel/model.ts';
import type { DuplicateReason, Ledger } from './ledger-state.ts';
import type { LogRecord, PartitionLog } from './partition-log.ts';
import { copyLog, makeLog, recordAt } from './partition-log.ts';
import { advanceStart, append, truncateTo } from './log-writes.ts';

const LATENCIES = 256;
/** Maximum committed records kept per partition for comparison. */
const HISTORY = 2048;
const MISSING = 1024;

export const copyLedger = (ledger: Ledger): Ledger => ({
  ...ledger,
  history: ledger.history.map(copyLog),
  uncommitted: ledger.uncommitted.map((list) => list.map((each) => ({ ...each }))),
  epochs: ledger.epochs.slice(),
  unclean: ledger.unclean.slice(),
  shown: ledger.shown.slice(),
  decided: new Set(ledger.decided),
  unstored: new Set(ledger.unstored),
  missing: new Set(ledger.missing),
  effects: ledger.effects.map((group) =>
    group.map(({ floor, beyond, owed, missed, resetBelow }) => ({
      floor,
      resetBelow,
      beyond: new Set(beyond),
      owed: new Map(owed),
      missed: new Set(missed),
    })),
  ),
  latencies: ledger.latencies.slice(),
});

/** Leaves out what only explains the counts, so that saved runs keep their hashes. */
export const hashedLedger = (ledger: Ledger): object => ({
  ...ledger,
  unstored: undefined,
  missing: undefined,
  effects: ledger.effects.map((group) =>
    group.map((effects) => ({ ...effects, owed: new Set(effects.owed.keys()), resetBelow: undefined })),
  ),
  latestDuplicate: ledger.latestDuplicate && { ...ledger.latestDuplicate, reason: undefined },
});

/** Keeps the first violation, which the post-event check throws. */
export function reportViolation(ledger: Ledger, rule: string, detail: string): void {
  ledger.breach ??= { rule, detail };
}

export function throwViolation(ledger: Ledger): void {
  if (ledger.breach) throw new InvariantViolation(ledger.breach.rule, ledger.breach.detail);
}

export function lost(ledger: Ledger, id: string, reason: string, world: World): void {
  ledger.losses += 1;
  ledger.latestLoss = { id, reason, timeUs: world.nowUs };
  world.emit('mq.lost', { id, reason });
}

/** Takes back the loss of a record that has turned up. */
export function found(ledger: Ledger, id: string): void {
  ledger.losses -= 1;
  if (ledger.latestLoss?.id === id) ledger.latestLoss = null;
}

/** Reports a loss between the producer and the log, unless another copy is stored or was already reported. */
export function loseUnstored(ledger: Ledger, id: string, reason: string, world: World): void {
  if (!ledger.unstored.delete(id)) return;
  ledger.missing.add(id);
  if (ledger.missing.size > MISSING) ledger.missing.delete(ledger.missing.values().next().value!);
  lost(ledger, id, reason, world);
}

/** Records that a record was committed or queued. Returns false if another copy already was. */
export function recordStored(ledger: Ledger, id: string): boolean {
  if (!ledger.missing.delete(id)) return ledger.unstored.delete(id);
  found(ledger, id);
  return true;
}

export function duplicated(ledger: Ledger, id: string, reason: DuplicateReason, world: World): void {
  ledger.duplicates += 1;
  ledger.latestDuplicate = { id, reason, timeUs: world.nowUs };
  world.emit('mq.duplicate', { id, reason });
}

/** Records a leader's append. */
export function recordAppend(ledger: Ledger, partition: number, record: LogRecord, settled: boolean): void {
  if (record.control === null)
    ledger.uncommitted[partition]!.push({ offset: record.offset, epoch: record.epoch, id: record.id, settled });
}

/** Records that a producer will not resend these writes. If the leader is deposed, they are lost for `reason`. */
export function recordAcknowledged(
  ledger: Ledger,
  partition: number,
  from: number,
  end: number,
  epoch: number,
  world: World,
  reason = 'deposed-leader',
): void {
  const list = ledger.uncommitted[partition]!;
  const deposed = epoch < ledger.epochs[partition]!;
  ledger.uncommitted[partition] = list.filter((each) => {
    if (each.epoch !== epoch || each.offset < from || each.offset >= end) return true;
    if (!deposed) {
      each.settled = true;
      return true;
    }
    loseUnstored(ledger, each.id, reason, world);
    return false;
  });
}

/** Records a high watermark advance, and checks that no committed offset has changed its record. */
export function recordCommitted(
  ledger: Ledger,
  partition: number,
  log: PartitionLog,
  records: readonly LogRecord[],
  highWatermark: number,
): void {
  const history = ledger.history[partition]!;
  for (const record of records) {
    if (record.offset >= history.endOffset) {
      if (record.offset < history.startOffset) continue;
      append(history, record);
      recordStored(ledger, record.id);
      continue;
    }
    const before = recordAt(history, record.offset);
    if (before !== null && before !== record && ledger.unclean[partition] === 0) {
      reportViolation(
        ledger,
        'committed records are never rewritten',
        `partition ${partition}, offset ${record.offset}: ${before.id} became ${record.id}`,
      );
    }
  }
  if (highWatermark > log.endOffset)
    reportViolation(
      ledger,
      'the high watermark is within the log',
      `partition ${partition}: ${highWatermark} > ${log.endOffset}`,
    );
  if (history.endOffset < highWatermark) history.endOffset = highWatermark;
  if (history.endOffset - history.startOffset > HISTORY) advanceStart(history, history.endOffset - HISTORY / 2);
  const list = ledger.uncommitted[partition]!;
  let done = 0;
  while (done < list.length && list[done]!.offset < highWatermark) done += 1;
  if (done > 0) list.splice(0, done);
}

/** Records a new leader. Any records that it lacks are gone. */
export function recordLeader(ledger: Ledger, partition: number, log: PartitionLog, epoch: number, world: World): void {
  if (epoch <= ledger.epochs[partition]!) return;
  ledger.epochs[partition] = epoch;
  const history = ledger.history[partition]!;
  if (log.endOffset < history.endOffset) {
    if (ledger.unclean[partition] === 0) {
      reportViolation(
        ledger,
        'a leader elected from the in-sync set has every committed record',
        `partition ${partition}, epoch ${epoch}: ${log.endOffset} < ${history.endOffset}`,
      );
    }
    rewind(ledger, partition, log.endOffset, world);
  }
  ledger.uncommitted[partition] = ledger.uncommitted[partition]!.filter((each) => {
    if (each.epoch >= epoch || each.offset < log.endOffset) return true;
    if (each.settled) loseUnstored(ledger, each.id, 'not-replicated', world);
    return false;
  });
}

/** Records an election from outside the in-sync set. */
export function recordUnclean(ledger: Ledger, partition: number): void {
  ledger.unclean[partition] = ledger.unclean[partition]! + 1;
  ledger.pure = false;
}

function rewind(ledger: Ledger, partition: number, to: number, world: World): void {
  const history = ledger.history[partition]!;
  for (let offset = Math.max(to, history.startOffset); offset < history.endOffset; offset += 1) {
    const record = recordAt(history, offset);
    if (record !== null && record.control === null) lost(ledger, record.id, 'unclean-election', world);
  }
  ledger.shown[partition] = Math.min(ledger.shown[partition]!, to);
  if (to < history.startOffset) ledger.history[partition] = makeLog(to);
  else truncateTo(history, to);
  for (const group of ledger.effects) {
    const effects = group[partition];
    if (!effects) continue;
    effects.floor = Math.min(effects.floor, to);
    for (const set of [effects.beyond, effects.owed, effects.missed])
      for (const offset of set.keys()) if (offset >= to) set.delete(offset);
  }
}

/** Checks that a log is not truncated below its high watermark, unless there was an unclean election. */
export function recordTruncation(
  ledger: Ledger,
  partition: number,
  broker: string,
  to: number,
  highWatermark: number,
): void {
  if (to < highWatermark && ledger.unclean[partition] === 0) {
    reportViolation(
      ledger,
      'no log is truncated below the high watermark',
      `${broker}, partition ${partition}: ${to} < ${highWatermark}`,
    );
  }
}

/** Checks that a consumer reads only committed records. */
export function recordRead(ledger: Ledger, partition: number, record: LogRecord): void {
  if (ledger.unclean[partition] === 0 && record.offset >= ledger.history[partition]!.endOffset) {
    reportViolation(
      ledger,
      'consumers see nothing above the high watermark',
      `partition ${partition}, offset ${record.offset} ≥ ${ledger.history[partition]!.endOffset}`,
    );
  }
}

/** Records a produce-to-effect latency, keeping the last 256. */
export function recordLatency(ledger: Ledger, latencyUs: number): void {
  ledger.latencies[ledger.latencyAt] = latencyUs;
  ledger.latencyAt = (ledger.latencyAt + 1) % LATENCIES;
}
