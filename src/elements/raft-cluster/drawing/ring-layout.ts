/** Any number of servers in a ring, with their logs outside it. */
import { FORESHORTENING } from '../../../scene/chart-view.ts';
import { pitchOf } from '../../../scene/kits/log-rail.ts';
import { layoutOf } from '../../../scene/kits/server-ring.ts';
import type { Layout, Needs } from '../../../scene/kits/server-ring.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { middleOf, needsOf, placeOf } from './layout.ts';
import type { ClusterLayout, Guest } from './layout.ts';

/** The px for each world unit from which a number fits on a record of size 1. */
const legibleScale = 33;

/** On a small stage that is not a phone's, a ring shows fewer and larger records, so that their numbers fit. */
function legibleRecords({ room, tall }: RaftMoment, { plate, length, width, slots }: Layout) {
  if (!room || tall) return { size: 1, slots };
  const scale = Math.min(
    room.width / (plate.width + 1),
    room.height / (FORESHORTENING * plate.depth + (plate.headroom ?? 0) + 1),
  );
  // In steps, so that records do not change with every px of a resize.
  const size = Math.min(2, Math.ceil((4 * legibleScale) / scale) / 4);
  return size > 1 ? { size, slots: Math.max(2, Math.floor(length / pitchOf({ width, size }))) } : { size: 1, slots };
}

type Design = Guest & Pick<Needs, 'sky' | 'slots'> & Partial<Pick<ClusterLayout, 'records'>>;

export function ringLayout(moment: RaftMoment, { records = 'indexes', ...more }: Design = {}): ClusterLayout {
  const { ids, ...needs } = needsOf(moment, records);
  const ring = layoutOf(ids, { tall: moment.tall, ...needs, ...more });
  return {
    ...ring,
    ...legibleRecords(moment, ring),
    form: 'ring',
    records,
    listAt: { x: ids.reduce((sum, id) => sum + placeOf(ring, id).x, 0) / ids.length, y: 0.5, z: 0 },
    wayOf: (from, to) => ({ from: middleOf(ring, from), to: middleOf(ring, to) }),
  };
}
