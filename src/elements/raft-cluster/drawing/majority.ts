/** The callout that says whether a fault has left a majority, which an election and a commit both need. */
import { leaderOf, membershipNow, quorumNow } from '../../../models/raft-cluster/cluster.ts';
import type { Member } from '../../../models/raft-cluster/cluster.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { reachedBy } from '../raft-cluster.words.ts';
import { placeOf } from './layout.ts';
import type { ClusterLayout } from './layout.ts';
import { isCrowded } from './servers.ts';

/** It points at the leader, or else at the server that reaches the most others. */
export function drawMajority(moment: RaftMoment, picture: PictureBuilder, layout: ClusterLayout): void {
  const { state, text, readerActions } = moment;
  if (!layout.namesMajority || !readerActions || !shows(moment, 'cause')) return;

  // While the members change, a decision needs two majorities.
  if (membershipNow(state).outgoing.length > 0) return;

  const { voters, quorum } = quorumNow(state);
  // A server that has lost its disk may not vote.
  const reachOf = (member: Member): number =>
    reachedBy(state, member).filter((id) => state.members.get(id)!.node.durable.voter).length;
  const running = [...state.members.values()].filter(({ up, frozen }) => up && !frozen);
  const leader = running.find((member) => member === leaderOf(state));
  const server = leader ?? running.sort((a, b) => reachOf(b) - reachOf(a))[0];
  if (!server || !showsNode(moment, server.node.id)) return;

  const reach = reachOf(server);
  const hasMajority = reach >= quorum;
  // Good news would move from server to server during an election, and beside a crack it could stand on the wrong side.
  const isQuiet = !leader || reach === voters.length || state.network.groups !== null || isCrowded(moment);
  if (hasMajority && isQuiet) return;
  picture.label({
    id: 'majority',
    node: server.node.id,
    at: { ...placeOf(layout, server.node.id), y: 0 },
    text: text(hasMajority ? 'raft-cluster.majority' : 'raft-cluster.minority', { reach, servers: voters.length }),
    role: hasMajority ? 'ok' : 'fail',
    ...causeLook,
  });
}
