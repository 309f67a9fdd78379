/**
 * Swarm testing: each run gets its own subset of the faults, and its own rates and time scale. With everything enabled at
 * once, faults hide each other, and all runs look alike.
 */
import type { RandomStream } from '../../models/kernel/model.ts';
import { pick } from '../../models/kernel/random-faults.ts';
import type { Plan } from './plan.ts';
import type { FaultKind } from './space.ts';

export interface Profile {
  /** Operations and faults start within this time. */
  readonly activeUs: number;
  /** How long the run continues after that. */
  readonly tailUs: number;
  readonly operations: number;
  /** Operations follow the system's own events, as when a client sends a request as soon as it gets a response. */
  readonly isEager: boolean;
  /** The kinds of fault that strike at a random moment, and how many strike. */
  readonly strikes: readonly FaultKind[];
  readonly depth: number;
  /** What can happen to a message, and the share of messages affected. */
  readonly fates: readonly FaultKind[];
  readonly share: number;
  /** Which messages share a fate for the whole run. With `link`, some links are slow or dead and the rest are fine. */
  readonly grain: 'message' | 'type' | 'link' | 'link and type';
  /** Keeps delays short, which reorders messages without stopping progress. */
  readonly isShuffling: boolean;
  /** The probability that a sender restarts immediately after sending a message. */
  readonly restarts: number;
  /** How many timers fire early within a few hops of each other, which makes nodes compete. */
  readonly earlyTimers: number;
  readonly variesArguments: boolean;
}

const onMessages: readonly FaultKind[] = ['drop', 'delay', 'duplicate'];
/** How likely a run is to include each kind. Those that are not listed are in half of the runs. */
const chances: Partial<Record<FaultKind, number>> = {
  drop: 0.65,
  delay: 0.8,
  crash: 0.6,
  freeze: 0.3,
  duplicate: 0.25,
  skew: 0.25,
  slow: 0.15,
};
/** Runs with more background events than this are drawn less often. */
const affordableEvents = 300;

export function drawProfile({ tolerance, hopUs, timersUs, eventsPerUs }: Plan, random: RandomStream): Profile {
  const scales = [hopUs, 2 * hopUs, 3 * hopUs, 4 * hopUs];
  let activeUs = 0;
  let tailUs = 0;
  for (let tries = 0; tries < 4; tries++) {
    const scaleUs = pick(random, timersUs.length > 0 && random.chance(0.4) ? timersUs : scales);
    activeUs = scaleUs * pick(random, [3, 4, 6]);
    tailUs = Math.max(8 * hopUs, pick(random, [0, ...timersUs]) * pick(random, [1.5, 3]));
    if (random.chance(affordableEvents / ((activeUs + tailUs) * eventsPerUs))) break;
  }
  const kinds = tolerance.faults.filter((kind) => tolerance.faults.length === 1 || random.chance(chances[kind] ?? 0.5));
  return {
    activeUs,
    tailUs,
    operations: pick(random, [2, 3, 3, 4, 6, 10, 16]),
    isEager: random.chance(0.4),
    strikes: kinds.filter((kind) => !onMessages.includes(kind)),
    depth: pick(random, [0, 0, 1, 1, 2, 4]),
    fates: kinds.filter((kind) => onMessages.includes(kind)),
    share: pick(random, [0.08, 0.2, 0.3, 0.3, 0.45]),
    grain: pick(random, ['message', 'message', 'type', 'link', 'link and type'] as const),
    isShuffling: random.chance(0.25),
    restarts: kinds.includes('crash') && tolerance.recover ? pick(random, [0, 0, 0.04, 0.12]) : 0,
    earlyTimers: kinds.includes('timeout') ? pick(random, [0, 3, 5, 8]) : 0,
    variesArguments: random.chance(0.6),
  };
}
