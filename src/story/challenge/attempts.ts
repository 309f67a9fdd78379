/** Every attempt that a set of controls allows. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { Parameter } from '../parameter.ts';
import { settingText } from '../run/parameters.ts';
import { offerOf } from '../slider/offer.ts';
import type { Story } from '../story.ts';
import { maxAttempts } from './attempt.ts';
import type { Attempt } from './attempt.ts';
import { moveOf } from './solution.ts';
import type { Controls, Slider } from './solution.ts';

export interface NamedAttempt extends Attempt {
  /** Each slider's value, then each button's label. */
  readonly words: readonly string[];
}

interface Offered {
  readonly story: Story;
  readonly controls: Controls;
  readonly parameterOf: (slider: Slider) => Parameter;
  readonly maxMoves: number;
}

export const valuesOf = (story: Story, slider: Slider, parameter: Parameter): readonly SettingValue[] =>
  offerOf(parameter, parameter.read(story.recipe.settings), { ...slider, labels: '' }).values;

/** Fewest moves first. It stops once there are more than `maxAttempts`. */
export function attemptsOf({ story, parameterOf, controls, maxMoves }: Offered): NamedAttempt[] {
  let level: NamedAttempt[] = [{ choices: [], moves: [], words: [] }];
  for (const slider of controls.sliders) {
    const parameter = parameterOf(slider);
    const name = slider.target ? `${slider.target} ${parameter.name}` : parameter.name;
    const values = valuesOf(story, slider, parameter);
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
