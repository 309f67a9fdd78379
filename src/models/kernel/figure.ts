/** A figure as data. `npm run figures` derives it from a file in `figures/`. Its texts are string ids. */
import type { Plain } from './model.ts';
import type { Pace, TimedAction, Wait } from './timed.ts';
import { exactMs } from './grammar.ts';

/** A figure's switch: the attributes and the text of its `<ds-slider>`. */
export interface Question {
  readonly label: string;
  readonly name: string;
  readonly values: string;
  readonly target?: string;
  readonly labels?: string;
  /** Those of the `<ds-at>` that `target` names. With `time="never"`, they are not among the story's actions. */
  readonly actions?: readonly TimedAction[];
}

/** A figure's `<ds-chart>` or `<ds-sequence>`. */
export interface Strip {
  readonly slug: 'chart' | 'sequence';
  readonly attributes: { readonly [name: string]: string };
  /** The room to reserve for it, in px. */
  readonly height: number;
}

export interface Figure {
  /** The id of its title. */
  readonly id: string;
  readonly settings: { readonly [name: string]: Plain };
  readonly seed: number;
  readonly picture?: string;
  /** By id, the name that a node had in an earlier release. Markup can still use it. */
  readonly formerNames?: { readonly [id: string]: string };
  readonly actions: readonly TimedAction[];
  /** None takes any time with the figure's own settings. */
  readonly waits?: readonly Wait[];
  readonly openMs: number;
  readonly endMs: number;
  /** The moment on its gallery card. */
  readonly stillMs: number;
  /** The names of its readouts. */
  readonly readouts: readonly string[];
  /** The numbers in the ids of their labels, if not 1 and 2. A released id keeps its meaning. */
  readonly readoutIds?: readonly number[];
  readonly captions: readonly {
    readonly fromMs: number;
    readonly untilMs?: number;
    readonly stillMs?: number | undefined;
    readonly text: string;
    readonly when: string;
    readonly look?: string;
    readonly mark?: string;
  }[];
  /** From its `pace` commands. */
  readonly pacing?: readonly Pace[];
  readonly strip?: Strip;
  readonly question: Omit<Question, 'label'> & { readonly position: number };
}

/** The same story in a system where everything takes `scale` times as long. Its switch must not vary a time. */
export function scaledFigure(figure: Figure, scale: number): Figure {
  if (scale === 1) return figure;
  const at = (ms: number): number => exactMs(ms * scale);
  const { actions, waits = [], captions, pacing = [] } = figure;
  return {
    ...figure,
    openMs: at(figure.openMs),
    endMs: at(figure.endMs),
    actions: actions.map((each) => ({ ...each, timeMs: at(each.timeMs) })),
    waits: waits.map((each) => ({ ...each, timeMs: at(each.timeMs) })),
    captions: captions.map((each) => ({
      ...each,
      fromMs: at(each.fromMs),
      untilMs: at(each.untilMs ?? Infinity),
      stillMs: each.stillMs && at(each.stillMs),
    })),
    pacing: pacing.map(({ fromMs, pace }) => ({ fromMs: at(fromMs), pace: pace * scale })),
  };
}

/** The scenario that runs a figure. Reading steps and challenges get only the run and the picture. */
export function figureScenario(figure: Figure) {
  const { seed, picture, actions, stillMs } = figure;
  const { trail: _ofEnding, ...settings } = figure.settings;
  return { settings, seed, ...(picture && { picture }), actions, stillMs, figure };
}

type Optional<Whole, Key extends keyof Whole> = Omit<Whole, Key> & Partial<Pick<Whole, Key>>;

/** A figure without the values that `figureScenarios` supplies. */
interface StoredFigure extends Optional<Omit<Figure, 'id' | 'question'>, 'seed' | 'stillMs' | 'readouts'> {
  readonly question: Optional<Figure['question'], 'name' | 'position'>;
  /** The flow, parts and links of a `<ds-system>`. */
  readonly system?: object;
}

/** The scenarios of an element's figures. `tools/figures/figures.mjs` leaves out each value that has its default. */
export const figureScenarios = <Stored extends { readonly [name: string]: StoredFigure }>(
  slug: string,
  stored: Stored,
) =>
  Object.fromEntries(
    Object.entries(stored).map(([name, { system, ...own }]) => {
      const question = { name: 'time', position: 0, ...own.question };
      const figure = { id: `${slug}.figure.${name}`, seed: 1, stillMs: own.endMs, readouts: [], ...own, question };
      return [name, { ...system, ...figureScenario(figure) }];
    }),
  ) as { [Name in keyof Stored]: Stored[Name]['system'] & ReturnType<typeof figureScenario> };
