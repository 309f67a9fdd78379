import type { Caption } from './timed-children.ts';

/** Minimum time to read a caption, in seconds of playback. */
const shortest = 0.25;

/**
 * Notes that end, or are permanently replaced, before they can be read. Reading steps pause the story, so with steps no
 * note is too brief.
 *
 * @param paceAt - Simulated ms per second of playback.
 */
export const briefNotes = <Note extends Caption>(
  notes: readonly Note[],
  steps: readonly unknown[],
  paceAt: (ms: number) => number,
): Note[] =>
  [...(steps.length > 0 ? [] : notes)]
    .sort((a, b) => a.fromMs - b.fromMs)
    .filter(({ fromMs, untilMs }, at, sorted) => {
      const next = sorted.slice(at + 1).find((note) => note.untilMs >= untilMs && note.when === undefined);
      return Math.min(untilMs, next?.fromMs ?? Infinity) - fromMs < shortest * paceAt(fromMs);
    });
