/**
 * Handles requests at a cache. On a miss, a read-through cache (one with callees) fetches the value itself. With
 * cache-aside, the service queries its database and stores the result.
 */
import { has, remove, store, touch } from './cache.ts';
import type { Context } from '../context.ts';
import type { Job, Status } from '../state.ts';
import { report } from '../invariants.ts';
import { keyOf } from './zipf.ts';

/** A fetch that has not completed after this long is considered abandoned, and another request can start one. */
const leaseUs = 10_000_000;

export function lookUp(context: Context, job: Job): void {
  const { state, world, rules } = context;
  const { keys, skew, ttlUs, stale, coalesce, steps } = state.config.nodes[job.node]!;
  const { cache, meter } = state.nodes[job.node]!;
  if (cache === null) return;
  const key = keyOf(job.rank, keys, skew);
  const isKnown = has(cache, key);
  const under = cache.fetches.get(key);
  const isFetched = under !== undefined && world.nowUs - under.sinceUs < leaseUs;
  if (isKnown) touch(cache, key);
  const isFresh = isKnown && rules.isFresh(world.nowUs - cache.fetchedUs[key]!, ttlUs);
  if (isFresh || (isKnown && stale && isFetched)) {
    meter.hits += 1;
    if (!stale && world.nowUs - cache.fetchedUs[key]! >= ttlUs)
      report(state, 'no expired entry is served', `key ${key}`);
    context.stages.finish(context, job, 200, true);
    return;
  }
  // Stale-while-revalidate: respond with the stale entry and refresh it in the background.
  const isOld = isKnown && stale && steps.length > 0;
  meter[isOld ? 'hits' : 'misses'] += 1;
  if (coalesce && isFetched) {
    cache.fetches.set(key, { ...under, waiting: [...under.waiting, job.id] });
    state.jobs.set(job.id, { ...job, phase: 'parked' });
    return;
  }
  fetch(context, isOld ? context.stages.answerEarly(context, { ...job, hit: true }, 200) : job, key);
}

/**
 * Fetches a missing key from the cache's callees, or leaves it to a cache-aside caller. With neither, fills it
 * instantly.
 */
function fetch(context: Context, job: Job, key: number): void {
  const { config, nodes, monitor } = context.state;
  const { steps, entries } = config.nodes[job.node]!;
  monitor.parts[job.node]!.fetches += 1;
  if (steps.length > 0) {
    begin(context, job, key);
    context.stages.callOthers(context, job);
    return;
  }
  if (job.call !== null && config.links[job.call.link]!.isBeside) begin(context, job, key);
  else store(nodes[job.node]!.cache!, key, context.world.nowUs, entries);
  context.stages.finish(context, job, 200);
}

/** Records a fetch in progress. Only `stale` and `coalesce` need this. */
function begin({ state, world }: Context, { node }: Job, key: number): void {
  const { stale, coalesce } = state.config.nodes[node]!;
  const { cache } = state.nodes[node]!;
  if (cache === null || (!stale && !coalesce)) return;
  cache.fetches.set(key, { sinceUs: world.nowUs, waiting: cache.fetches.get(key)?.waiting ?? [] });
}

/** Completes a read-through fetch. Coalesced requests get the same status. */
export function fetched(context: Context, job: Job, status: Status): void {
  const { state } = context;
  const { keys, skew } = state.config.nodes[job.node]!;
  if (status === 200) fill(context, job.node, job.rank);
  else release(context, job.node, keyOf(job.rank, keys, skew), status);
}

/** Stores the key for a rank, and responds to the requests that are waiting for it. */
export function fill(context: Context, node: number, rank: number): void {
  const { state, world } = context;
  const { keys, skew, entries } = state.config.nodes[node]!;
  const { cache } = state.nodes[node]!;
  if (cache === null) return;
  const key = keyOf(rank, keys, skew);
  store(cache, key, world.nowUs, entries);
  release(context, node, key, 200);
}

function release(context: Context, node: number, key: number, status: Status): void {
  const { cache } = context.state.nodes[node]!;
  if (cache === null) return;
  const waiting = cache.fetches.get(key)?.waiting ?? [];
  cache.fetches.delete(key);
  for (const id of waiting) {
    const job = context.state.jobs.get(id);
    if (job !== undefined) context.stages.finish(context, job, status, true);
  }
}

/** A cache-aside caller failed to fetch the key, so the next waiting request takes over the fetch. */
export function abandon(context: Context, node: number, rank: number): void {
  const { keys, skew } = context.state.config.nodes[node]!;
  const { cache } = context.state.nodes[node]!;
  const key = keyOf(rank, keys, skew);
  const fetch = cache?.fetches.get(key);
  if (cache === null || fetch === undefined) return;
  const next = fetch.waiting.find((id) => context.state.jobs.has(id));
  if (next === undefined) cache.fetches.delete(key);
  else {
    cache.fetches.set(key, {
      sinceUs: context.world.nowUs,
      waiting: fetch.waiting.slice(fetch.waiting.indexOf(next) + 1),
    });
    context.stages.finish(context, context.state.jobs.get(next)!, 200);
  }
}

/** Invalidates a key after a write. */
export function forget({ state }: Context, node: number, rank: number): void {
  const { keys, skew } = state.config.nodes[node]!;
  const { cache } = state.nodes[node]!;
  if (cache !== null) remove(cache, keyOf(rank, keys, skew));
}
