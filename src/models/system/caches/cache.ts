/**
 * The entries of a cache: an LRU list for each replica, with the time at which each entry was fetched. The lists share
 * typed arrays, so that copies are cheap and do not grow with the number of replicas.
 */
import { pow } from '../../kernel/exact-math.ts';

/** A fetch in progress. */
export interface Fetch {
  readonly sinceUs: number;
  /** With cache-aside, the caller's job that fetches the value. */
  readonly by: number | undefined;
  /** The requests that are waiting for it. */
  readonly waiting: readonly number[];
}

/** What a cache-aside caller sends after its query: the value, an invalidation, or notice that it has no value. */
export interface Update {
  readonly kind: 'fill' | 'invalidate' | 'abandon';
  readonly replica: number;
  readonly key: number;
}

/**
 * The arrays are indexed by slot. They start with one sentinel for both ends of each replica's list, followed by a slot
 * for every key. They grow by another slot for every key when two replicas hold the same one, as after a failover.
 */
export interface Cache {
  readonly keys: number;
  newer: Int32Array;
  older: Int32Array;
  /** When the entry was fetched, in µs, or −Infinity if the slot is free. */
  fetchedUs: Float64Array;
  /** The replica that holds the entry, or −1. */
  holders: Int8Array;
  /** The number of keys that at least one replica holds. */
  size: number;
  /** The number of entries in each replica. */
  readonly sizes: Int32Array;
  /** By `fetchId`. */
  readonly fetches: Map<number, Fetch>;
  /** Updates that wait in the sockets of frozen replicas, oldest first. */
  readonly unread: Map<string, Update>;
}

const mostReplicas = 64;

/** The chance that at least one lookup of a fan-out misses. */
export const anyMiss = (missShare: number, fanOut: number): number =>
  fanOut === 1 || missShare >= 1 ? missShare : 1 - pow(1 - missShare, fanOut);

export const fetchId = (replica: number, key: number): number => key * mostReplicas + replica;
export const replicaIn = (id: number): number => id % mostReplicas;

export function makeCache(keys: number): Cache {
  const slots = mostReplicas + keys;
  const cache: Cache = {
    keys,
    newer: new Int32Array(slots),
    older: new Int32Array(slots),
    fetchedUs: new Float64Array(slots).fill(-Infinity),
    holders: new Int8Array(slots).fill(-1),
    size: 0,
    sizes: new Int32Array(mostReplicas),
    fetches: new Map(),
    unread: new Map(),
  };
  for (let end = 0; end < mostReplicas; end += 1) cache.newer[end] = cache.older[end] = end;
  return cache;
}

export const copyCache = (cache: Cache): Cache => ({
  ...cache,
  newer: cache.newer.slice(),
  older: cache.older.slice(),
  fetchedUs: cache.fetchedUs.slice(),
  holders: cache.holders.slice(),
  sizes: cache.sizes.slice(),
  fetches: new Map(cache.fetches),
  unread: new Map(cache.unread),
});

/** The slot in which a replica holds a key, or −1. Replica −1 finds a free slot. */
export function slotOf({ keys, holders }: Cache, replica: number, key: number): number {
  for (let slot = mostReplicas + key; slot < holders.length; slot += keys) if (holders[slot] === replica) return slot;
  return -1;
}

const keyIn = ({ keys }: Cache, slot: number): number => (slot - mostReplicas) % keys;

function isHeld({ keys, holders }: Cache, key: number): boolean {
  for (let slot = mostReplicas + key; slot < holders.length; slot += keys) if (holders[slot] !== -1) return true;
  return false;
}

/** The keys that a replica holds, least recently used first. */
export function keysOf(cache: Cache, replica: number): readonly number[] {
  const keys: number[] = [];
  for (let slot = cache.newer[replica]!; slot !== replica; slot = cache.newer[slot]!) keys.push(keyIn(cache, slot));
  return keys;
}

function grow(cache: Cache): void {
  const { newer, older, fetchedUs, holders, keys } = cache;
  const slots = holders.length + keys;
  (cache.newer = new Int32Array(slots)).set(newer);
  (cache.older = new Int32Array(slots)).set(older);
  (cache.fetchedUs = new Float64Array(slots).fill(-Infinity)).set(fetchedUs);
  (cache.holders = new Int8Array(slots).fill(-1)).set(holders);
}

function unlink({ newer, older }: Cache, slot: number): void {
  newer[older[slot]!] = newer[slot]!;
  older[newer[slot]!] = older[slot]!;
}

/** Inserts an entry at the most recently used end of its replica's list. */
function link({ newer, older, holders }: Cache, slot: number): void {
  const end = holders[slot]!;
  const newest = older[end]!;
  newer[newest] = slot;
  older[slot] = newest;
  newer[slot] = end;
  older[end] = slot;
}

/** Marks an entry as most recently used. */
export function touch(cache: Cache, slot: number): void {
  unlink(cache, slot);
  link(cache, slot);
}

function free(cache: Cache, slot: number): void {
  unlink(cache, slot);
  cache.sizes[cache.holders[slot]!]! -= 1;
  cache.holders[slot] = -1;
  cache.fetchedUs[slot] = -Infinity;
  if (!isHeld(cache, keyIn(cache, slot))) cache.size -= 1;
}

export function remove(cache: Cache, replica: number, key: number): void {
  const slot = slotOf(cache, replica, key);
  if (slot >= 0) free(cache, slot);
}

/** Evicts a replica's least recently used entries until at most `entries` remain. */
export function evict(cache: Cache, replica: number, entries: number): void {
  while (cache.sizes[replica]! > entries) free(cache, cache.newer[replica]!);
}

/** Stores a key in a replica that has room for `entries`. */
export function store(cache: Cache, replica: number, key: number, nowUs: number, entries: number): void {
  let slot = slotOf(cache, replica, key);
  if (slot >= 0) unlink(cache, slot);
  else {
    if (!isHeld(cache, key)) cache.size += 1;
    if (slotOf(cache, -1, key) < 0) grow(cache);
    slot = slotOf(cache, -1, key);
    cache.holders[slot] = replica;
    cache.sizes[replica]! += 1;
  }
  link(cache, slot);
  cache.fetchedUs[slot] = nowUs;
  evict(cache, replica, entries);
}

/** Drops everything that a replica had in memory. */
export function wipe(cache: Cache, replica: number): void {
  evict(cache, replica, 0);
  for (const id of cache.fetches.keys()) if (replicaIn(id) === replica) cache.fetches.delete(id);
  for (const [id, update] of cache.unread) if (update.replica === replica) cache.unread.delete(id);
}
