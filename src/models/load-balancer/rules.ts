/**
 * The balancing rules, one function each, so that tests can inject a bug by replacing one and verify that an invariant
 * catches it.
 */
import type { Candidate, Turns } from './algorithms.ts';
import { hashedOctets, leastConnections, smoothWeighted } from './algorithms.ts';
import { afterProbe, isHealthy } from './counter.ts';
import type { Backend, LoadBalancerConfig, Route, View } from './state.ts';
import { routeFor } from './views.ts';

export interface Rules {
  /** Whether the balancer may send new requests to this backend. */
  readonly isUsable: (view: View, backend: Backend, config: LoadBalancerConfig) => boolean;
  readonly smoothWeighted: (
    turns: Turns,
    candidates: readonly Candidate[],
    weightOf: (candidate: Candidate) => number,
  ) => Candidate | null;
  readonly leastConnections: (turns: Turns, candidates: readonly Candidate[]) => Candidate | null;
  /** The part of a client's address that `ip-hash` uses. */
  readonly hashedOctets: (address: string) => readonly number[];
  /** A path's route, or null if any backend can serve it. */
  readonly routeFor: (config: LoadBalancerConfig, path: string) => Route | null;
  /** HAProxy's health counter after a probe. */
  readonly afterProbe: (health: number, ok: boolean, config: LoadBalancerConfig) => number;
  /** A backend's open request count after one request ends. */
  readonly afterEnd: (active: number) => number;
  /** Whether a slot is free. */
  readonly hasSlot: (serving: number, capacity: number) => boolean;
  /** Whether the queue has room. */
  readonly hasRoom: (waiting: number, limit: number) => boolean;
  /** Whether the client is still waiting for this request. */
  readonly isPending: (pending: ReadonlyMap<string, unknown>, id: string) => boolean;
}

export const balancingRules: Rules = {
  isUsable: (view, backend, config) => isHealthy(view.health, config) && backend.draining === null,
  smoothWeighted,
  leastConnections,
  hashedOctets,
  routeFor,
  afterProbe,
  afterEnd: (active) => active - 1,
  hasSlot: (serving, capacity) => serving < capacity,
  hasRoom: (waiting, limit) => waiting < limit,
  isPending: (pending, id) => pending.has(id),
};
