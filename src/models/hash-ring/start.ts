/** Creates a ring's initial state. */
import type { TypedWorld } from '../kernel/dispatch.ts';
import type { Schemes } from './algorithms/index.ts';
import type { Timers } from './lookups.ts';
import { initialCounters, place } from './state.ts';
import type { HashRingState, Server } from './state.ts';
import type { HashRingConfig } from './config.ts';

export function newServer(number: number, config: HashRingConfig, name: string | null, weight?: number): Server {
  return { number, name, weight: weight ?? config.weights[number - 1] ?? 1, up: true, pinned: null };
}

/** Returns the state at time 0, and schedules the first lookup. */
export function startRing(config: HashRingConfig, world: TypedWorld<Timers>, schemes: Schemes): HashRingState {
  const servers = Array.from({ length: config.servers }, (_, at) => newServer(at + 1, config, null));
  const seed = { config, servers, addedKeys: [], pinnedKeys: new Map<string, number>() };
  if (config.lookupRate !== 0) world.schedule(400_000, 'lookup', null);
  return {
    ...seed,
    nextServer: config.servers + 1,
    placement: place(seed, schemes),
    walks: [],
    nextWalk: 1,
    handOvers: [],
    comparedHandOvers: [],
    lastChange: null,
    lastMove: null,
    lastCompared: null,
    lastLookup: null,
    lookups: 0,
    counters: { ...initialCounters },
  };
}
