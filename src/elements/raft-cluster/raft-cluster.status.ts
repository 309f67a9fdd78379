/** The faults and takeovers that lead the cluster's status sentence. */
import { leaderOf } from '../../models/raft-cluster/cluster.ts';
import { commonFaults, namesOf } from '../../story/text/faults-in-force.ts';
import { statusSentence, succession } from '../../story/text/status.ts';
import type { RaftMoment } from './raft-cluster.types.ts';
import { effect, members } from './raft-cluster.words.ts';

function faults(moment: RaftMoment) {
  const all = members(moment.state);
  const servers = all.map(({ node, up, frozen, skewUs }) => ({ id: node.id, up, frozen, skewUs }));
  const wiped = {
    action: 'wipe',
    ids: all.flatMap(({ node }) => (node.durable.voter ? [] : node.id)),
    say: (ids: readonly string[]) => moment.text('raft-cluster.wiped', namesOf(moment, ids)),
  };
  return [...commonFaults(moment, servers), wiped];
}

const takeover = (moment: RaftMoment) => succession(moment, 'raft.leader', leaderOf(moment.state)?.node.id);

export const sentence = statusSentence({ faults, takeover, effect });
