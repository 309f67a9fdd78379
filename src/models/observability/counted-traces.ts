/**
 * Counts each trace once as kept or dropped. The collector cannot: when it is overloaded or has crashed, it forgets
 * decisions, and decides again on the late spans of a trace.
 */

export type Verdict = 'kept' | 'out';

/** How recent traces were counted, in generations, oldest first. Only the last one changes, so copies share the others. */
export type CountedTraces = Map<string, Verdict>[];

const generationSize = 128;
/** Bounds the memory to 8,192 traces, which is more than a minute at the highest request rate. */
const generations = 64;

export const copyCountedTraces = (counted: CountedTraces): CountedTraces => [
  ...counted.slice(0, -1),
  new Map(counted.at(-1)),
];

interface Counting {
  readonly countedTraces: CountedTraces;
  readonly counters: { tracesKept: number; sampledOutByTail: number };
}

/** A trace counts as kept if any of its spans were. */
export function countTrace({ countedTraces, counters }: Counting, traceId: string, verdict: Verdict): void {
  let before: Verdict | undefined;
  for (const generation of countedTraces) before = generation.get(traceId) ?? before;
  if (before === 'kept' || before === verdict) return;
  if (before === 'out') counters.sampledOutByTail -= 1;
  counters[verdict === 'kept' ? 'tracesKept' : 'sampledOutByTail'] += 1;
  if (countedTraces.at(-1)!.size >= generationSize) countedTraces.push(new Map());
  if (countedTraces.length > generations) countedTraces.shift();
  countedTraces.at(-1)!.set(traceId, verdict);
}
