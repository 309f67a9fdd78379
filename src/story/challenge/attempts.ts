/** Every attempt that a set of controls allows. */
import type { Parameter } from '../parameter.ts';
import { settingText } from '../run/parameters.ts';
import { listsAll, offerOf } from '../slider/offer.ts';
import type { Offer } from '../slider/offer.ts';
import type { Story } from '../story.ts';
import { maxAttempts } from './attempt.ts';
import type { Attempt, Move } from './attempt.ts';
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
  /** Whether a move discards the earlier ones, and so is only worth trying first. */
  readonly startsOver?: (move: Move) => boolean;
}

/** Why some attempts were not played: there are too many combinations, a slider's step is too fine, or a run exceeds the event limit. */
export type Shortfall = 'too-many' | 'too-fine' | 'too-long' | null;

export const offerIn = (story: Story, slider: Slider, parameter: Parameter): Offer =>
  offerOf(parameter, parameter.read(story.recipe.settings), slider);

const joined = (parts: readonly NamedAttempt[]): NamedAttempt => ({
  choices: parts.flatMap(({ choices }) => choices),
  moves: parts.flatMap(({ moves }) => moves),
  words: parts.flatMap(({ words }) => words),
});

/** Stops once there are more than `maxAttempts`. */
const extended = (attempts: readonly NamedAttempt[], options: readonly NamedAttempt[]): NamedAttempt[] =>
  attempts
    .slice(0, Math.floor(maxAttempts / options.length) + 1)
    .flatMap((attempt) => options.map((option) => joined([attempt, option])));

function optionsOf({ story, parameterOf }: Offered, slider: Slider) {
  const parameter = parameterOf(slider);
  const name = slider.target ? `${slider.target} ${parameter.name}` : parameter.name;
  const offer = offerIn(story, slider, parameter);
  const initial = parameter.read(story.recipe.settings);
  const isOffered = offer.values.includes(initial);
  const values = isOffered ? offer.values : [initial, ...offer.values];
  const options = values.map((value, at) => ({
    choices: [{ parameter, value, isUnoffered: !isOffered && at === 0 }],
    moves: [],
    words: [`${name}=${settingText(parameter, value, story.text)}`],
  }));
  return { options, opening: options[values.indexOf(initial)]!, isListed: listsAll(offer) };
}

/** Every slider as the author left it. */
export const openingOf = (offered: Offered): NamedAttempt =>
  joined(offered.controls.sliders.map((slider) => optionsOf(offered, slider).opening));

/**
 * Fewest moves first. If there are more than `maxAttempts`, it begins with every value and every button on its own,
 * while the other controls are as the author left them, and combinations fill the room that remains.
 */
export function attemptsOf(offered: Offered): { attempts: NamedAttempt[]; shortfall: Shortfall } {
  const { controls, maxMoves, startsOver } = offered;
  const sliders = controls.sliders.map((slider) => optionsOf(offered, slider));
  const buttons = maxMoves > 0 ? controls.buttons.flatMap((button) => moveOf(button) ?? []) : [];
  const presses = buttons.map((move) => ({ choices: [], moves: [move], words: [move.label] }));
  const later = presses.filter(({ moves }) => !startsOver?.(moves[0]!));
  let level = sliders.reduce((before, { options }) => extended(before, options), [joined([])]);
  // A reader can put a slider back, but the start is not an attempt if there is none.
  const all = level.filter(({ choices }) => choices.length > 0);
  for (let count = 0; count < maxMoves && all.length <= maxAttempts; count++) {
    level = extended(level, count === 0 ? presses : later);
    all.push(...level);
  }
  const isOneSlider = sliders.length === 1 && buttons.length === 0 && sliders[0]!.isListed;
  if (all.length <= maxAttempts || isOneSlider) return { attempts: all, shortfall: null };

  const openings = sliders.map(({ opening }) => opening);
  const singles = [
    ...sliders.flatMap(({ options, opening }) =>
      options.map((option) => joined(openings.map((each) => (each === opening ? option : each)))),
    ),
    ...presses.map((press) => joined([...openings, press])),
  ];
  const keyOf = ({ choices, moves }: Attempt): string => JSON.stringify([choices.map(({ value }) => value), moves]);
  const attempts = new Map(singles.map((attempt) => [keyOf(attempt), attempt]));
  for (const attempt of all) if (attempts.size < maxAttempts) attempts.set(keyOf(attempt), attempt);
  return {
    attempts: [...attempts.values()],
    shortfall: sliders.every(({ isListed }) => isListed) ? 'too-many' : 'too-fine',
  };
}
