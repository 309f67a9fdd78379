/**
 * A story that waits has written times and times on the clock. Each wait moves what is written for its time or later.
 * `figure/settle.ts` finds out how far.
 */
import { exactMs } from '../../models/kernel/grammar.ts';
import type { ActedBy } from '../../models/kernel/model.ts';
import type { TimedAction, Wait } from '../../models/kernel/timed.ts';
import type { FaultTimes } from '../../models/kernel/fault-story.ts';

type Actions = readonly (TimedAction & { readonly by?: ActedBy })[];

/** A scenario and the author's children wait apart, so that adding a child neither moves nor blocks the scenario. */
export interface Tracks<Each> {
  readonly builtIn: Each;
  readonly own: Each;
}

export interface Waits extends Tracks<readonly Wait[]> {
  /** As written. They tell the two tracks' actions apart after a switch or a slider has changed one. */
  readonly actions: Tracks<Actions>;
  /** Those that the built-in switch varies. */
  readonly switched: Actions;
  /** Set if the story is the author's `fault`, whose steps wait for their results. */
  readonly fault?: {
    /** The names of the settings that the author wrote. */
    readonly written: readonly string[];
    /** A follower strikes when its leader does. */
    readonly leaders?: FaultTimes | undefined;
  };
}

export interface Delay extends Wait {
  /** 0 if the event never came. */
  readonly delayMs: number;
  /** Set if it never came: the stretch that was searched, and the condition that failed at its end. */
  readonly missed?: {
    readonly fromMs: number;
    readonly untilMs: number;
    readonly condition: string;
    readonly actual?: string;
  };
}

export interface Timing extends Tracks<readonly Delay[]> {
  /** The recipe's actions before they were moved. */
  readonly written: Actions;
  readonly fault?: FaultTimes | undefined;
}

export const onClock = (writtenMs: number, delays: readonly Delay[] = []): number =>
  delays.reduce((ms, { timeMs, delayMs }) => (delayMs && timeMs <= writtenMs ? exactMs(ms + delayMs) : ms), writtenMs);

/** The inverse of `onClock`. A time during a wait becomes the last one before it. */
export const offClock = (clockMs: number, delays: readonly Delay[] = []): number =>
  delays.reduce(
    (ms, { timeMs, delayMs }) => (delayMs && timeMs <= ms ? exactMs(Math.max(0, timeMs - 0.001, ms - delayMs)) : ms),
    clockMs,
  );

export const movedNote = <
  Note extends { readonly fromMs: number; readonly untilMs: number; readonly stillMs?: number | undefined },
>(
  note: Note,
  delays?: readonly Delay[],
): Note => ({
  ...note,
  fromMs: onClock(note.fromMs, delays),
  untilMs: onClock(note.untilMs, delays),
  ...(note.stillMs !== undefined && { stillMs: onClock(note.stillMs, delays) }),
});

/** An action keeps its `when` if its event never came. */
export function movedAction<Action extends TimedAction>(action: Action, delays: readonly Delay[]): Action {
  const { when, ...plain } = action;
  const hasCome = delays.some((each) => each.timeMs === action.timeMs && each.when === when && !each.missed);
  return { ...(hasCome ? (plain as Action) : action), timeMs: onClock(action.timeMs, delays) };
}

/** Whether it comes from the scenario or a child, rather than from a step, a script or a reader. */
export const isWritten = ({ by = 'scenario' }: { readonly by?: ActedBy }): boolean => by === 'scenario';

/** The recipe with its written times again. */
export function unsettled<Recipe extends { readonly actions: Actions; readonly timing?: Timing | undefined }>(
  recipe: Recipe,
): Recipe {
  const { timing, ...rest } = recipe;
  if (!timing) return recipe;
  const others = recipe.actions.filter((action) => !isWritten(action));
  return { ...(rest as Recipe), actions: [...timing.written.filter(isWritten), ...others] };
}
