/** Replays a diagram's story up to the current playhead with one setting changed. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import { fire } from '../base/events.ts';
import { isAutomatic, withValue } from '../../story/run/parameters.ts';
import type { Parameter } from '../../story/parameter.ts';
import type { HasSettings } from '../../story/settings/settings.ts';
import type { Source } from './source.ts';

const replays = new WeakSet<object>();

/** Whether the current run comes from a reader changing a setting, and so is worth comparing with the previous run. */
export const isReplay = ({ parts }: Source): boolean => replays.has(parts.session.run);

function restart(source: Source, parameter: Parameter, value: SettingValue, write: () => void): void {
  const { story, nowMs } = source;
  const { session } = source.parts;
  const { recipe } = withValue(story, parameter, value);
  const isSameStory = parameter.name !== 'scenario';
  session.varied = true;
  if (session.restored && isSameStory) session.restore(recipe, nowMs);
  else {
    // Restart first: once a run has started, a live setting only applies from the playhead on.
    session.restart();
    write();
    const fresh = session.run.recipe;
    // An attribute cannot disable a boolean setting that the scenario enables.
    const off = Object.entries(recipe.settings).filter(([, each]) => each === false);
    // Reading steps need a first branch that the reader has not touched.
    const { actions } = session.steps.length > 0 ? fresh : recipe;
    if (isSameStory)
      session.run.restart({ ...fresh, settings: { ...fresh.settings, ...Object.fromEntries(off) }, actions });
    session.playhead.enter(nowMs, nowMs);
  }
  if (isSameStory) replays.add(session.run);
}

export function replay(source: Source, parameter: Parameter, value: SettingValue): void {
  const [name, written] = parameter.write(source.story.recipe.settings, value);
  const write = (): void =>
    (source.element as unknown as HasSettings).writeSetting(name, isAutomatic(parameter, value) ? null : written);
  if (parameter.spec.change === 'view') write();
  else restart(source, parameter, value, write);
  fire(source.element, 'ds-change', { name, value: written });
}
