/** A run that follows a script instead of a simulation. It counts steps rather than time, and always ends. */
import type { Action } from '../models/kernel/model.ts';
import type { TimedAction } from '../models/kernel/scenario.ts';
import type { detourOf, stretchTo } from '../models/script/steps.ts';
import type { Pace } from '../models/kernel/timed.ts';
import type { SwitchOffer } from './parameter.ts';
import type { Drawing } from './plot/shapes.ts';
import type { Phrase, Translate } from './text/strings.ts';

/** A diagram's settings. */
export type GivenValues = { readonly [name: string]: unknown };

export interface ScriptSheet extends Drawing {
  /** The time of the step that is drawn at this height, if it plays on the current branch. */
  timeAt(y: number): number | undefined;
}

/** A script as a sequence diagram, laid out for one width. */
export interface SheetLayout<At> {
  /** The height of all its rows, and that of a strip, which shows the rows around the current step. */
  readonly height: number;
  readonly stripHeight: number;
  /** The names of the lifelines, as they stand at the top. */
  readonly header: Drawing;
  /** Returns the same object until the drawing changes. */
  draw(moment: At, height: number, hidesFuture: boolean, hidesOtherBranches?: boolean): ScriptSheet;
  /** Every row in full colour, and none as the current one. */
  drawWhole(): Drawing;
}

export interface LayOutSheet<At> {
  sheet(moment: At, width: number): SheetLayout<At>;
}

/** One of the model's functions, with the diagram's settings in place of the script's text. */
type OnSettings<Function> = Function extends (source: string, ...rest: infer Rest) => infer Result
  ? (settings: GivenValues, ...rest: Rest) => Result
  : never;

/** A caption, for as long as it shows. */
export interface ToldStretch {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly text: string;
}

/** A figure's captions in order. Each shows until the next begins, and a gap has no text. */
export type Told = readonly Pick<ToldStretch, 'fromMs' | 'text'>[];

export interface Scripted<At> {
  /** The model's configuration with the script's comments, which the hash of an earlier saved run covers. */
  configureWithComments(settings: GivenValues): object;
  readonly stretchTo: OnSettings<typeof stretchTo>;
  readonly detourOf: OnSettings<typeof detourOf>;
  /** Whether an action works at some step, on some branch. */
  accepts(settings: GivenValues, action: Action): boolean;
  /** When the last step ends, on the branches that these actions pick. */
  endMs(settings: GivenValues, actions: readonly TimedAction[]): number;
  /** Whether its participants hold values, so that its ending says the most. */
  hasState(settings: GivenValues): boolean;
  /** Where `step(n)` leads, if that is not just the nth event. */
  stepTo(
    settings: GivenValues,
    actions: readonly TimedAction[],
    nowMs: number,
    n: number,
    captions?: Told,
  ): number | undefined;
  /** Where `n` presses of Next lead. A stop may span several of the moments that `step()` lands on. */
  readonly stopAfter: Scripted<At>['stepTo'];
  /** For each stop, the time that shows it when nothing moves. Without `auto-pace`, every step is a stop. */
  restsOf(settings: GivenValues, actions: readonly TimedAction[], captions?: Told): readonly number[];
  /** As a figure: the paces that give each step and each caption its reading time, and the switch if it has one. */
  pacesOf(settings: GivenValues, actions: readonly TimedAction[], captions: readonly ToldStretch[]): readonly Pace[];
  switchOf(settings: GivenValues, text: Translate): SwitchOffer | null;
  /** What the statements call a participant, if markup can too. */
  keyOf(settings: GivenValues, id: string): string | undefined;
  /** Whether nothing of the script could be read. */
  isEmpty(settings: GivenValues): boolean;
  /** What has no effect here, such as Mermaid's styling. Authors are told, and readers are not. Null for nothing. */
  ignored(settings: GivenValues): Promise<readonly Phrase[]> | null;
  /** What readers see in place of a time. On a scale of steps, the number is enough. */
  position(ms: number, text: Translate, isOnScale: boolean): string;
  /** Loads the code that lays out the sequence diagram, which a page without one does not need. */
  readonly loadSheet: () => Promise<LayOutSheet<At>>;
  /** Whether the picture shows the order of the messages, so that the sequence can be folded away. */
  showsOrder(settings: GivenValues): boolean;
  summary(moment: At): string;
}
