/** Checks `expect` against requests in progress and single replicas. `expectations.ts` covers finished requests and whole parts. */
import { lengthOf } from '../requests/fifo.ts';
import { clientReadouts } from '../measures/headline.ts';
import { overdueAges, sampleWindow, timeTaken } from '../measures/overdue.ts';
import { hotReplica } from '../measures/rates.ts';
import type { SystemState } from '../state.ts';
import type { Breach, Verdict } from './verdicts.ts';
import { TimeWindow } from '../measures/window.ts';

/** The first violation of each claim, in chronological order. */
export const violationsOf = ({ breaches, monitor }: SystemState): readonly Breach[] =>
  [
    ...monitor.breaches,
    ...[...breaches.values()].filter((late) => !monitor.breaches.some(({ verdict }) => verdict === late.verdict)),
  ].sort((a, b) => a.atUs - b.atUs);

/** The claims that look violated now. They are judged at each whole second, so a run that ends here leaves them open. */
export function unjudged(state: SystemState, nowUs: number): readonly Verdict[] {
  if (nowUs % 1_000_000 === 0) return [];
  const monitor = { ...state.monitor };
  findViolations({ ...state, monitor }, nowUs);
  const claims = monitor.breaches.slice(state.monitor.breaches.length).map(({ verdict }) => verdict);
  const isBehind = state.nodes.some(({ able, waiting }) => able > 0 && waiting >= able);
  return isBehind ? [...claims, 'no-overload'] : claims;
}

export function findViolations(state: SystemState, nowUs: number): void {
  const { monitor, breaches, config } = state;
  const recent = new TimeWindow(state, nowUs);
  const holds = (claim: Verdict): boolean =>
    !breaches.has(claim) && !monitor.breaches.some(({ verdict }) => verdict === claim);
  config.nodes.forEach(({ id, kind }, at) => {
    const report = (found: Omit<Breach, 'atUs' | 'node'>): void => {
      if (holds(found.verdict)) monitor.breaches = [...monitor.breaches, { ...found, atUs: nowUs, node: id }];
    };
    const hot = hotReplica(state, at, nowUs, 1_000_000);
    if (hot) report({ verdict: 'no-overload', count: lengthOf(hot.waiting) });
    if (kind !== 'clients' || !(holds('available') || holds('p99<500ms'))) return;
    const { success, overdue } = clientReadouts(recent, [at]);
    // The readout has no value while nothing succeeds, but requests that hang still violate the claim.
    const p99 = timeTaken(sampleWindow(recent, [at], overdue), [at], overdueAges(recent, at), 0.99);
    if (success === 0 && overdue > 0) report({ verdict: 'available', count: overdue, isStalled: true });
    if (p99 !== null && p99 >= 500) report({ verdict: 'p99<500ms', count: Math.round(p99) });
  });
}
