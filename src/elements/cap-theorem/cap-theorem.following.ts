/** Labels for `follow`: the store's messages, and each client's last response. */
import type { Message } from '../../models/cap-theorem/messages.ts';
import type { Version } from '../../models/cap-theorem/version.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { latest } from '../../story/picture/answers.ts';
import { kindOf } from './message-sentence.ts';
import type { CapMoment } from './cap-theorem.types.ts';

const entry = ({ text }: CapMoment, key: unknown, value: unknown): string =>
  value ? `${String(key)}=${String(value)}` : text('cap-theorem.follow.unset', { key: String(key) });

const valueOf = (versions: readonly Version[]): string => versions.map(({ value }) => value).join(' | ');

const refusal = ({ text }: CapMoment, reason: unknown): string =>
  reason === 'down'
    ? text('cap-theorem.follow.down')
    : text('follow.refused', { reason: text('cap-theorem.follow.no-quorum') });

function label(message: Message, moment: CapMoment): string {
  const { text } = moment;
  switch (message.kind) {
    case 'client-request':
    case 'forward':
      return message.call.op === 'read'
        ? `${message.call.key}?`
        : text('cap-theorem.kind.write', { ...message.call, value: message.call.value ?? '' });
    case 'query':
      return `${message.key}?`;
    case 'query-reply':
      return entry(moment, message.key, valueOf(message.versions));
    case 'update':
      return message.versions.length === 0
        ? text('cap-theorem.follow.probe')
        : text('cap-theorem.follow.copy', { entry: entry(moment, message.key, valueOf(message.versions)) });
    case 'update-ack':
      return message.versions.length === 0 ? text('cap-theorem.yes') : kindOf(message, moment);
    default:
      if (message.kind === 'client-reply' && !message.ok) return refusal(moment, message.reason);
      return message.call.op === 'read'
        ? entry(moment, message.call.key, valueOf(message.versions))
        : text('cap-theorem.follow.saved', { entry: entry(moment, message.call.key, message.call.value) });
  }
}

function answerOf(moment: CapMoment, node: string): Answer[] {
  const { text } = moment;
  const event = latest(moment, ['cap.request', 'cap.response', 'cap.refused'], ({ data }) => data['client'] === node);
  if (!event || event.type === 'cap.request') return [];
  const { op, key, value, stale, reason } = event.data;
  if (reason === 'timed-out') return [{ node, text: text('follow.no-answer'), outcome: 'fail' }];
  if (event.type === 'cap.refused')
    return [{ node, text: refusal(moment, reason), brief: text('follow.refused-short'), outcome: 'fail' }];
  const words = { entry: entry(moment, key, value) };
  if (stale) return [{ node, text: text('cap-theorem.follow.stale', words), outcome: 'fail' }];
  return [{ node, text: op === 'write' ? text('cap-theorem.follow.saved', words) : words.entry, outcome: 'ok' }];
}

export const following: Following<CapMoment, Message> = {
  label,
  answers: (moment) => moment.state.clients.flatMap(({ id }) => answerOf(moment, id)),
};
