/** How the requests to a sharded part are spread over its replicas right now. */
import { ownsData, shardShares } from '../fleet/shards.ts';
import { cutShare, isInRotation, replicasOf } from '../requests/reach.ts';
import { callableFilter, next } from '../requests/replicas.ts';
import type { Replica } from '../state.ts';
import { demandOf } from './demand.ts';
import type { TimeWindow } from './window.ts';
import { sumOf } from './window.ts';

interface Caller {
  readonly rate: number;
  readonly isOpen: (replica: Replica) => boolean;
}

/** The callers of a part. They all use the same replicas, unless a cut separates some of them. */
function callersOf(window: TimeWindow, at: number): readonly Caller[] {
  const { state } = window;
  const incoming = state.config.links.flatMap(({ to, closesCycle }, link) => (to === at && !closesCycle ? link : []));
  const callers = incoming.flatMap((link) => {
    const { from } = state.config.links[link]!;
    const rate = incoming.length === 1 ? 1 : demandOf(window).links[link]!;
    const running = cutShare(state, link) > 0 ? replicasOf(state, from).filter(({ up }) => up) : [];
    const sources = running.length > 0 ? running.map((replica) => replica.at) : [0];
    return sources.map((by) => ({ rate: rate / sources.length, isOpen: callableFilter(state, link, by) }));
  });
  return callers.some(({ rate }) => rate > 0) ? callers : [{ rate: 1, isOpen: isInRotation }];
}

/** Each shard's expected fraction of the requests, including those for keys that it has taken over from others. */
export function shardLoads(window: TimeWindow, at: number): readonly number[] {
  const part = window.state.config.nodes[at]!;
  const owned = shardShares(part);
  if (ownsData(part)) return owned;
  const replicas = replicasOf(window.state, at);
  const callers = callersOf(window, at);
  const total = sumOf(callers, ({ rate }) => rate);
  const loads = owned.map(() => 0);
  for (const { rate, isOpen } of callers)
    for (const [shard, share] of owned.entries()) {
      const taker = next(replicas, shard - 1, isOpen);
      if (taker >= 0) loads[taker]! += (share * rate) / total;
    }
  return loads;
}
