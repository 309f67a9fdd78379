/**
 * How fast a figure plays each part of a script. The times of the steps never change. Each stop has a brisk part, in
 * which things move, and a rest for reading. A message that shares its caption's stop comes before both:
 *
 *     │ the message's step │ the caption's step            │
 *     │ travel     │ pause │ changes move │ rest           │
 *                          ├─── the time to read both ─────┤
 */
import type { Pace, TimedAction } from '../../models/kernel/timed.ts';
import { holdingsAfter } from '../../models/script/holdings.ts';
import { stateAfter, stepMs, travelMs } from '../../models/script/model.ts';
import type { ScriptState } from '../../models/script/model.ts';
import { optionsOf } from '../../models/script/path.ts';
import { valueText } from '../../models/script/values.ts';
import { glanceSeconds, readingSeconds } from '../../story/figure/reading-time.ts';
import type { GivenValues, ToldStretch } from '../../story/scripted.ts';
import { sumBy } from './drawing/packing.ts';
import { hasSwitch, sourceOf } from './script.settings.ts';
import { allSteps, isStop, messageBefore, rowAt, stepsUpTo } from './script.stops.ts';

const travelSeconds = 0.8;
/** The first of several messages arrives early in their common travel, and must still be seen to move. */
const jointTravelSeconds = 1.2;
/** Between a message's arrival and its caption, so that the cause is seen before the effect. */
const pauseSeconds = 0.3;
/** A pace must be finite, so a step that passes at once takes a part of one frame. */
const instantSeconds = 0.002;
/** To find a changed value in the picture, before reading it. */
const findingSeconds = 0.4;
/** For the opening, and for a step without text. */
const briefSeconds = 1.2;
/** The opening state stays in view, and the first message should not be long in coming. */
const longestOpeningSeconds = 3;

/** A stretch of the script's time, and the seconds that it plays for. */
interface Part {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly seconds: number;
  /** Nothing moves in it, so it can be made longer. */
  readonly isRest?: boolean;
}

/** The time to find and read the values that some steps change. A change that a later step repeats is read once. */
function secondsForChanges({ script, path }: ScriptState, steps: readonly number[]): number {
  const lines: string[] = [];
  for (const step of steps) {
    const changes = holdingsAfter(script, path, step).filter((held) => held.step === step);
    const own = changes.map(({ value }) => `${value.name} ${valueText(value)}`);
    lines.push(...own.filter((line) => !lines.includes(line)));
  }
  return sumBy(lines, (line) => findingSeconds + glanceSeconds(line));
}

/** The time to read all that a stop shows. A text that several of its steps have is read once. */
function secondsToRead(settings: GivenValues, state: ScriptState, stop: number): number {
  const steps = stepsUpTo(settings, state, stop);
  const forChanges = secondsForChanges(state, steps);
  const row = rowAt(state, stop);
  if (!row) return Math.min(longestOpeningSeconds, briefSeconds + forChanges);

  if (row.kind === 'branch') {
    const labels = optionsOf(row.block).map((option) => state.script.rows[option]?.text ?? '');
    return hasSwitch(settings) ? briefSeconds : readingSeconds(labels.join(' '));
  }

  const rows = steps.map((step) => rowAt(state, step)).filter((each) => each?.kind !== 'branch');
  const text = [...new Set(rows.map((each) => each?.text))].join(' ');
  return (text || steps.length > 1 ? readingSeconds(text) : briefSeconds) + forChanges;
}

/** The two parts of some steps that move as one: until the last has arrived, and from then on. */
function moveAndRest(first: number, last: number, restAfter: (moving: number) => number): Part[] {
  const moving = first < last ? jointTravelSeconds : travelSeconds;
  const arrivalMs = last * stepMs + travelMs;
  return [
    { fromMs: first * stepMs, untilMs: arrivalMs, seconds: moving },
    { fromMs: arrivalMs, untilMs: (last + 1) * stepMs, seconds: restAfter(moving), isRest: true },
  ];
}

/** The parts of the steps that play as one with this stop. */
function partsOfStop(settings: GivenValues, state: ScriptState, stop: number): Part[] {
  const [first = stop] = stepsUpTo(settings, state, stop);
  // Reading starts while things still move, and always takes longer than they do.
  const restForReading = (moving: number): number => secondsToRead(settings, state, stop) - moving;
  const message = messageBefore(settings, state, stop);
  if (message === undefined) return moveAndRest(first, stop, restForReading);
  return [...moveAndRest(first, message, () => pauseSeconds), ...moveAndRest(stop, stop, restForReading)];
}

/** All parts in order. The only step that belongs to no part of a stop is the chosen case, which passes at once. */
function partsOf(settings: GivenValues, state: ScriptState): Part[] {
  const parts = allSteps(state).flatMap((step) => {
    if (isStop(settings, state, step)) return partsOfStop(settings, state, step);
    if (rowAt(state, step)?.kind !== 'branch') return [];
    return { fromMs: step * stepMs, untilMs: (step + 1) * stepMs, seconds: instantSeconds };
  });
  return parts.sort((a, b) => a.fromMs - b.fromMs);
}

/** Divides a part at those of the times that lie in it. The pieces keep its pace. */
function split(part: Part, times: readonly number[]): Part[] {
  const inside = times.filter((ms) => part.fromMs < ms && ms < part.untilMs);
  const starts = [...new Set([part.fromMs, ...inside])].sort((a, b) => a - b);
  const secondsPerMs = part.seconds / (part.untilMs - part.fromMs);
  return starts.map((fromMs, at) => {
    const untilMs = starts[at + 1] ?? part.untilMs;
    return { ...part, fromMs, untilMs, seconds: (untilMs - fromMs) * secondsPerMs };
  });
}

/** The part in which a `<ds-note>` is read: its first rest, if it has one. */
function partForReading(parts: readonly Part[], note: ToldStretch): Part | undefined {
  const during = parts.filter(({ fromMs }) => note.fromMs <= fromMs && fromMs < note.untilMs);
  return during.find(({ isRest }) => isRest) ?? during[0];
}

/** @param notes - The figure's `<ds-note>` captions. Each adds its own reading time. */
export function pacesOf(settings: GivenValues, actions: readonly TimedAction[], notes: readonly ToldStretch[]): Pace[] {
  const state = stateAfter(sourceOf(settings), actions);
  const edges = notes.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]);
  const parts = partsOf(settings, state).flatMap((part) => split(part, edges));
  const readings = notes.map((note) => ({ part: partForReading(parts, note), seconds: readingSeconds(note.text) }));

  return parts.map((part) => {
    const forNotes = sumBy(readings, (reading) => (reading.part === part ? reading.seconds : 0));
    return { fromMs: part.fromMs, pace: (part.untilMs - part.fromMs) / (part.seconds + forNotes) };
  });
}
