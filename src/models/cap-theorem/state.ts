/** The state of a simulated store, as plain data: nodes, network, clients and bookkeeping for the invariants. */
import type { History } from '../kernel/history-state.ts';
import { copyHistory, makeHistory } from '../kernel/history-state.ts';
import type { NetworkState } from '../kernel/network-state.ts';
import { copyNetwork, createNetwork } from '../kernel/network-state.ts';
import type { CapConfig, Corner, Resolve } from './config.ts';
import { replicaIds } from './config.ts';
import type { Journal } from './journal.ts';
import { copyJournal } from './journal.ts';
import type { Call, Message } from './messages.ts';
import type { Stats } from './stats.ts';
import { copyStats, makeStats } from './stats.ts';
import type { ConflictRule, Version } from './version.ts';

/** A request in progress on a node. Immutable: each step replaces it. */
export interface Task {
  readonly call: Call;
  /** `read` queries replicas, `write` stores versions, and `forward` waits for the node that orders all requests. */
  readonly phase: 'read' | 'write' | 'forward';
  /** Replies needed in this phase, including the node's own. */
  readonly needed: number;
  /** Replies so far. Their `versions` are empty in the `write` phase. */
  readonly answers: readonly { readonly node: string; readonly versions: readonly Version[] }[];
  /** The versions being written. */
  readonly versions: readonly Version[];
  readonly sinceUs: number;
  /** When this phase times out. */
  readonly deadlineUs: number;
  /** The node that forwarded the request, or null if it came from a client. Always null in the `forward` phase. */
  readonly forwardedBy: string | null;
  /** The nodes contacted in this phase. */
  readonly asked: readonly string[];
}

/** A node. Its data, hints and version counters are durable. The rest is lost in a crash. */
export interface Replica {
  readonly id: string;
  up: boolean;
  frozen: boolean;
  /** When it last recovered or resumed, in µs. */
  aliveSinceUs: number;
  /** Clock skew in µs. Positive means ahead. */
  clockOffsetUs: number;
  /** By key: no version, one, or siblings. */
  copies: Map<string, readonly Version[]>;
  /** Versions that a node has not acknowledged yet, by node and key. */
  hints: Map<string, Map<string, readonly Version[]>>;
  /** Number of versions created by this node, by key. */
  made: Map<string, number>;
  /** Keyed by request id. */
  tasks: Map<number, Task>;
  /** Nodes that timed out and have been silent since. `ca` assumes they are dead. */
  suspects: Set<string>;
  /** True while the node fetches missed writes after recovering. Requests are buffered meanwhile. */
  catchingUp: boolean;
  /** Time of the next hinted handoff, or -1 if none is scheduled. */
  handoffUs: number;
}

export interface Client {
  readonly id: string;
  /** The closest node. In a partition, the client is on the same side. */
  readonly anchor: string;
  /** The nodes that it sends requests to. */
  readonly near: readonly string[];
}

/** A request awaiting its response. Immutable. */
export interface Outstanding {
  readonly call: Call;
  readonly node: string;
  readonly sentUs: number;
}

/** Declare counters here. They become readouts, and are not hashed: see `kernel/counters.ts`. */
const initialCounters = {
  /** Responses that violated linearizability. `history.violations` leaves out stale reads that add no new conflict. */
  violations: 0,
};

export interface CapState {
  config: CapConfig;
  /** Current values, which actions may have changed from those in `config`. */
  corner: Corner;
  resolve: Resolve;
  readQuorum: number;
  writeQuorum: number;
  replicas: Map<string, Replica>;
  clients: readonly Client[];
  network: NetworkState<Message>;
  nextRequest: number;
  /** Per-key counter that supplies default write values. */
  nextValue: Map<string, number>;
  outstanding: Map<number, Outstanding>;
  /** Generation counters that invalidate scheduled partitions and client ticks. */
  planned: number;
  ticks: { read: number; write: number };
  /** False once the corner, quorums or conflict resolution change, or a disk is wiped, which voids the guarantees. */
  steady: boolean;
  /** Set once a write has left out some replicas, which then need not converge. */
  isPartial?: true;
  /** Set by a request with `repeat`. The first client on each side then reads this key in turn. */
  repeatedKey?: string;
  journal: Journal;
  history: History;
  stats: Stats;
  /** The first violation seen. The model's `check` throws it. */
  broken: { readonly rule: string; readonly detail: string } | null;
  readonly counters: typeof initialCounters;
}

export const keys = ['x', 'y'] as const;

export const quorumOf = (corner: Corner, wanted: number, replicas: number, op: 'read' | 'write'): number => {
  if (wanted > 0) return Math.min(replicas, wanted);
  if (corner === 'cp') return Math.floor(replicas / 2) + 1;
  return corner === 'ca' && op === 'write' ? replicas : 1;
};

/** Whether reads write back before replying, and writes first query a quorum. */
export const writesBack = ({ corner, config }: Pick<CapState, 'corner' | 'config'>): boolean =>
  corner === 'cp' && config.noWriteBack !== true;

export const conflictRuleOf = (state: CapState): ConflictRule => (state.corner === 'ap' ? state.resolve : 'order');

export const keepsSiblings = ({ corner, resolve }: CapState): boolean => corner === 'ap' && resolve !== 'lww';

function makeReplica(id: string): Replica {
  return {
    id,
    up: true,
    frozen: false,
    aliveSinceUs: 0,
    clockOffsetUs: 0,
    copies: new Map(),
    hints: new Map(),
    made: new Map(),
    tasks: new Map(),
    suspects: new Set(),
    catchingUp: false,
    handoffUs: -1,
  };
}

/** Two clients per side, or four in total if no partition is configured. */
function makeClients(config: CapConfig): readonly Client[] {
  const sides =
    config.partition.length > 1 ? config.partition : [replicaIds(config.replicas), replicaIds(config.replicas)];
  return sides.flatMap((near, side) =>
    [near[0], near.at(-1)].map((anchor, at) => ({ id: `c${2 * side + at + 1}`, anchor: anchor ?? 'n1', near })),
  );
}

export function makeState(config: CapConfig): CapState {
  return {
    config,
    corner: config.choose,
    resolve: config.resolve,
    readQuorum: quorumOf(config.choose, config.readQuorum, config.replicas, 'read'),
    writeQuorum: quorumOf(config.choose, config.writeQuorum, config.replicas, 'write'),
    replicas: new Map(replicaIds(config.replicas).map((id) => [id, makeReplica(id)])),
    clients: makeClients(config),
    network: createNetwork<Message>(),
    nextRequest: 1,
    nextValue: new Map(),
    outstanding: new Map(),
    planned: 0,
    ticks: { read: 0, write: 0 },
    steady: true,
    journal: copyJournal(),
    history: makeHistory(),
    stats: makeStats(),
    broken: null,
    counters: { ...initialCounters },
  };
}

function copyReplica(replica: Replica): Replica {
  return {
    ...replica,
    copies: new Map(replica.copies),
    made: new Map(replica.made),
    tasks: new Map(replica.tasks),
    suspects: new Set(replica.suspects),
    hints: new Map([...replica.hints].map(([peer, owed]) => [peer, new Map(owed)])),
  };
}

export function copyState(state: CapState): CapState {
  return {
    ...state,
    replicas: new Map([...state.replicas].map(([id, replica]) => [id, copyReplica(replica)])),
    network: copyNetwork(state.network),
    nextValue: new Map(state.nextValue),
    outstanding: new Map(state.outstanding),
    ticks: { ...state.ticks },
    journal: copyJournal(state.journal),
    history: copyHistory(state.history),
    stats: copyStats(state.stats),
  };
}
