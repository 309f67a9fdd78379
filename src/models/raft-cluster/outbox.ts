/** The protocol's inputs and outputs. */
import type { LogEntry } from './log.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftNode, PendingRead } from './node.ts';

/** Receives a node's output. */
export interface Outbox {
  /** The node's own clock, µs. */
  readonly nowUs: number;
  readonly settings: ProtocolSettings;
  send(message: RaftMessage): void;
  /** Reports an event that can be shown to the reader. `peer` is the other node involved. */
  report(
    node: RaftNode,
    what: Report,
    peer: string | null,
    data: { readonly [key: string]: string | number | boolean | null },
  ): void;
  /** Restarts the election timer. The implementation picks the random timeout. */
  restartElectionTimer(node: RaftNode): void;
  /** Called on becoming leader. The implementation must then call `heartbeat` periodically. */
  startHeartbeats(node: RaftNode): void;
  appended(node: RaftNode, entry: LogEntry): void;
  truncated(node: RaftNode, removed: readonly LogEntry[]): void;
  /** Called when the node's commit index advances past `before`. */
  committed(node: RaftNode, before: number): void;
  /** Called when the state machine applies an entry. */
  applied(node: RaftNode, entry: LogEntry): void;
  voted(node: RaftNode, candidate: string): void;
  /** Called when a read can be served from the applied state. `ok` is false if the node is no longer leader. */
  readDone(node: RaftNode, read: PendingRead, ok: boolean): void;
}
/** The protocol's reports. The model emits each as an event of the same name. */
export type Report =
  | 'timeout'
  | 'pre-vote'
  | 'candidate'
  | 'vote'
  | 'leader'
  | 'step-down'
  | 'transfer'
  | 'append'
  | 'ack'
  | 'reject'
  | 'truncate'
  | 'commit'
  | 'config'
  | 'snapshot';
/** How a leader serves reads. `log` appends an entry for each, and `stale` skips all checks, for comparison. */
export type ReadMode = 'read-index' | 'lease' | 'log' | 'stale';
/** Settings shared by all nodes. */
export interface ProtocolSettings {
  /** The items that the state machine can sell. Absent if there is no limit. */
  readonly stock?: number;
  /** The maximum number of entries per AppendEntries. */
  readonly batch: number;
  /** The maximum number of unacknowledged appends per follower. */
  readonly maxInflight: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly reads: ReadMode;
  /** In µs. */
  readonly electionTimeoutUs: readonly [low: number, high: number];
  /** Only messages sent after this time (µs) can establish a lease. */
  readonly leaseSinceUs: number;
}
