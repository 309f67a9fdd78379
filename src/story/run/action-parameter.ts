/** Lets a slider vary the time or an argument of a `<ds-at>`. */
import { excerpt, parseDuration } from '../../models/kernel/grammar.ts';
import type { Plain } from '../../models/kernel/model.ts';
import type { TimedAction } from '../../models/kernel/scenario.ts';
import { parseSetting } from '../../models/kernel/settings.ts';
import type { SettingSpec, SettingValue } from '../../models/kernel/settings.ts';
import { badChoice } from '../checks/bad-attribute.ts';
import { sliderMessages } from '../languages/en/slider.ts';
import { asChild, timedChildrenOf } from '../markup/children.ts';
import { durations } from '../markup/commands.ts';
import type { MarkupElement } from '../markup/element.ts';
import { parseEach } from '../markup/timed-children.ts';
import type { Actions, Parameter, ParameterTargets } from '../parameter.ts';
import { startWithIds, storyLength } from '../story.ts';
import type { Story } from '../story.ts';
import { defineMessages } from '../text/message.ts';
import { findParameter, keyOf } from './parameters.ts';
import { scenarioFor } from '../../models/kernel/scenario.ts';

const advice = defineMessages(sliderMessages);
const change = 'restart';

/** Models declare no types for arguments, so the name and the author's value decide. The model still limits the range. */
function specOf(name: string, written: Plain | undefined): SettingSpec {
  const text = String(written);
  const number = { change, fallback: 0, min: 0 } as const;
  if (typeof written === 'boolean') return { kind: 'boolean', change };
  if (/\d ?%$/.test(text)) return { ...number, kind: 'share', max: 1 };
  if (/^[\d.]+ ?[a-zµ]+$/i.test(text) && !parseDuration(text).fault) return { ...number, kind: 'duration' };
  // Payloads such as `value=3` stay text in a command.
  const amount = /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : null;
  if (amount === null) return { kind: 'string', fallback: '', change };
  if (durations.has(name)) return { ...number, kind: 'duration' };
  if (/^(?:share|loss|at)$/.test(name) && amount <= 1)
    // A position on a ring is less than a full turn.
    return { ...number, kind: 'share', max: name === 'at' ? 0.99 : 1 };
  if (name === 'factor') return { ...number, kind: 'number', fallback: 1, min: Math.min(1, amount) };
  const min = Math.min(amount, /^(?:count|nth)$/.test(name) ? 1 : 0);
  return { change, fallback: min, min, kind: Number.isInteger(amount) ? 'integer' : 'number' };
}

