/** Counts what happens in a hidden run after the moment of the crash. */
import { isRunning } from '../../../models/system/context.ts';
import { backlogOf, queuesOf } from '../../../models/system/measures/backlog.ts';
import { clientsOf } from '../../../models/system/measures/headline.ts';
import { meterAt } from '../../../models/system/measures/meters.ts';
import { overdueAges } from '../../../models/system/measures/overdue.ts';
import { TimeWindow } from '../../../models/system/measures/window.ts';
import type { Sample } from './shares.ts';
import { advance } from './trial.ts';
import type { Trial } from './trial.ts';

/** In simulated ms. */
export interface Period {
  readonly from: number;
  readonly until: number;
}

export const servingAt = ({ state }: Trial, at: number): number =>
  state.nodes[at]!.replicas.filter((replica) => isRunning(replica) && !replica.life?.isEjected).length;

function countersOf({ state, nowUs }: Trial) {
  const queues = queuesOf(state);
  const meters = state.nodes.map((node) => meterAt(node, nowUs));
  return {
    arrived: meters.map(({ arrived }) => arrived),
    answered: meters.map(({ answered }) => answered),
    failed: meters.map(({ failed, refused }) => failed + refused),
    inside: meters.map(({ inside }) => inside),
    hits: meters.map(({ hits }) => hits),
    misses: meters.map(({ misses }) => misses),
    restarts: state.monitor.parts.map(({ restarts }) => restarts),
    backlog: state.nodes.map((_, at) => (queues.includes(at) ? backlogOf(state, at) : 0)),
    calls: state.links.map(({ traffic }) => traffic.calls),
    failedCalls: state.links.map(({ traffic }) => traffic.failures + traffic.refusals + traffic.held),
    undelivered: state.monitor.links.map(({ undelivered }) => undelivered),
  };
}

type Counter = keyof ReturnType<typeof countersOf>;

export interface Observation {
  /** A counter's gain before the period, and during it. */
  readonly early: (counter: Counter, at: number) => number;
  readonly late: (counter: Counter, at: number) => number;
  /** The requests of a group of clients in the period, including overdue ones. */
  readonly sampleOf: (at: number) => Sample;
  /** The rest is the state at the end, by part. */
  readonly backlog: readonly number[];
  readonly isOver: readonly boolean[];
  readonly serving: readonly number[];
}

export async function observe(trial: Trial, period: Period, signal: AbortSignal | undefined): Promise<Observation> {
  const start = countersOf(trial);
  await advance(trial, period.from, signal);
  const half = countersOf(trial);
  await advance(trial, period.until, signal);
  const end = countersOf(trial);
  const { state, nowUs } = trial;
  const recent = new TimeWindow(state, nowUs);
  const overdue = new Map(clientsOf(state).map((at) => [at, overdueAges(recent, at).length]));
  const late = (counter: Counter, at: number): number => end[counter][at]! - half[counter][at]!;
  return {
    early: (counter, at) => half[counter][at]! - start[counter][at]!,
    late,
    sampleOf(at) {
      const failed = late('failed', at) + overdue.get(at)!;
      return { failed, requests: failed + late('answered', at) };
    },
    backlog: end.backlog,
    isOver: state.nodes.map(({ isOver }) => isOver),
    serving: state.nodes.map((_, at) => servingAt(trial, at)),
  };
}
