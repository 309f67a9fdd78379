/** When a story opens and ends, in simulated ms. */
import type { Scenario } from '../models/kernel/scenario.ts';
import type { SettingValues } from './concept.ts';
import { playedSpan, writtenTime } from './figure/span.ts';
import { scenarioOf } from './settings/resolved-settings.ts';
import type { FigureMarkup } from './figure/span.ts';
import { onClock } from './run/timing.ts';
import type { Timing } from './run/timing.ts';

/**
 * The author's `until`, or else the end of the scenario. Infinity if the story has no end.
 *
 * @param scriptMs - The end of a run that follows a script, which nothing can outlast.
 */
export function storyEnd(
  { until, autoPace }: SettingValues,
  scenario: Scenario | undefined,
  scriptMs = Infinity,
  timing?: Timing,
): number {
  const untilMs = onClock(Number(until), autoPace === true ? timing?.own : []);
  return Math.min(scriptMs, Number.isFinite(until) ? untilMs : (scenario?.untilMs ?? Infinity));
}

/** Where playback begins: at the author's `time`, or else at the story's opening. */
export const openingTime = (markup: FigureMarkup): number =>
  writtenTime(markup, 'time') ?? (playedSpan(markup) ?? scenarioOf(markup))?.openMs ?? 0;

/** A run that a search found ends just after its violation, so that the mark on a time axis is not on its edge. */
export const foundRunEnd = (violationMs: number, pace: number): number => violationMs + pace / 2;
