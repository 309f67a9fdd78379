/** The interface for navigating a run. */
import type { Action, ActedBy, ActionResult, Command, ModelEvent } from './model.ts';

export interface Branch {
  readonly id: string;
  readonly parent: string | null;
  readonly forkedAtUs: number;
  readonly endUs: number;
  /** The first command after the fork, e.g. `crash n1`. */
  readonly label: string;
}

/** Whether to drop the scenario's later commands, or else a test for those to keep. */
export type Apart = boolean | ((command: Command) => boolean);

/** A run that supports seeking in both directions. */
export interface TimelineContract<Config, State> {
  readonly nowUs: number;
  /** When the next kernel event or command is due, or Infinity. The state stays the same until then. */
  readonly nextDueUs: number;
  /** The state at `nowUs`. Do not mutate it or hold on to it across calls. */
  readonly state: State;
  readonly config: Config;
  readonly seed: number;
  /** Runs forward to `timeUs`, handling at most `budget` kernel events. Returns the emitted model events in order. */
  advance(timeUs: number, budget?: number): readonly ModelEvent[];
  /**
   * Calls `watcher` whenever time is about to move on, so that it sees every state that lasts, however briefly. It may
   * only read the state and the time. Replaces the previous watcher.
   */
  watch(watcher: (() => void) | undefined): void;
  /** Seeks to any time on the current or given branch. The result equals a run from 0. Reports no events. */
  seek(timeUs: number, branch?: string): void;
  /** Moves to the nearest saved state before that time, so that `advance` can cover the rest in chunks. */
  enter(timeUs: number, branch?: string): void;
  /**
   * Applies an action now. Acting in the past (before known commands or events) forks a branch and keeps the old one.
   *
   * @param apart - Always forks, and leaves the scenario's later commands out of the new branch.
   */
  act(action: Action, by: ActedBy, apart?: Apart): ActionResult & { readonly events: readonly ModelEvent[] };
  /**
   * The time of the nth next model event (n > 0), or just before the nth previous (n < 0). Null if not within
   * `withinUs`.
   */
  neighbour(n: number, withinUs: number): number | null;
  /** This branch's model events with from ≤ time < to. The latest 10,000 are kept. */
  events(fromUs: number, toUs: number): readonly ModelEvent[];
  /** The latest retained event of a type on this branch, up to now, or null if there is none. */
  last(type: string): ModelEvent | null;
  readonly branch: string;
  readonly branches: readonly Branch[];
  /** All commands on the current branch, including future ones. */
  readonly commands: readonly Command[];
  /** The number of kernel events handled up to `nowUs`. */
  readonly handled: number;
  /** Furthest time already simulated on the current branch. */
  readonly endUs: number;
  /** Hashes the state, queue, streams and time to 16 hex digits, the same in every engine. */
  hash(): string;
}
