/**
 * Where a script rests. Without `auto-pace`, every step is a stop. With it, some steps pass on the way to a later one:
 *
 *     Step                      1       2       3       4       5       6
 *                               message message caption message case    caption
 *                               └── one par ──┘
 *     `step()` lands on                 •       •       •               •
 *     The reader's stops are                    •                       •
 *
 * A case is the step of a choice that the figure's switch has already made. `step()` is public, and pages count on
 * where it lands, so only the reader's stops join a message to the caption after it.
 */
import type { TimedAction } from '../../models/kernel/timed.ts';
import { holdingsAfter } from '../../models/script/holdings.ts';
import { stateAfter, stepMs, travelMs } from '../../models/script/model.ts';
import type { ScriptState } from '../../models/script/model.ts';
import { departuresOf } from '../../models/script/parallel.ts';
import type { Row } from '../../models/script/script.ts';
import { arrivalMs } from '../../models/script/steps.ts';
import type { GivenValues, Told } from '../../story/scripted.ts';
import { needsSeats } from './drawing/needs-seats.ts';
import { hasSwitch, playsAsFigure, sourceOf } from './script.settings.ts';
import type { ScriptMoment } from './script.types.ts';

type Actions = readonly TimedAction[];
type StopRule = (settings: GivenValues, state: ScriptState, step: number) => boolean;

/** Undefined for the opening, and after the last step. */
export const rowAt = ({ script, path }: ScriptState, step: number): Row | undefined =>
  script.rows[path[step - 1] ?? -1];

/** The opening and every step. */
export const allSteps = ({ path }: ScriptState): number[] => [...path.keys(), path.length];

/** Whether a step only names the case that a switch has chosen. */
const isCase = (settings: GivenValues, state: ScriptState, step: number): boolean =>
  rowAt(state, step)?.kind === 'branch' && hasSwitch(settings);

/** In a figure, consecutive messages that leave together also play as one. */
function travelsWithPrevious(settings: GivenValues, { script, path }: ScriptState, step: number): boolean {
  const departures = departuresOf(script, path);
  return playsAsFigure(settings) && departures[step] === departures[step - 1];
}

/** Whether a step changes a value that has already changed since the step `first`. */
function overwrites({ script, path }: ScriptState, step: number, first: number): boolean {
  const after = holdingsAfter(script, path, step);
  return holdingsAfter(script, path, step - 1).some((held) => held.step >= first && !after.includes(held));
}

/**
 * The step of the message that shares its stop with the caption at this step. The caption's picture must show all that
 * the message's does. So they share no stop in a seated layout, which keeps no arrow after its step, or if the caption
 * overwrites a value, which would then never be seen.
 */
export function messageBefore(settings: GivenValues, state: ScriptState, step: number): number | undefined {
  const row = rowAt(state, step);
  if (!playsAsFigure(settings) || row?.kind !== 'note' || row.text === '' || needsSeats(state.script)) return undefined;

  // A case may stand between the two.
  const previous = isCase(settings, state, step - 1) ? step - 2 : step - 1;
  if (rowAt(state, previous)?.kind !== 'message') return undefined;
  return overwrites(state, step, firstStepOf(settings, state, previous)) ? undefined : previous;
}

/**
 * The first of the steps that play as one with this step. `messageBefore` asks this only about a message, for which it
 * answers at once, so the two do not recurse further.
 */
function firstStepOf(settings: GivenValues, state: ScriptState, step: number): number {
  let first = messageBefore(settings, state, step) ?? step;
  while (travelsWithPrevious(settings, state, first)) first--;
  return first;
}

/** The steps that play as one, up to and including this one. */
export const stepsUpTo = (settings: GivenValues, state: ScriptState, step: number): number[] =>
  allSteps(state).slice(firstStepOf(settings, state, step), step + 1);

/** The picture marks the changes since this step: those of the whole stop, and of all messages that left together. */
export function firstMarkedStep({ settings, state }: ScriptMoment): number {
  const { script, path, step } = state;
  const departure = departuresOf(script, path)[step] ?? step;
  return Math.max(1, Math.min(departure, firstStepOf(settings, state, step)));
}

/** Whether `step()` can land on a step. It passes the case that a switch has chosen, unless that is the ending. */
const isLanding: StopRule = (settings, state, step) =>
  isCase(settings, state, step) ? step === state.path.length : !travelsWithPrevious(settings, state, step + 1);

/** Whether playback and the reader's buttons rest on a step. They pass a message that shares its caption's stop. */
export const isStop: StopRule = (settings, state, step) =>
  isLanding(settings, state, step) &&
  // The caption is the next step, or the one after that if a case stands between them.
  ![step + 1, step + 2].some((later) => messageBefore(settings, state, later) === step);

/** The time that shows a step when nothing moves. */
function restOf(state: ScriptState, step: number): number {
  const steps = state.path.length;
  if (step <= 0) return 0;
  if (step >= steps) return (steps + 1) * stepMs - 1;
  return step * stepMs + (rowAt(state, step)?.kind === 'branch' ? 0 : arrivalMs);
}

/** The stops of a rule. A `<ds-note>` that shows at none of them adds its last step, or a reader would miss it. */
function stopsOf(rule: StopRule, settings: GivenValues, state: ScriptState, notes: Told): number[] {
  const steps = allSteps(state);
  const stops = steps.filter((step) => rule(settings, state, step));
  const noteAt = steps.map((step) => notes.filter(({ fromMs }) => fromMs <= restOf(state, step)).at(-1));
  const seen = new Set(stops.map((step) => noteAt[step]));

  const endsUnseenNote = (step: number): boolean =>
    Boolean(noteAt[step]?.text) && !seen.has(noteAt[step]) && noteAt[step] !== noteAt[step + 1];
  return steps.filter((step) => stops.includes(step) || endsUnseenNote(step));
}

/** The time that shows each stop when nothing moves, from the opening to the ending. */
export function restsOf(settings: GivenValues, actions: Actions, notes: Told = []): number[] {
  const state = stateAfter(sourceOf(settings), actions);
  return stopsOf(isStop, settings, state, notes).map((step) => restOf(state, step));
}

/**
 * Moves by `n` stops of a rule. The result is undefined for a script with neither state nor `auto-pace`, which leaves
 * it to the playhead to go to the start of a step.
 */
const moveBy =
  (rule: StopRule) =>
  (settings: GivenValues, actions: Actions, nowMs: number, n: number, notes: Told = []): number | undefined => {
    const state = stateAfter(sourceOf(settings), actions);
    if (n === 0 || !(state.script.keepsState || playsAsFigure(settings))) return undefined;

    const step = Math.floor(nowMs / stepMs);
    const stops = stopsOf(rule, settings, state, notes);
    if (n < 0) return restOf(state, stops.filter((stop) => stop < step).at(n) ?? 0);

    // The first press lets a message arrive that is on its way.
    const isTravelling = rowAt(state, step)?.kind === 'message' && nowMs % stepMs < travelMs;
    const ahead = stops.filter((stop) => (isTravelling ? stop >= step : stop > step));
    return restOf(state, ahead[n - 1] ?? Infinity);
  };

/** Where `step(n)` leads. */
export const stepTo = moveBy(isLanding);

/** Where `n` presses of Next lead. */
export const stopAfter = moveBy(isStop);
