/**
 * Finds out whether a tag would play a given run. Its attributes and children do more than add to its story: they can
 * choose another one, replace its faults, and move the events that it waits for. So the tag is read and rehearsed as on a
 * page.
 */
import { takeOver } from '../../models/kernel/model.ts';
import type { TimedAction } from '../../models/kernel/timed.ts';
import { settle } from '../figure/settle.ts';
import { outlineOf, storyFrom } from '../markup/outline.ts';
import type { TimedChildren } from '../markup/timed-children.ts';
import { toUs } from '../run/time.ts';
import { isWritten } from '../run/timing.ts';
import type { WrittenSettings } from '../settings/settings.ts';
import { recipeEnd, startRun, startWithIds } from '../story.ts';
import type { Story } from '../story.ts';

const same = (a: TimedAction, b: TimedAction): boolean =>
  toUs(a.timeMs) === toUs(b.timeMs) &&
  a.action === b.action &&
  (a.target ?? '') === (b.target ?? '') &&
  JSON.stringify(a.args ?? {}) === JSON.stringify(b.args ?? {});

/** The actions that are left once each of the `known` ones has been taken out. */
export function beyond<Each extends TimedAction>(actions: readonly Each[], known: readonly TimedAction[]): Each[] {
  const left = [...known];
  return actions.filter((action) => {
    const at = left.findIndex((each) => same(each, action));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

/** Without the action that only marks where a reader took over. */
export const writableActions = ({ recipe }: Pick<Story, 'recipe'>) =>
  recipe.actions.filter(({ action }) => action !== takeOver.action);

/** The story that a page plays for a tag that stands alone. */
function storyOfTag({ concept, text }: Story, settings: WrittenSettings, children: TimedChildren): Promise<Story> {
  const actions = children.actions.map((action) => ({ ...action, by: 'scenario', isForReader: undefined }));
  const outline = outlineOf(concept, { settings, children: { ...children, actions }, steps: [], lead: 'story' });
  const story = storyFrom(outline, text);
  return settle({ ...story, recipe: startWithIds(story).recipe });
}

/**
 * Whether the tag has the same system, takes the same actions in the same order, and lasts for long enough.
 *
 * @param story - With the actions of a run, at their times on the clock.
 * @param timeMs - The moment at which the tag is to open.
 */
export async function playsRun(
  settings: WrittenSettings,
  children: TimedChildren,
  story: Story,
  timeMs: number,
): Promise<boolean> {
  const copy = await storyOfTag(story, settings, children);
  const hasSameSystem = [...story.specs].every(
    ([name, { change }]) => change === 'view' || copy.recipe.settings[name] === story.recipe.settings[name],
  );
  const wanted = writableActions(story);
  const played = startRun(copy).actions;
  const lastMs = Math.max(timeMs, ...wanted.flatMap((action) => (isWritten(action) ? [] : action.timeMs)));

  return (
    hasSameSystem &&
    played.length === wanted.length &&
    played.every((action, at) => same(action, wanted[at]!)) &&
    lastMs <= recipeEnd(story.concept, copy.recipe)
  );
}
