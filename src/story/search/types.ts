/** The public types of `findViolation()`. */
import type { Action } from '../../models/kernel/model.ts';
import type { Snapshot } from '../run/snapshot.ts';
import type { FaultKind } from './space.ts';

/** The options of `findViolation()`. */
export interface FindViolationOptions {
  /** Defaults to the guarantees in `expect`, or else to those that the settings promise, or else to all. */
  readonly guarantee?: string | undefined;
  /** How many runs to try, up to 1,000,000. Defaults to 10,000. */
  readonly runs?: number | undefined;
  /** The kinds of fault to use. Defaults to those that the system is meant to survive. */
  readonly faults?: readonly FaultKind[] | undefined;
  /** How many nodes may be crashed or frozen at once. */
  readonly down?: number | undefined;
  /** Seeds the search, not the diagram. Defaults to 1. */
  readonly seed?: number | string | undefined;
  /** Cancels the search. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called many times a second. */
  readonly onProgress?: ((progress: SearchProgress) => void) | undefined;
}

/** The progress of a search. */
export interface SearchProgress {
  /** The runs finished so far. */
  readonly runs: number;
  /** The maximum number of runs. */
  readonly total: number;
  /** True once a violation has been found and is being shortened. */
  readonly shrinking: boolean;
}

/** The result of `findViolation()`. If nothing was found, `actions` is empty and the fields about the violation are null. */
export interface SearchResult {
  /** The runs that were tried, including the one that failed. */
  readonly runs: number;
  /** How many of the runs reached each of a protocol's `goals`, by its kebab-case name. */
  readonly reached: Readonly<Record<string, number>>;
  /** How many of the runs lasted until `eventually` was judged, or null if the search did not include it. */
  readonly settled: number | null;
  /** How many of the runs could not be judged, because a linearizability check reached its limit. */
  readonly undecided: number;
  /** The guarantee that was violated. */
  readonly guarantee: string | null;
  /** A localized explanation of the violation. */
  readonly message: string | null;
  /** Why the settings do not promise this guarantee, or null if they do. */
  readonly expected: string | null;
  /** When the violation happens, in simulated ms. */
  readonly time: number | null;
  /** The actions that cause it. Each has the fields of `ActDetail` and a `time` in simulated ms. */
  readonly actions: readonly (Action & { readonly time: number })[];
  /** The run at the moment of the violation, for `restore()`. */
  readonly snapshot: Snapshot | null;
}
