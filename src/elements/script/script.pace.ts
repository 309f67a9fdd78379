/** Where a script rests, and how fast a figure plays each part of a step. The times of the steps never change. */
import type { Pace, TimedAction } from '../../models/kernel/timed.ts';
import { holdingsAfter } from '../../models/script/holdings.ts';
import { stateAfter, stepMs, travelMs } from '../../models/script/model.ts';
import type { ScriptState } from '../../models/script/model.ts';
import { optionsOf, takenIn } from '../../models/script/path.ts';
import { arrivalMs } from '../../models/script/steps.ts';
import { valueText } from '../../models/script/values.ts';
import { glanceSeconds, readingSeconds } from '../../story/figure/reading-time.ts';
import type { GivenValues, ToldStretch } from '../../story/scripted.ts';
import { hasSwitch, playsAsFigure, sourceOf } from './script.settings.ts';

type Actions = readonly TimedAction[];

const travelSeconds = 0.8;
/** To find a changed value in the picture, before reading it. */
const findingSeconds = 0.4;
/** For the opening, and for the step that a switch has decided. */
const briefSeconds = 1.2;
/** The opening state stays in view, and the first message should not be long in coming. */
const longestOpeningSeconds = 3;

function restOf({ script, path }: ScriptState, step: number): number {
  if (step <= 0) return 0;
  if (step >= path.length) return (path.length + 1) * stepMs - 1;
  return step * stepMs + (script.rows[path[step - 1]!]!.kind === 'branch' ? 0 : arrivalMs);
}

/** The time that shows each step when nothing moves, from the opening to the ending. */
export function restsOf(settings: GivenValues, actions: Actions): number[] {
  const state = stateAfter(sourceOf(settings), actions);
  return [0, ...state.path.map((_, at) => restOf(state, at + 1))];
}

/** Where `n` presses of Next lead. Undefined for a plain script, which goes to the start of each step. */
export function stepTo(settings: GivenValues, actions: Actions, nowMs: number, n: number): number | undefined {
  const state = stateAfter(sourceOf(settings), actions);
  if (n === 0 || !(state.script.keepsState || playsAsFigure(settings))) return undefined;
  const step = Math.floor(nowMs / stepMs);
  // The first press lets a message arrive that is on its way.
  const isTravelling = state.script.rows[state.path[step - 1] ?? -1]?.kind === 'message' && nowMs % stepMs < travelMs;
  return restOf(state, step + n - Number(n > 0 && isTravelling));
}

function secondsOf({ script, path, picks }: ScriptState, step: number, isSwitched: boolean): number {
  const changes = holdingsAfter(script, path, step)
    .filter((each) => each.step === step)
    .reduce((sum, { value }) => sum + findingSeconds + glanceSeconds(`${value.name} ${valueText(value)}`), 0);
  const row = script.rows[path[step - 1] ?? -1];
  if (!row) return Math.min(longestOpeningSeconds, briefSeconds + changes);
  if (row.kind !== 'branch') return (row.text ? readingSeconds(row.text) : briefSeconds) + changes;
  const labelOf = (option: number): string => script.rows[option]?.text ?? '';
  return isSwitched
    ? Math.max(briefSeconds, glanceSeconds(labelOf(takenIn(row.block, picks))))
    : readingSeconds(optionsOf(row.block).map(labelOf).join(' '));
}

/** Each step has a brisk part, in which its message travels, and a rest. A caption adds its time to its first rest. */
export function pacesOf(settings: GivenValues, actions: Actions, captions: readonly ToldStretch[]): Pace[] {
  const state = stateAfter(sourceOf(settings), actions);
  const isSwitched = hasSwitch(settings);
  const cuts = captions.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]);
  const parts = [0, ...state.path].flatMap((_, step) => {
    const startMs = step * stepMs;
    const restMs = step * stepMs + travelMs;
    const endMs = (step + 1) * stepMs;
    const restSeconds = secondsOf(state, step, isSwitched) - travelSeconds;
    const times = [...new Set([startMs, restMs, ...cuts.filter((ms) => startMs < ms && ms < endMs)])];
    return times
      .sort((a, b) => a - b)
      .map((fromMs, at) => {
        const ms = (times[at + 1] ?? endMs) - fromMs;
        const isRest = fromMs >= restMs;
        return {
          fromMs,
          ms,
          isRest,
          seconds: ms * (isRest ? restSeconds / (endMs - restMs) : travelSeconds / travelMs),
        };
      });
  });
  for (const { fromMs, untilMs, text } of captions) {
    const within = parts.filter((part) => fromMs <= part.fromMs && part.fromMs < untilMs);
    const part = within.find(({ isRest }) => isRest) ?? within[0];
    if (part) part.seconds += readingSeconds(text);
  }
  return parts.map(({ fromMs, ms, seconds }) => ({ fromMs, pace: ms / seconds }));
}
