/** Pre-warms caches, so that a run starts in a steady state rather than cold. */
import type { RandomStream, World } from '../../kernel/model.ts';
import type { Cache } from './cache.ts';
import { anyMiss, copyCache, store } from './cache.ts';
import type { NodeConfig, SystemConfig } from '../config.ts';
import { isEmpty } from '../config.ts';
import { responseUs } from '../configuration/load.ts';
import { entriesPerReplica, placeOf } from './placement.ts';
import type { SystemState } from '../state.ts';
import type { Contents, Front } from './steady-state.ts';
import { drawContents } from './steady-state.ts';
import { popularities, regrouped } from './zipf.ts';

export function warm({ config, nodes }: SystemState, world: World): void {
  const history: History = { config, random: world.random('warm'), flows: new Map(), caches: new Map() };
  const filled = new Map<Warmed, Cache>();
  config.nodes.forEach((part, at) => {
    const { cache } = nodes[at]!;
    if (cache === null || isEmpty(part)) return;
    const contents = warmed(history, at)!;
    const twin = filled.get(contents);
    if (twin) return void Object.assign(cache, copyCache(twin));
    const { order, agesUs } = contents;
    const entries = entriesPerReplica(part);
    for (const key of order) store(cache, placeOf(part, key), key, -Math.ceil(agesUs[key]!), entries);
    filled.set(contents, cache);
  });
}

/** Requests per µs, by the last cache that they missed. A cache removes mostly the popular keys. */
type Flow = ReadonlyMap<number, number>;
/** The source of requests that have met no cache. */
const unfiltered = -1;

interface Warmed extends Contents {
  /** Equal for caches with the same settings and traffic, which are worked out only once. */
  readonly signature: string;
  /** Reads and misses of all keys, per µs. */
  readonly readRate: number;
  readonly missRate: number;
}

/** The traffic before the start, worked out on demand from each cache back to the clients. */
interface History {
  readonly config: SystemConfig;
  readonly random: RandomStream;
  readonly flows: Map<number, Flow>;
  /** Null while a cache is being worked out. */
  readonly caches: Map<number, Warmed | null>;
}

const scaled = (flow: Flow, factor: number): Flow => new Map([...flow].map(([from, rate]) => [from, rate * factor]));
const totalOf = (flow: Flow): number => [...flow.values()].reduce((sum, rate) => sum + rate, 0);

function merged(flows: readonly Flow[]): Flow {
  const sum = new Map<number, number>();
  for (const flow of flows) for (const [from, rate] of flow) if (rate > 0) sum.set(from, (sum.get(from) ?? 0) + rate);
  return sum;
}

const linksTo = ({ links }: SystemConfig, at: number): readonly number[] =>
  links.flatMap(({ to, closesCycle }, link) => (to === at && !closesCycle ? [link] : []));

/** The requests that a part receives, or that clients send. */
function flowAt(history: History, at: number): Flow {
  const { config, flows } = history;
  if (!flows.has(at)) {
    const { rate, users, thinkUs } = config.nodes[at]!;
    const own = users > 0 ? users / Math.max(1000, thinkUs + responseUs(config, at, [])) : rate / 1_000_000;
    flows.set(at, merged([new Map([[unfiltered, own]]), ...linksTo(config, at).map((link) => flowOn(history, link))]));
  }
  return flows.get(at)!;
}

/** What is left of a flow after a cache. Services that use two caches in opposite orders see one of them as empty. */
function missed(history: History, at: number, flow: Flow, fanOut = 1): Flow {
  const cache = warmed(history, at);
  if (!cache?.readRate || isEmpty(history.config.nodes[at]!)) return flow;
  // The keys of a fan-out say nothing about the request's own.
  if (fanOut > 1) return scaled(flow, anyMiss(cache.missRate / cache.readRate, fanOut));
  return new Map([[at, (totalOf(flow) * cache.missRate) / cache.readRate]]);
}

