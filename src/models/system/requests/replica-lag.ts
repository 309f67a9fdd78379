/** Replication lag: a read from a replica just after a write returns stale data. */
import type { Context } from '../context.ts';
import { isSharded } from '../fleet/shards.ts';
import type { Job } from '../state.ts';
import { keyOf } from '../caches/zipf.ts';
import { isInRotation } from './reach.ts';

/** Records a database query and counts stale reads. Keys follow the same Zipf distribution as in caches. */
export function recordQuery({ state, world }: Context, { node: at, replica, rank, writes }: Job): void {
  const { lagUs, keys, skew } = state.config.nodes[at]!;
  const { written, meter, replicas } = state.nodes[at]!;
  if (lagUs === 0 || isSharded(state.config.nodes[at]!)) return;
  for (const [key, writtenUs] of written) {
    if (world.nowUs - writtenUs < lagUs) break;
    written.delete(key);
  }
  const key = keyOf(rank, keys, skew);
  if (writes) {
    // Reinsert at the end, so that the oldest write stays first.
    written.delete(key);
    written.set(key, world.nowUs);
  } else if (replica !== replicas.findIndex(isInRotation) && written.has(key)) meter.outdated += 1;
}
