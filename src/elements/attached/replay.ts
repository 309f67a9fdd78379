/** Replays a diagram's story up to the current playhead with one setting or timed action changed. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import { fire } from '../base/events.ts';
import { isAutomatic, withValue } from '../../story/run/parameters.ts';
import type { Parameter } from '../../story/parameter.ts';
import type { Source } from './source.ts';
import { unsettled } from '../../story/run/timing.ts';

const replays = new WeakSet<object>();

/** Whether the current run comes from a reader changing a setting, and so is worth comparing with the previous run. */
export const isReplay = ({ parts }: Source): boolean => replays.has(parts.session.run);

interface Replay {
  /** Defaults to the playhead. */
  readonly timeMs?: number | undefined;
  /** Seeks in slices even in a short story, unless the run was restored from a snapshot. */
  readonly isSliced?: boolean;
}

function restart(source: Source, parameter: Parameter, value: SettingValue, write: () => void, how: Replay): void {
  const { timeMs: nowMs = source.nowMs, isSliced } = how;
  const { story } = source;
  const { session } = source.parts;
  const { recipe } = withValue(story, parameter, value);
  const isSameStory = parameter.name !== 'scenario';
  if (session.restored && isSameStory) session.restore(recipe, nowMs);
  else {
    // Restart first: once a run has started, a live setting only applies from the playhead on.
    session.restart();
    write();
    const fresh = unsettled(session.run.recipe);
    // An attribute cannot disable a boolean setting that the scenario enables.
    const off = Object.entries(recipe.settings).filter(([, each]) => each === false);
    // Reading steps need a first branch that the reader has not touched.
    const { actions } = session.steps.length > 0 ? fresh : unsettled(recipe);
    if (isSameStory)
      session.run.restart({ ...fresh, settings: { ...fresh.settings, ...Object.fromEntries(off) }, actions });
    session.playhead.enter(nowMs, nowMs, isSliced);
  }
  if (isSameStory) replays.add(session.run);
}

export function replay(source: Source, parameter: Parameter, value: SettingValue, how: Replay = {}): void {
  const [name, written] = parameter.write(source.story.recipe.settings, value);
  const { session } = source.parts;
  const { action } = parameter;
  const write = (): void => {
    if (!action) source.write(name, isAutomatic(parameter, value) ? null : written);
  };
  if (parameter.spec.change === 'view') write();
  else {
    session.reader.edits.set(name, action && ((actions) => action.write(actions, value)));
    restart(source, parameter, value, write, how);
  }
  fire(source.element, 'ds-change', { name, value: written });
}

/** Returns a function that undoes all later calls of `replay` for this parameter. The run is then at time 0. */
export function remember(source: Source, parameter: Parameter): () => void {
  const { session, context } = source.parts;
  const { settings } = context;
  const { restored } = session;
  const { edits } = session.reader;
  const { recipe } = session.run;
  const [name] = parameter.write(recipe.settings, parameter.read(recipe.settings));
  const written = settings.textOf(name) === null ? null : settings.get(name);
  const before = new Map(edits);
  const isView = parameter.spec.change === 'view';
  return () => {
    if (before.has(name)) edits.set(name, before.get(name));
    else edits.delete(name);
    if (restored && !isView) session.restore(recipe, 0);
    else {
      // The run must not have begun, or a live setting would only apply from the playhead on.
      if (!isView) session.restart();
      if (!parameter.action) source.write(name, written);
    }
    const value = parameter.action?.read(recipe.actions) ?? (isView ? context.settings.values : recipe.settings)[name]!;
    fire(source.element, 'ds-change', { name, value });
  };
}
