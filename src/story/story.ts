/** A story is everything needed to run a diagram and describe it, with or without a page. */
import type { SettingSpecs } from '../models/kernel/settings.ts';
import type { Concept } from './concept.ts';
import type { StagedRecipe } from './run/recipe.ts';
import { Run } from './run/run.ts';
import type { Translate } from './text/strings.ts';
import { foundRunEnd, storyEnd } from './times.ts';
import type { NameOf } from './text/names.ts';
import { withIds } from './text/node-ids.ts';
import { scenarioFor } from '../models/kernel/scenario.ts';

export interface Story<Config extends object = object, State = unknown> {
  readonly concept: Concept<Config, State>;
  readonly specs: SettingSpecs;
  readonly recipe: StagedRecipe;
  readonly text: Translate;
  readonly nameOf: NameOf<State>;
}

export type StoryRun = Run<object, unknown>;

/** A new run of the story, at time 0. */
export const startRun = <Config extends object, State>({
  concept,
  specs,
  recipe,
}: Story<Config, State>): Run<Config, State> => new Run(concept, specs, recipe);

/** As `startRun`, for a recipe whose targets may still be display names. The run's own recipe has ids. */
export function startWithIds<Config extends object, State>(story: Story<Config, State>): Run<Config, State> {
  const run = startRun(story);
  run.nameTargets((action, state) => withIds(action, story.concept.nodes(state), story.nameOf.at(state)));
  return run;
}

/** The end of the story that a recipe tells. Infinity if it has none. */
export function recipeEnd<Config extends object, State>(concept: Concept<Config, State>, recipe: StagedRecipe): number {
  const { settings, actions, timing, violation } = recipe;
  if (violation) return foundRunEnd(violation.timeMs, concept.pace);
  return storyEnd(settings, scenarioFor(concept, recipe), concept.scripted?.endMs(settings, actions), timing);
}

/** Assumed length of an endless story, in seconds of playback. */
const openSeconds = 60;

/** Length of the author's story in ms. Without an end, it is long enough to show the effect of the last action. */
export function storyLength<Config extends object, State>({
  concept,
  recipe,
}: Pick<Story<Config, State>, 'concept' | 'recipe'>): number {
  const end = recipeEnd(concept, recipe);
  if (Number.isFinite(end)) return Math.max(1, end);
  const lastStep = recipe.timing?.fault?.steps.at(-1);
  if (lastStep && recipe.actions.every(({ timeMs }) => timeMs < lastStep.endMs)) return lastStep.endMs;

  const unit = (openSeconds * concept.pace) / 6;
  const last = Math.max(0, ...recipe.actions.map(({ timeMs, by }) => (by === 'user' ? 0 : timeMs)));
  return unit * Math.max(6, Math.ceil((last * 1.2) / unit));
}
