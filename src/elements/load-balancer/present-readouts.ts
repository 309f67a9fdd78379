/** The balancer's numbers as a reader sees them. The usual minute of history would hide what they have changed. */
import { isInRotation, loadBalancerReadouts } from '../../models/load-balancer/readouts.ts';
import type { Backend } from '../../models/load-balancer/state.ts';
import { recentLatencies, shareOf } from '../../models/load-balancer/stats.ts';
import { sampledShare } from '../../story/story-facts.ts';
import type { BalancingMoment } from './load-balancer.types.ts';
import { picksOf } from './picks.ts';
import type { Picked } from './picks.ts';

/** When the probes last took a backend out of rotation, or brought one back. */
const judgedUsOf = ({ last }: BalancingMoment): number =>
  Math.max(...['lb.up', 'lb.down'].map((type) => last?.(type)?.timeUs ?? 0));

/** Where the latest requests went since the change, and since the probes noticed it. Oldest first. */
export function presentPicks(moment: BalancingMoment): readonly Picked[] {
  const fromUs = moment.changedUs === undefined ? 0 : Math.max(moment.changedUs, judgedUsOf(moment));
  return picksOf(moment).filter(({ sentUs }) => sentUs >= fromUs);
}

/**
 * Each backend's share of the requests, or null while there are too few. After a change, a backend that is out of
 * rotation has none either, because the requests that it got before its removal would seem to go on.
 */
export function presentShares(moment: BalancingMoment): { readonly [backend: string]: number | null } {
  const { state, nowUs, changedUs } = moment;
  const picks = changedUs === undefined ? undefined : presentPicks(moment);

  function shareAt(each: Backend): number | null {
    if (!picks) return shareOf(state.stats, each.id, nowUs);

    const count = picks.filter(({ backend }) => backend === each.id).length;
    return count > 0 && !isInRotation(state, each) ? null : sampledShare(count, picks.length);
  }
  return Object.fromEntries([...state.backends].map(([id, backend]) => [id, shareAt(backend)]));
}

export const endings = ['lb.response', 'lb.drop', 'lb.queue-full', 'lb.no-backend'];

const numberOf = (id: unknown): number => Number(String(id).slice(1));

/**
 * The share of failures among the requests that have ended since the change. They count by their end, because a
 * rejection comes at once, and would otherwise outweigh the successes that are still in a queue. The probes' verdict
 * comes seconds after a fault or a repair, so the requests that were sent before the latest one say nothing about now.
 */
export function errorShare(moment: BalancingMoment): number | null {
  const { last, changedUs = 0 } = moment;
  const judgedUs = judgedUsOf(moment);
  const earlier = judgedUs > 0 && last!('lb.request', ({ timeUs }) => timeUs < judgedUs);
  const lastEarlier = earlier ? numberOf(earlier.data['id']) : 0;
  const ended = new Set<unknown>();
  const failed = new Set<unknown>();
  for (const type of endings)
    last?.(type, ({ timeUs, data: { id, status = 500 } }) => {
      if (timeUs < changedUs) return true;
      if (numberOf(id) <= lastEarlier) return false;
      ended.add(id);
      if (Number(status) >= 500) failed.add(id);
      return false;
    });
  return sampledShare(failed.size, ended.size);
}

/** A rate covers at most ten seconds, as usual, and needs half a second to mean anything. */
const rateSpanUs = { least: 500_000, most: 10_000_000 };

function rateSince({ last, nowUs }: BalancingMoment, changedUs: number): number | null {
  const spanUs = Math.min(nowUs - changedUs, rateSpanUs.most);
  if (spanUs < rateSpanUs.least) return null;

  let count = 0;
  last?.('lb.request', ({ timeUs }) => {
    const isEarlier = timeUs <= nowUs - spanUs;
    if (!isEarlier) count += 1;
    return isEarlier;
  });
  return (count * 1e6) / spanUs;
}

export function presentReadouts(moment: BalancingMoment): ReturnType<typeof loadBalancerReadouts> {
  const { state, nowUs, changedUs } = moment;
  const read = loadBalancerReadouts(state, nowUs, changedUs);
  // The waits of requests that hang are not a latency while none succeeds.
  if (changedUs === undefined)
    return recentLatencies(state.stats, nowUs).length > 0 ? read : { ...read, latencyP50: null, latencyP99: null };
  return { ...read, share: presentShares(moment), requestsPerSecond: rateSince(moment, changedUs) };
}
