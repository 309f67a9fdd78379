/** Derives a story's captions and paces from one list, so that each caption lasts as long with any timeouts. */
import { notesOf } from './scenario.ts';
import type { ScenarioNote } from './scenario.ts';
import { pacesThrough } from './paces.ts';

/** Its end in simulated ms, its seconds of playback, and its captions, of which the last true one is shown. */
type Chapter<Name> = readonly [untilMs: number, seconds: number, ...captions: Name[]];

/** The run keeps the pace of the last chapter. */
export const chaptersOf =
  <Slug extends string>(slug: Slug) =>
  <Name extends string>(openMs: number, chapters: readonly Chapter<Name>[], names?: ScenarioNote['names']) => {
    const startOf = (at: number): number => chapters[at - 1]?.[0] ?? openMs;
    const [endMs, lastSeconds] = chapters.at(-1)!;
    return {
      ...pacesThrough(
        openMs,
        chapters.map(([untilMs, seconds]) => [untilMs, seconds]),
        (endMs - startOf(chapters.length - 1)) / lastSeconds,
      ),
      notes: chapters.flatMap(([untilMs, , ...captions], at) =>
        captions.map((name) => ({ ...notesOf(slug)(startOf(at), untilMs, name, ''), ...(names && { names }) })),
      ),
    };
  };
