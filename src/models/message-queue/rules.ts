/**
 * The rules behind the guarantees, one pure function each. Brokers and coordinators delegate these decisions, so that
 * tests can inject a bug by replacing one rule and verify that an invariant catches it.
 *
 * @see Apache Kafka: Partition, ReplicaFetcherThread, ProducerAppendInfo, GroupCoordinator; KIP-98, KIP-101, KIP-279,
 * KIP-497.
 */
import type { Assignment } from './assignors/assignor.ts';
import type { EpochStart, PartitionLog } from './partition-log.ts';
import { endOffsetFor, lastEpoch } from './log-writes.ts';
import type { AbortedTransaction, ProducerState } from './producer-state.ts';
import { isAborted, lastStableOffset } from './producer-state.ts';
import { checkMarker, checkSequence } from './sequences.ts';
import { copiesOf } from './queue-rules.ts';

export interface Rules {
  /**
   * A leader's high watermark: the smallest log end in the in-sync set, including pending members. It never decreases.
   */
  readonly highWatermark: (current: number, inSyncEnds: readonly number[]) => number;
  /** The first offset that consumers cannot read. */
  readonly readableEnd: (
    log: PartitionLog,
    highWatermark: number,
    lastStable: number,
    readCommitted: boolean,
  ) => number;
  /** The last stable offset, which hides open transactions from `read_committed`. */
  readonly lastStable: typeof lastStableOffset;
  /** Whether `read_committed` hides a record. */
  readonly isAborted: typeof isAborted;
  /** The last epoch that a follower reports, so that the leader can find where they diverge (KIP-101). −1 for none. */
  readonly lastEpoch: (log: PartitionLog) => number;
  /** Where a follower truncates its log, given the last common epoch reported by the leader. */
  readonly truncation: (log: PartitionLog, answer: EpochStart) => number;
  /** Whether a broker appends an idempotent producer's batch. */
  readonly sequence: (
    state: ProducerState | undefined,
    epoch: number,
    first: number,
    last: number,
  ) => ReturnType<typeof checkSequence>;
  /** Whether enough replicas are in sync to accept acks=all writes and advance the high watermark. */
  readonly enoughInSync: (inSync: number, required: number) => boolean;
  /** Picks the new leader: the first live replica that has every committed record, or null. */
  readonly electLeader: (
    replicas: readonly string[],
    complete: readonly string[],
    live: (id: string) => boolean,
  ) => string | null;
  /** Whether an offset commit from this generation is accepted. */
  readonly acceptsCommit: (isMember: boolean, generation: number, current: number) => boolean;
  /** The assignment that is sent to members. */
  readonly assigned: (assignment: Assignment) => Assignment;
  /** Whether a broker appends a transaction's marker. */
  readonly marker: typeof checkMarker;
  /** The offset up to which retention may delete. */
  readonly deletableEnd: (log: PartitionLog, highWatermark: number) => number;
  /** Queue mode: the messages to requeue when a visibility timeout expires. */
  readonly requeued: typeof copiesOf;
}

export const queueRules: Rules = {
  highWatermark: (current, inSyncEnds) =>
    Math.max(
      current,
      inSyncEnds.reduce((least, end) => Math.min(least, end), Infinity),
    ),
  readableEnd: (_log, highWatermark, lastStable, readCommitted) =>
    readCommitted ? Math.min(lastStable, highWatermark) : highWatermark,
  lastStable: lastStableOffset,
  isAborted: (aborted: readonly AbortedTransaction[], record) => isAborted(aborted, record),
  lastEpoch,
  truncation: (log, [epoch, end]) =>
    Math.min(end, epoch < 0 ? end : Math.max(endOffsetFor(log, epoch)[1], log.startOffset)),
  sequence: checkSequence,
  enoughInSync: (inSync, required) => inSync >= required,
  electLeader: (replicas, complete, live) => replicas.find((id) => complete.includes(id) && live(id)) ?? null,
  acceptsCommit: (isMember, generation, current) => isMember && generation === current,
  assigned: (assignment) => assignment,
  marker: checkMarker,
  deletableEnd: (_log, highWatermark) => highWatermark,
  requeued: copiesOf,
};
