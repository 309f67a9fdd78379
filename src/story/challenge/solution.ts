/** Reads a challenge's controls, and its `solution` or a reason's `data-ds-after` as an attempt that a reader could make with them. */
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Action } from '../../models/kernel/model.ts';
import { BadAttribute } from '../checks/bad-attribute.ts';
import { camelCase, parseCommands, viewCommands } from '../markup/commands.ts';
import { textIn } from '../markup/element.ts';
import type { MarkupElement } from '../markup/element.ts';
import type { Parameter } from '../parameter.ts';
import { parseValue, parseValues } from '../run/parameters.ts';
import { message } from '../text/message.ts';
import type { Attempt, Move } from './attempt.ts';
import { advice } from './goal.ts';

/** The attributes of a child `<ds-slider>`, empty if absent, and its text as `label`. */
export type Slider = {
  readonly [attribute in 'name' | 'target' | 'values' | 'min' | 'max' | 'step' | 'labels' | 'label']: string;
};

export interface Controls {
  readonly sliders: readonly Slider[];
  readonly buttons: readonly (Omit<Move, 'commands'> & { readonly command: string })[];
}

export const buttonSelector = 'button[command]';

const labelOf = (control: MarkupElement): string => textIn(control).replace(/\s+/g, ' ').trim();

export const buttonOf = (button: MarkupElement): Controls['buttons'][number] => ({
  label: labelOf(button),
  command: button.getAttribute('command') ?? '',
});

/** A stand-in may not have been filled yet. */
export const slidersIn = (parent: MarkupElement): MarkupElement[] =>
  [...parent.querySelectorAll('ds-slider,[data-ds=slider]')].filter((slider) => !slider.querySelector('ds-slider'));

export function sliderOf(slider: MarkupElement): Slider {
  const read = (name: string): string => slider.getAttribute(name) ?? slider.getAttribute(`data-ds-${name}`) ?? '';
  const range = { min: read('min'), max: read('max'), step: read('step') };
  const words = { label: labelOf(slider), labels: read('labels') };
  return { name: read('name'), target: read('target'), values: read('values'), ...range, ...words };
}

export const controlsOf = (challenge: MarkupElement): Controls => ({
  sliders: slidersIn(challenge).map(sliderOf),
  buttons: [...challenge.querySelectorAll(buttonSelector)].map(buttonOf),
});

/** Null for a button whose command is invalid, or that has no turn and only moves the view: the diagram handles those. */
export function moveOf({ command, ...button }: Controls['buttons'][number]): Move | null {
  const parsed = parseCommands(command);
  const counts = ({ action }: Action): boolean => button.turnMs !== undefined || !viewCommands.includes(action);
  const commands = parsed.ok && command.startsWith('--') ? parsed.commands.filter(counts) : [];
  return commands.length > 0 ? { ...button, commands } : null;
}

const commandText = ({ action, target, args = {} }: Action): string =>
  [action, target ?? [], action === 'set' ? `${String(args['name'])}=${String(args['value'])}` : []]
    .concat(action === 'set' ? [] : Object.entries(args).map(([name, value]) => `${name}=${String(value)}`))
    .flat()
    .join(' ');

const keyOf = (command: Action): string => commandText(command).toLowerCase().split(' ').sort().join(' ');

export const isSameMove = (move: Move, other: Move | undefined): boolean =>
  move.commands.map(keyOf).join(';') === other?.commands.map(keyOf).join(';');

/** The choice that a `set` command stands for, if a slider offers it. */
function choiceOf(
  attribute: string,
  { action, target = '', args = {} }: Action,
  sliders: readonly Slider[],
  parameterOf: (slider: Slider) => Parameter,
): Attempt['choices'][number] | undefined {
  const isMeant = (slider: Slider): boolean =>
    camelCase(slider.name.trim()).toLowerCase() === String(args['name']).toLowerCase() &&
    (target === '' || slider.target === '' || slider.target.toLowerCase() === target.toLowerCase());
  const slider = action === 'set' ? sliders.find(isMeant) : undefined;
  if (!slider) return undefined;
  const parameter = parameterOf(slider);
  const value = parseValue(parameter, attribute, String(args['value']));
  const limit = (name: 'min' | 'max') => Number(slider[name].trim() ? parseValue(parameter, name, slider[name]) : NaN);
  const isOffered = slider.values.trim()
    ? parseValues(parameter, slider.values).includes(value)
    : !(Number(value) < limit('min') || Number(value) > limit('max'));
  return isOffered ? { parameter, value } : undefined;
}

/**
 * @param attribute - The attribute that holds the text, for messages.
 * @param maxMoves - The challenge's `actions`.
 * @throws `BadAttribute` if the text is invalid, or needs something that the controls do not offer.
 */
export function parseAttempt(
  attribute: string,
  written: string,
  { sliders, buttons }: Controls,
  maxMoves: number,
  parameterOf: (slider: Slider) => Parameter,
): Attempt {
  const problem = (value: string, why: ReturnType<typeof advice>) =>
    new BadAttribute(attribute, advice('challenge.error.invalid', { attribute, value, why }));
  const parsed = parseCommands(written);
  if (!parsed.ok) throw problem(excerpt(written), message(parsed.reason));
  // One button's commands may begin with another's.
  const offered = buttons
    .flatMap((button) => moveOf(button) ?? [])
    .sort((a, b) => b.commands.length - a.commands.length);
  const choices: Attempt['choices'][number][] = [];
  const moves: Move[] = [];
  for (let rest = parsed.commands; rest[0];) {
    const keys = rest.map(keyOf);
    const move = offered.find(({ commands }) => commands.every((command, at) => keyOf(command) === keys[at]));
    const choice = move ? undefined : choiceOf(attribute, rest[0], sliders, parameterOf);
    if (move) moves.push(move);
    else if (choice) choices.push(choice);
    else {
      const valid = [
        ...sliders.map(
          ({ name, target, values }) => `set ${target && `${target} `}${name}=${values ? `(${values})` : '…'}`,
        ),
        ...buttons.map(({ command }) => command.replace(/^--/, '')),
      ];
      throw problem(
        excerpt(commandText(rest[0])),
        advice('challenge.error.not-offered', { choices: valid.join(', ') }),
      );
    }
    rest = rest.slice(move?.commands.length ?? 1);
  }
  if (moves.length > maxMoves)
    throw problem(excerpt(written), advice('challenge.error.too-many-moves', { count: moves.length, most: maxMoves }));
  return { choices, moves };
}
