/** What a search may do to a diagram. Each concept that has guarantees describes its own. */
import type { Action, Model } from '../../models/kernel/model.ts';
import type { strings } from '../../languages/en/search.ts';

type Named<Id> = Id extends `search.why.${infer Name}` ? Name : never;

/** A reason that a sound system violates a guarantee. */
export type Hazard = Named<keyof typeof strings>;

/** These are planted bugs rather than trade-offs, so a search looks for them without being asked. */
export const removedRules: readonly Hazard[] = ['no-write-back', 'no-token-check'];

export const faultKinds = [
  'crash',
  'cut',
  'freeze',
  'slow',
  'drop',
  'delay',
  'duplicate',
  'skew',
  'timeout',
  'wipe',
  'join',
  'leave',
] as const;

/** A kind of fault that a search can inject. Each is the action of the same name. */
export type FaultKind = (typeof faultKinds)[number];

/** The faults that a system is meant to survive. */
export interface Tolerance {
  readonly faults: readonly FaultKind[];
  /** How many nodes may be crashed or frozen at once. */
  readonly down: number;
  /** How many pairs of nodes may have network faults in one run. */
  readonly links: number;
  /** Whether crashed nodes restart. */
  readonly recover: boolean;
}

export interface SearchSpace<Config = object, State = unknown> {
  /** A faster model with the same events and timing. */
  readonly model?: Model<Config, State>;
  /** Defaults to any number of crashes, restarts, cuts, pauses, and slow, dropped or delayed messages. */
  tolerance?(config: Config): Partial<Tolerance>;
  /** The nodes that may fail. Defaults to all. */
  fallible?(state: State): readonly string[];
  /** The nodes that only send requests. Defaults to those that partitions do not affect. */
  clients?(state: State): readonly string[];
  /**
   * What clients and operators can do now, grouped by verb.
   *
   * @param vary - Picks arguments. It is absent in runs that use the defaults.
   */
  operations?(state: State, vary?: Variation): readonly (readonly Action[])[];
  /** False for an action that no sensible operator would take in this state. */
  readonly allows?: (state: State, action: Action) => boolean;
  /** The verbs of all operations, if some are not available at the start. */
  readonly verbs?: Iterable<string>;
  /** Each node's kind and immutable state. Changes in them steer the search towards rare behavior. */
  nodeStates?(
    state: State,
  ): Iterable<{ readonly id: string; readonly role?: string | undefined; readonly data: object }>;
  /**
   * The violated guarantees. Defaults to the concept's verdicts.
   *
   * @param endUs - Given where a run may end, to judge the time since the last event too.
   */
  violated?(state: State, endUs?: number): readonly string[];
  /** The guarantees whose check has given up. Defaults to the concept's. */
  undecided?(state: State): readonly string[];
  /** The guarantees that the model judges only after faults have ended, and how far it is with that. */
  readonly liveness?: {
    readonly guarantees: readonly string[];
    status(state: State): 'faulty' | 'settling' | 'judged';
  };
  /** States that the author wants runs to reach, and those that a run has reached. */
  readonly goals?: { readonly names: readonly string[]; reached(state: State): readonly string[] };
  /** The mistake in an author's code that stopped the run. */
  failure?(state: State): string | undefined;
}

export interface Variation {
  pick<Item>(items: readonly Item[]): Item;
  /** A positive integer that no earlier action of the run has used. */
  readonly fresh: number;
}
