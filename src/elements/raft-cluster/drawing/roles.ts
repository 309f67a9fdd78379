/** The part that each server plays, for the picture and its text. */
import type { ClusterState, Member } from '../../../models/raft-cluster/cluster.ts';
import { leaderOf } from '../../../models/raft-cluster/cluster.ts';
import { mayCampaign } from '../../../models/raft-cluster/node.ts';

export function isLearner({ id, membership: { voters, outgoing }, durable, volatile }: Member['node']): boolean {
  const hasVote = durable.voter && (voters.includes(id) || outgoing.includes(id));
  return !hasVote && volatile.role === 'follower';
}

export function roleOf({
  node,
  up,
  frozen,
}: Member): 'crashed' | 'frozen' | 'learner' | 'follower' | 'candidate' | 'leader' {
  if (!up) return 'crashed';
  if (frozen) return 'frozen';
  if (isLearner(node)) return 'learner';
  // A server in the pre-vote phase is not a candidate yet.
  return node.volatile.role === 'pre-candidate' ? 'follower' : node.volatile.role;
}

/** Whether a leader has been replaced but does not know it yet. */
export function isDeposed(state: ClusterState, member: Member): boolean {
  return member.up && member.node.volatile.role === 'leader' && leaderOf(state) !== member;
}

/** The next server to start an election unless it hears from a leader. It may not know yet that it has been removed. */
export const nextToTimeOut = ({ members }: ClusterState): Member | undefined =>
  [...members.values()]
    .filter(({ node, up, frozen, electionDeadlineUs }) => up && !frozen && electionDeadlineUs >= 0 && mayCampaign(node))
    .sort((a, b) => a.electionDeadlineUs - b.electionDeadlineUs)[0];

/** The servers that initiate messages: running leaders, candidates and pre-candidates. */
export function leadersAndCandidates(state: ClusterState): readonly Member[] {
  return [...state.members.values()].filter(
    ({ node, up, frozen }) => up && !frozen && node.volatile.role !== 'follower',
  );
}
