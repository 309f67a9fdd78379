/** Tracks which records each group has processed, to count consumer-side duplicates and losses. */
import type { World } from '../kernel/model.ts';
import type { Effects } from './ledger-state.ts';
import type { QueueState } from './cluster.ts';
import { reportViolation, duplicated, lost, recordLatency } from './ledger.ts';
import type { LogRecord } from './partition-log.ts';
import { read, recordAt } from './partition-log.ts';

const OWED = 1024;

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
function isInFlightToGroup(state: QueueState, group: string, partition: number, offset: number): boolean {
  for (const { message } of state.network.inFlight.values()) {
    if (
      message.kind === 'consume-reply' &&
      message.partition === partition &&
      state.members.get(message.to)?.group === group &&
      message.records.some((record) => record.offset === offset)
    )
      return true;
  }
  return false;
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
  if (isFound) {
    ledger.losses -= 1;
    if (ledger.latestLoss?.id === id) ledger.latestLoss = null;
  }
  const isNew = isFound || (offset < effects.floor ? effects.owed.delete(offset) : !effects.beyond.has(offset));
  ledger.processed += 1;
  recordLatency(ledger, world.nowUs - createdUs);
  if (!isNew) {
    duplicated(ledger, id, world);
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
  const { name } = state.config.groups[group]!;
  const transactional = state.config.delivery === 'exactly-once';
  let next = effects.floor;
  for (const record of read(state.ledger.history[partition]!, effects.floor, limit)) {
    next = record.offset + 1;
    if (effects.beyond.has(record.offset) || record.control !== null) continue;
    if (
      (transactional && reason === 'committed') ||
      isHeld(state, name, partition, record.offset) ||
      (reason !== 'committed' && isInFlightToGroup(state, name, partition, record.offset))
    )
      effects.owed.add(record.offset);
    else if (!isCompacted(state, partition, record)) {
      lost(state.ledger, record.id, reason === 'committed' ? 'committed-before-processing' : reason, world);
      if (reason !== 'committed' || !state.ledger.pure) effects.missed.add(record.offset);
    }
  }
  effects.floor = Math.max(next, limit);
  // Records compacted before they were read stay owed forever, so evict the oldest entries.
  for (const set of [effects.owed, effects.missed])
    for (const offset of set) {
      if (set.size <= OWED) break;
      set.delete(offset);
    }
  for (const offset of effects.beyond) if (offset < effects.floor) effects.beyond.delete(offset);
  while (effects.beyond.delete(effects.floor)) effects.floor += 1;
}

/** After a member dies or drops its records, counts owed records that no member holds as lost. */
export function settleOwed(state: QueueState, groupName: string, world: World): void {
  if (state.config.delivery === 'exactly-once') return;
  const index = state.config.groups.findIndex(({ name }) => name === groupName);
  state.ledger.effects[index]?.forEach((effects, partition) => {
    for (const offset of effects.owed) {
      if (isHeld(state, groupName, partition, offset)) continue;
      const record: LogRecord | undefined = read(state.ledger.history[partition]!, offset, offset + 1, 1)[0];
      // An expired record stays owed, because a transaction or a reply in flight may still give it its first effect.
      if (!record) continue;
      effects.owed.delete(offset);
      lost(state.ledger, record.id, 'committed-before-processing', world);
      if (!state.ledger.pure) effects.missed.add(offset);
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
