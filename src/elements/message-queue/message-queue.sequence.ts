/** How `<ds-sequence>` draws a stream or queue. Records are ordinary traffic, and rebalances are the most prominent. */
import { controllerId } from '../../models/message-queue/cluster.ts';
import type { QueueState } from '../../models/message-queue/cluster.ts';
import type { Message } from '../../models/message-queue/messages.ts';
import { takenBack } from '../../models/message-queue/queue-ledger.ts';
import { queueHost } from '../../models/message-queue/queue.ts';
import { roleWhileUp } from '../../story/notation.ts';
import type { MessageStyle, Notation, Phase } from '../../story/notation.ts';
import { groupRole } from './drawing/groups.ts';
import { looksOf } from './drawing/packets.ts';

/** The labels of the messages that look the same whatever they hold: the steps of a rebalance, and routine ones. */
const story: Labels = { 'join-group': 'join', 'leave-group': 'leave', close: 'leave', 'sync-reply': 'assignment' };
const routine: Labels = {
  commit: 'commit',
  'broker-heartbeat': 'heartbeat',
  'group-heartbeat': 'heartbeat',
  fetch: 'fetch',
  consume: 'fetch',
  receive: 'fetch',
  metadata: 'metadata',
};

type Labels = { readonly [kind in Message['kind']]?: MessageStyle['label'] };

function fixedStyle(kind: Message['kind']): Omit<MessageStyle, 'role'> {
  const label = story[kind] ?? routine[kind] ?? (kind.endsWith('-reply') ? 'response' : 'request');
  return { weight: kind in story ? 'story' : 'routine', label };
}

/** @param hasPacket - Whether the diagram draws the message. It leaves out empty replies. */
function styleOf(state: QueueState, message: Message, hasPacket: boolean): Omit<MessageStyle, 'role'> {
  if ('error' in message && message.error !== null)
    return { weight: hasPacket ? 'story' : 'routine', label: 'rejected' };
  switch (message.kind) {
    case 'produce':
    case 'enqueue':
      return { weight: 'traffic', label: 'write', exchange: `${message.from} ${message.batch}` };
    case 'produce-reply':
      return { weight: 'routine', label: 'ack', exchange: `${message.to} ${message.batch}` };
    case 'fetch-reply':
      return { weight: 'routine', label: hasPacket ? 'replicate' : 'response' };
    case 'consume-reply':
      return hasPacket ? { weight: 'traffic', label: 'records' } : { weight: 'routine', label: 'response' };
    case 'deliver':
      return message.attempt > 1
        ? { weight: 'story', label: 'redeliver', exchange: `${message.message}` }
        : { weight: 'traffic', label: 'deliver', exchange: `${message.message}` };
    case 'settle':
      if (message.ok && takenBack(state, message.message, message.attempt))
        return { weight: 'story', label: 'late-ack', exchange: `${message.message}` };
      return message.ok
        ? { weight: 'routine', label: 'ack', exchange: `${message.message}` }
        : { weight: 'story', label: 'rejected' };
    case 'end-transaction':
    case 'write-marker':
      return { weight: 'traffic', label: message.commit ? 'commit' : 'abort' };
    default:
      return fixedStyle(message.kind);
  }
}

const working = { thick: true, phase: { role: groupRole(0), label: 'phase-working' } } as const;

/** One bar can show the visibility timeout of only one message. */
function hiding(state: QueueState, broker: string): Phase | false {
  const [only, other] = state.queue.messages.values();
  if (!only?.member || other || broker !== queueHost(state)) return false;
  return { role: 'broker', label: 'phase-hidden', expiry: { timeUs: only.untilUs, label: 'timeout' } };
}

export const notation: Notation<QueueState, Message> = {
  types:
    'write ack late-ack replicate records deliver redeliver commit abort join leave assignment heartbeat fetch metadata request response rejected',
  lanes: (state) => [
    ...[...state.producers].map(([id, producer]) => ({ id, role: roleWhileUp(producer, 'producer') })),
    ...[...state.brokers].map(([id, broker]) => ({
      id,
      role: roleWhileUp(broker, 'broker'),
      phase: hiding(state, id),
    })),
    ...[...state.members].map(([id, member]) => ({
      id,
      role: roleWhileUp(member, groupRole(state.groups.get(member.group)?.index ?? 0)),
      ...(state.config.mode === 'queue' && member.working !== null && working),
    })),
  ],
  message(message, state) {
    const packet = looksOf(state, message);
    return { role: packet?.role ?? 'idle', ...styleOf(state, message, packet !== null) };
  },
  thickMeans: 'thick-work',
  names: { [controllerId]: 'sequence.controller' },
};
