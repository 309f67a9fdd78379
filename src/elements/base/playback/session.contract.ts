/** The session as its parts see it. A separate file, so that they need not import the class that owns them. */
import type { Scenario } from '../../../models/kernel/scenario.ts';
import type { SettingValue } from '../../../models/kernel/settings.ts';
import type { Concept, Moment, Readouts, Sentence } from '../../../story/concept.ts';
import type { ReadingPlan, StepRequest } from '../../../story/markup/reading-plan.ts';
import type { Outline } from '../../../story/markup/outline.ts';
import type { Markup } from '../../../story/markup/script.ts';
import type { Caption } from '../../../story/markup/timed-children.ts';
import type { ShownHandler } from '../../../story/notation.ts';
import type { Naming } from '../../../story/picture/camera-focus.ts';
import type { Recipe, StagedRecipe } from '../../../story/run/recipe.ts';
import type { Run } from '../../../story/run/run.ts';
import type { Telling } from '../../../story/run/telling.ts';
import type { Request, Retelling } from '../../../story/settings/retelling.ts';
import type { Story } from '../../../story/story.ts';
import type { Descriptions } from '../descriptions/descriptions.ts';
import type { FigureState } from './figure/figure.contract.ts';
import type { Outcome } from './outcome.ts';
import type { ReaderChanges } from './reader-changes.ts';
import type { Selection } from './selection.ts';
import type { Scripted } from '../../../story/scripted.ts';
import type { ViewControls } from './view-commands.ts';
import type { StringId } from '../../../languages/words.ts';

/** Takes over Previous and Next, in a diagram whose handlers can be shown one by one. */
export interface HandlerStepping<State> {
  readonly shown: ShownHandler<State> | undefined;
  /** Returns the current time, because the step is not synchronous. */
  step(n: number): number;
}

export interface MarkupState<Config extends object = object, State = unknown> {
  /** What the page has written, whatever readers have changed since. The same object until the page changes it. */
  readonly authored: Outline<Config, State>;
  /** With the reader's settings. */
  readonly shown: Outline<Config, State>;
  /** Set while a saved run replaces the markup's. `authors` is the one that the page has opened, if any. */
  readonly saved: { readonly authors: StagedRecipe | undefined; readonly isOtherStory: boolean } | undefined;
  /** Set while the story plays with values that a reader has chosen. */
  readonly retelling: Retelling | undefined;
  /** Chooses the story for the reader's values. The caller restarts the run. */
  retell(request: Request): void;
  /** Changes a setting for the reader. */
  writeForReader(name: string, value: unknown): void;
}

/** Holds a diagram on its key moment. */
export interface RestState {
  /** Whether the diagram opens on its key moment, and does not play by itself. */
  readonly isWanted: boolean;
  /** Whether it has been put there, or its leader has, and nothing has moved it since. */
  readonly isOn: boolean;
  /** Set while a hidden run looks for that moment. */
  readonly search: Promise<void> | undefined;
  /** Whether the way there takes so long that the reader is shown the run in the meantime. */
  readonly isSlow: boolean;
  /** With `time="end"`, where playback stops. Otherwise Infinity. */
  readonly endingMs: number;
  begin(): void;
  /** Call when the key moment may have changed. */
  update(): void;
  leave(): void;
}

export interface SessionState<Config extends object, State> extends Markup, ViewControls {
  readonly concept: Concept<Config, State>;
  readonly descriptions: Descriptions<Config, State>;
  readonly selection: Selection;
  readonly outcome: Outcome;
  readonly figure: FigureState;
  readonly rest: RestState;
  readonly narration: {
    readonly narrated: boolean;
    readonly status: Sentence | undefined;
    readonly caption: Caption | null;
  };
  readonly stepDriver: { readonly awaitsStep: boolean };
  /** The diagram that this one follows. */
  readonly leader: {
    readonly seed: string;
    readonly restored: boolean;
    readonly scenario: Pick<Scenario, 'fault'> | undefined;
    readonly figure: FigureState;
    readonly rest: RestState;
    readonly playhead: { readonly destinationMs: number };
    readonly markup: { readonly authored: Pick<Outline, 'recipe' | 'plan' | 'settings'> };
    readonly concept: { readonly slug: string };
  } | null;
  readonly markup: MarkupState<Config, State>;
  readonly reader: ReaderChanges;
  /** Built on first use. */
  readonly run: Run<Config, State>;
  /** Of the current run. */
  readonly story: Story<Config, State>;
  /** Whether the run has been built yet. */
  readonly hasRun: boolean;
  /** The run is a saved one, not the one that the markup describes. */
  readonly restored: boolean;
  /** The saved run that is the diagram's story. It outlasts a reader's search or choice, but not a change of markup. */
  savedStory: { readonly recipe: StagedRecipe; readonly isAuthors: boolean } | undefined;
  /** Set while a saved run is loading that is about to replace this one. */
  readonly incoming: Promise<unknown> | undefined;
  /** A reader has changed the story with a slider, a switch or a choice in the menu. */
  readonly varied: boolean;
  /** Set if the run is one that a search found. */
  readonly violation: Recipe['violation'];
  /** The model violated an invariant and has stopped. */
  readonly halted: boolean;
  /** A reader acted on this branch. */
  readonly touched: boolean;
  /** A reader has made a fault or a request on this branch, or left the story, and not only changed settings. */
  readonly hasExperiment: boolean;
  /** It shares its clock with another diagram. */
  readonly isSynced: boolean;
  /** How its story is told, with the steps, captions and followers that the page has now. */
  readonly telling: Telling;
  /** Which timed actions and captions have ended on this branch, by the rule in `story/run/telling.ts`. */
  readonly yielded: 'nothing' | 'built-in' | 'all';
  readonly state: State;
  readonly nowMs: number;
  /** Current simulated ms per second of playback at speed 1. */
  readonly pace: number;
  readonly moment: Moment<State>;
  readonly readouts: Readouts;
  readonly scenario: Scenario<StringId> | undefined;
  /** The end of the author's story; Infinity if it has none. */
  readonly storyMs: number;
  readonly plan: ReadingPlan;
  /** The current reading step, even if the reader has since changed the run. Null without steps. */
  readonly step: StepRequest | null;
  readonly naming: Naming;
  /** The value that a setting has at this moment, whether an attribute or an action set it. */
  inForce(name: string): SettingValue;
  /** Replaces the run, if it has been built, with the one that the markup describes now, at time 0. */
  restart(): void;
  /** Like `restart`, for a reader's choice. It returns to the saved story if that has what they have chosen. */
  restartFor(hasChoice: (saved: StagedRecipe) => boolean): void;
  /** Like `restart`, but keeps a saved run, unless a reader's search found it. */
  rewind(): void;
  /** Keeps errors of a model or concept from reaching the page: it halts the run and reports how to reproduce the error. */
  guard<Result>(work: () => Result): Result | undefined;
}

/** `SessionState` for parts that work with any model, such as the clock. */
export type AnySessionState = Omit<
  SessionState<object, unknown>,
  'concept' | 'descriptions' | 'markup' | 'run' | 'story' | 'state' | 'moment'
> & {
  readonly run: Omit<Run<object, unknown>, 'timeline' | 'nameTargets'>;
  readonly concept: { readonly scripted?: Pick<Scripted<never>, 'stepTo'> };
};
