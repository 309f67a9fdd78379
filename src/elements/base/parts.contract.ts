/**
 * A diagram as a chart, sequence diagram, slider or challenge sees it. They must not import `DiagramParts`, even as a
 * type: a figure loads its strip on demand, so that would close an import cycle.
 */
import type { StagedRecipe } from '../../story/run/recipe.ts';
import type { DiagramContext } from './context.ts';
import type { ReadingSteps } from './input/reading-steps.ts';
import type { Clock } from './playback/clock.ts';
import type { Pacer } from './playback/pacer.ts';
import type { Playhead } from './playback/playhead.ts';
import type { HandlerStepping, MarkupState, SessionState } from './playback/session.contract.ts';
import type { ViewModel } from './view-model.ts';

/** The session's state, and the means to move or replace its run. */
interface SessionForCompanions<Config extends object, State> extends SessionState<Config, State> {
  readonly clock: Clock;
  readonly playhead: Pick<Playhead, 'destinationMs' | 'durationMs' | 'seeking' | 'enter'>;
  readonly pacer: Pick<Pacer, 'viewers'>;
  readonly markup: MarkupState<Config, State> & { writeForReader(name: string, value: unknown): void };
  readonly handlers: HandlerStepping<State> | undefined;
  /** The recipe for the current markup, whichever run is shown. */
  readonly recipe: StagedRecipe;
  /** Replaces the current run with a saved one. */
  restore(recipe: StagedRecipe, timeMs: number): void;
  /** Replaces a saved run with the one that the markup describes. */
  unrestore(): void;
}

/** What the reader sees and does. Each request counts as the reader's. */
interface ViewForCompanions extends Pick<
  ViewModel,
  | 'text'
  | 'scheme'
  | 'lesson'
  | 'playing'
  | 'play'
  | 'pause'
  | 'seek'
  | 'selection'
  | 'select'
  | 'deselect'
  | 'width'
  | 'unboxed'
> {
  /** Says whether the time axis of `owner` replaces the diagram's scrubber. */
  useTimeAxis(owner: Element, isUsed: boolean): void;
}

export interface PartsForCompanions<Config extends object = object, State = unknown> {
  readonly context: DiagramContext;
  readonly session: SessionForCompanions<Config, State>;
  readonly view: ViewForCompanions;
  readonly readingSteps: Pick<ReadingSteps, 'stepOf' | 'controls' | 'loadControls'>;
  readonly savedRuns: { readonly loading: boolean };
  readonly stage: { readonly printing: { start(): void } };
}
