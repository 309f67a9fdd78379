/** Readouts of a running mesh. Times are in ms and shares are 0–1. Null means not known yet. */
import { quantileOf, withOverdue } from '../kernel/quantile.ts';
import type { Policy } from './config.ts';
import type { ServiceMeshState } from './state.ts';
import { recentTotals, recentLatencies } from './stats.ts';
import { certificateOf, ejectionOf } from './views.ts';

export * from './retrying.ts';
export * from './views.ts';

export const overdueAfterUs = ({ plane }: ServiceMeshState): number => Math.min(plane.policy.timeoutUs, 5_000_000);

/** How long each overdue request has waited, in µs: more than the mesh's timeout, or 5 s. A frozen proxy enforces no timeout. */
export function overdueWaits(state: ServiceMeshState, nowUs: number, except?: ReadonlySet<string>): readonly number[] {
  const limitUs = overdueAfterUs(state);
  return [...state.requests.values()]
    .filter(({ id, startUs }) => nowUs - startUs > limitUs && !except?.has(id))
    .map(({ startUs }) => nowUs - startUs);
}

/** How the mesh's own requests ended. To serve an impostor is no success, and to refuse one is no failure. */
export function insideTotals({ stats, outside }: ServiceMeshState, nowUs: number, seconds?: number) {
  const all = recentTotals(stats, nowUs, seconds);
  const foreign = recentTotals(outside, nowUs, seconds);
  return { ok: all.ok - foreign.ok, failed: all.failed - foreign.failed };
}

/** The element freezes its readouts, so their type is read-only. */
const byName: <Value>(entries: [string, Value][]) => { readonly [name: string]: Value } = Object.fromEntries;

/** The version that is being tried out: the one that a header leads to, or else the last. */
export const canaryOf = ({ match, split }: Policy): string => (match ?? split.at(-1)!).version;

/** What became of all calls to the split service, as their caller saw it. */
function callReadouts({ outcomes: { ok, failed, slow, byVersion }, plane }: ServiceMeshState) {
  const calls = ok + failed;
  const shareOf = (count = 0): number | null => (calls === 0 ? null : count / calls);
  return {
    calls,
    failedCallShare: shareOf(failed),
    slowCallShare: shareOf(slow),
    canaryShare: shareOf(byVersion.get(canaryOf(plane.policy))),
  };
}

export function serviceMeshReadouts(state: ServiceMeshState, nowUs: number) {
  const { stats, plane, proxies } = state;
  const late = recentTotals(stats, nowUs);
  const unsent = recentTotals(state.unsent, nowUs);
  const calls = late.calls + unsent.calls;
  const overdue = overdueWaits(state, nowUs);
  const finished = recentLatencies(stats, nowUs);
  const latency = (quantile: number): number | null => withOverdue((us) => quantileOf(us, quantile), finished, overdue);
  const ms = (us: number | null): number | null => (us === null ? null : us / 1000);
  const ended = late.ok + late.failed + overdue.length;
  const inside = insideTotals(state, nowUs);
  const endedInside = inside.ok + inside.failed + overdueWaits(state, nowUs, state.outside.open).length;
  const { split } = plane.policy;
  const whole = split.reduce((sum, { weight }) => sum + weight, 0) || 1;
  const routed = [...stats.routed.values()].reduce((sum, each) => sum + each, 0);
  const ejectedHosts: readonly string[] = [...state.hosts.keys()].filter((id) => ejectionOf(state, id) !== null);
  return {
    mode: state.config.mode,
    /**
     * Fraction with a status below 500, among requests that ended in the last 60 s or are overdue. Null if there are
     * none.
     */
    successShare: ended === 0 ? null : late.ok / ended,
    /** The same, without the requests of the caller that has no certificate. */
    insideSuccessShare: endedInside === 0 ? null : inside.ok / endedInside,
    /** Open requests that should have been answered by now. */
    overdue: overdue.length,
    /** In ms, over the last 512 successful responses plus the waiting times of overdue requests. */
    latencyP50: ms(latency(0.5)),
    latencyP99: ms(latency(0.99)),
    /** Mean attempts per service-to-service call, over the last 60 s. */
    attemptsPerRequest: calls === 0 ? null : (late.attempts + unsent.attempts) / calls,
    hosts: state.hosts.size,
    /** Hosts that at least one proxy has ejected. */
    ejectedHosts,
    ejectedCount: ejectedHosts.length,
    /** Number of open classic circuits, across all proxies. */
    openCircuits: [...proxies.values()].reduce(
      (sum, { clusters }) => sum + [...clusters.values()].filter(({ circuit }) => circuit.state === 'open').length,
      0,
    ),
    /** Age of each workload's certificate in ms, or null if it has none. */
    certificateAge: byName(
      [...state.identities.keys()].map((id) => [id, ms(certificateOf(state, id, nowUs)?.ageUs ?? null)]),
    ),
    /** Each version's share of the calls routed by weight since the weights last changed, or null if there were none. */
    measuredSplit: byName(
      split.map(({ version }) => [version, routed === 0 ? null : (stats.routed.get(version) ?? 0) / routed]),
    ),
    configuredSplit: byName(split.map(({ version, weight }) => [version, weight / whole])),
    /** The latest config version. */
    configVersion: plane.version,
    /** Each proxy's config version, or null if it has none yet. */
    proxyVersions: byName([...proxies.values()].map(({ id, version }) => [id, version])),
    requests: stats.issued,
    failed: stats.failed,
    retries: stats.retries,
    retriesDenied: stats.retriesDenied,
    /** Calls rejected because of a limit, an open circuit or a lack of hosts in service. */
    overflows: stats.overflows,
    handshakes: stats.handshakes,
    handshakesFailed: stats.handshakesFailed,
    ...state.counters,
    ...callReadouts(state),
  };
}
