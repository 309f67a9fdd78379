/** The load on parts and links, cheap enough to compute for every frame. Times are in ms, and shares are 0–1. */
import { firstOf, lengthOf } from '../requests/fifo.ts';
import type { Meter, Traffic } from './meters.ts';
import type { Replica, SystemState } from '../state.ts';
import type { Trace } from './traces.ts';
import { highest, share, TimeWindow } from './window.ts';

export function partLoad(state: SystemState, at: number, nowUs: number) {
  const node = state.nodes[at]!;
  const recent = new TimeWindow(state, nowUs);
  const sum = (name: keyof Meter): number => recent.meter(at, name);
  const perSecond = (name: keyof Meter): number | null => recent.perSecond(sum(name));
  return {
    /** Busy workers, out of `workers`. */
    busy: node.busy,
    workers: node.able,
    waiting: node.waiting,
    /** Requests that are queued, being processed or waiting for callees. For a queue, its messages. */
    inside: node.inside,
    /** The wait so far of the oldest queued request. */
    longestWait:
      node.waiting === 0 ? null : Math.max(...node.replicas.map((each) => longestWaitUs(state, each, nowUs))) / 1000,
    /** Worker utilisation over the last 2 s. */
    utilisation: share(sum('busy'), sum('able')),
    arrivedPerSecond: perSecond('arrived'),
    answeredPerSecond: perSecond('answered'),
    refusedPerSecond: perSecond('refused'),
    failedPerSecond: perSecond('failed'),
    hitShare: share(sum('hits'), sum('hits') + sum('misses')),
    /** For a cache, the fraction of all keys that it holds. */
    fill: node.cache === null ? null : node.cache.size / node.cache.keys,
    /** For a database, stale reads caused by replication lag. */
    outdatedPerSecond: perSecond('outdated'),
  };
}

export type PartLoad = Readonly<ReturnType<typeof partLoad>>;

function longestWaitUs({ jobs }: SystemState, { waiting }: Replica, nowUs: number): number {
  const first = firstOf(waiting);
  return first === undefined ? 0 : nowUs - jobs.get(first)!.arrivedUs;
}

/** The replica with the longest queue that has persisted for `forUs`. A part's mean hides it if the others are idle. */
export function hotReplica(state: SystemState, at: number, nowUs: number, forUs = 250_000): Replica | undefined {
  const least = Math.max(20, state.config.nodes[at]!.workers);
  return highest(state.nodes[at]!.replicas, (replica) => {
    const length = lengthOf(replica.waiting);
    return length >= least && longestWaitUs(state, replica, nowUs) >= forUs ? length : 0;
  });
}

/** Whether requests pile up at a part, or at one of its replicas. */
export function isOverloaded(state: SystemState, at: number, nowUs: number): boolean {
  const { isOver, waiting } = state.nodes[at]!;
  return waiting > 0 && (isOver || hotReplica(state, at, nowUs) !== undefined);
}

export function linkReadouts(state: SystemState, at: number, nowUs: number) {
  const { open, circuit } = state.links[at]!;
  const recent = new TimeWindow(state, nowUs);
  const rate = (name: keyof Traffic): number => recent.perSecond(recent.traffic(at, name)) ?? 0;
  return {
    calls: rate('calls'),
    /** Included in `calls`. */
    retries: rate('retries'),
    answers: rate('answers'),
    refusals: rate('refusals'),
    failures: rate('failures'),
    /** Calls that were never sent, for example because the circuit was open or the link was full. */
    held: rate('held'),
    /** Calls currently awaiting a response. */
    open,
    isOpen: circuit.openUntilUs !== null,
  };
}

/** Packets per second on a link over the last 2 s. */
export type LinkReadouts = Readonly<ReturnType<typeof linkReadouts>>;

/** The sampled traces: recently finished ones, then those in progress. */
export const tracesOf = ({ traces }: SystemState): readonly Trace[] => [...traces.done, ...traces.open.values()];
