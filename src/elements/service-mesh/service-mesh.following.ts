/** Labels for `follow`: calls and the last request's outcome. */
import type { Message } from '../../models/service-mesh/messages.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { statusWords } from '../../story/picture/answers.ts';
import { shows } from '../../story/picture/layers.ts';
import { layoutOf } from './layout.ts';
import type { MeshMoment } from './service-mesh.types.ts';

const outsider = 'o1';

function label(message: Message, moment: MeshMoment): string | undefined {
  if ('status' in message) return statusWords(message.status, moment);
  if (message.from === outsider) return undefined;
  const isRetry = message.kind === 'attempt' && message.attempt > 1;
  return moment.text(isRetry ? 'service-mesh.follow.retry' : `service-mesh.kind.${message.kind}`);
}

/** The response at the entry service, and the host error that caused any retry. */
function insideAnswers(moment: MeshMoment): readonly Answer[] {
  const { text, last } = moment;
  const request = last?.('mesh.request', ({ peer }) => peer !== outsider);
  if (!request?.node) return [];
  const { id, status, latency } = request.data;
  if (Number(status) >= 400)
    return [{ node: request.node, text: statusWords(Number(status), moment), outcome: 'fail' }];
  const retry = last?.('mesh.retry', ({ data }) => data['id'] === id);
  if (!retry?.peer)
    return [{ node: request.node, text: text('follow.ok-in', { ms: Math.round(Number(latency)) }), outcome: 'ok' }];
  const retried: Answer = { node: request.node, text: text('service-mesh.follow.retried'), outcome: 'ok' };
  // A cross beside the host says the same.
  if (layoutOf(moment).closeUp === 'results') return [retried];
  return [
    { node: retry.peer, text: statusWords(Number(retry.data['status']), moment), outcome: 'fail', side: 'right' },
    retried,
  ];
}

function outsideAnswers(moment: MeshMoment): readonly Answer[] {
  const { text, last } = moment;
  const request = last?.('mesh.request', ({ peer }) => peer === outsider);
  if (!request) return [];
  const status = Number(request.data['status']);
  const sentUs = request.timeUs - Math.round(Number(request.data['latency']) * 1000);
  const isRefused = last?.('mesh.handshake', ({ node, timeUs }) => node === outsider && timeUs >= sentUs);
  const refusal = text('follow.refused', { reason: text('service-mesh.outside') });
  if (status < 400) {
    // A proxy with old rules may have the callout. This label then goes under the outsider's name.
    const { places, closeUp } = layoutOf(moment);
    const { x, z } = places.get(outsider)!;
    const place = shows(moment, 'control-plane') && closeUp !== 'rollout' && { at: { x, y: 0, z: z + 2.7 } };
    return [{ node: outsider, ...place, text: text('service-mesh.follow.served'), outcome: 'text' }];
  }
  // If the refusal is lost, the client times out with 504 and never learns the reason.
  const words = status === 503 && isRefused ? refusal : statusWords(status, moment);
  // Above, it would seem to belong to the locked line.
  const isClose = layoutOf(moment).closeUp === 'connection';
  return [{ node: outsider, text: words, outcome: 'fail', ...(isClose && { side: 'right' }) }];
}

export const following: Following<MeshMoment, Message> = {
  label,
  answers: (moment) =>
    moment.last?.('mesh.request')?.peer === outsider
      ? outsideAnswers(moment)
      : insideAnswers(moment).map((answer): Answer => ({ side: 'above', ...answer })),
};
