/** The cost of seeking across a whole day, per element. Measured in CPU time to exclude other load on the machine. */
import { conceptOf, runOf, slugs } from '../test/golden.ts';
import { processorMs } from './result.ts';
import type { Result } from './result.ts';

const dayMs = 86_400_000;
const events = 100_000;

export async function results(): Promise<Result[]> {
  const all: Result[] = [];
  for (const slug of slugs) {
    const run = runOf(await conceptOf(slug), { scenario: 'default', seed: '1' });
    // Warm up first, to measure the steady state.
    run.runOn(dayMs, (handled) => handled < events / 4);
    const { nowMs } = run;
    const from = processorMs();
    run.runOn(dayMs, (handled) => handled < events);
    const share = (run.nowMs - nowMs) / dayMs;
    all.push({ name: `${slug}: a day`, value: (processorMs() - from) / 1000 / share, unit: 's' });
  }
  return all;
}
