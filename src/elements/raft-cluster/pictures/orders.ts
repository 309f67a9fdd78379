import { termAt } from '../../../models/raft-cluster/log.ts';
import { drawStage } from '../../../scene/kits/server-ring.ts';
import { drawCommands } from '../drawing/commands.ts';
import type { ClusterLayout } from '../drawing/layout.ts';
import { drawSpokes } from '../drawing/links.ts';
import { isTrio, trioLayout } from '../drawing/trio-layout.ts';
import { ringLayout } from '../drawing/ring-layout.ts';
import { drawServers, termInWords } from '../drawing/servers.ts';
import type { RaftMoment, RaftPicture } from '../raft-cluster.types.ts';
import { commandRail } from './writes.ts';

/** A rail has room for two short commands that are large enough for a phone. */
const wordyRing = (moment: RaftMoment): ClusterLayout => ({
  ...ringLayout(moment, { slots: 5 }),
  records: 'commands',
  size: 1.25,
  slots: 4,
});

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
    const layout = isTrio(moment) ? trioLayout(moment, { records: 'commands', ...commandRail }) : wordyRing(moment);
    drawStage(picture, layout);
    drawSpokes(moment, layout, picture);
    drawCommands(moment, layout, picture);
    drawServers(moment, layout, picture, ({ up, node }) =>
      up && node.volatile.role === 'leader' ? termInWords(moment, node.durable.currentTerm) : undefined,
    );
    return layout;
  },
};
