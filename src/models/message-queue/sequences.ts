/** Sequence and epoch checks for idempotent producers, and the producer state derived from a log. */
import type { LogRecord, PartitionLog } from './partition-log.ts';
import { read } from './partition-log.ts';
import type { AbortedTransaction, ProducerState } from './producer-state.ts';

/** The result of a sequence check. */
export type SequenceVerdict = 'append' | 'duplicate' | 'out-of-order' | 'stale-epoch';

const LAST_SEQUENCE = 2147483647;

const KEPT = 5;

/** Sequences wrap from 2³¹ − 1 to 0. */
export const sequenceAfter = (sequence: number, by = 1): number =>
  sequence > LAST_SEQUENCE - by ? sequence - (LAST_SEQUENCE - by) - 1 : sequence + by;

/** Decides whether to append an idempotent producer's batch. An unknown producer may start at any sequence. */
export function checkSequence(
  state: ProducerState | undefined,
  epoch: number,
  first: number,
  last: number,
): SequenceVerdict {
  if (state === undefined) return 'append';
  if (epoch < state.epoch) return 'stale-epoch';
  if (epoch > state.epoch) return first === 0 ? 'append' : 'out-of-order';
  if (state.batches.some((batch) => batch.first === first && batch.last === last)) return 'duplicate';
  const newest = state.batches.at(-1);
  return newest === undefined || sequenceAfter(newest.last) === first ? 'append' : 'out-of-order';
}

/**
 * Decides whether to append a transaction marker. A marker carries the epoch after its transaction's, which is also the
 * epoch of the next transaction. So a late marker with the current epoch would end a transaction that is still open.
 *
 * @see KIP-890 and KIP-1228; Apache Kafka 4.2, ProducerAppendInfo.checkProducerEpoch.
 */
export function checkMarker(state: ProducerState | undefined, epoch: number): Exclude<SequenceVerdict, 'out-of-order'> {
  if (state === undefined || epoch > state.epoch) return 'append';
  return epoch === state.epoch && state.openFrom < 0 ? 'duplicate' : 'stale-epoch';
}

/** Updates the producer state for an appended record. */
export function noteRecord(
  producers: Map<number, ProducerState>,
  aborted: AbortedTransaction[],
  record: LogRecord,
): void {
  const { producerId, producerEpoch: epoch, offset, control, batch } = record;
  if (producerId < 0) return;
  const before = producers.get(producerId);
  if (control !== null) {
    if (control === 'abort' && before && before.openFrom >= 0)
      aborted.push({ producerId, first: before.openFrom, last: offset });
    const sameEpoch = before !== undefined && before.epoch === epoch;
    producers.set(producerId, { epoch, batches: sameEpoch ? before.batches : [], openFrom: -1 });
    return;
  }
  const batches = before !== undefined && before.epoch === epoch ? before.batches : [];
  const last = batches.at(-1);
  const openFrom = !record.transactional ? -1 : before !== undefined && before.openFrom >= 0 ? before.openFrom : offset;
  const grown = last !== undefined && last.offset === batch.offset ? batches : [...batches.slice(-(KEPT - 1)), batch];
  producers.set(producerId, { epoch, batches: grown, openFrom });
}

/** Rebuilds the producer state from a log, such as after a truncation. */
export function rebuild(log: PartitionLog): { producers: Map<number, ProducerState>; aborted: AbortedTransaction[] } {
  const producers = new Map<number, ProducerState>();
  const aborted: AbortedTransaction[] = [];
  for (const record of read(log, log.startOffset, log.endOffset)) noteRecord(producers, aborted, record);
  return { producers, aborted };
}
