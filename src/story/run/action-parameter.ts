/** Lets a slider vary the time or an argument of a `<ds-at>`. */
import type { ActionArguments, Plain } from '../../models/kernel/model.ts';
import type { TimedAction } from '../../models/kernel/scenario.ts';
import { coerceSetting } from '../../models/kernel/settings.ts';
import type { SettingSpec, SettingValue } from '../../models/kernel/settings.ts';
import { badChoice } from '../checks/bad-attribute.ts';
import { sliderMessages } from '../../languages/en/slider.ts';
import type { Actions, Parameter } from '../parameter.ts';
import { startWithIds, storyLength } from '../story.ts';
import type { Story } from '../story.ts';
import { defineMessages } from '../text/message.ts';
import { findActions } from './find-actions.ts';
import { keyOf } from './parameters.ts';

export interface WrittenSlider {
  readonly name: string;
  readonly target: string;
  readonly values?: string;
}

/** Looks up the type of an action's argument. `written` is the author's value. */
export type SpecOfArgument = (action: TimedAction, name: string, written: Plain | undefined) => SettingSpec;

const advice = defineMessages(sliderMessages);

/** `set retries=3` has the argument `retries`. */
const argumentsOf = ({ action, args = {} }: TimedAction): ActionArguments =>
  action === 'set' ? { [String(args['name'])]: args['value'] } : args;

/** The variables of an action are its time and its arguments. */
const variablesIn = (action: TimedAction): string[] => ['time', ...Object.keys(argumentsOf(action))];

/** What a slider can vary about the actions of a `<ds-at>`, as an author writes it. */
export const variablesOf = (actions: readonly TimedAction[]): string[] => [
  ...new Set(actions.flatMap(variablesIn).map((name) => name.replace(/[A-Z]/g, '-$&').toLowerCase())),
];

const readVariable = (action: TimedAction, name: string): Plain | undefined =>
  name === 'time' ? action.timeMs : argumentsOf(action)[name];

function writeVariable<Action extends TimedAction>(action: Action, name: string, value: Plain): Action {
  if (name === 'time') return { ...action, timeMs: Number(value) };
  return { ...action, args: { ...action.args, [action.action === 'set' ? 'value' : name]: value } };
}

/** A value in the form that the author used, which the model is known to accept. */
function inFormOf(written: Plain | undefined, value: SettingValue, { kind }: SettingSpec): Plain {
  if (typeof written !== 'string') return value;
  if (value === Infinity) return 'never';
  if (kind === 'share') return `${Number((Number(value) * 100).toPrecision(12))}%`;
  return kind === 'duration' ? `${value}ms` : String(value);
}

/** @param isOptional - The slider can leave the action out, with the time `never`. */
function timeSpec(story: Story, { timeMs }: TimedAction, isOptional: boolean): SettingSpec {
  const time = { kind: 'duration', change: 'restart', fallback: 0, min: 0 } as const;
  if (isOptional) return { ...time, never: true };
  // A figure's switch keeps its positions if the author ends the story earlier.
  const { endMs = 0 } = story.concept.scenarios.get(story.recipe.scenario)?.figure ?? {};
  return { ...time, max: Math.max(timeMs, endMs, storyLength(story)) };
}

/**
 * @param specOf - It is not called if the slider varies the time.
 * @param targeted - The actions of the `<ds-at>` that the slider names.
 * @param rest - The other actions in the markup and the scenario.
 * @throws `BadAttribute`
 */
export function actionParameter(
  story: Story,
  specOf: SpecOfArgument,
  slider: WrittenSlider,
  targeted: readonly TimedAction[],
  rest: readonly TimedAction[],
): Parameter {
  const name = targeted.flatMap(variablesIn).find((each) => keyOf(each) === keyOf(slider.name));
  if (name === undefined)
    throw badChoice(advice('slider.error.unknown-argument'), 'name', slider.name, variablesOf(targeted));

  // A run has ids where the markup may have names.
  const { recipe } = startWithIds({ ...story, recipe: { ...story.recipe, actions: [...targeted, ...rest] } });
  const withVariable = recipe.actions.slice(0, targeted.length).filter((action) => variablesIn(action).includes(name));
  const first = withVariable[0]!;
  const written = readVariable(first, name);
  // The commands that start with the same value move together.
  const moving = withVariable.filter((action) => readVariable(action, name) === written);
  const fixed = recipe.actions.filter((action) => !moving.includes(action));

  const isOptional = name === 'time' && (written === Infinity || /never/i.test(slider.values ?? ''));
  const spec = name === 'time' ? timeSpec({ ...story, recipe }, first, isOptional) : specOf(first, name, written);

  const valueOf = (action: TimedAction): SettingValue => {
    const value = readVariable(action, name);
    return typeof value === 'string' ? (coerceSetting(value, spec)?.value ?? value) : (value as SettingValue);
  };
  const withValue = <Action extends TimedAction>(action: Action, value: SettingValue): Action =>
    writeVariable(action, name, inFormOf(written, value, spec));
  const firstIn = (run: Actions): TimedAction =>
    run[findActions(run, moving, fixed)[0]!] ?? (isOptional ? withValue(first, Infinity) : first);

  return {
    name: slider.name.trim(),
    spec,
    read: () => valueOf(first),
    write: (_, value) => [`${slider.target}.${name}`, value],
    action: {
      timeIn: (run) => firstIn(run).timeMs,
      read: (run) => valueOf(firstIn(run)),
      write(run, value) {
        const found = findActions(run, moving, fixed);
        const kept = run.map((action, at) => (found.includes(at) ? withValue(action, value) : action));
        const added = moving.filter((_, at) => found[at] === -1).map((action) => withValue(action, value));
        return [...kept, ...added].filter(({ timeMs }) => timeMs < Infinity);
      },
    },
  };
}
