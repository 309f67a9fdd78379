/**
 * Estimates a system's current capacity from mean times. Some mechanisms only give bounds, so each limit is a range,
 * and there is an estimate only if the range of the tightest limit is narrow.
 */
import { ln } from '../../kernel/exact-math.ts';
import { holdsWorker } from '../config.ts';
import { workOf } from '../configuration/load.ts';
import { isPastPeak, saturatedRate, saturatedSlowdown } from '../fleet/contention.ts';
import { isSharded, ownsData } from '../fleet/shards.ts';
import { cutShare, isInRotation, isServing, replicasOf } from '../requests/reach.ts';
import type { Replica, SystemState } from '../state.ts';
import type { Demand } from './demand.ts';
import { awaitedParts, callOrder, demandOf, linksOf, propagate } from './demand.ts';
import { shardLoads } from './shard-load.ts';
import type { TimeWindow } from './window.ts';
import { sumOf } from './window.ts';

type Range = readonly [low: number, high: number];

/** Each serving replica's share of the part's requests, or null if they are balanced by load. */
function sharesOf(window: TimeWindow, at: number, serving: readonly Replica[]): readonly number[] | null {
  const part = window.state.config.nodes[at]!;
  if (isSharded(part)) {
    const replicas = replicasOf(window.state, at);
    return shardLoads(window, at).filter((_, shard) => serving.includes(replicas[shard]!));
  }
  if (part.balance === 'least' || part.balance === 'two-choices') return null;
  // The primary takes every write, and its share of the reads.
  return serving.map((_, index) => (index === 0 ? part.writes : 0) + (1 - part.writes) / serving.length);
}

/** A part's throughput per second at saturation, if each request waits `callsUs` for its callees. */
function partCapacity(window: TimeWindow, callsUs: number, at: number): number {
  const { state } = window;
  const part = state.config.nodes[at]!;
  const serving = replicasOf(state, at).filter(isServing);
  if (serving.length === 0 || (ownsData(part) && serving.length < part.replicas)) return 0;
  const waitUs = holdsWorker(part.kind) ? callsUs : 0;
  const rates = serving.map(({ slow }) => saturatedRate(part, serving.length, workOf(part) * slow, waitUs));
  const shares = sharesOf(window, at, serving);
  return Math.min(
    ...(shares
      ? rates.map((rate, index) => rate / shares[index]!)
      : [sumOf(rates, (rate) => rate), rates[0]! / part.writes]),
    part.limit || Infinity,
  );
}

/**
 * For each part, the factor by which its calls can exceed the sum of their means. The slowest of n calls takes up to 1
 * + ln n times as long as one, and contention slows a callee down.
 */
function stretchesOf({ config, nodes }: SystemState): readonly number[] {
  const stretches = config.nodes.map(() => 1);
  for (const at of [...callOrder(config)].reverse())
    for (const { choices } of config.nodes[at]!.kind === 'queue' ? [] : config.nodes[at]!.steps) {
      const links = choices.map((options) => options.map(({ link }) => config.links[link]!));
      const calls = sumOf(links, (options) => Math.max(...options.map(({ fanOut }) => fanOut)));
      for (const { to } of links.flat()) {
        const slowdown = saturatedSlowdown(config.nodes[to]!, nodes[to]!.replicas.filter(isServing).length);
        stretches[at] = Math.max(stretches[at]!, (1 + ln(calls)) * Math.max(stretches[to]!, slowdown));
      }
    }
  return stretches;
}

function partRange(window: TimeWindow, { callsUs }: Demand, stretch: number, at: number): Range {
  const { state } = window;
  const part = state.config.nodes[at]!;
  const node = state.nodes[at]!;
  const ready = node.replicas.filter(isInRotation);
  const high = partCapacity(window, callsUs[at]!, at);
  // Callers keep sending to a frozen or dead replica, and a full queue admits messages only as fast as they are consumed.
  if (!ready.every(isServing) || (part.kind === 'queue' && node.inside > 0.9 * part.entries)) return [0, high];
  // Keys of different popularity load the replicas of a cache unevenly, and two choices cannot always avoid a slow replica.
  const isUneven =
    (part.kind === 'cache' && !isSharded(part)) ||
    (part.balance === 'two-choices' && ready.some(({ slow }) => slow !== ready[0]!.slow));
  const low = partCapacity(window, callsUs[at]! * stretch, at) / (isUneven ? Math.max(1, ready.length) : 1);
  // Past the peak, it completes more at lower concurrency than at saturation.
  return [low, isPastPeak(part, ready.length) && node.busy < node.able ? Infinity : high];
}

