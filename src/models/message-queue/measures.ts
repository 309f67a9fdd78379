/** Readouts derived from the state. Times are in ms, and null means not known yet. */
import type { QueueState } from './cluster.ts';
import { leadingReplica } from './lanes.ts';
import { heldTwice } from './queue-ledger.ts';

export function partitionReadout(state: QueueState, partition: number) {
  const part = state.controller.parts[partition]!;
  const replica = leadingReplica(state, partition);
  return {
    partition,
    leader: part.leader,
    epoch: part.epoch,
    logStart: replica?.log.startOffset ?? 0,
    logEnd: replica?.log.endOffset ?? 0,
    highWatermark: replica?.highWatermark ?? 0,
    inSync: part.leader === null ? 0 : part.isr.length,
  };
}

/** A group's consumer lag on one partition. */
export function lagOf(state: QueueState, group: string, partition: number): number {
  const replica = leadingReplica(state, partition);
  const found = state.groups.get(group);
  if (!replica || !found) return 0;
  const committed = found.committed.get(partition);
  const claimed = [...state.members.values()]
    .find((member) => member.group === group && member.claims.has(partition))
    ?.claims.get(partition);
  const from =
    committed ??
    (claimed && claimed.done >= 0
      ? claimed.done
      : found.reset === 'earliest'
        ? replica.log.startOffset
        : replica.highWatermark);
  return Math.max(0, replica.highWatermark - Math.max(from, replica.log.startOffset));
}

export function groupReadout(state: QueueState, name: string) {
  const group = state.groups.get(name)!;
  const partitions = Array.from({ length: state.config.partitions }, (_, at) => at);
  const members = [...state.members.values()].filter((member) => member.group === name);
  return {
    name,
    generation: group.generation,
    // The published type of this readout is any string.
    phase: group.state as string,
    /** Next offset to read, by partition, or null if none is committed. */
    committed: partitions.map((partition) => group.committed.get(partition) ?? null),
    /** Consumer lag in records, summed over all partitions. */
    lag: partitions.reduce((sum, partition) => sum + lagOf(state, name, partition), 0),
    members: members.length,
    currentMembers: group.members.size,
    idle:
      state.config.mode === 'queue'
        ? members.filter(({ up, hand }) => up && hand.length === 0).length
        : members.filter(({ up, claims, phase }) => up && phase === 'stable' && claims.size === 0).length,
  };
}

function percentile(sorted: readonly number[], share: number): number | null {
  const value = sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))];
  return value === undefined ? null : value / 1000;
}

export function readouts(state: QueueState) {
  const { ledger, queue, config } = state;
  const sorted = ledger.latencies.slice().sort((a, b) => a - b);
  return {
    partitions: Array.from({ length: config.partitions }, (_, partition) => partitionReadout(state, partition)),
    groups: [...state.groups.keys()].map((name) => groupReadout(state, name)),
    produced: ledger.produced,
    processed: ledger.processed,
    duplicates: ledger.duplicates,
    losses: ledger.losses,
    duplicatesRefused: ledger.refusedDuplicates,
    fenced: ledger.fenced,
    rebalances: ledger.rebalances,
    ready: queue.ready.length,
    inFlight: queue.messages.size - queue.ready.length,
    heldTwice: heldTwice(state).length,
    deadLetters: ledger.deadLetters,
    latencyP50: percentile(sorted, 0.5),
    latencyP99: percentile(sorted, 0.99),
    ...state.counters,
  };
}
