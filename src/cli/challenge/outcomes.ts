/** Plays the attempts that a challenge's controls allow. */
import { offerOf } from '../../elements/slider/offer.ts';
import type { Attempt } from '../../story/challenge/attempt.ts';
import { standings } from '../../story/challenge/goal.ts';
import { play } from '../../story/challenge/proof.ts';
import { reasonFor } from '../../story/challenge/reasons.ts';
import type { Reason } from '../../story/challenge/reasons.ts';
import { moveOf } from '../../story/challenge/solution.ts';
import type { Measured } from '../../story/checks/readout-conditions.ts';
import { settingText } from '../../story/run/parameters.ts';
import type { Challenge } from './challenge.ts';
import { maxAttempts } from '../usage.ts';

interface NamedAttempt extends Attempt {
  /** Each slider's value, then each button's label. */
  readonly words: readonly string[];
}

export interface Outcome extends NamedAttempt {
  readonly measured: Measured;
  readonly isWon: boolean;
  readonly reason: Reason | undefined;
}

/** Fewest moves first. It stops once there are more than `maxAttempts`. */
function attemptsOf({ story, parameterOf, controls, maxMoves }: Challenge): NamedAttempt[] {
  let level: NamedAttempt[] = [{ choices: [], moves: [], words: [] }];
  for (const slider of controls.sliders) {
    const parameter = parameterOf(slider);
    if (parameter.spec.change === 'view') continue;
    const name = slider.target ? `${slider.target} ${parameter.name}` : parameter.name;
    const { values } = offerOf(parameter, parameter.read(story.recipe.settings), { ...slider, labels: '' });
    level = level.slice(0, maxAttempts + 1).flatMap(({ choices, moves, words }) =>
      values.map((value) => ({
        choices: [...choices, { parameter, value }],
        moves,
        words: [...words, `${name}=${settingText(parameter, value, story.text)}`],
      })),
    );
  }
  // A reader can put a slider back, but the start is not an attempt if there is none.
  const attempts = level.filter(({ choices }) => choices.length > 0);
  const buttons = controls.buttons.flatMap((button) => moveOf(button) ?? []);
  for (let count = 0; count < maxMoves && attempts.length <= maxAttempts; count++) {
    level = level.flatMap(({ choices, moves, words }) =>
      buttons.map((move) => ({ choices, moves: [...moves, move], words: [...words, move.label] })),
    );
    attempts.push(...level);
  }
  return attempts;
}

/** `isComplete` is false if it stopped at `maxAttempts`, or at a run that exceeds the event limit. */
export async function outcomesOf(challenge: Challenge): Promise<{ outcomes: Outcome[]; isComplete: boolean }> {
  const { story, rules, goal, reasons } = challenge;
  const attempts = attemptsOf(challenge);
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
