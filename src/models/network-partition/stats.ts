/** Run statistics. Only totals, recent items and a bit for each write are kept. */
import { addBit, hasBit } from '../kernel/bit-set.ts';
import type { BitSet } from '../kernel/bit-set.ts';
import type { StoredKey } from './stored.ts';

/** Statistics for one side's client. */
export interface SideStats {
  /** Writes whose acknowledgement reached the client. */
  accepted: number;
  refused: number;
  /** Writes that got no response. They may have been accepted. */
  unanswered: number;
  /** Time during which the client could reach no primary that was able to accept writes, in µs. */
  withoutServiceUs: number;
  served: boolean;
}

const remembered = 512;

export function makeStats(clients: readonly string[]) {
  return {
    /** By client id. */
    sides: new Map<string, SideStats>(
      clients.map((id) => [id, { accepted: 0, refused: 0, unanswered: 0, withoutServiceUs: 0, served: true }]),
    ),
    /** Number of conflicts between concurrent accepted writes. */
    conflicts: 0,
    /** Accepted writes that were lost without being knowingly overwritten. */
    lostUpdates: 0,
    promotions: 0,
    /** Messages dropped by a partition. */
    vanished: 0,
    /** Writes that storage rejected because of a stale token. */
    tokensRefused: 0,
    /** The time up to which downtime has been counted. */
    countedUs: 0,
    /** Recent accepted writes, reported conflicts and merges, and lost updates. */
    accepted: new Set<string>(),
    reported: new Set<string>(),
    lost: new Set<string>(),
    /** The counters of all accepted writes, by actor. Saved runs hash `accepted` instead. */
    everAccepted: new Map<string, BitSet>(),
    /** The latest merge of two concurrent histories of a key, with that of `node` first. It is not hashed. */
    lastMerge: null as {
      readonly node: string;
      readonly key: string;
      readonly before: readonly [StoredKey, StoredKey];
      readonly after: StoredKey;
    } | null,
  };
}

export type Stats = ReturnType<typeof makeStats>;

export function copyStats(stats: Stats): Stats {
  return {
    ...stats,
    sides: new Map([...stats.sides].map(([id, side]) => [id, { ...side }])),
    accepted: new Set(stats.accepted),
    reported: new Set(stats.reported),
    lost: new Set(stats.lost),
    everAccepted: new Map([...stats.everAccepted].map(([actor, counters]) => [actor, counters.slice()])),
  };
}

export function countAccepted({ accepted, everAccepted }: Stats, actor: string, counter: number): void {
  rememberIn(accepted, `${actor}:${counter}`);
  if (!everAccepted.has(actor)) everAccepted.set(actor, []);
  addBit(everAccepted.get(actor)!, counter);
}

/** @param id - A write, as `actor:counter`. */
export function wasAccepted({ everAccepted }: Stats, id: string): boolean {
  const colon = id.lastIndexOf(':');
  return hasBit(everAccepted.get(id.slice(0, colon)) ?? [], Number(id.slice(colon + 1)));
}

/** The ids of all accepted writes. The recent ones come last, in the order of their acceptance. */
export function allAccepted({ accepted, everAccepted }: Stats): string[] {
  const older: string[] = [];
  for (const [actor, counters] of everAccepted)
    for (let counter = 0; counter < 32 * counters.length; counter++)
      if (hasBit(counters, counter) && !accepted.has(`${actor}:${counter}`)) older.push(`${actor}:${counter}`);
  return [...older, ...accepted];
}

/** Adds to a set that keeps the latest 512 items. Returns false if the item was already present. */
export function rememberIn(set: Set<string>, item: string): boolean {
  if (set.has(item)) return false;
  set.add(item);
  if (set.size > remembered) set.delete(set.keys().next().value!);
  return true;
}
