/** A node's state, split into durable and volatile types so that a crash cannot discard the wrong half. */
import type { Log } from './log.ts';
import { copyLog, emptyLog } from './log.ts';
import type { Membership } from './membership-state.ts';
import { noMembers } from './membership-state.ts';
import type { Data } from './state-machine.ts';
import { noData } from './state-machine.ts';

export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The state machine as of the last compacted entry. */
export interface Snapshot {
  readonly data: Data;
  /** The digest of all commands applied up to that entry. */
  readonly digest: number;
  readonly membership: Membership;
}

/** Persisted before the node sends any reply (paper, figure 2). In this model, persisting takes no time. */
export interface DurableState {
  currentTerm: number;
  /** Candidate this node voted for in `currentTerm`. */
  votedFor: string | null;
  log: Log;
  /** Corresponds to the log's `snapshotIndex`. */
  snapshot: Snapshot;
  /**
   * False after the disk is lost. The node has forgotten its votes and acknowledgements, so it no longer counts towards
   * a majority. It still replicates, but only replacing it with a new server restores the vote.
   */
  voter: boolean;
}

/** The leader's replication state for one follower. */
export interface Progress {
  /** Index of the next entry to send. */
  nextIndex: number;
  /** The highest index known to match the leader's log, or 0 if unknown. */
  matchIndex: number;
  /** True while searching for where the logs diverge, one message at a time until one is accepted. */
  probing: boolean;
  /** The last index of each unacknowledged append, oldest first. */
  inflight: number[];
  /** The follower's `DurableState.voter`, as reported in its replies. */
  voter: boolean;
  /** When the follower last replied in this term, in µs on the leader's clock, or -1. */
  lastContactUs: number;
  /** The latest round acknowledged in this term, and its send time in µs on the leader's clock, or -1. */
  ackedRound: number;
  ackedSentUs: number;
}

/** A read that waits until the leader has confirmed its leadership and applied everything committed before the read. */
export interface PendingRead {
  readonly request: number;
  readonly key: string;
  /** The read index, which must be applied before responding. */
  readonly index: number;
  /** The round that a majority must acknowledge, or -1 for a lease read. */
  readonly round: number;
}

/** Lost in a crash. */
export interface VolatileState {
  role: RaftRole;
  /** The leader of `currentTerm`, if known. */
  leader: string | null;
  /** When the node last heard from a leader, in µs on its own clock, or -1. With leases, a restart counts too. */
  heardUs: number;
  commitIndex: number;
  lastApplied: number;
  data: Data;
  /** Digest of everything applied, in order. */
  digest: number;
  /** The votes that this candidate has received, including its own. */
  votes: Map<string, boolean>;
  /** This and the following fields are used only by leaders. */
  progress: Map<string, Progress>;
  /** When it became leader, in µs on its own clock. */
  electedUs: number;
  /** The index of the no-op entry that started its term. */
  opening: number;
  round: number;
  reads: readonly PendingRead[];
  /** The target and deadline (µs) of a leadership transfer in progress, or null. */
  transfer: { readonly to: string; readonly untilUs: number; readonly told: boolean } | null;
  /** True after sending TimeoutNow, because the target's election bypasses the lease. */
  leaseVoid: boolean;
}

export interface RaftNode {
  readonly id: string;
  /** The latest configuration and the index of its entry. The index is 0 if it comes from the snapshot. */
  membership: Membership;
  configIndex: number;
  durable: DurableState;
  volatile: VolatileState;
}

function freshVolatile({ log: { snapshotIndex }, snapshot }: DurableState): VolatileState {
  // The snapshot already includes every entry up to its index.
  return {
    role: 'follower',
    leader: null,
    heardUs: -1,
    commitIndex: snapshotIndex,
    lastApplied: snapshotIndex,
    data: snapshot.data,
    digest: snapshot.digest,
    votes: new Map(),
    progress: new Map(),
    electedUs: -1,
    opening: 0,
    round: 0,
    reads: [],
    transfer: null,
    leaseVoid: false,
  };
}

/** Creates a node with an empty log, or with one that starts after a snapshot. */
export function makeNode(id: string, membership: Membership, log: Log = emptyLog()): RaftNode {
  const durable: DurableState = {
    currentTerm: 0,
    votedFor: null,
    log,
    snapshot: { data: noData, digest: 0, membership },
    voter: true,
  };
  return { id, membership, configIndex: 0, durable, volatile: freshVolatile(durable) };
}

export function loseVolatileState(node: RaftNode): void {
  node.volatile = freshVolatile(node.durable);
}

/** Discards all state. The node can still follow a leader, but cannot vote. */
export function loseDisk(node: RaftNode): void {
  node.durable = {
    currentTerm: 0,
    votedFor: null,
    log: emptyLog(),
    snapshot: { data: noData, digest: 0, membership: noMembers },
    voter: false,
  };
  node.membership = noMembers;
  node.configIndex = 0;
  node.volatile = freshVolatile(node.durable);
}

export function copyNode(node: RaftNode): RaftNode {
  const { durable, volatile } = node;
  const progress = new Map<string, Progress>();
  for (const [peer, known] of volatile.progress) progress.set(peer, { ...known, inflight: known.inflight.slice() });
  return {
    ...node,
    durable: { ...durable, log: copyLog(durable.log) },
    volatile: { ...volatile, votes: new Map(volatile.votes), progress },
  };
}

/**
 * Whether this node can start an election. A node that its latest configuration excludes still can, because until that
 * is committed it may be the only electable one (dissertation §4.2.2).
 */
export function mayCampaign({ id, membership: { voters, learners }, durable }: RaftNode): boolean {
  return durable.voter && voters.length > 0 && !learners.includes(id);
}
