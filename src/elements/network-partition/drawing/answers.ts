/** What a client has heard about its last write. */
import type { PictureBuilder, Point } from '../../../scene/picture.ts';
import type { Answer } from '../../../story/concept.ts';
import { keyName, valueName } from '../../../story/text/node-names.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';

/** What a write adds to a counter, such as `+2`. A value that is not a whole number adds one. */
export function increment({ state: { config } }: PartitionMoment, value: unknown): string | undefined {
  if (config.resolve !== 'crdt' || !config.crdt.endsWith('counter')) return undefined;
  const amount = Number.isSafeInteger(Number(value)) ? Number(value) : 1;
  return amount < 0 ? `−${-amount}` : `+${amount}`;
}

export function clientAnswer(moment: PartitionMoment, node: string): Answer[] {
  const { state, text, name, last } = moment;
  const event = last?.('partition.write', ({ peer }) => peer === node);
  if (!event || state.clients.get(node)!.outstanding.size > 0) return [];
  // The client may have timed out while the reply is still on its way.
  if ([...state.network.inFlight.values()].some(({ message }) => message.to === node)) return [];
  // A partition soon pushes the reply out of the network's short list of lost messages.
  const isLost =
    state.network.lost.some(({ message, sentUs }) => message.to === node && sentUs >= event.timeUs) ||
    (last?.('partition.vanished', ({ peer }) => peer === node)?.seq ?? -1) > event.seq;
  if (isLost) return [{ node, text: text('follow.no-answer'), outcome: 'fail' }];
  // If the list no longer reaches back to the write, only a client that never timed out is sure to have its reply.
  if ((state.network.lost[0]?.lostUs ?? 0) > event.timeUs && state.stats.sides.get(node)!.unanswered > 0) return [];
  const { key, value, accepted, reason } = event.data;
  const entry = `${keyName(name, String(key))}=${valueName(name, String(value))}`;
  // A write to a set or a counter changes the value, and does not replace it.
  const isChange = state.config.resolve === 'crdt' && state.config.crdt !== 'lww-register';
  const saved = text(`network-partition.follow.${isChange ? 'changed' : 'saved'}`, {
    entry,
    value: increment(moment, value) ?? valueName(name, String(value)),
  });
  return accepted ? [{ node, text: saved, brief: text('follow.ok'), outcome: 'ok' }] : failure(moment, node, reason);
}

function failure({ state, text }: PartitionMoment, node: string, reason: unknown): Answer[] {
  const brief = text('follow.refused-short');
  const hasNoPrimary = reason === 'no-primary' || reason === 'no-quorum';
  // A refusal reads as the present state, so it goes once a primary would take the write.
  if ((hasNoPrimary || reason === 'unconfirmed') && state.stats.sides.get(node)!.served) return [];
  // The primary has stored this write, so it may yet take effect.
  if (reason === 'unconfirmed') return [{ node, text: text('network-partition.follow.unconfirmed'), outcome: 'fail' }];
  const why = text('follow.refused', { reason: text('network-partition.follow.no-primary') });
  return [{ node, text: hasNoPrimary ? why : brief, brief, outcome: 'fail' }];
}

/** The place of the sign that a client holds up if its last write was refused. */
export function signOf(moment: PartitionMoment, layout: Layout, node: string): Point | undefined {
  const { x, z } = placeOf(layout, node);
  const isRefused = clientAnswer(moment, node).some(({ brief }) => brief === moment.text('follow.refused-short'));
  return isRefused ? { x: x - 0.85 * Math.sign(x), y: 0.45, z: z + 0.2 } : undefined;
}

export function drawRefusals(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  const look = { body: 'no-entry', role: 'fail', size: 1.2, shadow: false } as const;
  for (const node of moment.state.clients.keys()) {
    const at = signOf(moment, layout, node);
    if (at) picture.prop({ id: `${node}/refused`, node, ...look, ...at });
  }
}
