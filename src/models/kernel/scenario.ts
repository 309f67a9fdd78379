/** Scenarios: named presets for a model, with setting overrides, timed actions and notes. */
import type { Action, Plain } from './model.ts';

/** An action at a time, in simulated ms. */
export interface TimedAction extends Action {
  readonly timeMs: number;
}

export interface ScenarioNote<Id extends string = string> {
  readonly fromMs: number;
  readonly untilMs: number;
  /** Key in the string table. */
  readonly text: Id;
  /** What to highlight if the text alone is misleading. An empty string shows everything. */
  readonly look?: string;
}

export interface Scenario<Id extends string = string> {
  /** Overrides of the default settings. The author's attributes take precedence. */
  readonly settings?: { readonly [name: string]: Plain };
  readonly actions: readonly TimedAction[];
  /** The end of the run in ms. By default, it has no end. */
  readonly untilMs?: number;
  /** The key moment in ms, shown with reduced motion, in print and in posters. */
  readonly stillMs: number;
  /** The default seed, chosen because its run is instructive. */
  readonly seed?: number;
  readonly notes?: readonly ScenarioNote<Id>[];
  /** Playback rate changes, in simulated ms per second. They do not affect the run. */
  readonly paces?: readonly { readonly fromMs: number; readonly pace: number }[];
}

/** Scenarios by name. The type keeps the ids of their notes, so that the compiler can check them against the strings. */
export const scenarioMap = <const Entries extends readonly (readonly [string, Scenario])[]>(
  entries: Entries,
): ReadonlyMap<string, Scenario<NoteIdOf<Entries[number][1]>>> => new Map(entries) as never;

export type NoteIdOf<Each> = Each extends { readonly notes: readonly ScenarioNote<infer Id>[] } ? Id : never;

/** Returns a note factory for a concept. Its text keys are `<slug>.note.<name>`. */
export const notesOf =
  <Slug extends string>(slug: Slug) =>
  <Name extends string>(
    fromMs: number,
    untilMs: number,
    name: Name,
    look?: string,
  ): ScenarioNote<`${Slug}.note.${Name}`> => ({
    fromMs,
    untilMs,
    text: `${slug}.note.${name}`,
    ...(look !== undefined && { look }),
  });

/** Creates a timed `set` action. */
export const setAt = (timeMs: number, name: string, value: Plain): TimedAction => ({
  timeMs,
  action: 'set',
  args: { name, value },
});
