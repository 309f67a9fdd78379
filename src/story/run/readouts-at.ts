/** The readouts at a fixed time of a story, from a hidden run. Loaded when a `<ds-value>` asks for them. */
import type { Readouts } from '../concept.ts';
import { momentOf } from '../moment.ts';
import type { ResolvedSettings } from '../settings/resolved-settings.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import type { StagedRecipe } from './recipe.ts';
import { runInSlices } from './slices.ts';

/** Cached, since several values often request the same time. */
const known = new WeakMap<StagedRecipe, Map<number, Promise<Readouts>>>();

export function readoutsAt<Config extends object, State>(
  story: Story<Config, State>,
  settings: ResolvedSettings,
  timeMs: number,
): Promise<Readouts> {
  const measure = async (): Promise<Readouts> => {
    const run = startRun(story);
    await runInSlices(run, timeMs);
    return story.concept.readouts(momentOf(story, run, { settings }));
  };
  const moments = known.get(story.recipe) ?? new Map<number, Promise<Readouts>>();
  known.set(story.recipe, moments);
  const found = moments.get(timeMs) ?? measure();
  moments.set(timeMs, found);
  return found;
}
