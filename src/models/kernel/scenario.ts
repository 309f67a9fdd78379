/** Scenarios: named presets for a model, with setting overrides, timed actions and notes. */
import type { Figure } from './figure.ts';
import { roleOf } from './action-table.ts';
import type { Plain } from './model.ts';
import type { Pace, TimedAction } from './timed.ts';
import { scaledFigure } from './figure.ts';
import { faultPaces, faultSeconds, plannedTimes } from './fault-story.ts';
import type { FaultTimes } from './fault-story.ts';

export type { TimedAction };

/** A caption of a story, and the time during which it is shown. */
export interface ScenarioNote<Id extends string = string> {
  readonly fromMs: number;
  readonly untilMs: number;
  /** Where stepping by caption stops under it. */
  readonly stillMs?: number | undefined;
  /** It is shown only while these conditions hold. A built-in one without any has the condition of its text. */
  readonly when?: string;
  /** A few words for its event, which a figure shows on its chart or sequence diagram. */
  readonly mark?: string | undefined;
  /** Key in the string table. */
  readonly text: Id;
  /** What to highlight if the text alone is misleading. An empty string shows everything. */
  readonly look?: string;
  /** The id of the node whose name fills each placeholder of the text. */
  readonly names?: { readonly [placeholder: string]: string };
  /** The settings that fill its other placeholders. Its condition must check those that can change during a run. */
  readonly values?: { readonly [placeholder: string]: string | number };
  /** It states an outcome of an introduction. If none of these holds at the end, the settings have defeated the story. */
  readonly isEnding?: boolean;
  /** It has no words of its own, and leaves this time to the status sentence. Its `text` only tells it apart. */
  readonly isStatus?: true;
}

type Values = { readonly [name: string]: string | number | boolean };

/** The names of the element's own settings that the author wrote, which no story may change. */
export type Fixed = readonly string[];

/**
 * Who explains a diagram. A `plain` one leaves that to its page. A `standalone` one explains itself, and so does a
 * `figure`, whose captions also set its pace.
 */
export type Mode = 'plain' | 'standalone' | 'figure';

export interface Scenario<Id extends string = string> {
  /** Overrides of the default settings. The author's attributes take precedence. */
  readonly settings?: { readonly [name: string]: Plain };
  readonly actions: readonly TimedAction[];
  /** A script's action ends it, as a reader's action ends any scenario. */
  readonly yieldsToScripts?: true;
  /** The end of the run in ms. By default, it has no end. */
  readonly untilMs?: number;
  /** The time at which it opens, so that the reader finds a working system. Defaults to 0. */
  readonly openMs?: number;
  /** Where playback stops, or Infinity if the story explains itself but goes on. `scenarioFor` sets it. */
  readonly endMs?: number | undefined;
  /** A tag plays it for its attributes. It ends with its captions, and shows few readouts. */
  readonly isIntroduction?: true;
  /** The key moment in ms, if it is played without an ending, as with reading steps or `until="never"`. */
  readonly stillMs: number;
  /** The default seed, chosen because its run is instructive. */
  readonly seed?: number;
  /** The default picture, chosen because it tells this story best. */
  readonly picture?: string;
  /** Optional layers that `fit` chooses from the settings. Those that never vary belong in `settings`. */
  readonly show?: string;
  /** The one or two readouts that tell this story. Each must be among the element's `readoutFacts`. */
  readonly facts?: readonly string[];
  readonly notes?: readonly ScenarioNote<Id>[];
  readonly paces?: readonly Pace[];
  /** How it is told without reading steps or a challenge. With them, `scenarioFor` leaves it out. */
  readonly figure?: Figure | undefined;
  /** The settings that are its fault, such as a consumer that is too slow. The author's `fault` does without them. */
  readonly faultSettings?: readonly string[];
  /** Set if the author's `fault` has replaced its plot. */
  readonly fault?: FaultTimes;
  /** The fields that depend on the settings, such as an action on the last server. */
  fit?(values: Values, mode?: Mode, fixed?: Fixed): Partial<Omit<Scenario<Id>, 'settings' | 'seed' | 'fit'>>;
}

/** The setting of the whole diagram that an action changes, if any. A `set` with a target changes one part of a system. */
function settingChangedBy({ action, target, args }: TimedAction): string | undefined {
  if (action === 'set') return target === undefined ? String(args?.['name']) : undefined;
  return action === 'choose' ? action : /^set-(.+)/.exec(action)?.[1];
}

/** Whether a story's action would replace a value that the author wrote. */
export const overrides = (action: TimedAction, fixed: Fixed): boolean => fixed.includes(settingChangedBy(action) ?? '');

const withoutOverrides = (told: Scenario, fixed: Fixed): Scenario => ({
  ...told,
  actions: told.actions.filter((action) => !overrides(action, fixed)),
});

