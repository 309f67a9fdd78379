/** Connects the search for violations to a diagram. Lazy-loaded. */
import { fetchWords } from '../../../story/text/languages.ts';
import type { StagedRecipe } from '../../../story/run/recipe.ts';
import { withCaptions } from '../../../story/search/captions.ts';
import { findViolation } from '../../../story/search/find.ts';
import type { FindViolationOptions, SearchResult } from '../../../story/search/types.ts';
import { startWithIds } from '../../../story/story.ts';
import type { Story } from '../../../story/story.ts';
import { loadPart } from '../page/load-part.ts';
import type { Session } from '../playback/session.ts';

/** @param anyOf - Replaces the guarantees in `expect`. */
export async function search<Config extends object, State>(
  session: Session<Config, State>,
  tag: string,
  options: FindViolationOptions,
  anyOf?: readonly string[],
): Promise<SearchResult> {
  if (typeof options !== 'object' || options === null)
    throw new TypeError('findViolation() takes an object, such as { guarantee: "agreement" }');
  await session.concept.loadDependencies?.(session.recipe.settings);
  const story = session.story as unknown as Story;
  // The result must not depend on an earlier one. Live settings that a reader has changed count, because they are on screen.
  const { recipe } = session.violation ? startWithIds({ ...story, recipe: session.recipe }) : story;
  const isChanged = (name: string): boolean =>
    session.run.actions.some(
      ({ action, args, by }) => action === 'set' && by !== 'scenario' && args?.['name'] === name,
    );
  const changed = [...story.specs]
    .filter(([name, { change }]) => change === 'view' || (change === 'live' && isChanged(name)))
    .map(([name]) => [name, session.inForce(name)] as const);
  const settings = {
    ...story.recipe.settings,
    ...Object.fromEntries(changed),
    ...(anyOf && { expect: anyOf.join(' ') }),
  };
  return findViolation({ ...story, recipe: { ...recipe, settings } }, tag, options);
}

/** The recipe of a run that a search found, with captions in the diagram's language. */
export async function captioned<Config extends object, State>(story: Story<Config, State>): Promise<StagedRecipe> {
  await fetchWords(story.text.tag, 'search', loadPart).catch(() => undefined);
  return withCaptions(story as unknown as Story);
}
