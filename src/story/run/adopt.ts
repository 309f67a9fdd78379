/** Fits a saved run to the tag that opens it, for the page and the commands alike. */
import type { Outline } from '../markup/outline.ts';
import { settingsAt } from '../settings/current-settings.ts';
import type { Retelling } from '../settings/retelling.ts';
import { retellingOfSaved } from '../settings/saved-introduction.ts';
import { asIntroduction } from './former-scenarios.ts';
import type { StagedRecipe } from './recipe.ts';

type Tag<Config extends object, State> = Pick<Outline<Config, State>, 'concept' | 'settings' | 'recipe'>;

/** The changes that a saved run can need. Each returns the tag as it is afterwards. */
interface Changes<Config extends object, State> {
  /** The tag plays the run's introduction, with the values that were chosen for it. */
  retell(retelling: Retelling): Tag<Config, State>;
  /** The run has another scenario, so the tag gives up the picture and the pace that the library chose. */
  leaveStory(): Tag<Config, State>;
}

/** Returns the recipe with which the run plays on this tag. */
export function adopt<Config extends object, State>(
  given: StagedRecipe,
  tag: Tag<Config, State>,
  changes: Changes<Config, State>,
): StagedRecipe {
  const isIntroduction = tag.settings.introduction !== undefined;
  const named = isIntroduction ? asIntroduction(given, tag.concept.slug) : given;
  // A saved introduction keeps its picture, pace and names, even if the tag would now choose another.
  const retelling = isIntroduction && retellingOfSaved(named, tag);
  const { settings, recipe } = retelling ? changes.retell(retelling) : tag;
  const saved = retelling
    ? { ...named, settings: { ...named.settings, ...settingsAt(settings, named.settings) } }
    : named;
  if ((recipe.mode === 'plain' && !isIntroduction) || saved.scenario === recipe.scenario) return saved;

  const { picture = '', autoPace = false } = changes.leaveStory().settings.values;
  return { ...saved, mode: 'plain', settings: { ...saved.settings, picture, autoPace } };
}
