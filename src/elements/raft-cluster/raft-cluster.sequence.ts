/**
 * How `<ds-sequence>` draws a Raft cluster. Elections are the most prominent, and replication is background traffic.
 */
import { clientId } from '../../models/raft-cluster/cluster.ts';
import type { ClusterState, Member, Message } from '../../models/raft-cluster/cluster.ts';
import { mayCampaign } from '../../models/raft-cluster/node.ts';
import { clientsLane } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';
import { isHeartbeat, looksOf } from './drawing/messages.ts';
import { roleOf } from './drawing/roles.ts';

function laneOf(member: Member): Lane {
  const { node, electionDeadlineUs } = member;
  const role = roleOf(member);
  const values = { term: node.durable.currentTerm };
  const lane = { id: node.id, role, values, thick: role === 'leader' || role === 'candidate' };
  if (role === 'leader') return { ...lane, label: 'leads-term', phase: { role, values, label: 'phase-term' } };
  if (role === 'candidate') return { ...lane, phase: { role, values, label: 'phase-candidate' } };
  const isWaiting = role === 'follower' && electionDeadlineUs >= 0 && mayCampaign(node);
  return { ...lane, ...(isWaiting && { deadlineUs: electionDeadlineUs }) };
}

function styleOf(message: Message): Omit<MessageStyle, 'role'> {
  switch (message.kind) {
    case 'request-vote':
      return { weight: 'story', label: 'vote-request', caption: 'asks-for-votes' };
    case 'pre-vote':
      return { weight: 'story', label: 'pre-vote' };
    case 'vote-reply':
    case 'pre-vote-reply':
      return message.granted
        ? { weight: 'story', label: 'yes', caption: 'say-yes' }
        : { weight: 'story', label: 'no', caption: 'say-no' };
    case 'append-entries': {
      if (isHeartbeat(message)) return { weight: 'routine', label: 'heartbeat' };
      // Short commands label their message, so that a reader can see one overtake another.
      const text = message.entries.flatMap(({ command }) => command || []).join(', ');
      const label = text && text.length <= 12 ? 'custom-message' : 'entries';
      return { weight: 'traffic', type: 'entries', label, values: { text } };
    }
    case 'append-reply':
      return message.success ? { weight: 'routine', label: 'ack' } : { weight: 'story', label: 'rejected' };
    case 'install-snapshot':
      return { weight: 'story', label: 'snapshot' };
    case 'timeout-now':
      return { weight: 'story', label: 'transfer' };
    case 'client-request':
      return { weight: 'traffic', label: 'request' };
    case 'client-reply':
      return { weight: 'routine', label: message.ok ? 'response' : 'rejected' };
  }
}

export const notation: Notation<ClusterState, Message> = {
  types: 'vote-request pre-vote yes no too-late heartbeat entries ack rejected snapshot transfer request response',
  lanes: ({ members }) => [clientsLane([clientId]), ...[...members.values()].map(laneOf)],
  message(message, { members }) {
    // The picture counts only the votes that won the election.
    const isLate = message.kind === 'vote-reply' && members.get(message.to)?.node.volatile.role === 'leader';
    return { role: looksOf(message).role, ...styleOf(message), ...(isLate && { type: 'too-late' }) };
  },
  restylesOnArrival: true,
  remark: (type, { node: lane }, data) =>
    type === 'raft.step-down' && data?.['was'] === 'leader'
      ? { kind: 'event', lane, role: 'text', label: 'steps-down' }
      : null,
  names: { clients: 'sequence.clients' },
  hiddenClients: 'clients',
};
