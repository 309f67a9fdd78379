import { nameTimer } from '../../../story/picture/name-timer.ts';
import type { ClusterLayout } from '../drawing/layout.ts';
import { roleOf } from '../drawing/roles.ts';
import type { RaftPicture } from '../raft-cluster.types.ts';
import { writes } from './writes.ts';

/** Who leads a cluster of any size: heartbeats, the countdowns once they stop, and the votes. */
export const failover: RaftPicture = {
  ...writes,
  omits: ['logs', 'terms', 'client', 'cause', 'voters'],
  draw(moment, picture): ClusterLayout {
    const id = [...moment.state.members.values()].filter((member) => roleOf(member) === 'follower').at(-1)?.node.id;
    const layout = writes.draw(moment, picture);
    nameTimer(picture, moment.text('raft-cluster.timer'));
    return { ...layout, isQuiet: ({ from, to }) => from !== id && to !== id };
  },
};
