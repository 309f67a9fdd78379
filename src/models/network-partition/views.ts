/** Pure functions that derive the diagram's data from the state. Layout and colours are left to the element. */
import { clockText, relationOf } from './clock.ts';
import type { VectorClock } from './clock.ts';
import type { PartitionNode, PartitionState } from './state.ts';
import { localClockUs, sideOf } from './state.ts';
import { canAccept } from './readouts.ts';
import { storedValues, versionsOf } from './stored.ts';

/** One value of a key on one node. */
export interface VersionTile {
  readonly key: string;
  readonly value: string;
  /** Its vector clock. For a CRDT, the clock of the whole key. */
  readonly clock: VectorClock;
  readonly clockText: string;
  /** Local time of the node that received the write, in ms. Null for CRDTs. */
  readonly timestamp: number | null;
  /** Ids of the concurrent tiles for the same key and node. */
  readonly siblings: readonly string[];
  /** The write's dot or, for a CRDT, the key and value. */
  readonly id: string;
}

/** All of a node's values, sorted by key. A CRDT has one tile per value. */
export function tilesOf({ durable: { store } }: PartitionNode): readonly VersionTile[] {
  return [...store.keys.keys()].sort().flatMap((key): readonly VersionTile[] => {
    const held = store.keys.get(key)!;
    const versions = versionsOf(held);
    if (held.item.type !== 'versions') {
      return storedValues(held).map((value) => ({
        key,
        value,
        clock: held.clock,
        clockText: clockText(held.clock),
        timestamp: null,
        siblings: [],
        id: `${key} ${value}`,
      }));
    }
    return versions.map(({ id, value, clock, timestampUs }) => ({
      key,
      value,
      clock,
      clockText: clockText(clock),
      timestamp: timestampUs / 1000,
      id,
      siblings: versions.filter((other) => relationOf(other.clock, clock) === 'concurrent').map((other) => other.id),
    }));
  });
}

/** View data for one node. */
export function nodeView(state: PartitionState, node: PartitionNode, nowUs: number) {
  const { id, up, frozen, fencedBy, volatile } = node;
  const leads = up && volatile.role === 'primary';
  const localUs = localClockUs(node, nowUs);
  return {
    id,
    /** Its 0-based side in the active partition, or else the configured one. -1 if on none. */
    side: sideOf(state, id),
    /** The role that it believes it has. */
    role: volatile.role,
    /** The requester that had it powered off. */
    fencedBy,
    /** The primary that it follows. */
    primary: volatile.primary,
    state: up ? (frozen ? 'frozen' : 'up') : fencedBy === null ? 'down' : 'fenced',
    /** Its epoch or token as primary, or 0 if it is not primary. */
    epoch: leads ? volatile.epoch : 0,
    /** Whether it could accept a write now. */
    accepts: canAccept(state, node),
    suspects: [...volatile.suspects].sort(),
    /** Its clock's offset from true time, in ms. */
    clockError: (localUs - nowUs) / 1000,
    /** Remaining lease time by its own clock, in ms, or null without a lease. Negative if it has expired unnoticed. */
    leaseLeft: leads && state.config.policy === 'fencing-token' ? (volatile.leaseEndsLocalUs - localUs) / 1000 : null,
    tiles: tilesOf(node),
  } as const;
}

/** The lock and storage of the `fencing-token` policy. */
export function lockView({ config, lock, storage }: PartitionState, nowUs: number) {
  if (config.policy !== 'fencing-token') return null;
  return {
    holder: lock.holder,
    token: lock.token,
    /** Remaining lease time in ms, or 0 once expired. */
    leaseLeft: Math.max(0, lock.leaseEndsUs - nowUs) / 1000,
    /** Highest token that storage has seen. */
    highestToken: storage.highest,
    lockUp: lock.up,
    storageUp: storage.up,
  };
}