/** In the form that the author used, which the model is known to accept. */
function argumentLike(written: Plain | undefined, value: SettingValue, { kind }: SettingSpec): Plain {
  if (typeof written !== 'string') return value;
  if (value === Infinity) return 'never';
  if (kind === 'share') return `${Number((Number(value) * 100).toPrecision(12))}%`;
  return kind === 'duration' ? `${value}ms` : String(value);
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * The index of each of `own` in a run's actions, or -1. Saved runs do not record ids, and the reader may have changed the
 * action, so it is recognized as what is left when the author's other actions are accounted for.
 */
function locate(actions: Actions, own: readonly TimedAction[], others: readonly TimedAction[]): number[] {
  const free = new Set(actions.flatMap(({ by = 'scenario' }, at) => (by === 'scenario' ? at : [])));
  const take = ({ action, target, timeMs, args }: TimedAction, leastScore: number): number => {
    const scores = actions.map((each, at) =>
      free.has(at) && each.action === action && each.target === target
        ? 1 + Number(each.timeMs === timeMs) + Number(isSame(each.args, args))
        : 0,
    );
    const at = scores.indexOf(Math.max(leastScore, ...scores));
    free.delete(at);
    return at;
  };
  for (const other of others) take(other, 3);
  return own.map((action) => take(action, 1));
}

type WrittenSlider = { readonly name: string; readonly target: string; readonly values?: string };

/** `set retries=3` has the argument `retries`. */
const argumentsOf = ({ action, args = {} }: TimedAction): (readonly [name: string, key: string])[] =>
  action === 'set' ? [[String(args['name']), 'value']] : Object.keys(args).map((key) => [key, key]);

/** What a slider can vary about the actions of a `<ds-at>`, as an author writes it. */
export const variablesOf = (actions: readonly TimedAction[]): string[] => [
  ...new Set(['time', ...actions.flatMap(argumentsOf).map(([name]) => name.replace(/[A-Z]/g, '-$&').toLowerCase())]),
];

/**
 * @param actions - Those of the `<ds-at>`.
 * @param rest - The other actions in the markup and the scenario.
 * @throws `BadAttribute`
 */
export function actionParameter(
  story: Story,
  targets: ParameterTargets | undefined,
  { name: written, target, values = '' }: WrittenSlider,
  actions: readonly TimedAction[],
  rest: readonly TimedAction[],
): Parameter {
  const { concept, recipe } = story;
  const count = actions.length;
  const scripted = [...actions, ...rest];
  const withIds = startWithIds({ ...story, recipe: { ...recipe, actions: scripted } }).recipe.actions;
  const names = ['time', ...withIds.slice(0, count).flatMap((action) => argumentsOf(action).map(([each]) => each))];
  const name = names.find((each) => keyOf(each) === keyOf(written)) ?? '';
  const keyIn = (action: TimedAction) => argumentsOf(action).find(([each]) => each === name)?.[1];
  const first = withIds.slice(0, count).find((action) => name === 'time' || keyIn(action));
  if (!first) throw badChoice(advice('slider.error.unknown-argument'), 'name', written, variablesOf(actions));
  const key = name === 'time' ? null : keyIn(first)!;
  const rawOf = ({ timeMs, args }: TimedAction): Plain | undefined => (key ? args?.[key] : timeMs);
  const own = withIds.slice(0, count).filter((action) => rawOf(action) === rawOf(first));
  const others = withIds.filter((action) => !own.includes(action));
  let spec = specOf(name, rawOf(first));
  const isOptional = !key && (/never/i.test(values) || first.timeMs === Infinity);
  if (isOptional) spec = { kind: 'duration', change, fallback: 0, min: 0, never: true };
  else if (!key) {
    // A figure's switch keeps its positions if the author ends the story earlier.
    const { endMs = 0 } = concept.scenarios.get(recipe.scenario)?.figure ?? {};
    const max = Math.max(first.timeMs, endMs, storyLength({ concept, recipe: { ...recipe, actions: withIds } }));
    spec = { kind: 'duration', change, fallback: 0, min: 0, max };
  } else if (first.action === 'set')
    spec = { ...findParameter(story, targets, { attribute: 'name', name, target: first.target ?? '' }).spec, change };
  const valueOf = (action: TimedAction): SettingValue => {
    const raw = rawOf(action);
    return typeof raw === 'string' ? (parseSetting(raw, spec).value ?? raw) : (raw as SettingValue);
  };
  const varied = <Action extends TimedAction>(action: Action, value: SettingValue): Action =>
    key
      ? { ...action, args: { ...action.args, [key]: argumentLike(rawOf(first), value, spec) } }
      : { ...action, timeMs: Number(value) };
  const current = (actions: Actions): TimedAction =>
    actions[locate(actions, own, others)[0]!] ?? (isOptional ? varied(first, Infinity) : first);
  return {
    name: written.trim(),
    spec,
    read: () => valueOf(first),
    write: (_, value) => [`${target}.${name}`, value],
    action: {
      timeIn: (actions) => current(actions).timeMs,
      read: (actions) => valueOf(current(actions)),
      write(actions, value) {
        const found = locate(actions, own, others);
        const kept = actions.map((action, at) => (found.includes(at) ? varied(action, value) : action));
        return [...kept, ...own.flatMap((action, at) => (found[at] === -1 ? varied(action, value) : []))].filter(
          ({ timeMs }) => timeMs < Infinity,
        );
      },
    },
  };
}

/**
 * What a slider's `name` and `target` refer to: a setting, or something about one of the diagram's `<ds-at>` children.
 *
 * @throws `BadAttribute` with the valid choices.
 */
export function sliderParameter(
  story: Story,
  targets: ParameterTargets | undefined,
  { name, target, values = '' }: WrittenSlider,
  diagram: MarkupElement,
): Parameter {
  const id = target.trim().replace(/^#/, '');
  const all = id ? timedChildrenOf(diagram) : [];
  const parsed = parseEach(all.map((each) => asChild(each))).map(({ actions, spare }) => spare ?? actions);
  const actionsOf = (each: MarkupElement) => parsed[all.indexOf(each)]!;
  const children = all.filter((each) => actionsOf(each).length > 0);
  const child = children.find((each) => each.id === id) ?? children.find((each) => keyOf(each.id) === keyOf(id));
  const siblings = children.filter((each) => each !== child).flatMap(actionsOf);
  const rest = [...siblings, ...(scenarioFor(story.concept, story.recipe)?.actions ?? [])];
  if (child) return actionParameter(story, targets, { name, target: child.id, values }, actionsOf(child), rest);
  const ids = children.flatMap((each) => each.id || []);
  if (id && !targets) {
    const phrase = advice(ids.length > 0 ? 'slider.error.unknown-action' : 'slider.error.no-action');
    throw badChoice(phrase, 'target', excerpt(target), ids);
  }
  const withActions: ParameterTargets | undefined =
    targets && ((settings) => [...targets(settings), ...ids.map((each) => ({ names: [each], parameters: [] }))]);
  return findParameter(story, withActions, { attribute: 'name', name, target });
}
