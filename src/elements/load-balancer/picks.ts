/** Where the recent requests went. The model keeps only their numbers, so their clients and paths come from its events. */
import type { LoadBalancerState } from '../../models/load-balancer/state.ts';
import type { BalancingMoment } from './load-balancer.types.ts';
import { latestChange } from '../../story/reader-actions.ts';

export interface Picked {
  readonly client: string;
  readonly path: string;
  readonly backend: string;
  readonly sentUs: number;
}

/** Every frame looks at this many requests. */
const remembered = 200;

/** Oldest first. A request that was retried counts where it went last. */
export function picksOf({ last }: BalancingMoment, untilUs = Infinity): Picked[] {
  const backends = new Map<unknown, string>();
  last?.('lb.pick', ({ timeUs, peer, data: { id } }) => {
    if (timeUs < untilUs && !backends.has(id)) backends.set(id, peer!);
    return backends.size === remembered;
  });

  const picks: Picked[] = [];
  last?.('lb.request', ({ node, timeUs, data: { id, path } }) => {
    const backend = backends.get(id);
    if (backend) picks.push({ client: node!, path: String(path), backend, sentUs: timeUs });
    return picks.length === backends.size;
  });
  return picks.reverse();
}

/** The backend that got each client's latest request. */
export const homesOf = (moment: BalancingMoment, untilUs?: number): Map<string, string> =>
  new Map(picksOf(moment, untilUs).map(({ client, backend }) => [client, backend]));

/** The clients whose backend has changed since the latest crash, or since the reader changed the pool, each with its former one. */
export function movedClients(moment: BalancingMoment): Map<string, string> {
  const resized = latestChange(moment, ({ action }) => /^(?:add|remove|drain)$/.test(action));
  const changeUs = Math.max(moment.last?.('fault.crash')?.timeUs ?? -1, resized?.timeUs ?? -1);
  if (changeUs < 0) return new Map();

  const now = homesOf(moment);
  const before = homesOf(moment, changeUs);
  return new Map([...before].filter(([client, home]) => (now.get(client) ?? home) !== home));
}

export const openAt = ({ balancers }: LoadBalancerState, id: string): number =>
  [...balancers.values()].reduce((sum, { views }) => sum + (views.get(id)?.active ?? 0), 0);
