/** How the latest attempts on each host ended, as their callers saw it. Only the diagram reads this. */
import { periodFrom } from './state.ts';
import type { Call, Outcomes, Result, ServiceMeshState } from './state.ts';
import { splitCaller } from './topology.ts';
import { ejectionOf, isUnrouted } from './views.ts';

export const keptResults = 10;
const keptPeriods = 8;

export function noteResult({ results, outside }: ServiceMeshState, host: string, result: Result): void {
  if (result.from === 'o1' && result.ok) outside.servedBy = host;
  const latest = results.get(host)?.slice(1 - keptResults) ?? [];
  latest.push(result);
  results.set(host, latest);
}

/** Adds a call to the outcomes. Only calls to the split service have a version. */
function countOutcome(outcomes: Outcomes, { version }: Call, status: number, isSlow: boolean): void {
  if (!version) return;

  outcomes[status < 400 ? 'ok' : 'failed'] += 1;
  if (status === 504) outcomes.timedOut += 1;
  if (status < 400 && isSlow) outcomes.slow += 1;
  outcomes.byVersion.set(version, (outcomes.byVersion.get(version) ?? 0) + 1);
}

export function noteOutcome(state: ServiceMeshState, call: Call, status: number, nowUs: number): void {
  const isSlow = nowUs - call.startUs >= (state.plane.policy.faultDelay?.us ?? Infinity);
  const isTroubled = status >= 400 || call.attempt > 1;
  countOutcome(state.outcomes, call, status, isSlow);

  for (const period of state.periods) {
    if (call.startUs < period.fromUs) break;
    countOutcome(period.outcomes, call, status, isSlow);
    period.attempted += Math.sign(call.attempt);
    period.attempts += call.attempt;
    if (!isTroubled || call.from !== splitCaller(state.config)) continue;
    period.callerFailures += Number(status >= 400);
    period.callerRetries += Math.max(0, call.attempt - 1);
  }
}

export function beginPeriod({ periods }: ServiceMeshState, nowUs: number): void {
  if (periods.at(-1)!.fromUs < nowUs) periods.push(periodFrom(nowUs));
  if (periods.length > keptPeriods) periods.shift();
}

/** Each group's own last ten results, or none once its version gets no calls. */
export const ownResults = (
  state: ServiceMeshState,
  groups: readonly (readonly string[])[],
): readonly (readonly boolean[])[] =>
  groups.map((hosts) => (isUnrouted(state, state.hosts.get(hosts[0]!)!) ? [] : latestResults(state, [hosts])[0]!));

/**
 * A service's last ten results by group of hosts, oldest first. An ejected host gets no calls, so it keeps the errors in a row
 * that ejected it.
 */
export function latestResults(
  state: ServiceMeshState,
  groups: readonly (readonly string[])[],
): readonly (readonly boolean[])[] {
  const latest = new Set(
    groups
      .flat()
      .flatMap((id) => state.results.get(id) ?? [])
      .sort((a, b) => a.atUs - b.atUs)
      .slice(-keptResults),
  );
  const shownOf = (id: string): readonly Result[] => {
    const own = state.results.get(id) ?? [];
    const lastSuccess = own.map(({ ok }) => ok).lastIndexOf(true);
    const isEjected = ejectionOf(state, id) !== null;
    return own.filter((result, at) => latest.has(result) || (isEjected && at > lastSuccess));
  };
  return groups.map((hosts) =>
    hosts
      .flatMap(shownOf)
      .sort((a, b) => a.atUs - b.atUs)
      .map(({ ok }) => ok),
  );
}