function flowOn(history: History, link: number): Flow {
  const { nodes, links } = history.config;
  const { from, kind, fanOut, hasOwnKeys } = links[link]!;
  const { steps, sends = [], writes, writing } = nodes[from]!;
  const received = flowAt(history, from);
  const shareIn = (choices: typeof sends): number =>
    choices.flat().reduce((sum, option) => sum + (option.link === link ? option.share : 0), 0);
  const flows = [scaled(received, shareIn(sends) * ((kind === 'replication' && writes) || 1))];
  const step = steps.findIndex(({ choices }) => choices.flat().some((option) => option.link === link));
  if (step >= 0 && steps[step]!.when === 'always') {
    const passed = nodes[from]!.kind === 'cache' ? missed(history, from, received) : received;
    flows.push(scaled(passed, (steps[step]!.share ?? 1) * shareIn(steps.flatMap(({ choices }) => choices))));
  } else if (step >= 0) {
    let reads = scaled(received, 1 - writing);
    for (const { when, choices } of steps.slice(0, step)) {
      const lookup = links[choices[0]![0]!.link]!;
      if (when === 'lookup') reads = missed(history, lookup.to, reads, lookup.fanOut);
    }
    // A miss fills every cache of a choice, so each is as warm as if it got all the reads.
    if (steps[step]!.when === 'lookup') flows.push(reads);
    else flows.push(scaled(merged([reads, scaled(received, writing)]), shareIn(steps[step]!.choices)));
  }
  const flow = merged(flows);
  return fanOut > 1 || hasOwnKeys ? new Map([[unfiltered, totalOf(flow) * fanOut]]) : flow;
}

/** The writes that invalidate the entries of a cache-aside cache. */
function writesAt(history: History, at: number): Flow {
  const { nodes, links } = history.config;
  return merged(
    linksTo(history.config, at).flatMap((link) => {
      const { from, isBeside } = links[link]!;
      const { steps, writing } = nodes[from]!;
      return isBeside && steps.some(({ when }) => when === 'miss') ? [scaled(flowAt(history, from), writing)] : [];
    }),
  );
}

const hasSameKeys = (a: NodeConfig, b: NodeConfig): boolean => a.keys === b.keys && a.skew === b.skew;

/** Divides a flow among the keys of a cache. */
function byKey({ config, caches }: History, part: NodeConfig, flow: Flow): Float64Array {
  const rates = new Float64Array(part.keys);
  for (const [from, rate] of flow) {
    const front = caches.get(from);
    let weights = front ? front.misses : popularities(part.keys, part.skew);
    if (front && !hasSameKeys(part, config.nodes[from]!)) weights = regrouped(weights, config.nodes[from]!, part);
    const factor = rate / (front ? front.missRate : 1);
    for (let key = 0; key < part.keys; key += 1) rates[key]! += factor * weights[key]!;
  }
  return rates;
}

function frontOf({ config, caches }: History, part: NodeConfig, reads: Flow, writes: Flow): Front | undefined {
  const [from = unfiltered] = reads.keys();
  const contents = caches.get(from);
  if (reads.size > 1 || !contents || !hasSameKeys(part, config.nodes[from]!)) return undefined;
  return { contents, share: totalOf(reads) / contents.missRate, sharesWrites: !writes.has(from) };
}

function warmed(history: History, at: number): Warmed | null {
  const { config, caches } = history;
  if (caches.has(at)) return caches.get(at)!;
  caches.set(at, null);
  const part = config.nodes[at]!;
  const reads = flowAt(history, at);
  const writes = writesAt(history, at);
  const { keys, skew, ttlUs, entries, stale, replicas, balance } = part;
  const signature = [keys, skew, ttlUs, entries, stale, replicas, balance, ...reads, 'writes', ...writes].join();
  const twin = [...caches.values()].find((each) => each?.signature === signature);
  caches.set(at, twin ?? { signature, ...drawn(history, part, reads, writes) });
  return caches.get(at)!;
}

function drawn(history: History, part: NodeConfig, reads: Flow, writes: Flow): Omit<Warmed, 'signature'> {
  const workload = {
    reads: byKey(history, part, reads),
    writes: writes.size > 0 ? byKey(history, part, writes) : undefined,
    front: frontOf(history, part, reads, writes),
  };
  const contents = drawContents(part, workload, history.random);
  let missRate = 0;
  for (let key = 0; key < part.keys; key += 1) missRate += contents.misses[key]!;
  return { ...contents, readRate: totalOf(reads), missRate };
}
