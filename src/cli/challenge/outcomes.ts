/** Plays the attempts that a challenge's controls allow. */
import { maxAttempts } from '../../story/challenge/attempt.ts';
import { attemptsOf } from '../../story/challenge/attempts.ts';
import type { NamedAttempt } from '../../story/challenge/attempts.ts';
import { standings } from '../../story/challenge/goal.ts';
import { play } from '../../story/challenge/proof.ts';
import { reasonFor } from '../../story/challenge/reasons.ts';
import type { Reason } from '../../story/challenge/reasons.ts';
import type { Measured } from '../../story/checks/readout-conditions.ts';
import type { Challenge } from './challenge.ts';

export interface Outcome extends NamedAttempt {
  readonly measured: Measured;
  readonly isWon: boolean;
  readonly reason: Reason | undefined;
}

/** `isComplete` is false if it stopped at `maxAttempts`, or at a run that exceeds the event limit. */
export async function outcomesOf(challenge: Challenge): Promise<{ outcomes: Outcome[]; isComplete: boolean }> {
  const { story, rules, goal, reasons, controls, parameterOf } = challenge;
  const sliders = controls.sliders.filter((slider) => parameterOf(slider).spec.change !== 'view');
  const attempts = attemptsOf({ ...challenge, controls: { ...controls, sliders } });
  const outcomes: Outcome[] = [];
  for (const attempt of attempts.slice(0, maxAttempts)) {
    const measured = await play(story, rules, attempt);
    if (!measured) break;
    const isWon = standings(goal, measured).every(({ holds }) => holds);
    const reason = isWon ? undefined : reasonFor(reasons, story, attempt, measured);
    outcomes.push({ ...attempt, measured, isWon, reason });
  }
  return { outcomes, isComplete: outcomes.length === attempts.length };
}
