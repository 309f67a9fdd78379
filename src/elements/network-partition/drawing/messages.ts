/** The messages in flight, and those that were just lost. */
import { findEnvelope, isBetween } from '../../../models/kernel/network-state.ts';
import type { Message } from '../../../models/network-partition/messages.ts';
import type { PartitionState } from '../../../models/network-partition/state.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Role } from '../../../scene/picture.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { drawPackets } from '../../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../../story/picture/packets.ts';
import { messageSentence } from '../message-sentence.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { crossing } from './layout.ts';
import type { Layout } from './layout.ts';
import { pairsOf } from './links.ts';

const senderOf = ({ nodes }: Pick<PartitionState, 'nodes'>, { from }: Message): Role =>
  nodes.get(from)?.volatile.role === 'primary' ? 'primary' : 'replica';

export function drawMessages(moment: PartitionMoment, picture: PictureBuilder, layout: Layout): void {
  const pairs = pairsOf(moment.state);
  // A large heartbeat would cover the wreck that it is sent to.
  const isLarge = (message: Message): boolean =>
    senderOf(moment.state, message) === 'primary' && moment.state.nodes.get(message.to)!.up;
  // There are many heartbeats, so they are drawn only along links.
  const isShown = (message: Message): boolean =>
    message.kind !== 'heartbeat' ||
    (includes(moment, 'heartbeats') &&
      pairs.some(([a, b]) => isBetween(message, a, b)) &&
      (!layout.primaryBeat || isLarge(message)));
  const hasLink = ({ kind }: Message): boolean =>
    !layout.isLock || kind.startsWith('lock') || (kind.startsWith('storage') && layout.places.has('s1'));
  // Hidden heartbeats are removed last, or older losses would take their place among the latest.
  const all = new PictureBuilder();
  drawPackets(moment, all, {
    packetOf: ({ message }, isLost) =>
      hasLink(message) && isShown(message) ? { ...packetOf(moment, layout, message), plain: isLost } : null,
    wallAt: (from, to) => crossing(from, to, layout),
    bounces: true,
    // A crack has its own label, which does not cover it.
    ...(!moment.state.wall && { lostLabel: moment.text('network-partition.dropped') }),
    maxLost: 1,
  });
  for (const packet of all.picture().packets)
    if (shows(moment, 'heartbeats') || findEnvelope(moment.state.network, packet.id)!.message.kind !== 'heartbeat')
      picture.packet(packet);
}

/** The shape shows the kind of message, even at 8 px. The colour shows the sender, or a rejection. */
export function looksOf(state: Pick<PartitionState, 'nodes'>, message: Message): PacketLook {
  const sender = senderOf(state, message);
  switch (message.kind) {
    case 'heartbeat':
      return { shape: 'ball', role: sender, scale: 0.55 };
    case 'state':
      return { shape: 'cube', role: sender };
    case 'client-request':
      return { shape: 'cube', role: 'client' };
    case 'client-reply':
      return { shape: 'ball', role: message.accepted ? 'primary' : 'idle' };
    case 'vote-request':
      return { shape: 'octahedron', role: 'candidate' };
    case 'vote':
      return { shape: 'ball', role: message.granted ? 'candidate' : 'idle' };
    case 'fence-request':
    case 'power-off':
      return { shape: 'octahedron', role: 'fail', label: 'STONITH' };
    case 'storage-write':
      return { shape: 'cube', role: sender };
    case 'storage-reply':
      return { shape: 'ball', role: message.accepted ? 'ok' : 'idle' };
    default:
      return { shape: 'ball', role: sender, scale: 0.75 };
  }
}

function packetOf(moment: PartitionMoment, layout: Layout, message: Message): Packet {
  const { primaryBeat, labelSide } = layout;
  const refusal = message.kind === 'client-reply' ? message.reason : null;
  return {
    ...looksOf(moment.state, message),
    ...(message.kind === 'heartbeat' && primaryBeat),
    ...(labelSide && !message.kind.startsWith('client') && { labelSide }),
    ...(refusal === null ? {} : { label: moment.text(`network-partition.refused.${refusal}`) }),
    // These ways lead to the front, past cards and names, and an arc above them still appears along their lines.
    rides: !/^(?:client|storage)/.test(message.kind),
    from: layout.places.get(message.from),
    // A node's power switch shares the node's position.
    to: layout.places.get(message.to.replace(/^w/, 'n')),
    spoken: messageSentence(message, moment),
  };
}
