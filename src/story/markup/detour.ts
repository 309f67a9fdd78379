/** In a reading step, a button that only chooses plays the step again on that branch, as a slider does with its value. */
import type { Action } from '../../models/kernel/model.ts';
import type { Detour } from '../../models/script/steps.ts';
import type { Story } from '../story.ts';
import type { PlannedStep } from './reading-plan.ts';

export const isDetour = ({ concept }: Pick<Story, 'concept'>, commands: readonly Action[]): boolean =>
  concept.scripted !== undefined && commands.length > 0 && commands.every(({ action }) => action === 'choose');

/** Null for any other button, and if the script has no such branch. The story must not have an earlier detour. */
export function detourFor(
  story: Pick<Story, 'concept' | 'recipe'>,
  commands: readonly Action[],
  { atMs, restMs, untilMs }: PlannedStep,
): Detour | null {
  if (!isDetour(story, commands)) return null;
  const { settings, actions } = story.recipe;
  const scripted = story.concept.scripted!;
  const endMs = scripted.endMs(settings, actions);
  const stretch = { atMs, restMs: untilMs === Infinity ? endMs : Math.min(restMs, endMs) };
  const targets = commands.map(({ target = '' }) => target);
  return scripted.detourOf(settings, actions, targets, stretch);
}