/** By the values, and then by the mode and the fixed settings. */
const fitted = new WeakMap<Values, Map<string, readonly [given: Scenario, result: Scenario]>>();

/** Just before its last caption ends. Undefined if it has none to show. */
function endOf({ notes = [], openMs = 0 }: Scenario): number | undefined {
  const endMs = Math.floor(Math.max(...notes.map(({ untilMs }) => untilMs)) * 1000 - 1) / 1000;
  return endMs > openMs ? endMs : undefined;
}

/** Figures, introductions and other scenarios all become one kind of story, with captions, an opening and perhaps an end. */
function fittedTo(given: Scenario, settings: Values, mode: Mode, fixed: Fixed): Scenario {
  const { figure, fit } = given;
  if (!figure || mode === 'plain') {
    const told = { ...given, ...fit?.(settings, mode, fixed), figure: undefined };
    return mode !== 'plain' && given.isIntroduction ? { ...told, endMs: endOf(told) } : told;
  }

  // Renaming a node changes nothing else in a figure.
  const own = fit?.({ ...settings, names: '' }, mode, fixed);
  const { openMs, endMs, captions } = own?.figure ?? figure;
  return {
    ...given,
    settings: figure.settings,
    ...(figure.picture && { picture: figure.picture }),
    ...own,
    openMs,
    endMs,
    stillMs: endMs,
    notes: captions.map((caption) => ({ untilMs: Infinity, ...caption })),
    paces: [],
  };
}

/**
 * A figure that has the run of an introduction. The settings decide whom each action hits. The figure decides when,
 * because its captions and waits are written for its own times.
 *
 * @param scaleOf - Shortens those times, which no wait can do.
 */
export const withFittedActions = <Told extends { readonly figure: Figure }, Intro extends Scenario>(
  told: Told,
  intro: Intro,
  scaleOf: (values: Values) => number = () => 1,
) => ({
  ...told,
  ...intro,
  fit(values: Values, mode: Mode = 'plain') {
    const story = intro.fit!(values, mode);
    if (mode === 'plain') return story;
    const figure = scaledFigure(told.figure, scaleOf(values));
    const actions = (story.actions ?? []).map((each) => {
      const { timeMs } = figure.actions.find(({ action }) => action === each.action) ?? each;
      return { ...each, timeMs };
    });
    return { ...story, actions, figure };
  },
});

interface Choice {
  readonly settings: Values;
  readonly scenario?: string;
  readonly mode?: Mode | undefined;
  readonly fixed?: Fixed | undefined;
  /** What a rehearsal has found. */
  readonly timing?: { readonly fault?: FaultTimes | undefined } | undefined;
}

/** What a scenario needs from its concept. */
export interface Told<Id extends string = string> {
  readonly scenarios: ReadonlyMap<string, Scenario<Id>>;
  readonly usualFaults?: readonly string[] | undefined;
  readonly model?: object;
  readonly pace?: number;
  readonly freePace?: ((settings: never) => number) | undefined;
}

/** The value of `fault`, if the element takes one. A protocol may have a setting of its own with that name. */
export const faultOf = ({ usualFaults }: Pick<Told, 'usualFaults'>, settings: Values): string =>
  usualFaults ? String(settings['fault'] ?? '').trim() : '';

/** @param ownMs - When the author's timed actions first break something. The status sentence tells the rest. */
function withFault(told: Scenario, times: FaultTimes, ownMs = Infinity): Scenario {
  const { untilMs: _, figure: __, yieldsToScripts: ___, notes = [], ...system } = told;
  const { pace, steps } = times;
  const { healthy, onset, wait } = faultSeconds;
  const isTimed = steps.length === 0 && ownMs < Infinity;
  const opening = notes
    .filter(({ fromMs }) => fromMs === notes[0]!.fromMs)
    .map((each) => ({ ...each, fromMs: 0, untilMs: steps[0]?.atMs ?? ownMs }));
  const statuses = steps.flatMap(({ atMs, resultMs, endMs }, at): ScenarioNote[] => [
    { fromMs: atMs, untilMs: resultMs, text: `fault-${at + 1}`, isStatus: true },
    { fromMs: resultMs, untilMs: steps[at + 1]?.atMs ?? endMs, text: `result-${at + 1}`, isStatus: true },
  ]);
  const endMs = steps.length > 0 ? steps.at(-1)!.endMs - 0.001 : opening.length > 0 ? Infinity : undefined;
  const restMs = isTimed ? ownMs + (onset + wait) * pace : times.openMs + (healthy / 2) * pace;

  return {
    ...system,
    fault: times,
    openMs: isTimed ? Math.min(times.openMs, Math.max(0, ownMs - healthy * pace)) : times.openMs,
    endMs,
    actions: [],
    notes: [...opening, ...statuses],
    paces: faultPaces(times),
    stillMs: steps.length > 0 ? endMs! : restMs,
  };
}

