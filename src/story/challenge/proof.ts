/** Judges attempts on hidden runs, and proves that a challenge is worth setting: doing nothing loses, and the solution wins. */
import { measuredAt } from '../checks/measured-at.ts';
import type { MeasuredMoment } from '../checks/readout-conditions.ts';
import { runInSlices } from '../run/slices.ts';
import { startWithIds } from '../story.ts';
import type { Story } from '../story.ts';
import type { Phrase } from '../text/strings.ts';
import { endOf, settledWithChoices, untouched, withMoves } from './attempt.ts';
import type { Attempt, Rules } from './attempt.ts';
import { advice, standings, whyLost } from './goal.ts';
import type { Condition } from './goal.ts';

/** Bounds the work that a mistyped time, such as `2h` for `2s`, can cause. */
export const maxEvents = 2_000_000;

export async function measuredOf(story: Story, run: ReturnType<typeof startWithIds>): Promise<MeasuredMoment> {
  return measuredAt(story, run, story.concept.measures ?? {});
}

/** The readouts at the end of an attempt, or null if the run exceeds the event limit. */
export async function play(authored: Story, rules: Rules, attempt: Attempt): Promise<MeasuredMoment | null> {
  const story = withMoves(await settledWithChoices(authored, attempt), attempt, rules);
  const run = startWithIds(story);
  const isOver = await runInSlices(run, endOf(attempt, rules), () => run.timeline.handled < maxEvents);
  return isOver ? measuredOf(story, run) : null;
}

/**
 * Returns a challenge's problems. Empty if doing nothing loses and the solution, if there is one, wins.
 *
 * @throws `BadAttribute` for a mistake in the goal.
 */
export async function prove(
  story: Story,
  goal: readonly Condition[],
  rules: Rules,
  solution: Attempt | null,
): Promise<readonly Phrase[]> {
  const tooLong = [advice('challenge.error.too-long', { count: maxEvents })];
  const found: Phrase[] = [];
  // Time alone must not win either, or any button would.
  const turns = rules.turnMs > 0 ? Math.max(1, solution?.moves.length ?? 0) : 0;
  for (let turn = 0; turn <= turns && found.length === 0; turn++) {
    const waiting = { ...untouched, moves: Array.from({ length: turn }, () => ({ label: '', commands: [] })) };
    const result = await play(story, rules, waiting);
    if (!result) return tooLong;
    if (!whyLost(standings(goal, result)))
      found.push(advice('challenge.error.idle-wins', { time: endOf(waiting, rules) }));
  }
  if (!solution) return found;
  const result = await play(story, rules, solution);
  return result ? [...found, whyLost(standings(goal, result)) ?? []].flat() : tooLong;
}
