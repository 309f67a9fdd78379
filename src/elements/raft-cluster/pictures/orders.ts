import { termAt } from '../../../models/raft-cluster/log.ts';
import { drawGround } from '../../../scene/kits/server-ring.ts';
import { drawCommands } from '../drawing/commands.ts';
import { placeOf } from '../drawing/layout.ts';
import type { ClusterLayout } from '../drawing/layout.ts';
import { drawSpokes } from '../drawing/links.ts';
import { fitsPillars, pillarLayout, roomForSpokes } from '../drawing/pillar-layout.ts';
import { ringLayout } from '../drawing/ring-layout.ts';
import { drawServers, termInWords } from '../drawing/servers.ts';
import type { RaftMoment, RaftPicture } from '../raft-cluster.types.ts';
import { railOf } from './writes.ts';

/** A rail has room for two short commands that are large enough for a phone, so names move below the rails. */
function wordyRing(moment: RaftMoment): ClusterLayout {
  const ring = ringLayout(moment, { slots: 5 });
  const [first] = ring.places.keys();
  const nameOf: ClusterLayout['nameOf'] = (id, isPassed) => {
    const at = placeOf(ring, id);
    const log = ring.logs.get(id)!;
    // The links of the server at the back pass below its log.
    if (ring.cracks.length > 0 || id === first) return ring.nameOf(id, isPassed);
    return { nameOffset: { x: log.x - at.x, z: log.z - at.z + 0.5 } };
  };
  return { ...ring, records: 'commands', size: 1.25, slots: 4, nameOf };
}

/** Whether a server leads, and has committed an entry of its own term. */
const hasSettledLeader = ({ state }: RaftMoment): boolean =>
  [...state.members.values()].some(
    ({ up, node: { durable, volatile } }) =>
      up && volatile.role === 'leader' && termAt(durable.log, volatile.commitIndex) === durable.currentTerm,
  );

/** The commands in each log outlast a change of leader. Only leaders show a term, so no number needs explaining. */
export const orders: RaftPicture = {
  omits: ['terms', 'heartbeats', 'client', 'cause', 'votes', 'voters'],
  isCropped: true,
  follows: true,
  limit: { fits: ({ state }) => state.members.size <= 5, text: 'raft-cluster.limit.five', otherwise: 'logs' },
  draw(whole, picture) {
    // Countdowns explain an election. At other times, they would distract from the logs.
    const moment = hasSettledLeader(whole) ? { ...whole, omitted: new Set(whole.omitted).add('timers') } : whole;
    const layout = fitsPillars(moment)
      ? pillarLayout(moment, { records: 'commands', ...railOf(moment), spacing: roomForSpokes })
      : wordyRing(moment);
    drawGround(picture, layout);
    drawSpokes(moment, layout, picture);
    drawCommands(moment, layout, picture);
    drawServers(moment, layout, picture, ({ up, node }) =>
      up && node.volatile.role === 'leader' ? termInWords(moment, node.durable.currentTerm) : undefined,
    );
    return layout;
  },
};
