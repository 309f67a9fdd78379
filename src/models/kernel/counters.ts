/**
 * Counters tell the reader how often something happened. They are copied with the state but not hashed, so adding one
 * keeps the hashes of saved runs. In return, neither a model's rules nor its invariants may read them.
 */
import type { Model } from './model.ts';

/** A state with counters. Each model declares their names and initial values beside its state. */
export interface Counted {
  readonly counters: { [name: string]: number };
}

/** Returns the model with `state.counters` added to what it copies, and removed from what it hashes. */
export function withCounters<Config, State extends Counted>(model: Model<Config, State>): Model<Config, State> {
  return {
    ...model,
    copy: (state) => ({ ...model.copy(state), counters: { ...state.counters } }),
    hashed: (state) => ({ ...(model.hashed?.(state) ?? state), counters: undefined }),
  };
}