/** Bounds on the calls per second that a link can carry. */
function linkRange({ state }: TimeWindow, { roundTripUs }: Demand, stretch: number, link: number): Range {
  const { inFlight, limit, isBeside, fanOut } = state.config.links[link]!;
  const cut = cutShare(state, link);
  if (cut === 1) return [0, 0];
  const admitted = inFlight > 0 && !isBeside ? (inFlight * 1_000_000) / roundTripUs[link]! : Infinity;
  const most = (!isBeside && limit) || Infinity;
  const isBlocked = cut > 0 || state.links[link]!.circuit.openUntilUs !== null || (inFlight > 0 && fanOut > inFlight);
  // Calls beyond `in-flight` are rejected, not queued, so random arrivals lose a share: about Erlang's B(n, n).
  const lost = 1 / (Math.sqrt((Math.PI * inFlight) / 2) + 2 / 3);
  const carried = admitted < Infinity ? admitted * (1 - lost) : Infinity;
  return [isBlocked ? 0 : Math.min(carried / stretch, most), Math.min(admitted, most)];
}

/** Bounds on actual load ÷ planned load. Hedges and retries raise it, and errors lower it by ending requests early. */
function loadRange({ config: { nodes, links } }: SystemState, { parts, links: calls }: Demand): Range {
  const used = links.filter((_, link) => calls[link]! > 0);
  const passes = nodes.map(({ errors, kind }, at) => (kind !== 'clients' && parts[at]! > 0 ? 1 - errors : 1));
  const product = (factors: readonly number[]): number => factors.reduce((all, factor) => all * factor, 1);
  const succeeds = product(passes) * product(used.map(({ loss }) => (1 - loss) * (1 - loss)));
  const hedges = product(used.map(({ hedgeUs = Infinity }) => (hedgeUs < Infinity ? 2 : 1)));
  const hasNext = used.length > 1;
  return [hasNext ? succeeds : 1, hedges / (used.some(({ retries }) => retries > 0) ? succeeds : 1)];
}

/** The low end of an estimate is at least this share of its high end. */
const precision = 0.85;

export interface Capacity {
  readonly capacity: number | null;
  readonly bottleneck: string | null;
}

/** The highest client request rate that every part can sustain with the current mix, and the bottleneck part. */
export function capacityOf(window: TimeWindow): Capacity {
  const { state } = window;
  const { nodes, links } = state.config;
  const required = propagate(window, true);
  // Background work and optional calls may or may not get their share of a part.
  const all = demandOf(window);
  const stretches = stretchesOf(state);
  const [lighter, heavier] = loadRange(state, all);
  let low = Infinity;
  let least = Infinity;
  let high = Infinity;
  let bottleneck: string | null = null;
  for (const from of awaitedParts(state.config))
    for (const link of nodes[from]!.kind === 'queue' ? [] : linksOf(nodes[from]!)) {
      const { to, isBeside, kind, outbox } = links[link]!;
      if (all.links[link] === 0 || outbox) continue;
      const part = partRange(window, all, stretches[to]!, to);
      const path = linkRange(window, all, stretches[to]!, link);
      // Callers continue without a cache or an optional callee that does not respond.
      if ((isBeside || kind === 'optional') && Math.min(part[1], path[1]) === 0) continue;
      const rateAt = (demand: Demand, end: 0 | 1): number =>
        demand.total * Math.min(part[end] / demand.parts[to]!, path[end] / demand.links[link]!);
      low = Math.min(low, rateAt(all, 0) / heavier);
      if (required.links[link] === 0) continue;
      const rate = rateAt(required, 1);
      high = Math.min(high, rate && rate / lighter);
      if (rate < least) {
        least = rate;
        bottleneck = nodes[to]!.id;
      }
    }
  return bottleneck !== null && low >= precision * high
    ? { capacity: Math.round(least * 100) / 100, bottleneck }
    : { capacity: null, bottleneck: null };
}
