/** Bounds the work on a hidden run. It counts events and not time, so that every machine finds the same. */
import type { Progress } from './dry-run.ts';

/** For what a diagram or a command can do without: advice on captions, and the search for a key moment. */
export const quickEvents = 3_000_000;
/** After this many events, the cost of the rest of the run can be estimated. */
const probeEvents = 200_000;

export const staysWithin = (events: number, { timeline: { handled }, nowMs }: Progress, endMs: number): boolean =>
  handled < probeEvents || handled * endMs <= events * nowMs;

/** False as soon as it is clear that the run would need more than `quickEvents` to reach `endMs`. */
export const isQuick = (run: Progress, endMs: number): boolean => staysWithin(quickEvents, run, endMs);
