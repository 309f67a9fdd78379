/** The captions of any story: its own, with the author's notes between them. */
import type { Scenario, ScenarioNote } from '../../models/kernel/scenario.ts';
import type { Caption, TimedChildren } from '../markup/timed-children.ts';
import { movedNote, onClock } from '../run/timing.ts';

type Told = Pick<Scenario, 'notes' | 'openMs' | 'endMs'>;

/** The share of a story that follows an author's late child, to show its effect. */
const aftermath = 0.25;

/** The end of a built-in story, or a later one that shows the effect of the author's last child. */
export const endAfter = (endMs: number, lastChildMs: number, lengthMs: number): number =>
  lastChildMs > endMs ? Math.ceil(lastChildMs + aftermath * lengthMs) : endMs;

/** When an author's note starts. `0s` means the first caption, and a time that is copied from the clock is rounded. */
export function startOf({ fromMs }: Caption, builtIn: readonly ScenarioNote[], endMs = Infinity): number {
  if (fromMs === 0) return builtIn[0]?.fromMs ?? 0;

  const lastDigitMs = endMs === Infinity ? 1 : endMs >= 10_000 ? 100 : fromMs >= 1000 ? 10 : 1;
  const roundingMs = fromMs % lastDigitMs === 0 ? lastDigitMs : 1;
  const away = (each: ScenarioNote): number => Math.abs(each.fromMs - fromMs);
  const [meant] = builtIn.filter((each) => away(each) < roundingMs).sort((a, b) => away(a) - away(b));
  return meant?.fromMs ?? fromMs;
}

/**
 * In order of time. The text of a built-in one is its string id. A caption ends with its story, because the run may go
 * on to undo what it says. Only an author's own time or condition keeps a note for longer.
 */
export function storyCaptions(
  { notes = [], openMs = 0, endMs: toldUntilMs }: Told = {},
  { notes: own, timing }: Pick<TimedChildren, 'notes' | 'timing'>,
): Caption[] {
  const endMs = toldUntilMs ?? Infinity;
  // In a scenario that only runs, the author's notes tell the story, and the built-in ones fill their gaps.
  const explainsItself = toldUntilMs !== undefined;
  const lastMs = onClock(endMs, timing?.builtIn);
  const builtIn = notes.map((note): Caption => {
    const untilMs = note.untilMs > endMs ? Infinity : note.untilMs;
    return movedNote({ ...note, untilMs, lastMs, builtIn: true }, timing?.builtIn);
  });
  const placed = own.map((note): Caption => {
    const fromMs = explainsItself ? startOf(note, builtIn, endMs) : note.fromMs;
    const outlasts = note.untilMs < Infinity || !explainsItself;
    const hasLaterTime = note.beforeEnding === undefined && fromMs > lastMs;
    const hasLastCondition = note.when !== undefined && builtIn.every((each) => each.fromMs <= fromMs);
    const goesOn = outlasts || hasLaterTime || hasLastCondition;
    return {
      ...(endMs < Infinity && { look: '' }),
      ...note,
      fromMs,
      outlasts,
      lastMs: goesOn ? Infinity : endAfter(lastMs, fromMs, endMs - openMs),
      written: note,
    };
  });

  return [...builtIn, ...placed].sort((a, b) => a.fromMs - b.fromMs);
}

/** The `until` that a caption needs in markup without its story. */
export const untilOf = ({ untilMs, lastMs = Infinity }: Caption): number => Math.min(untilMs, lastMs + 0.001);

/** The built-in captions of the beat in which a note starts. They are alternatives, and the note replaces them all. */
function replacedBy({ fromMs }: Caption, captions: readonly Caption[]): Caption[] {
  const begun = captions.filter((each) => each.builtIn && each.fromMs <= fromMs);
  return begun.filter((each) => each.fromMs === begun.at(-1)!.fromMs);
}

/** A note without `until` ends with the caption that it replaces, if another built-in one follows. */
export function lapseOf(note: Caption, captions: readonly Caption[]): number {
  const next = !note.outlasts && captions.find((each) => each.builtIn && each.fromMs > note.fromMs);
  return next ? Math.max(next.fromMs, replacedBy(note, captions)[0]?.untilMs ?? Infinity) : Infinity;
}

/** The name by which `when` refers to the condition of a built-in caption. */
export const conditionOf = ({ text, when }: ScenarioNote): string => when ?? text.replace(/^.*\.note\./, '');

/**
 * Whether a note rewords this built-in caption, which only continues the sentence that the note replaces. That is the
 * one whose condition the note has, or else the one that its beat opens with. The others may be the next beat's news.
 */
export function rewords(note: Caption, later: Caption, captions: readonly Caption[]): boolean {
  const replaced = replacedBy(note, captions);
  const earlier = replaced.find((each) => conditionOf(each) === note.when) ?? replaced[0];
  if (note.outlasts || earlier?.text !== later.text) return false;

  const between = captions.filter(
    (each) => each.builtIn && earlier.fromMs <= each.fromMs && each.fromMs <= later.fromMs,
  );
  const hasSentence = (ms: number): boolean => between.some(({ fromMs, text }) => fromMs === ms && text === later.text);
  return between.every(({ fromMs }) => hasSentence(fromMs));
}
