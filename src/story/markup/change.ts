/** Decides what a change of markup means for a run that is already on screen. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { SettingValues } from '../concept.ts';
import type { Markup } from './script.ts';
import type { Outline } from './outline.ts';

export type RunChange =
  | { readonly kind: 'redraw' }
  /** The settings apply from the playhead on. */
  | { readonly kind: 'live'; readonly settings: readonly (readonly [name: string, value: SettingValue])[] }
  | { readonly kind: 'restart'; readonly at: 'opening' | 'playhead' };

export interface RunState {
  /** Something has happened that a live setting must not undo. */
  readonly begun: boolean;
  /** It is a saved run, which only a written setting ends. */
  readonly isSaved: boolean;
  /** With what actions have set. */
  readonly settings: SettingValues;
}

type Version = Markup & Pick<Outline, 'recipe'>;

const timelineOf = ({ recipe }: Version): string => JSON.stringify([recipe.actions, recipe.waits]);

/** @param written - The setting that was just written. Even an unchanged value overrides one that an action set. */
export function changeBetween(before: Version, now: Version, run: RunState, written?: string): RunChange {
  if (run.isSaved && written === undefined) return { kind: 'redraw' };
  const { specs, values, mode } = now.settings;
  const changed = (kind: 'live' | 'restart'): string[] =>
    [...specs.keys()].filter((name) => {
      const was = kind === 'live' && name === written ? run.settings[name] : before.settings.get(name);
      return specs.get(name)!.change === kind && !Object.is(was, values[name]);
    });
  const live = changed('live');
  // A built-in figure has other times than the plain scenario of its name.
  const isRetold = mode !== before.settings.mode && now.concept.scenarios.get(now.recipe.scenario)?.figure;
  if (isRetold || changed('restart').length > 0 || (live.length > 0 && !run.begun))
    return { kind: 'restart', at: 'opening' };
  const isRewritten = before.children !== now.children || before.steps !== now.steps;
  if (isRewritten && !run.isSaved && timelineOf(before) !== timelineOf(now)) return { kind: 'restart', at: 'playhead' };
  return live.length > 0 ? { kind: 'live', settings: live.map((name) => [name, values[name]!]) } : { kind: 'redraw' };
}
