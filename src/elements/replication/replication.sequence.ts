/** How `<ds-sequence>` draws replication, with a primary or between peers. */
import type { Message } from '../../models/replication/messages.ts';
import { isPeers } from '../../models/replication/peers/state.ts';
import type { PeerMessage } from '../../models/replication/peers/state.ts';
import type { Server } from '../../models/replication/state.ts';
import type { StrategyState } from '../../models/replication/strategies.ts';
import { roleWhileUp } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';
import { roleOf } from './drawing/system.ts';
import { valueOf } from '../../models/replication/peers/versions.ts';

function serverLane(server: Server): Lane {
  const role = roleOf(server);
  const phase = { role, label: 'phase-primary' } as const;
  return { id: server.id, role, ...(role === 'primary' && { thick: true, label: 'is-primary', phase }) };
}

const valuesOf = ({ key, versions }: Extract<PeerMessage, { kind: 'store' | 'copy' }>) => ({
  key,
  value: versions.map(valueOf).join('|') || '–',
});

function storeStyle(message: Extract<PeerMessage, { kind: 'store' }>, state: StrategyState): MessageStyle {
  const { key, why } = message;
  // Leaders resend their writes too, but only replicas call that a hint.
  return state.keys?.includes(key) && (why === 'write' || state.config.mode === 'leaderless')
    ? { role: 'primary', weight: 'story', label: `${why}-value`, values: valuesOf(message) }
    : { role: 'primary', weight: 'traffic', label: why };
}

function styleOf(message: Message | PeerMessage, state: StrategyState): MessageStyle {
  const role = !isPeers(state) && state.servers.get(message.from)?.role === 'primary' ? 'primary' : 'replica';
  switch (message.kind) {
    case 'ship': {
      const exchange = `${message.after + message.records.length}`;
      const entry = message.records.length === 1 && message.records[0]!.entry;
      return entry
        ? { role, weight: 'story', label: 'write-value', values: { ...entry }, exchange }
        : { role, weight: 'traffic', label: 'records', exchange };
    }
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
      return storeStyle(message, state);
    case 'query':
      return { role: 'primary', weight: 'traffic', label: 'read-key', values: { key: message.key } };
    case 'stored':
      return { role, weight: 'routine', label: 'ack' };
    case 'copy':
      return state.keys?.includes(message.key)
        ? { role, weight: 'story', label: 'has-value', values: valuesOf(message) }
        : { role, weight: 'routine', label: 'response' };
  }
}

export const notation: Notation<StrategyState, Message | PeerMessage> = {
  types:
    'write hint repair write-value hint-value repair-value has-value read-key records ack heartbeat connect snapshot connection-failed response rejected',
  lanes: (state) =>
    isPeers(state)
      ? [...state.peers].map(([id, peer]) => ({
          id,
          role: roleWhileUp(peer, state.config.mode === 'leaderless' ? 'replica' : 'primary'),
        }))
      : [...state.servers.values()].map(serverLane),
  message: styleOf,
  // The client sends no messages, so its requests for the author's values are marks on the server's lifeline.
  remark(type, { node: lane, key, value, stale, own }) {
    if (typeof key !== 'string') return null;
    const mark = { kind: 'dot', lane, values: { key, value: String(value ?? '–') } } as const;
    if (type === 'replication.confirm' || (type === 'replication.agreed' && typeof value === 'string'))
      return { ...mark, role: 'ok', label: 'confirms-value' };
    if (type === 'replication.discarded' && typeof value === 'string')
      return { ...mark, role: 'fail', label: 'discards-value' };
    if (type !== 'replication.read' && type !== 'replication.stale-read' && !own) return null;
    return stale || type === 'replication.stale-read'
      ? { ...mark, role: 'fail', label: 'returns-stale' }
      : { ...mark, role: 'ok', label: 'returns-value' };
  },
  thickMeans: 'thick-primary',
};
