/** Tracks which records each group has processed, to count consumer-side duplicates and losses. */
import type { World } from '../kernel/model.ts';
import type { Debt, Effects } from './ledger-state.ts';
import type { QueueState } from './cluster.ts';
import { outputPartition } from './cluster.ts';
import { reportViolation, duplicated, found, lost, recordLatency } from './ledger.ts';
import type { LogRecord } from './partition-log.ts';
import { read, recordAt } from './partition-log.ts';
import { undelivered } from './transport.ts';

const OWED = 1024;
/** The reason for a loss when the group commits an offset past an unprocessed record. */
export const COMMITTED = 'committed-before-processing';

/** Whether a live member has fetched the record but not yet finished with it. */
function isHeld(state: QueueState, group: string, partition: number, offset: number): boolean {
  for (const member of state.members.values()) {
    if (member.group !== group || !member.up) continue;
    if (member.working?.partition === partition && member.working.record.offset === offset) return true;
    if (member.processed.some((each) => each.partition === partition && each.record.offset === offset)) return true;
    if (member.claims.get(partition)?.buffer.some((record) => record.offset === offset)) return true;
  }
  return false;
}

/** Whether the record is in flight to a member. */
const isInFlightToGroup = (state: QueueState, group: string, partition: number, offset: number): boolean =>
  undelivered(state).some(
    (message) =>
      message.kind === 'consume-reply' &&
      message.partition === partition &&
      state.members.get(message.to)?.group === group &&
      message.records.some((record) => record.offset === offset),
  );

/** Whether a transaction has written the record's result, and readers have not reached it yet. */
function isInOutput({ config, ledger }: QueueState, group: number, partition: number, offset: number): boolean {
  const output = outputPartition(config, group);
  const unread = read(ledger.history[output]!, ledger.shown[output]!, Infinity);
  return unread.some(({ value }) => value === `${partition}:${offset}`);
}

/** Whether a record that the group will not fetch again can still have an effect. */
function isUnderWay(state: QueueState, group: number, partition: number, offset: number, reason: string): boolean {
  const { name } = state.config.groups[group]!;
  return (
    isHeld(state, name, partition, offset) ||
    isInOutput(state, group, partition, offset) ||
    (reason !== COMMITTED && isInFlightToGroup(state, name, partition, offset))
  );
}

function miss({ ledger }: QueueState, effects: Effects, offset: number, { id, reason }: Debt, world: World): void {
  lost(ledger, id, reason, world);
  if (reason !== COMMITTED || !ledger.pure) effects.missed.add(offset);
}

/** Whether compaction removed the record in favour of a newer one with the same key. */
function isCompacted(
  { config, controller, brokers }: QueueState,
  partition: number,
  { offset, key }: LogRecord,
): boolean {
  if (!config.compaction || key === null) return false;
  const log = brokers.get(controller.parts[partition]?.leader ?? '')?.replicas.get(partition)?.log;
  return log !== undefined && recordAt(log, offset) === null;
}

/** Records that a group processed a record, and counts a duplicate if it had done so before. */
export function sawEffect(
  state: QueueState,
  group: number,
  partition: number,
  offset: number,
  id: string,
  createdUs: number,
  world: World,
): void {
  const { ledger, config } = state;
  const effects = ledger.effects[group]![partition]!;
  const isFound = effects.missed.delete(offset);
  if (isFound) found(ledger, id);
  const isNew = isFound || (offset < effects.floor ? effects.owed.delete(offset) : !effects.beyond.has(offset));
  ledger.processed += 1;
  recordLatency(ledger, world.nowUs - createdUs);
  if (!isNew) {
    duplicated(ledger, id, offset < effects.resetBelow ? 'reread' : 'uncommitted', world);
    if (ledger.pure && config.delivery === 'exactly-once')
      reportViolation(
        ledger,
        'exactly once: each input has one effect',
        `${config.groups[group]?.name} partition ${partition} offset ${offset}`,
      );
    if (ledger.pure && config.delivery === 'at-most-once' && config.commit === 'before')
      reportViolation(
        ledger,
        'at most once makes no duplicates',
        `${config.groups[group]?.name} partition ${partition} offset ${offset}`,
      );
    return;
  }
  if (offset >= effects.floor) effects.beyond.add(offset);
  while (effects.beyond.delete(effects.floor)) effects.floor += 1;
}

/**
 * Accounts for offsets below `limit`, which the group will not read again. An unprocessed record is owed if a member
 * holds it or a transaction has committed it, and lost otherwise.
 */
export function sweep(
  state: QueueState,
  group: number,
  partition: number,
  limit: number,
  reason: string,
  world: World,
): void {
  const effects = state.ledger.effects[group]?.[partition];
  if (!effects || limit <= effects.floor) return;
  const isTransactional = state.config.delivery === 'exactly-once' && reason === COMMITTED;
  let next = effects.floor;
  for (const record of read(state.ledger.history[partition]!, effects.floor, limit)) {
    const { id, offset } = record;
    next = offset + 1;
    if (effects.beyond.has(offset) || record.control !== null) continue;
    if (isTransactional) effects.owed.set(offset, null);
    else if (isUnderWay(state, group, partition, offset, reason)) effects.owed.set(offset, { id, reason });
    else if (!isCompacted(state, partition, record)) miss(state, effects, offset, { id, reason }, world);
  }
  effects.floor = Math.max(next, limit);
  // Records compacted before they were read stay owed forever, so evict the oldest entries.
  for (const set of [effects.owed, effects.missed])
    for (const offset of set.keys()) {
      if (set.size <= OWED) break;
      set.delete(offset);
    }
  for (const offset of effects.beyond) if (offset < effects.floor) effects.beyond.delete(offset);
  while (effects.beyond.delete(effects.floor)) effects.floor += 1;
}

/** Counts the owed records that can no longer have an effect as lost, such as after their member has died. */
export function settleOwed(state: QueueState, groupName: string, world: World): void {
  const group = state.config.groups.findIndex(({ name }) => name === groupName);
  state.ledger.effects[group]?.forEach((effects, partition) => {
    for (const [offset, debt] of effects.owed) {
      if (debt === null || isUnderWay(state, group, partition, offset, debt.reason)) continue;
      effects.owed.delete(offset);
      miss(state, effects, offset, debt, world);
    }
  });
}

/** Restarts tracking at `offset`, after an offset reset. */
export function restartEffects(effects: Effects, offset: number): void {
  effects.floor = offset;
  effects.beyond.clear();
  effects.owed.clear();
  effects.missed.clear();
}
