/** Labels for `follow`: requests, probes and each client's last response. */
import type { Message } from '../../models/load-balancer/state.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { latest, statusWords } from '../../story/picture/answers.ts';
import type { BalancingMoment } from './load-balancer.types.ts';

function label(message: Message, moment: BalancingMoment): string {
  if (message.kind === 'probe') return moment.text('load-balancer.follow.probe');
  if (message.kind === 'probe-answer') return moment.text(message.ok ? 'follow.ok' : 'follow.error');
  if ('status' in message) return statusWords(message.status, moment);
  return message.path.length > 1 ? message.path : moment.text('follow.request');
}

function answerOf(moment: BalancingMoment, node: string): Answer[] {
  const { text, name, last } = moment;
  const event = latest(moment, ['lb.response', 'lb.drop'], (each) => each.node === node);
  if (!event) return [];
  const { id, status } = event.data;
  if (typeof status !== 'number') return [{ node, text: text('follow.error'), outcome: 'fail' }];
  if (status === 0 || status >= 400) return [{ node, text: statusWords(status, moment), outcome: 'fail' }];
  const path = String(last?.('lb.request', ({ data }) => data['id'] === id)?.data['path'] ?? '');
  const backend = latest(moment, ['lb.pick', 'lb.retry'], ({ data }) => data['id'] === id)?.peer;
  const what = path.length > 1 ? path : text('follow.ok');
  return [
    { node, text: backend ? text('load-balancer.follow.served', { what, name: name(backend) }) : what, outcome: 'ok' },
  ];
}

export const following: Following<BalancingMoment, Message> = {
  label,
  answers: (moment) => [...moment.state.clients.keys()].flatMap((id) => answerOf(moment, id)),
};
