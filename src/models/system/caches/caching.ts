/**
 * Handles requests at a replica of a cache. On a miss, a read-through cache (one with callees) fetches the value itself.
 * With cache-aside, the service queries its database and stores the result.
 */
import type { Update } from './cache.ts';
import { fetchId, remove, replicaIn, slotOf, store, touch } from './cache.ts';
import type { SystemConfig } from '../config.ts';
import type { Context } from '../context.ts';
import { isRunning } from '../context.ts';
import type { Job, Replica, Status } from '../state.ts';
import { report } from '../invariants.ts';
import { sawLookup } from '../measures/key-history.ts';
import { entriesPerReplica } from './placement.ts';
import { keyOf } from './zipf.ts';

/** A fetch that has not completed after this long is considered abandoned, and another request can start one. */
const leaseUs = 10_000_000;

/** A cache-aside fan-out fetches only once all of its lookups are answered, so two could wait for each other's keys. */
const canWait = ({ links }: SystemConfig, { call }: Job): boolean =>
  call === null || !links[call.link]!.isBeside || links[call.link]!.fanOut === 1;

export function lookUp(context: Context, job: Job): void {
  const { state, world, rules } = context;
  const { keys, skew, ttlUs, stale, coalesce, steps } = state.config.nodes[job.node]!;
  const { cache, meter } = state.nodes[job.node]!;
  if (cache === null) return;
  const key = keyOf(job.rank, keys, skew);
  const slot = slotOf(cache, job.replica, key);
  const isKnown = slot >= 0;
  const under = cache.fetches.get(fetchId(job.replica, key));
  const isFetched = under !== undefined && world.nowUs - under.sinceUs < leaseUs;
  if (isKnown) touch(cache, slot);
  const isFresh = isKnown && rules.isFresh(world.nowUs - cache.fetchedUs[slot]!, ttlUs);
  sawLookup(state.monitor, job, isFresh);
  if (isFresh || (isKnown && stale && isFetched)) {
    meter.hits += 1;
    if (!stale && world.nowUs - cache.fetchedUs[slot]! >= ttlUs)
      report(state, 'no expired entry is served', `key ${key}`);
    context.stages.finish(context, job, 200, true);
    return;
  }
  // Stale-while-revalidate: respond with the stale entry and refresh it in the background.
  const isOld = isKnown && stale && steps.length > 0;
  meter[isOld ? 'hits' : 'misses'] += 1;
  if (coalesce && isFetched && canWait(state.config, job)) {
    cache.fetches.set(fetchId(job.replica, key), { ...under, waiting: [...under.waiting, job.id] });
    state.monitor.parts[job.node]!.shared += 1;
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
  const { config, monitor } = context.state;
  monitor.parts[job.node]!.fetches += 1;
  if (config.nodes[job.node]!.steps.length > 0) {
    begin(context, job, key);
    context.stages.callOthers(context, job);
    return;
  }
  if (job.call !== null && config.links[job.call.link]!.isBeside) begin(context, job, key);
  else keep(context, job.node, job.replica, key);
  context.stages.finish(context, job, 200);
}

/** Records a fetch in progress. Only `stale` and `coalesce` need this. */
function begin({ state, world }: Context, { node, replica, call }: Job, key: number): void {
  const { stale, coalesce } = state.config.nodes[node]!;
  if (!stale && !coalesce) return;
  const { fetches } = state.nodes[node]!.cache!;
  const id = fetchId(replica, key);
  fetches.set(id, { sinceUs: world.nowUs, by: call?.by, waiting: fetches.get(id)?.waiting ?? [] });
}

/** Completes a read-through fetch. Coalesced requests get the same status. */
export function fetched(context: Context, { node, replica, rank }: Job, status: Status): void {
  const { keys, skew } = context.state.config.nodes[node]!;
  const key = keyOf(rank, keys, skew);
  if (status === 200) keep(context, node, replica, key);
  release(context, node, fetchId(replica, key), status);
}

/** Stores a key, unless the replica is down, starting or being removed. */
function keep({ state, world }: Context, node: number, replica: number, key: number): void {
  const { cache, replicas } = state.nodes[node]!;
  if (isRunning(replicas[replica]!))
    store(cache!, replica, key, world.nowUs, entriesPerReplica(state.config.nodes[node]!));
}

/** Ends a fetch, and responds to the requests that are waiting for it. */
function release(context: Context, node: number, id: number, status: Status): void {
  const { fetches } = context.state.nodes[node]!.cache!;
  const waiting = fetches.get(id)?.waiting ?? [];
  fetches.delete(id);
  for (const each of waiting) {
    const job = context.state.jobs.get(each);
    if (job !== undefined) context.stages.finish(context, job, status, true);
  }
}

/** A cache-aside caller failed to fetch the key, so the next waiting request takes over the fetch. */
function abandon(context: Context, node: number, id: number): void {
  const { state, world } = context;
  const { fetches } = state.nodes[node]!.cache!;
  const [next, ...waiting] = fetches.get(id)?.waiting.filter((each) => state.jobs.has(each)) ?? [];
  if (next === undefined) return void fetches.delete(id);
  const job = state.jobs.get(next)!;
  fetches.set(id, { sinceUs: world.nowUs, by: job.call?.by, waiting });
  context.stages.finish(context, job, 200);
}

/** Passes on the cache-aside fetches whose caller never reported back, or their waiting requests could wait forever. */
export function expireLeases(context: Context): void {
  const { state, world } = context;
  state.nodes.forEach(({ cache, replicas }, node) => {
    if (cache === null || state.config.nodes[node]!.steps.length > 0) return;
    for (const [id, { sinceUs }] of cache.fetches)
      if (world.nowUs - sinceUs >= leaseUs && replicas[replicaIn(id)]!.frozenSinceUs === null)
        abandon(context, node, id);
  });
}

/** Handles an update that has reached its replica. A frozen replica reads it when it resumes. */
export function onUpdate(context: Context, node: number, update: Update): void {
  const { kind, replica, key } = update;
  const { cache, replicas } = context.state.nodes[node]!;
  if (replicas[replica]!.frozenSinceUs !== null) {
    // Only the last of equal updates matters, which bounds the backlog.
    const id = `${kind} ${replica} ${key}`;
    cache!.unread.delete(id);
    cache!.unread.set(id, update);
  } else if (kind === 'invalidate') remove(cache!, replica, key);
  else if (kind === 'abandon') abandon(context, node, fetchId(replica, key));
  else {
    keep(context, node, replica, key);
    release(context, node, fetchId(replica, key), 200);
  }
}

/** Applies the updates that arrived while a replica was frozen. */
export function readUpdates(context: Context, { node, at }: Replica): void {
  const { cache } = context.state.nodes[node]!;
  for (const [id, update] of cache?.unread ?? []) {
    if (update.replica !== at) continue;
    cache!.unread.delete(id);
    onUpdate(context, node, update);
  }
}
