/** A diagram as its author wrote it. Checks judge this, since a reader may change the visible run before they start. */
import { placedOutline, storyFrom } from '../../../story/markup/outline.ts';
import type { Outline } from '../../../story/markup/outline.ts';
import { repeatable, withScripted } from '../../../story/markup/script.ts';
import { recipeEnd, startWithIds } from '../../../story/story.ts';
import type { Story } from '../../../story/story.ts';
import type { SessionState } from './session.contract.ts';
import { settle } from '../../../story/figure/settle.ts';

export interface Authored<Config extends object, State> extends Outline<Config, State> {
  /** The story is a saved run that the page has opened, and has none of the markup's actions. */
  readonly isSaved: boolean;
  /** With ids as targets. Built on first use. */
  readonly story: Story<Config, State>;
}

const known = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly authored: unknown }>();

/** The same object until the page changes the diagram. */
export function authoredOf<Config extends object, State>(
  session: SessionState<Config, State>,
): Authored<Config, State> {
  const { concept, leader, markup } = session;
  const saved = markup.saved?.authors;
  const repeated = leader?.markup.authored.plan.actions;
  const inputs = [markup.authored, repeated, saved];
  const last = known.get(session);
  if (last?.inputs.every((input, at) => input === inputs[at])) return last.authored as Authored<Config, State>;

  const recipe = saved ?? withScripted(markup.authored.recipe, repeatable(repeated ?? [], concept));
  let story: Story<Config, State> | undefined;
  const authored: Authored<Config, State> = {
    ...markup.authored,
    isSaved: saved !== undefined,
    recipe,
    endMs: recipeEnd(concept, recipe),
    get story() {
      const { text } = session.naming;
      if (story?.text === text) return story;
      const written = storyFrom(authored, text);
      return (story = { ...written, recipe: startWithIds(written).recipe });
    },
  };
  known.set(session, { inputs, authored });
  return authored;
}

const settled = new WeakMap<object, Promise<unknown>>();

/** With the times that its waits find. Checks that run the story need this. */
export async function settledOf<Config extends object, State>(
  authored: Authored<Config, State>,
): Promise<Authored<Config, State>> {
  if (!authored.recipe.waits) return authored;
  if (!settled.has(authored.story)) settled.set(authored.story, settle(authored.story));
  const story = (await settled.get(authored.story)) as Story<Config, State>;
  return { ...placedOutline(authored, story.recipe), story };
}

/** Whether the visible run is a reader's: they have used a control, or followed a permalink. */
export const isReadersRun = <Config extends object, State>(session: SessionState<Config, State>): boolean =>
  session.varied || (session.restored ? !session.markup.saved?.authors : session.hasRun && session.touched);
