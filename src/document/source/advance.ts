import type { Progress } from '../../story/run/dry-run.ts';
import type { StoryRun } from '../../story/story.ts';
import { staysWithin } from '../../story/run/quick.ts';

/** Bounds the work that a mistyped time, such as `2h` for `2s`, can cause. */
const maxEvents = 50_000_000;

/** Throws as soon as it is clear that the run cannot reach `endMs` within the limit. */
export function assertReachable(run: Progress, endMs: number): true {
  if (staysWithin(maxEvents, run, endMs)) return true;
  throw new Error(
    `running to ${endMs / 1000}s would exceed the limit of ${maxEvents / 1e6} million events. Use an earlier time`,
  );
}

export function advance(run: StoryRun, timeMs: number, endMs = timeMs): void {
  run.runOn(timeMs, () => assertReachable(run, endMs));
}
