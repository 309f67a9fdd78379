/**
 * A search is a series of independent batches. Its result comes from the first batch that has a violation, so it does not
 * depend on which thread runs which.
 */
import { Stream } from '../../models/kernel/random.ts';
import { pick } from '../../models/kernel/random-faults.ts';
import { Adversary } from './adversary.ts';
import { Novelty } from './novelty.ts';
import type { Plan } from './plan.ts';
import { canPlayRounds } from './rounds.ts';
import { maxEventsPerRun, Trial } from './trial.ts';
import type { Checkpoint, Hit } from './trial.ts';

export const batchRuns = 500;
/** The share of runs that continue from a rare moment of an earlier one, once there are enough of those. */
const resumedShare = 0.55;
/** The share of runs in which nodes take turns, if the system allows that. */
const roundsShare = 0.35;
const warmUpRuns = 20;

/** How many runs reached each of the author's goals, and how many lasted until their liveness was judged. */
export interface Tally {
  readonly reached: Record<string, number>;
  settled: number;
  /** The runs in which a check gave up. */
  undecided: number;
}

export const emptyTally = ({ space }: Plan): Tally => ({
  reached: Object.fromEntries((space.goals?.names ?? []).map((name) => [name, 0])),
  settled: 0,
  undecided: 0,
});

export const batchCount = ({ runs }: Pick<Plan, 'runs'>): number => Math.ceil(runs / batchRuns);

/**
 * Yields each run's result, and `undefined` during a run.
 *
 * @param ownSeedRuns - The first runs keep the diagram's seed. Half of the later ones try others, because one seed fixes
 * every random choice that the nodes make.
 */
export function* runsOf(
  plan: Plan,
  name: string,
  count: number,
  ownSeedRuns: number,
  tally = emptyTally(plan),
): Generator<Hit | null | void, void, void> {
  const random = Stream.named(plan.seed, name);
  const novelty = new Novelty(plan.space);
  const otherSeeds = Array.from({ length: 12 }, () => String(random.integer(1, 9999)));
  const trials = new Map<string, readonly [Trial, Checkpoint]>();
  for (let run = 0; run < count; run++) {
    const hasRounds = canPlayRounds(plan) && random.chance(roundsShare);
    const checkpoint =
      !hasRounds && run >= warmUpRuns && random.chance(resumedShare) ? novelty.choose(random) : undefined;
    const seed =
      checkpoint?.seed ?? (run < ownSeedRuns || random.chance(0.5) ? plan.recipe.seed : pick(random, otherSeeds));
    if (!trials.has(seed)) {
      const fresh = new Trial(plan, seed);
      trials.set(seed, [fresh, fresh.save()]);
    }
    const [trial, start] = trials.get(seed)!;
    trial.restore(checkpoint ?? start);
    // The author's story probably exercises what matters, so some runs begin with a prefix of it.
    const isRetold = !hasRounds && plan.story.length > 0 && random.chance(0.1);
    if (!checkpoint)
      yield* trial.play(isRetold ? plan.story : [], isRetold ? pick(random, plan.story).timeUs : 0, maxEventsPerRun);
    novelty.begin(trial);
    const adversary = new Adversary(plan, trial, random, hasRounds);
    const hit = yield* adversary.run(novelty);
    for (const goal of plan.space.goals?.reached(trial.simulation.state) ?? []) tally.reached[goal]! += 1;
    if (adversary.isSettled) tally.settled += 1;
    if (!hit && plan.isUndecided(trial.simulation.state, trial.simulation.nowUs)) tally.undecided += 1;
    yield hit;
  }
}

export interface BatchResult extends Readonly<Tally> {
  /** The total number of runs in the search, up to and including the hit or this batch's last run. */
  readonly runs: number;
  readonly hit: Hit | null;
}

/** Runs a batch until its first hit. Yields the number of runs that the whole search has finished. */
export function* runBatch(plan: Plan, index: number): Generator<number, BatchResult, void> {
  let runs = index * batchRuns;
  const count = Math.min(batchRuns, plan.runs - runs);
  const tally = emptyTally(plan);
  for (const hit of runsOf(plan, `batch ${index}`, count, index === 0 ? 100 : 0, tally)) {
    if (hit !== undefined) runs += 1;
    if (hit) return { runs, hit, ...tally };
    yield runs;
  }
  return { runs, hit: null, ...tally };
}

/** The result of a search up to and including the next batch. */
export const withBatch = (before: BatchResult | undefined, next: BatchResult): BatchResult => ({
  ...next,
  reached: Object.fromEntries(
    Object.entries(next.reached).map(([goal, runs]) => [goal, runs + (before?.reached[goal] ?? 0)]),
  ),
  settled: next.settled + (before?.settled ?? 0),
  undecided: next.undecided + (before?.undecided ?? 0),
});
