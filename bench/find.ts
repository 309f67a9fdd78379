/**
 * Benchmarks the search for violations: its speed, and how many runs it needs compared with uniformly random faults.
 */
import { drawFault, pick } from '../src/models/kernel/random-faults.ts';
import { Stream } from '../src/models/kernel/random.ts';
import { definitionOf } from '../src/protocols/testing.ts';
import { batchCount, runBatch } from '../src/story/search/batch.ts';
import { prepareSearch } from '../src/story/search/find.ts';
import type { Plan } from '../src/story/search/plan.ts';
import { Trial } from '../src/story/search/trial.ts';
import { planted } from '../test/search/planted.ts';
import { finish, protocol } from '../test/search/stories.ts';
import { processorMs } from './result.ts';
import type { Result, Results } from './result.ts';

const seeds = 20;
const uniformRuns = 4000;

/** Yields once for each run without a hit. */
function* misses(plan: Plan): Generator<void> {
  let counted = 0;
  for (let index = 0; index < batchCount(plan); index++) {
    const batch = runBatch(plan, index);
    for (let next = batch.next(); ; next = batch.next()) {
      if (next.done && next.value.hit) return;
      if (next.done) break;
      for (; counted < next.value; counted++) yield;
    }
  }
}

/** Interleaves the searches and stops once more than half have ended, so the slow half never has to finish. */
function medianRuns(plan: Plan): number {
  let searches = Array.from({ length: seeds }, (_, at) => misses({ ...plan, seed: at + 1 }));
  let runs = 0;
  for (; searches.length >= seeds / 2; runs++) searches = searches.filter((search) => !search.next().done);
  return runs;
}

/** The generator of the randomized tests: an operation or any fault or repair, about once per message delay. */
function uniformRun(plan: Plan, seed: number): boolean {
  const random = Stream.named(seed, 'uniform');
  const trial = new Trial(plan, String(seed));
  const { simulation } = trial;
  const except = ['crash', 'cut', 'freeze', 'slow', 'drop', 'delay'].filter(
    (kind) => !plan.tolerance.faults.includes(kind as 'cut'),
  );
  for (let step = 0; step < 30 && !trial.outcome; step++) {
    const operations = plan.space.operations!(simulation.state).flat();
    const targets = {
      nodes: plan.concept.nodes(simulation.state),
      messages: [...trial.network.inFlight.keys()],
      except,
    };
    trial.act(operations.length > 0 && random.chance(0.3) ? pick(random, operations) : drawFault(random, targets));
    if (!trial.outcome) finish(trial.play([], simulation.nowUs + random.integer(0, 2 * plan.hopUs)));
  }
  if (!trial.outcome) finish(trial.play([], simulation.nowUs + 8 * plan.hopUs));
  return trial.outcome !== undefined;
}

export const results: Results = async () => {
  const all: Result[] = [];
  const paxos = await prepareSearch(protocol(await definitionOf('single-paxos')), { runs: 3000 });
  const fromMs = processorMs();
  for (let index = 0; index < batchCount(paxos); index++) finish(runBatch(paxos, index));
  const value = (1000 * paxos.runs) / (processorMs() - fromMs);
  all.push({ name: 'Paxos, on one core', value, unit: 'runs/s', goal: 1000, better: 'more' });

  const bugs = {
    'Paxos forgets a promise': protocol(planted.paxos, { bug: 'forgets-promise' }),
    'Paxos counts an old promise': protocol(planted.paxos, { bug: 'takes-old-promise' }),
    'ABD without write-back': protocol(await definitionOf('abd-register'), { 'skip-write-back': '' }),
    'Raft counts old votes': protocol(planted.raft, { bug: 'counts-old-votes' }),
  };
  for (const [name, story] of Object.entries(bugs)) {
    const plan = await prepareSearch(story, {});
    let hits = 0;
    for (let seed = 1; seed <= uniformRuns; seed++) if (uniformRun(plan, seed)) hits += 1;
    // Uniform runs are independent, so their hit rate gives the median. Without a hit, this is a lower estimate.
    const uniform = (Math.LN2 * uniformRuns) / Math.max(1, hits);
    all.push(
      { name: `${name}, median to first hit`, value: medianRuns(plan), unit: 'runs', goal: uniform / 5 },
      { name: `  uniform faults, from ${hits} hits in ${uniformRuns} runs`, value: uniform, unit: 'runs' },
    );
  }
  return all;
};