/** The story of an element without `fault`, up to its first fault, and after that only its requests. */
function withoutFaults(told: Scenario, model: object): Scenario {
  const isKept = (action: TimedAction): boolean => roleOf(model, action) === undefined;
  const lostMs = Math.min(...told.actions.filter((each) => !isKept(each)).map(({ timeMs }) => timeMs));
  const { figure, notes = [] } = told;

  return {
    ...told,
    actions: told.actions.filter(isKept),
    notes: notes.filter(({ fromMs }) => fromMs < lostMs),
    figure: figure && { ...figure, waits: (figure.waits ?? []).filter(({ timeMs }) => timeMs < lostMs) },
  };
}

const faulted = new WeakMap<object, readonly [told: Scenario, result: Scenario]>();

/**
 * The scenario of a run, fitted to its settings and to the author's faults. Those are in `fault`, or in timed actions, of
 * which the value `ownFaultMs` has the first time. No attribute sets that value.
 */
export function scenarioFor<Id extends string>(concept: Told<Id>, choice: Choice): Scenario<Id> | undefined {
  const { settings, timing } = choice;
  const told = fittedScenario(concept, choice);
  const fault = faultOf(concept, settings);
  const ownMs = settings['ownFaultMs'] as number | undefined;
  const { model } = concept;
  if (!told || (!fault && (ownMs === undefined || !model))) return told;

  const key = timing?.fault ?? settings;
  if (faulted.get(key)?.[0] !== told) {
    const result = fault ? withFault(told, faultTimes(concept, choice, told), ownMs) : withoutFaults(told, model!);
    faulted.set(key, [told, result]);
  }
  return faulted.get(key)![1] as Scenario<Id>;
}

function faultTimes(concept: Told, { settings, timing }: Choice, told: Scenario): FaultTimes {
  const freePace = concept.freePace?.(settings as never);
  // Without a pace of its own, free play has nothing to warm up.
  const openMs = freePace ? Math.round(faultSeconds.warmUp * freePace) : (told.openMs ?? 0);
  return timing?.fault ?? plannedTimes(faultOf(concept, settings), freePace ?? concept.pace ?? 1000, openMs);
}

function fittedScenario<Id extends string>(
  { scenarios }: Told<Id>,
  { settings, scenario = String(settings['scenario']), mode = 'plain', fixed = [] }: Choice,
): Scenario<Id> | undefined {
  const given = scenarios.get(scenario);
  const mayVary = given && (given.fit || given.figure || mode !== 'plain');
  if (!given || !(mayVary || given.actions.some((action) => overrides(action, fixed)))) return given;

  // Every frame asks for the pace and the captions.
  const known = fitted.get(settings) ?? fitted.set(settings, new Map()).get(settings)!;
  const key = `${mode} ${fixed}`;
  if (known.get(key)?.[0] !== given)
    known.set(key, [given, withoutOverrides(fittedTo(given, settings, mode, fixed), fixed)]);
  return known.get(key)![1] as Scenario<Id>;
}

/** The value that a scenario gives to each setting that the author leaves out. */
export const defaultsOf = ({ settings, seed, picture }: Partial<Scenario> = {}): NonNullable<Scenario['settings']> => ({
  ...settings,
  ...(seed !== undefined && { seed: String(seed) }),
  ...(picture && { picture }),
});

/** Marks these stories as those that a tag plays for its attributes. */
export const introductions = <const Named extends { readonly [name: string]: Scenario }>(named: Named): Named =>
  Object.fromEntries(Object.entries(named).map(([name, each]) => [name, { ...each, isIntroduction: true }])) as Named;

/** Scenarios by name. The type keeps the ids of their notes, so that the compiler can check them against the strings. */
export const scenariosByName = <const Named extends { readonly [name: string]: Scenario }>(
  named: Named,
): ReadonlyMap<string, Scenario<NoteIdOf<Named[keyof Named]>>> => new Map(Object.entries(named)) as never;

export type NoteIdOf<Each> = Each extends { readonly notes: readonly ScenarioNote<infer Id>[] } ? Id : never;

/** Returns a note factory for a concept. Its text keys are `<slug>.note.<name>`, and they can name `ids`, as in `{n1}`. */
export const notesOf =
  <Slug extends string>(slug: Slug, ids?: readonly string[]) =>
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
    ...(ids && { names: Object.fromEntries(ids.map((id) => [id, id])) }),
  });

/** Creates a timed `set` action. */
export const setAt = (timeMs: number, name: string, value: Plain): TimedAction => ({
  timeMs,
  action: 'set',
  args: { name, value },
});
