/** Labels for `follow`: messages, each client's last write, and each node's discarded writes or suspicions. */
import type { Message } from '../../models/network-partition/messages.ts';
import type { PartitionNode } from '../../models/network-partition/state.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { shows } from '../../story/picture/layers.ts';
import { keyName } from '../../story/text/node-names.ts';
import { binOf, entryOf, lossAt } from './cards.ts';
import { settledOf } from './conflict.ts';
import { layoutAt } from './layout.ts';
import type { PartitionMoment } from './network-partition.types.ts';

function label(message: Message, { text, name }: PartitionMoment): string | undefined {
  if (message.kind === 'client-request')
    return `${text('network-partition.message.client-request')} ${keyName(name, message.write.key)}=${message.write.value}`;
  if (message.kind === 'client-reply') return text(message.accepted ? 'follow.ok' : 'follow.refused-short');
  if (message.kind === 'vote' && !message.granted) return text('follow.refused-short');
  if (message.kind === 'state') return text('network-partition.follow.copy');
  return text(`network-partition.message.${message.kind}`);
}

function clientAnswer({ state, text, name, last }: PartitionMoment, node: string): Answer[] {
  const event = last?.('partition.write', ({ peer }) => peer === node);
  if (!event || state.clients.get(node)!.outstanding.size > 0) return [];
  // The client may have timed out while the reply is still on its way.
  if ([...state.network.inFlight.values()].some(({ message }) => message.to === node)) return [];
  const at = { node } as const;
  // A partition soon pushes the reply out of the network's short list of lost messages.
  const isLost =
    state.network.lost.some(({ message, sentUs }) => message.to === node && sentUs >= event.timeUs) ||
    (last?.('partition.vanished', ({ peer }) => peer === node)?.seq ?? -1) > event.seq;
  if (isLost) return [{ ...at, text: text('follow.no-answer'), outcome: 'fail' }];
  // If the list no longer reaches back to the write, only a client that never timed out is sure to have its reply.
  if ((state.network.lost[0]?.lostUs ?? 0) > event.timeUs && state.stats.sides.get(node)!.unanswered > 0) return [];
  const { key, value, accepted, reason } = event.data;
  const entry = `${keyName(name, String(key))}=${String(value)}`;
  // A write to a set changes one element, and does not replace the value.
  if (accepted && state.config.resolve === 'crdt' && state.config.crdt === 'or-set')
    return [{ ...at, text: text('network-partition.follow.changed', { value: String(value) }), outcome: 'ok' }];
  if (accepted) return [{ ...at, text: text('network-partition.follow.saved', { entry }), outcome: 'ok' }];
  const brief = text('follow.refused-short');
  const hasNoPrimary = reason === 'no-primary' || reason === 'no-quorum';
  const why = text('follow.refused', { reason: text('network-partition.follow.no-primary') });
  return [{ ...at, text: hasNoPrimary ? why : brief, brief, outcome: 'fail' }];
}

/** Whether the client has heard that its last write was refused. */
export const isRefused = (moment: PartitionMoment, client: string): boolean =>
  clientAnswer(moment, client).some(({ brief }) => brief === moment.text('follow.refused-short'));

/** One answer is a callout. Several are plain text, which goes on the cliff, because the chasm is beside the clients. */
function clientAnswers(moment: PartitionMoment): Answer[] {
  const answers = [...moment.state.clients.keys()].flatMap((id) => clientAnswer(moment, id));
  if (answers.length < 2) return answers;
  const { isFacing, places, front } = layoutAt(moment);
  if (isFacing) return answers;
  // The votes of three nodes leave no room on the cliff, so a refusal goes first.
  const refusal = moment.state.nodes.size === 3 && answers.find(({ outcome }) => outcome === 'fail');
  if (refusal) return [refusal];
  return answers.map((answer) => ({ ...answer, at: { x: 0.85 * places.get(answer.node)!.x, y: -0.95, z: front } }));
}

function nodeAnswer(moment: PartitionMoment, { id: node, up, fencedBy, volatile }: PartitionNode): Answer[] {
  const { text, name } = moment;
  if (!up)
    return fencedBy === null
      ? []
      : [{ node, text: text('network-partition.follow.fenced', { name: name(fencedBy) }), outcome: 'fail' }];
  const loss = lossAt(moment, node);
  if (loss) {
    const entry = entryOf(loss);
    const bin = binOf(moment, layoutAt(moment));
    const at = bin && entryOf(bin.loss) === entry ? bin.top : undefined;
    return [{ node, at, text: text('network-partition.follow.discarded', { entry }), outcome: 'fail' }];
  }
  if (volatile.suspects.size === 0 || !shows(moment, 'heartbeats')) return [];
  const names = [...volatile.suspects].map(name).join(text.comma);
  return [{ node, text: text('network-partition.follow.silent', { names }), outcome: 'warn' }];
}

export const following: Following<PartitionMoment, Message> = {
  label,
  answers(moment) {
    // The comparison has a callout of its own.
    if (settledOf(moment)) return [];
    const ofNodes = [...moment.state.nodes.values()].flatMap((node) => nodeAnswer(moment, node));
    // Only a single answer becomes the callout, so a value in the bin goes first.
    const binned = ofNodes.find(({ at }) => at);
    return binned ? [binned] : [...clientAnswers(moment), ...ofNodes];
  },
};
