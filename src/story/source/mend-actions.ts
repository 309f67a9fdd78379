/**
 * A run may have actions that a diagram would report if an author wrote them. For example, the story's own crash has no
 * effect if a script has crashed that node first.
 */
import type { TimedAction } from '../../models/kernel/timed.ts';
import type { IdleAction } from '../checks/suggestions.ts';
import { dryRun } from '../run/dry-run.ts';
import { storyLength } from '../story.ts';
import type { Story } from '../story.ts';

/** What markup has in the place of an action: the same object, another with the same effect, or nothing. */
export type Mend = (action: TimedAction) => TimedAction[];

/** Actions beyond this many events are copied as they are. */
const mostEvents = 500_000;

function mended(action: TimedAction, { refusal, reconnected, unread = [] }: IdleAction): TimedAction[] {
  if (refusal) return [];
  const used = Object.entries(action.args ?? {}).filter(([name]) => !unread.includes(name));
  return [{ ...action, args: { ...Object.fromEntries(used), ...(reconnected && { add: false }) } }];
}

/**
 * Tries the story's actions as `check` does. The result knows them by their identity.
 *
 * @param timeMs - The time of the run. A `drop` may find its message only after the story's end, if the run has gone on.
 */
export async function menderOf(story: Story, timeMs: number): Promise<Mend> {
  const { actions, settings } = story.recipe;
  const recipe = { ...story.recipe, settings: { ...settings, until: Math.max(storyLength(story), 2 * timeMs) } };
  const idle = await dryRun(
    { ...story, recipe, own: [0, actions.length], endMs: Infinity },
    () => true,
    ({ timeline }) => timeline.handled < mostEvents,
  );
  const replacements = new Map(idle.map((each) => [actions[each.at]!, mended(actions[each.at]!, each)]));
  return (action) => replacements.get(action) ?? [action];
}
