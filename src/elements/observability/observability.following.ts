/** Labels for `follow`: calls and the last request's outcome. Per-service timings are left to the signals. */
import type { Message } from '../../models/observability/state.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { latest, statusWords } from '../../story/picture/answers.ts';
import { clientId } from './drawing/layout.ts';
import type { Layout } from './drawing/layout.ts';
import type { ObservingMoment } from './observability.types.ts';

const entry = 's1';

function label(message: Message, moment: ObservingMoment): string | undefined {
  if (message.kind === 'call') return moment.text('follow.request');
  return message.kind === 'answer' ? statusWords(message.status, moment) : undefined;
}

function answers(moment: ObservingMoment, layout: Layout): readonly Answer[] {
  const event = latest(moment, ['obs.span', 'obs.sampled-out'], ({ node }) => node === entry);
  if (event?.type !== 'obs.span') return [];
  const { start, end, status } = event.data;
  const ms = Math.round(Number(end) - Number(start));
  const node = layout.client ? clientId : entry;
  return status === 'ok'
    ? [{ node, text: moment.text('follow.ok-in', { ms }), outcome: 'text' }]
    : [{ node, text: moment.text('follow.error'), outcome: 'fail' }];
}

export const following: Following<ObservingMoment, Message, Layout> = { label, answers };
