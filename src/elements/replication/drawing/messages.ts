/** Draws messages between servers as packets. */
import type { Envelope } from '../../../models/kernel/network-state.ts';
import type { Message, Ship } from '../../../models/replication/messages.ts';
import type { Floor, PictureBuilder, Role } from '../../../scene/picture.ts';
import { drawPackets, isQuick } from '../../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../../story/picture/packets.ts';
import { crossing } from '../../../scene/cracks.ts';
import { wayOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { messageSentence } from '../message-sentence.ts';
import { includes, shows, showsNode } from '../../../story/picture/layers.ts';
import type { ReplicationMoment } from '../replication.types.ts';
import { valueFace } from './tiles.ts';
import { valueWords } from '../values.ts';

/** Maximum full-size packets on a link. With more, they shrink so that each stays visible. */
const ROOM = 6;

export function drawMessages(moment: ReplicationMoment, picture: PictureBuilder, layout: Layout): void {
  const isVisible = ({ sentUs, dueUs }: Envelope<Message>): boolean => !isQuick(dueUs - sentUs, moment);
  const takesRoom = (envelope: Envelope<Message>): boolean =>
    isVisible(envelope) && (!isQuiet(envelope.message) || includes(moment, 'heartbeats'));
  const keyOf = ({ message }: Envelope<Message>): string => `${message.from}>${message.to}`;
  const counts = new Map<string, number>();
  for (const way of [...moment.state.network.inFlight.values()].filter(takesRoom).map(keyOf))
    counts.set(way, (counts.get(way) ?? 0) + 1);
  drawPackets(moment, picture, {
    packetOf(envelope, isLost) {
      if (!isVisible(envelope) || ((isLost || !shows(moment, 'heartbeats')) && isQuiet(envelope.message))) return null;
      // Like a heartbeat, a reset only says whether the other side is there.
      if (envelope.message.kind === 'reset' && !shows(moment, 'heartbeats')) return null;
      if (!showsNode(moment, envelope.message.from) || !showsNode(moment, envelope.message.to)) return null;
      const packet = packetOf(moment, layout, envelope.message);
      const isCrowded = !isLost && counts.get(keyOf(envelope))! > ROOM;
      return isCrowded ? { ...packet, scale: 0.48 * (packet.scale ?? 1) } : packet;
    },
    wallAt: (from, to) => crossing(from, to, layout.cracks),
    lostLabel: moment.text('replication.dropped'),
    maxLost: 3,
  });
}

/** A keepalive or its reply, whose loss is not worth showing. */
const isQuiet = (message: Message): boolean =>
  message.kind === 'keepalive' || (message.kind === 'status' && message.echoUs !== null);

/** The shape shows the kind of message, even at 8 px. The colour shows the sender. */
function looksOf(message: Message, from: Role): PacketLook {
  switch (message.kind) {
    case 'ship':
      return { shape: 'cube', body: 'record', role: from, cargo: 'item' };
    case 'keepalive':
      return { shape: 'cube', role: from, scale: 0.6 };
    case 'base-backup':
      return { shape: 'card', role: from };
    case 'status':
      return { shape: 'ball', role: from, scale: isQuiet(message) ? 0.6 : 0.8 };
    case 'hello':
      return { shape: 'octahedron', role: from };
    default:
      return { shape: 'ball', role: 'idle' };
  }
}

/** Records ride on the link and acknowledgements along its side, because on one line they would merge into a chain. */
function onLink(layout: Layout, message: Message): Pick<Packet, 'from' | 'to'> {
  const { from, to } = wayOf(layout, message.from, message.to);
  const aside = layout.packets.isOutward({ from, to }) ? 0 : 0.2 * layout.scale;
  const moved = ({ x, z }: Floor): Floor => ({ x: x - aside, z: z + aside });
  return { from: moved(from), to: moved(to) };
}

/** The value of its last record, or else that record's number. */
function faceOf(moment: ReplicationMoment, { after, records }: Ship, layout: Layout): Partial<Packet> {
  const entry = records.at(-1)?.entry;
  if (!entry) return { text: String(after + records.length) };
  return valueFace(valueWords(moment, entry.value), (layout.font * layout.rail.size) / layout.packets.recordScale);
}

function packetOf(moment: ReplicationMoment, layout: Layout, message: Message): Packet {
  const sender: Role = moment.state.servers.get(message.from)?.role === 'primary' ? 'primary' : 'replica';
  const looks = looksOf(message, sender);
  return {
    ...looks,
    scale: (looks.scale ?? 1) * layout.packets.scale,
    ...onLink(layout, message),
    // The link shows the way.
    plain: true,
    ...(message.kind === 'ship' && {
      ...faceOf(moment, message, layout),
      scale: layout.packets.recordScale,
    }),
    ...(message.kind === 'status' && !isQuiet(message) && layout.packets.ack),
    spoken: messageSentence(message, moment),
  };
}
