/** Readouts of a running site. Times are in ms and shares are 0–1. Null means not known yet. */
import { quantileOf, withOverdue } from '../kernel/quantile.ts';
import { eligible, hashedOctets, ipHash, maglev } from './algorithms.ts';
import { candidatesFor } from './balancing.ts';
import { longFactor } from './clients.ts';
import { durationUs } from './config.ts';
import { balancingRules } from './rules.ts';
import type { Backend, LoadBalancerState } from './state.ts';
import { capacityOf, itemFor } from './state.ts';
import { healthLabel } from './counter.ts';
import { recentLatencies, shareOf } from './stats.ts';
import { traits } from './traits.ts';
import { isInRotation, rampOf, shownBalancer, viewOf, waitingAt } from './views.ts';

export * from './views.ts';

export function expectedShares(state: LoadBalancerState, nowUs: number): Map<string, number> | null {
  if (state.config.routes.length > 0) return null;
  const all = [...state.backends.values()];
  const weights = all.map(({ number }) =>
    state.algorithm === 'round-robin'
      ? Math.min(1, itemFor(state.config.weights, number, 1))
      : itemFor(state.config.weights, number, 1),
  );
  const equal = weights.every((weight) => weight === 0);
  const ramps = traits[state.algorithm].hasSlowStart;
  const parts = all.map((backend, at) => {
    if (!isInRotation(state, backend)) return 0;
    return (
      (equal ? 1 : weights[at]!) *
      (ramps ? rampOf(viewOf(state, backend)?.upSinceUs ?? null, state.config.slowStartUs, nowUs) : 1)
    );
  });
  const sum = parts.reduce((total, part) => total + part, 0);
  return sum === 0 ? null : new Map(all.map(({ id }, at) => [id, parts[at]! / sum]));
}

/** Each client's current backend under `ip-hash` or `maglev`, or that of its long-lived connection. Otherwise empty. */
export function affinityOf(state: LoadBalancerState, nowUs: number): ReadonlyMap<string, string> {
  const balancer = shownBalancer(state);
  if (balancer?.connections) return balancer.connections;

  const homes = new Map<string, string>();
  if (balancer === undefined || traits[state.algorithm].picksBy !== 'client') return homes;
  const { candidates } = candidatesFor({ state, rules: balancingRules, world: { nowUs } }, balancer, '/');
  for (const { id, address } of state.clients.values()) {
    const home =
      state.algorithm === 'maglev' ? maglev(address, eligible(candidates)) : ipHash(hashedOctets(address), candidates);
    if (home !== null) homes.set(id, home.id);
  }
  return homes;
}

function requestsPerSecond({ stats }: LoadBalancerState, nowUs: number): number | null {
  const second = Math.floor(nowUs / 1_000_000);
  if (second === 0) return null;
  let requests = 0;
  for (const each of stats.seconds) if (each.second < second && each.second >= second - 10) requests += each.requests;
  return requests / Math.min(10, second);
}

/** How long each overdue request has waited, in µs: more than the round trip plus ten service times, or half its timeout. */
export function overdueWaits({ config, pending }: LoadBalancerState, nowUs: number): readonly number[] {
  const usualUs = 4 * (config.latencyUs + config.jitterUs) + 10 * Math.max(0, ...config.serviceTimeUs);
  const limitUs = Math.min(usualUs, durationUs(config, 'clientTimeout') / 2);
  return [...pending.values()].flatMap(({ startUs, long }) =>
    nowUs - startUs > limitUs * (long ? longFactor : 1) ? nowUs - startUs : [],
  );
}

/**
 * The waits of the requests sent since `sinceUs` that have outlasted the median response. Without them, the latency
 * just after a change would be that of the fast requests alone.
 */
function longWaits(
  state: LoadBalancerState,
  nowUs: number,
  sinceUs: number,
  finished: readonly number[],
): readonly number[] {
  const medianUs = quantileOf(finished, 0.5);
  if (medianUs === null) return [];
  const waits = [...state.pending.values()].map(({ startUs }) => nowUs - startUs);
  return waits.filter((us) => us > medianUs && nowUs - us >= sinceUs);
}

/** @param sinceUs - If given, the latencies are those of requests sent since then, and answered lately or still open. */
export function loadBalancerReadouts(state: LoadBalancerState, nowUs: number, sinceUs?: number) {
  const all = [...state.backends.values()];
  const by = <Value>(of: (backend: Backend) => Value): { readonly [backend: string]: Value } =>
    Object.fromEntries(all.map((backend) => [backend.id, of(backend)]));
  const expected = expectedShares(state, nowUs);
  const up = all.filter((backend) => backend.up);
  const overdue = overdueWaits(state, nowUs);
  const finished = recentLatencies(state.stats, nowUs, sinceUs);
  const waits = sinceUs === undefined ? overdue : longWaits(state, nowUs, sinceUs, finished);
  const latency = (quantile: number): number | null => withOverdue((us) => quantileOf(us, quantile), finished, waits);
  const ms = (us: number | null): number | null => (us === null ? null : us / 1000);
  const busy = (backend: Backend): number => backend.serving.length / capacityOf(state, backend);
  return {
    algorithm: state.algorithm,
    backends: all.length,
    /** Number of backends that are up and not draining, according to the first live balancer. */
    healthy: all.filter((backend) => isInRotation(state, backend)).length,
    /** Open requests per backend, across all balancers. */
    active: by(({ id }) =>
      [...state.balancers.values()].reduce((sum, { views }) => sum + (views.get(id)?.active ?? 0), 0),
    ),
    /** Queued requests per backend. */
    queued: by(waitingAt),
    totalQueued: all.reduce((sum, backend) => sum + waitingAt(backend), 0),
    /** Share of picks in the last 60 s, or null if there were none. */
    share: by(({ id }) => shareOf(state.stats, id, nowUs)),
    /** Expected share by weight. Null if routes are configured or no backend is in rotation. */
    expected: by(({ id }) => expected?.get(id) ?? null),
    /** Fraction of slots in use. */
    utilisation: by(busy),
    /** Mean over the backends that are up, or null if there are none. */
    meanUtilisation: up.length === 0 ? null : up.reduce((sum, backend) => sum + busy(backend), 0) / up.length,
    /** As HAProxy shows it, e.g. `UP 2/3`. */
    health: by((backend) => healthLabel(viewOf(state, backend)?.health ?? 0, state.config)),
    /** Open requests that should have been answered by now. */
    overdue: overdue.length,
    /** In ms, since the oldest open request was sent. */
    longestWait: (nowUs - (state.pending.values().next().value?.startUs ?? nowUs)) / 1000,
    /** In ms, over the last 512 successful responses plus the waiting times of overdue requests. */
    latencyP50: ms(latency(0.5)),
    latencyP99: ms(latency(0.99)),
    /** Client requests per second over the last 10 s, or since the start. */
    requestsPerSecond: requestsPerSecond(state, nowUs),
    responses: state.stats.responses,
    /** Responses with a status of 500 or above. */
    errors: state.stats.errors,
    /** Requests that hit a full queue, were reset or timed out. */
    dropped: state.stats.dropped,
    /** Answered with 503 because no backend was in rotation. */
    noBackend: state.stats.noBackend,
    ...state.counters,
  };
}
