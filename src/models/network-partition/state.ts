/**
 * The state of a simulated system, as plain data: nodes with clocks, links, one client per side and the policies'
 * services.
 */
import type { NetworkState } from '../kernel/network-state.ts';
import { copyNetwork, createNetwork } from '../kernel/network-state.ts';
import type { VectorClock } from './clock.ts';
import type { PartitionConfig } from './config.ts';
import type { Message, Request } from './messages.ts';
import type { Store } from './stored.ts';
import { emptyStore } from './stored.ts';
import type { Stats } from './stats.ts';
import { copyStats, makeStats } from './stats.ts';
import type { Partition } from './partition.ts';
import { sideIn } from './partition.ts';
import type { Invariants } from './invariants-state.ts';
import { copyInvariants, makeInvariants } from './invariants-state.ts';

export type Role = 'primary' | 'replica' | 'candidate';

/** On-disk state, which survives a crash. */
export interface Durable {
  /** The highest known epoch. Under `quorum`, also a promise to reject earlier ones. */
  promised: number;
  store: Store;
  /** Writes made so far as this actor. */
  made: number;
  /** Number of disks lost. A new disk uses a new actor id, because the old counter is gone. */
  incarnation: number;
  /** False after a wipe. The node has forgotten its promises, so it no longer counts towards a majority. */
  voter: boolean;
}

/** A write that a primary has started but not yet confirmed. */
export interface Pending {
  readonly client: string;
  readonly request: number;
  readonly write: Request;
  /** Under `quorum`: the write's vector clock, and the nodes that have stored it. */
  readonly clock: VectorClock;
  readonly acks: Set<string>;
}

/** A fencing request in progress. */
export interface Fencing {
  readonly request: number;
  readonly sentUs: number;
  /** Whether it went to the targets' own power switches, because the fencing device did not respond. */
  readonly direct: boolean;
  readonly waiting: Set<string>;
}

/** Lost in a crash. */
export interface Volatile {
  role: Role;
  /** Epoch in which it is primary or candidate. */
  epoch: number;
  /** The primary that it follows (possibly itself), or null if unknown. */
  primary: string | null;
  primaryEpoch: number;
  /** Time of the last message from its primary, or of its own start. */
  heardPrimaryUs: number;
  heardUs: Map<string, number>;
  suspects: Set<string>;
  votes: Set<string>;
  /** Earliest time for its next election. */
  standAgainUs: number;
  fencing: Fencing | null;
  /** Nodes confirmed to be powered off. */
  off: Set<string>;
  /** When its lease expires, by its own clock. */
  leaseEndsLocalUs: number;
  lockAskedUs: number;
  pending: Map<number, Pending>;
  /** Its context at the last comparison with each peer, to distinguish data in flight from missing data. */
  probes: Map<string, { readonly context: VectorClock; readonly atUs: number }>;
}

export interface PartitionNode {
  readonly id: string;
  up: boolean;
  frozen: boolean;
  /** The requester that had it powered off, or null. Cleared on recovery. */
  fencedBy: string | null;
  /** The clock's offset from true time. It also drifts by `driftPpm` parts per million. */
  offsetUs: number;
  driftPpm: number;
  driftSinceUs: number;
  durable: Durable;
  volatile: Volatile;
  /** Time of the scheduled heartbeat. Tick events at other times are stale. */
  tickUs: number;
}

export interface Client {
  readonly id: string;
  /** The client is on the same side as this node. */
  readonly home: string;
  /** The node that gets its next request. */
  target: string;
  next: number;
  outstanding: Map<number, { readonly write: Request; hops: number }>;
  tickUs: number;
}

/** Grants the lock to one node at a time, with increasing tokens. Its clock is accurate and its state durable. */
export interface LockService {
  up: boolean;
  holder: string | null;
  token: number;
  leaseEndsUs: number;
}

/** Accepts writes with a fencing token, and rejects tokens lower than the highest it has seen. */
export interface Storage {
  up: boolean;
  highest: number;
  store: Store;
  made: number;
}

/** Declare counters here. They become readouts, and are not hashed: see `kernel/counters.ts`. */
const initialCounters = {};

export interface PartitionState {
  config: PartitionConfig;
  nodes: Map<string, PartitionNode>;
  clients: Map<string, Client>;
  network: NetworkState<Message>;
  fencer: { up: boolean; nextRequest: number };
  lock: LockService;
  storage: Storage;
  /** The active partition. */
  wall: Partition | null;
  /** Individual directions that were cut manually. */
  links: Set<string>;
  /** A flapping partition's sides and next toggle time, or null if there is none. */
  flapping: { readonly sides: Partition['sides']; changesUs: number } | null;
  /** When the configured partition starts and heals, or -1 if not scheduled. */
  cutDueUs: number;
  healDueUs: number;
  /** The next generated write value. */
  nextValue: number;
  /** Set by a write with `repeat`. Background writes then all go to this key. */
  repeatedKey?: string;
  stats: Stats;
  witness: Invariants;
  readonly counters: typeof initialCounters;
}

