/** Metrics of a part's replicas. Shares are 0–1, and null means that there is no data. */
import { isInRotation, isServing, isStarting, replicasOf } from '../requests/reach.ts';
import { shardLoads } from '../measures/shard-load.ts';
import type { TimeWindow } from '../measures/window.ts';
import { share } from '../measures/window.ts';
import { hasProbes } from './policy.ts';
import { isSharded } from './shards.ts';
import { busyCores, coresOf } from './usage.ts';

/** CPU utilization. If usage is not tracked, assumes one core per worker and counts work when it starts. */
export function cpuOf(window: TimeWindow, at: number): number | null {
  const part = window.state.config.nodes[at]!;
  let cpuUs = window.part(at, 'cpuUs');
  let uptimeUs = window.part(at, 'uptimeUs');
  // Totals accrue lazily, so add the time since each replica's last update.
  for (const replica of replicasOf(window.state, at)) {
    const elapsedUs = replica.up && replica.usage ? window.nowUs - replica.usage.atUs : 0;
    cpuUs += (elapsedUs * busyCores(part, replica)) / coresOf(part);
    uptimeUs += elapsedUs;
  }
  const used =
    share(cpuUs, uptimeUs) ??
    share(Math.min(window.part(at, 'workUs'), window.meter(at, 'busy')), window.meter(at, 'able'));
  return used && Math.min(1, used);
}

/** The slowdown factor of recent work due to contention. */
export function slowdownOf(window: TimeWindow, at: number): number | null {
  const { contention, coherency } = window.state.config.nodes[at]!;
  const within = (each: TimeWindow): number | null => share(each.part(at, 'contendedUs'), each.part(at, 'aloneUs'));
  return contention || coherency ? (within(window) ?? within(window.long)) : 1;
}

export function fleetReadouts(window: TimeWindow, at: number) {
  const { state } = window;
  const part = state.config.nodes[at]!;
  const replicas = replicasOf(state, at);
  return {
    replicas: replicas.length,
    ready: replicas.filter(hasProbes(part) ? isInRotation : isServing).length,
    starting: replicas.filter(isStarting).length,
    restarts: state.monitor.parts[at]!.restarts,
    cpu: cpuOf(window, at),
    slowdown: slowdownOf(window, at),
    hotShard: isSharded(part) ? Math.max(0, ...shardLoads(window, at)) || null : null,
  };
}
