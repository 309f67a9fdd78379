/** Labels for `follow`: shipped records, and the app's last write or read. */
import type { Message } from '../../models/replication/messages.ts';
import type { PeerMessage } from '../../models/replication/peers/state.ts';
import { clientId } from '../../models/replication/state.ts';
import type { ReplicationState } from '../../models/replication/state.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { latest } from '../../story/picture/answers.ts';
import { keyName } from '../../story/text/node-names.ts';
import { copyWords } from './drawing/peers.ts';
import type { AnyMoment } from './replication.types.ts';

function label(message: Message | PeerMessage, moment: AnyMoment): string | undefined {
  const { text } = moment;
  switch (message.kind) {
    case 'ship': {
      const [from, to] = [message.after + 1, message.after + message.records.length];
      // A single record has its number on it.
      return from === to ? undefined : text('replication.follow.ship', { writes: `${from}–${to}` });
    }
    case 'status': {
      const lsn = message.positions.received;
      return lsn > 0 ? text('replication.follow.status', { lsn }) : undefined;
    }
    case 'query':
      return `${keyName(moment.name, message.key)}?`;
    case 'stored':
      return text('follow.ok');
    case 'store':
    case 'copy':
      return message.versions.length > 0
        ? copyWords(moment, message.key, message.versions)
        : text('replication.peer.empty');
    default:
      return text(`replication.kind.${message.kind}`);
  }
}

function appAnswer(moment: AnyMoment, state: ReplicationState): Pick<Answer, 'text' | 'brief' | 'outcome'> | undefined {
  const { text, name } = moment;
  const waiting = state.servers.get(state.primary)!.waiting.at(-1);
  if (waiting) {
    const { lsn, blocked } = waiting;
    return {
      text: text(`replication.follow.${blocked ? 'blocked' : 'waiting'}`, { lsn }),
      outcome: blocked ? 'fail' : 'warn',
    };
  }
  // The app reads back each write, but only a stale read is worth a label.
  const event = latest(moment, [
    'replication.write',
    'replication.confirm',
    'replication.stale-read',
    'replication.failover',
    'fault.wipe',
  ]);
  // After a failover or the loss of a disk, an earlier answer may no longer hold.
  if (!event || event.type === 'fault.wipe' || event.type === 'replication.failover') return undefined;
  const lsn = Number(event.data['lsn']);
  if (event.type === 'replication.stale-read')
    return { text: text('replication.follow.stale', { lsn, name: name(event.node!) }), outcome: 'fail' };
  if (event.type === 'replication.write') return { text: text('follow.no-answer'), outcome: 'fail' };
  const ms = Math.round(Number(event.data['latency']));
  const brief = text('replication.confirmed', { count: lsn });
  return { text: text('replication.follow.confirmed', { lsn, ms }), brief, outcome: 'ok' };
}

function answers(moment: AnyMoment): readonly Answer[] {
  const answer = 'servers' in moment.state && appAnswer(moment, moment.state);
  return answer ? [{ ...answer, node: clientId, side: 'above' }] : [];
}

export const following: Following<AnyMoment, Message | PeerMessage> = { label, answers };
