/** How `<ds-sequence>` draws a partitioned cluster. Two simultaneous thick lifelines mean a split brain. */
import type { Message } from '../../models/network-partition/messages.ts';
import type { PartitionNode, PartitionState } from '../../models/network-partition/state.ts';
import { clientsLane, roleWhileUp } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';
import { looksOf } from './drawing/messages.ts';
import { roleOf } from './drawing/nodes.ts';

function nodeLane(node: PartitionNode): Lane {
  const role = roleOf(node);
  if (role === 'crashed' && node.fencedBy !== null) return { id: node.id, role, label: 'fenced' };
  return { id: node.id, role, ...(role === 'acting-primary' && { thick: true, label: 'is-primary' }) };
}

function serviceLanes({ config, fencer, lock, storage }: PartitionState): readonly Lane[] {
  if (config.policy === 'stonith') return [{ id: 'f1', role: roleWhileUp(fencer, 'external') }];
  if (config.policy !== 'fencing-token') return [];
  return [
    { id: 'l1', role: roleWhileUp(lock, 'external') },
    { id: 's1', role: roleWhileUp(storage, 'external') },
  ];
}

function styleOf(message: Message): Omit<MessageStyle, 'role'> {
  switch (message.kind) {
    case 'heartbeat':
      return { weight: 'routine', label: 'heartbeat' };
    case 'client-request':
      return { weight: 'traffic', label: 'write' };
    case 'client-reply':
    case 'storage-reply':
      return message.accepted ? { weight: 'routine', label: 'confirmed' } : { weight: 'story', label: 'rejected' };
    case 'state':
      return { weight: 'traffic', label: 'replicate' };
    case 'state-ack':
      return { weight: 'routine', label: 'ack' };
    case 'vote-request':
      return { weight: 'story', label: 'vote-request', caption: 'asks-for-votes' };
    case 'vote':
      return message.granted
        ? { weight: 'story', label: 'yes', caption: 'say-yes' }
        : { weight: 'story', label: 'no', caption: 'say-no' };
    case 'fence-request':
    case 'power-off':
      return { weight: 'story', label: 'power-off' };
    case 'fence-reply':
      return { weight: 'story', label: 'confirmed' };
    case 'lock-request':
      return { weight: 'routine', label: 'lock-request' };
    case 'lock-reply':
      return { weight: 'routine', label: message.granted ? 'confirmed' : 'rejected' };
    case 'storage-write':
      return { weight: 'story', label: 'write-token', values: { token: message.token } };
  }
}

export const notation: Notation<PartitionState, Message> = {
  lanes: (state) => [
    clientsLane(state.clients.keys()),
    ...[...state.nodes.values()].map(nodeLane),
    ...serviceLanes(state),
  ],
  message: (message, { nodes }) => ({
    role: looksOf({ nodes }, message).role,
    ...styleOf(message),
  }),
  // A node's power switch is drawn on the node's own lifeline.
  laneOf: (address) => address.replace(/^w/, 'n'),
  names: {
    clients: 'sequence.clients',
    f1: 'network-partition.fencer',
    l1: 'network-partition.lock',
    s1: 'network-partition.storage',
  },
  thickMeans: 'thick-primary',
};
