/** What a diagram's markup means, as one value that never changes. The page, the commands and the editor start here. */
import { firstFaultMs } from '../../models/kernel/action-table.ts';
import type { Concept } from '../concept.ts';
import { playedSpan } from '../figure/span.ts';
import type { Span } from '../figure/span.ts';
import type { StagedRecipe } from '../run/recipe.ts';
import { resolveSettings } from '../settings/resolve-settings.ts';
import type { Surroundings } from '../settings/resolve-settings.ts';
import { isSameSettings } from '../settings/resolved-settings.ts';
import type { WrittenSettings } from '../settings/settings.ts';
import { recipeEnd } from '../story.ts';
import type { Story } from '../story.ts';
import { nodeNames } from '../text/node-names.ts';
import type { Translate } from '../text/strings.ts';
import { placedChildren } from './placed-children.ts';
import type { ReadingPlan } from './reading-plan.ts';
import { planOf, recipeOf } from './script.ts';
import type { Markup } from './script.ts';
import type { Lead } from './lead.ts';
import { withEndings } from './endings.ts';

/** What is written in and around a diagram. */
export interface WrittenMarkup
  extends Pick<Markup, 'children' | 'steps' | 'leadersTimes'>, Omit<Surroundings, 'ownFaultMs'> {
  readonly settings: WrittenSettings;
  readonly lead: Lead;
}

/** The mode is in `settings`, and the author's captions are in `children`. */
export interface Outline<Config extends object = object, State = unknown> extends Markup {
  readonly concept: Concept<Config, State>;
  readonly plan: ReadingPlan;
  /** With targets and times as the author wrote them. */
  readonly recipe: StagedRecipe;
  /** What plays of a figure or an introduction. Null for any other diagram. */
  readonly span: Span | null;
  /** Infinity if the story has no end. */
  readonly endMs: number;
}

/** When the author first breaks something, in a timed child or a reading step. */
function ownFaultMs(
  { model }: Pick<Concept<object, unknown>, 'model'>,
  { children, steps }: WrittenMarkup,
): number | undefined {
  const ofSteps = steps.flatMap(({ commands, timeMs }) => commands.map((each) => ({ ...each, timeMs: timeMs ?? 0 })));
  return firstFaultMs(model, [...children.actions, ...ofSteps]);
}

/** @param before - An earlier outline. What has not changed keeps its identity, since pictures and checks cache by it. */
export function outlineOf<Config extends object, State>(
  concept: Concept<Config, State>,
  written: WrittenMarkup,
  before?: Outline<Config, State>,
): Outline<Config, State> {
  const { steps, leadersTimes } = written;
  const around = { ...written, ownFaultMs: ownFaultMs(concept, written) };
  const resolved = resolveSettings(written.settings, concept, around);
  const settings = before && isSameSettings(before.settings, resolved) ? before.settings : resolved;
  const children = withEndings({ concept, settings, children: written.children });
  if (
    settings === before?.settings &&
    leadersTimes === before.leadersTimes &&
    children === before.children &&
    steps === before.steps
  )
    return before;
  const markup = { concept, settings, children, steps, leadersTimes };
  const plan = planOf(markup);
  const recipe = recipeOf(markup, plan);
  return { ...markup, plan, recipe, span: playedSpan(markup), endMs: recipeEnd(concept, recipe) };
}

/** The outline with its children, span and end at the times that the waits of a settled recipe have found. */
export function placedOutline<Config extends object, State, More>(
  outline: Outline<Config, State> & More,
  { timing }: StagedRecipe,
): Outline<Config, State> & More {
  const placed = { ...outline, children: placedChildren(outline.children, timing) };
  return { ...placed, span: playedSpan(placed), endMs: recipeEnd(outline.concept, { ...outline.recipe, timing }) };
}

/** The outline in a language. Its targets may still be display names. */
export function storyFrom<Config extends object, State>(
  { concept, settings, recipe }: Outline<Config, State>,
  text: Translate,
): Story<Config, State> {
  return {
    concept,
    specs: settings.specs,
    recipe,
    text,
    nameOf: nodeNames(concept, text, String(settings.get('names')), settings),
  };
}
