/** A saved run has only times on the clock. This finds the waits that led to them, for its captions, end and switch. */
import { recipeOf } from '../markup/script.ts';
import type { Markup } from '../markup/script.ts';
import type { StagedRecipe } from '../run/recipe.ts';
import { isWritten } from '../run/timing.ts';
import { startWithIds } from '../story.ts';
import type { Story } from '../story.ts';
import { settle } from './settle.ts';
import { loadSwitch } from './switch.ts';

/** The saved actions stay as they are. */
export async function settleSaved(markup: Markup, saved: Story, isWanted?: () => boolean): Promise<Story> {
  const { settings, seed, actions } = saved.recipe;
  const written = { ...saved, recipe: { ...recipeOf(markup), settings, seed } };
  const story = { ...written, recipe: startWithIds(written).recipe };
  const control = await loadSwitch(markup, written).catch(() => null);
  const positions = control?.parameter.action ? control.values.map((_, at) => control.vary(story, at)) : [];
  const leftMs = actions.find(({ by }) => by === 'user')?.timeMs ?? Infinity;
  const keyOf = (recipe: StagedRecipe): string =>
    recipe.actions
      .filter((each) => isWritten(each) && !each.when && each.timeMs < leftMs)
      .map(({ timeMs, action, target, args }) => JSON.stringify([timeMs, action, target, args ?? {}]))
      .sort()
      .join();
  for (const position of new Set([story, ...positions])) {
    const { recipe } = await settle(position, isWanted);
    if (keyOf(recipe) === keyOf(saved.recipe)) return { ...saved, recipe: { ...saved.recipe, timing: recipe.timing } };
  }
  return saved;
}
