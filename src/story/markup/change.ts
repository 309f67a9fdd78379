/** Decides what a change of markup means for a diagram's run and for its clock. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { SettingValues } from '../concept.ts';
import type { Markup } from './script.ts';
import type { Outline } from './outline.ts';
import { askedTime } from '../settings/time.ts';

export type RunChange =
  | { readonly kind: 'redraw' }
  /** The settings apply from the playhead on. */
  | { readonly kind: 'live'; readonly settings: readonly (readonly [name: string, value: SettingValue])[] }
  | { readonly kind: 'restart'; readonly at: 'opening' | 'playhead' };

/** All that a diagram has to do, in the order of the fields. */
export interface MarkupChange {
  readonly run: RunChange;
  /** The time to seek to, if any. Infinity stands for the ending. */
  readonly seekMs: number | undefined;
  readonly clock: 'play' | 'pause' | undefined;
  /** The names of the settings that have another value. */
  readonly changed: readonly string[];
}

export interface RunState {
  /** Something has happened that a live setting must not undo. */
  readonly begun: boolean;
  /** It is a saved run, which only a written setting ends. */
  readonly isSaved: boolean;
  /** An earlier write in the same task has restarted it, so `time` only says where it opens. */
  readonly isJustRestarted: boolean;
  /** With what actions have set. */
  readonly settings: SettingValues;
}

/** What the decision depends on besides the markup. */
export interface Circumstances {
  /** Undefined until the run has been built. */
  readonly run: RunState | undefined;
  /** A diagram that is not open yet reads `time` and `paused` when it opens. */
  readonly isOpen: boolean;
  /** The change has ended the reader's choice on the switch, which the run still plays. */
  readonly endsChoice: boolean;
  /** The setting that was just written. Even an unchanged value overrides one that an action set. */
  readonly written?: string | undefined;
}

type Version = Markup & Pick<Outline, 'recipe'>;

const redraw: RunChange = { kind: 'redraw' };
const reopen: RunChange = { kind: 'restart', at: 'opening' };
const replay: RunChange = { kind: 'restart', at: 'playhead' };

const timelineOf = ({ recipe }: Version): string => JSON.stringify([recipe.actions, recipe.waits]);

function changedSettings({ settings: before }: Version, { settings: now }: Version): string[] {
  return before === now ? [] : [...now.specs.keys()].filter((name) => !Object.is(before.get(name), now.get(name)));
}

function runChange(before: Version, now: Version, circumstances: Circumstances, changed: readonly string[]): RunChange {
  const { run, endsChoice, written } = circumstances;
  if (!run) return redraw;
  if (endsChoice || (run.isJustRestarted && changed.includes('time'))) return reopen;
  if (run.isSaved && written === undefined) return redraw;

  const { specs, values, mode } = now.settings;
  const differsFromRun = (name: string): boolean =>
    name === written ? !Object.is(run.settings[name], values[name]) : changed.includes(name);
  const live = [...specs.keys()].filter((name) => specs.get(name)!.change === 'live' && differsFromRun(name));
  const needsNewRun = changed.some((name) => specs.get(name)!.change === 'restart');
  // A built-in figure has other times than the plain scenario of its name.
  const isRetold = mode !== before.settings.mode && now.concept.scenarios.get(now.recipe.scenario)?.figure;
  const isRewritten = before.children !== now.children || before.steps !== now.steps;
  // A fault that arrives late changes the story's settings, but must not cost the tag the time that it names.
  const keepsTime = isRewritten && written === undefined && askedTime(now.settings) !== undefined;
  if (isRetold || needsNewRun || (live.length > 0 && !run.begun)) return keepsTime ? replay : reopen;

  if (isRewritten && !run.isSaved && timelineOf(before) !== timelineOf(now)) return replay;
  return live.length > 0 ? { kind: 'live', settings: live.map((name) => [name, values[name]!]) } : redraw;
}

export function changeBetween(before: Version, now: Version, circumstances: Circumstances): MarkupChange {
  const changed = changedSettings(before, now);
  const run = runChange(before, now, circumstances, changed);
  const movesClock = (name: string): boolean => circumstances.isOpen && changed.includes(name);
  const clock = now.settings.get('paused') ? 'pause' : 'play';
  return {
    run,
    // A run that starts over goes to its own opening.
    seekMs: movesClock('time') && run !== reopen ? Number(now.settings.get('time')) : undefined,
    clock: movesClock('paused') ? clock : undefined,
    changed,
  };
}
