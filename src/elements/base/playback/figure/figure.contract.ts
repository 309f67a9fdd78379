/** A diagram's figure as the playback sees it. */
import type { Span } from '../../../../story/figure/span.ts';
import type { Beat, Rehearsal } from '../../../../story/figure/rehearse.ts';
import type { Caption } from '../../../../story/markup/timed-children.ts';
import type { StagedRecipe } from '../../../../story/run/recipe.ts';

export interface FigureState {
  /** Whether captions set the pace. False for an introduction. */
  readonly isFigure: boolean;
  /** What plays of a figure or an introduction. Null for any other diagram. */
  readonly span: Span | null;
  /** Those of the diagrams that follow this one. */
  readonly followers: Set<FigureState>;
  /** Whether the author has captioned a plain story here, or in a diagram that follows this one. */
  readonly isCaptioned: boolean;
  /** The time that a leader must reach for this diagram's story to be told. */
  readonly lastMs: number;
  /** Where playback stops in a synchronized group, if it does. */
  readonly sharedEndMs: number | undefined;
  /** The pace that its captions need at a time. Infinity outside its story. */
  paceAt(ms: number): number;
  /** In a synced group whose stories wait for different times, the slowest pace that one of them needs now. */
  readonly sharedPace: number | undefined;
  readonly hasWaited: boolean;
  /** Whether its captions, pace or switch are still being worked out. */
  readonly isPreparing: boolean;
  /** Set until the run has its final times. */
  readonly settling: Promise<void> | undefined;
  /** While its results are being rehearsed, the time up to which it may play. Otherwise Infinity. */
  readonly knownMs: number;
  /** Whether `caption` applies. If the figure's code fails to load, the author's plain captions do. */
  readonly hasCaptions: boolean;
  /** Not set until the story has been rehearsed. */
  readonly rehearsal: Pick<Rehearsal, 'marksIn'> | null | undefined;
  /** Empty until the story has been rehearsed. */
  readonly beats: readonly Beat[];
  /** For each caption, the time that shows it when nothing moves. */
  readonly stops: readonly number[];
  /** Where `n` presses of Next lead in a script. Undefined if they move by events. */
  stopAfter(n: number): number | undefined;
  readonly caption: Caption | null;
  /** The texts of a figure's captions up to now. Empty once the run has left the story. */
  readonly captionsSoFar: readonly string[];
  /** Whether a caption's conditions hold now. False until they have loaded. */
  holds(when: string | undefined): boolean;
  /** Lets it play although little of it is in view, because someone has asked for that. */
  insist(): void;
  /** Gives the run its final times at once, for a caller that cannot wait for the rehearsal in the background. */
  finishRehearsal(): void;
  /** Keeps the times that a story's waits have found, so that a replay has them at once. */
  remember(written: StagedRecipe, settled: StagedRecipe): void;
}
