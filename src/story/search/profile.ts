/**
 * Swarm testing: each run gets its own subset of the faults, and its own rates and time scale. With everything enabled at
 * once, faults hide each other, and all runs look alike. For an introduction, see https://tybug.dev/swarm-testing/.
 */
import type { RandomStream } from '../../models/kernel/model.ts';
import { pick } from '../../models/kernel/random-faults.ts';
import type { Plan } from './plan.ts';
import type { FaultKind } from './space.ts';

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

export function drawProfile({ tolerance, hopUs, timersUs, eventsPerUs }: Plan, random: RandomStream) {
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
    /** Operations and faults start within this time. */
    activeUs,
    /** How long the run continues after that. */
    tailUs,
    operations: pick(random, [2, 3, 3, 4, 6, 10, 16]),
    /** Operations follow the system's own events, as when a client sends a request as soon as it gets a response. */
    isEager: random.chance(0.4),
    /** The kinds of fault that strike at a random moment, and how many strike. */
    strikes: kinds.filter((kind) => !onMessages.includes(kind)),
    depth: pick(random, [0, 0, 1, 1, 2, 4]),
    /** What can happen to a message, and the share of messages affected. */
    fates: kinds.filter((kind) => onMessages.includes(kind)),
    share: pick(random, [0.08, 0.2, 0.3, 0.3, 0.45]),
    /** Which messages share a fate for the whole run. With `link`, some links are slow or dead and the rest are fine. */
    grain: pick(random, ['message', 'message', 'type', 'link', 'link and type'] as const),
    /** Keeps delays short, which reorders messages without stopping progress. */
    isShuffling: random.chance(0.25),
    /** The probability that a sender restarts immediately after sending a message. */
    restarts: kinds.includes('crash') && tolerance.recover ? pick(random, [0, 0, 0.04, 0.12]) : 0,
    /** How many timers fire early within a few hops of each other, which makes nodes compete. */
    earlyTimers: kinds.includes('timeout') ? pick(random, [0, 3, 5, 8]) : 0,
    variesArguments: random.chance(0.6),
  };
}

export type Profile = Readonly<ReturnType<typeof drawProfile>>;
