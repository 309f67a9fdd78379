/** How `<ds-sequence>` draws replication, with a primary or between peers. */
import type { Message } from '../../models/replication/messages.ts';
import { isPeers } from '../../models/replication/peers/state.ts';
import type { PeerMessage } from '../../models/replication/peers/state.ts';
import type { Server } from '../../models/replication/state.ts';
import type { StrategyState } from '../../models/replication/strategies.ts';
import { roleWhileUp } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';
import { roleOf } from './drawing/system.ts';

function serverLane(server: Server): Lane {
  const role = roleOf(server);
  return { id: server.id, role, ...(role === 'primary' && { thick: true, label: 'is-primary' }) };
}

function styleOf(message: Message | PeerMessage, state: StrategyState): MessageStyle {
  const role = !isPeers(state) && state.servers.get(message.from)?.role === 'primary' ? 'primary' : 'replica';
  switch (message.kind) {
    case 'ship':
      return { role, weight: 'traffic', label: 'records', exchange: `${message.after + message.records.length}` };
    case 'status':
      return {
        role,
        weight: 'routine',
        label: 'ack',
        ...(message.echoUs === null && { exchange: `${message.positions.flushed}` }),
      };
    case 'keepalive':
      return { role, weight: 'routine', label: 'heartbeat' };
    case 'hello':
      return { role, weight: 'story', label: 'connect' };
    case 'base-backup':
      return { role, weight: 'story', label: 'snapshot' };
    case 'reset':
      return { role: 'idle', weight: 'routine', label: 'connection-failed' };
    case 'refuse':
      return { role: 'idle', weight: 'story', label: 'rejected' };
    case 'store':
      return { role: 'primary', weight: 'traffic', label: message.why };
    case 'query':
      return { role: 'primary', weight: 'traffic', label: 'read-key', values: { key: message.key } };
    case 'stored':
      return { role, weight: 'routine', label: 'ack' };
    case 'copy':
      return { role, weight: 'routine', label: 'response' };
  }
}

export const notation: Notation<StrategyState, Message | PeerMessage> = {
  lanes: (state) =>
    isPeers(state)
      ? [...state.peers].map(([id, peer]) => ({
          id,
          role: roleWhileUp(peer, state.config.mode === 'leaderless' ? 'replica' : 'primary'),
        }))
      : [...state.servers.values()].map(serverLane),
  message: styleOf,
  thickMeans: 'thick-primary',
};