export function freshVolatile(nowUs: number, ids: readonly string[], id: string): Volatile {
  return {
    role: 'replica',
    epoch: 0,
    primary: null,
    primaryEpoch: 0,
    heardPrimaryUs: nowUs,
    heardUs: new Map(ids.filter((each) => each !== id).map((each) => [each, nowUs])),
    suspects: new Set(),
    votes: new Set(),
    standAgainUs: 0,
    fencing: null,
    off: new Set(),
    leaseEndsLocalUs: 0,
    lockAskedUs: nowUs,
    pending: new Map(),
    probes: new Map(),
  };
}

/** All nodes start up and follow `n1`, the primary of epoch 1 and holder of token 1. */
export function makeState(config: PartitionConfig): PartitionState {
  const ids = Array.from({ length: config.nodes }, (_, at) => `n${at + 1}`);
  const nodes = new Map(
    ids.map((id, at): [string, PartitionNode] => [
      id,
      {
        id,
        up: true,
        frozen: false,
        fencedBy: null,
        offsetUs: skewOf(config, at),
        driftPpm: 0,
        driftSinceUs: 0,
        durable: { promised: 1, store: emptyStore, made: 0, incarnation: 0, voter: true },
        volatile: { ...freshVolatile(0, ids, id), primary: 'n1', primaryEpoch: 1 },
        tickUs: -1,
      },
    ]),
  );
  const first = nodes.get('n1')!;
  Object.assign(first.volatile, { role: 'primary', epoch: 1, leaseEndsLocalUs: config.leaseUs + first.offsetUs });
  const sides = config.partition.length > 1 ? config.partition : [ids];
  const clients = sides.map((side, at): [string, Client] => {
    const home = side.find((id) => nodes.has(id)) ?? 'n1';
    return [
      `c${at + 1}`,
      { id: `c${at + 1}`, home, target: at === 0 ? home : 'n1', next: 1, outstanding: new Map(), tickUs: -1 },
    ];
  });
  return {
    config,
    nodes,
    clients: new Map(clients),
    network: createNetwork<Message>(),
    fencer: { up: true, nextRequest: 1 },
    lock: { up: true, holder: 'n1', token: 1, leaseEndsUs: config.leaseUs },
    storage: { up: true, highest: 1, store: emptyStore, made: 0 },
    wall: null,
    links: new Set(),
    flapping: null,
    cutDueUs: -1,
    healDueUs: -1,
    nextValue: 1,
    stats: makeStats(clients.map(([id]) => id)),
    witness: makeInvariants(config),
    counters: { ...initialCounters },
  };
}

/** Clock offset of the node at this index, in µs. The last value applies to any remaining nodes. */
export function skewOf({ clockSkewUs }: PartitionConfig, at: number): number {
  return clockSkewUs[Math.min(at, clockSkewUs.length - 1)] ?? 0;
}

export function copyState(state: PartitionState): PartitionState {
  return {
    ...state,
    nodes: new Map(
      [...state.nodes].map(([id, node]) => [
        id,
        { ...node, durable: { ...node.durable }, volatile: copyVolatile(node.volatile) },
      ]),
    ),
    clients: new Map(
      [...state.clients].map(([id, client]) => [
        id,
        { ...client, outstanding: new Map([...client.outstanding].map(([request, each]) => [request, { ...each }])) },
      ]),
    ),
    network: copyNetwork(state.network),
    fencer: { ...state.fencer },
    lock: { ...state.lock },
    storage: { ...state.storage },
    links: new Set(state.links),
    flapping: state.flapping && { ...state.flapping },
    stats: copyStats(state.stats),
    witness: copyInvariants(state.witness),
  };
}

function copyVolatile(volatile: Volatile): Volatile {
  return {
    ...volatile,
    heardUs: new Map(volatile.heardUs),
    suspects: new Set(volatile.suspects),
    votes: new Set(volatile.votes),
    off: new Set(volatile.off),
    fencing: volatile.fencing && { ...volatile.fencing, waiting: new Set(volatile.fencing.waiting) },
    pending: new Map([...volatile.pending].map(([id, pending]) => [id, { ...pending, acks: new Set(pending.acks) }])),
    probes: new Map(volatile.probes),
  };
}

/** A node's own clock, µs. */
export function localClockUs({ offsetUs, driftPpm, driftSinceUs }: PartitionNode, nowUs: number): number {
  return nowUs + offsetUs + Math.trunc((driftPpm * (nowUs - driftSinceUs)) / 1_000_000);
}

/** A node's actor id: `n1`, or `n1.2` on its third disk. */
export function actorOf({ id, durable: { incarnation } }: PartitionNode): string {
  return incarnation === 0 ? id : `${id}.${incarnation}`;
}

/** Adds each client to its home node's side. */
export function withClients(sides: Partition['sides'], clients: PartitionState['clients']): Partition['sides'] {
  return sides.map((side) => [
    ...side,
    ...[...clients.values()].filter(({ home }) => side.includes(home)).map(({ id }) => id),
  ]);
}

/** The 0-based side of a node, client or service in the active partition, or else the configured one. -1 if on none. */
export function sideOf(state: PartitionState, id: string): number {
  return sideIn(state.wall?.sides ?? withClients(state.config.partition, state.clients), id);
}

/** The nodes that currently believe they are primary. */
export function primariesOf(state: PartitionState): readonly PartitionNode[] {
  return [...state.nodes.values()].filter(({ up, volatile }) => up && volatile.role === 'primary');
}
