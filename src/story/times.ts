/** When a story opens and ends, in simulated ms. */
import type { Scenario } from '../models/kernel/scenario.ts';
import type { SettingValues } from './concept.ts';
import type { Settings } from './settings/settings.ts';

/**
 * The author's `until`, or else the end of the scenario. Infinity if the story has no end.
 *
 * @param scriptMs - The end of a run that follows a script, which nothing can outlast.
 */
export function storyEnd({ until }: SettingValues, scenario: Scenario | undefined, scriptMs = Infinity): number {
  return Math.min(scriptMs, Number.isFinite(until) ? Number(until) : (scenario?.untilMs ?? Infinity));
}

/**
 * The author's `time`. Without one, the scenario's opening, or its key moment if the diagram will not play.
 *
 * @param isStill - True for a still image, and for a reader who prefers reduced motion.
 */
export function openingTime(settings: Settings, scenario: Scenario | undefined, isStill: boolean): number {
  if (settings.textOf('time') !== null) return Number(settings.get('time'));
  return (isStill ? scenario?.stillMs : scenario?.openMs) ?? 0;
}

/** A run that a search found ends just after its violation, so that the mark on a time axis is not on its edge. */
export const foundRunEnd = (violationMs: number, pace: number): number => violationMs + pace / 2;
