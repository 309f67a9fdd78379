/** Draws messages between servers as packets. */
import type { Envelope } from '../../models/kernel/network-state.ts';
import type { Message } from '../../models/replication/messages.ts';
import type { Floor, PictureBuilder, Role } from '../../scene/picture.ts';
import { drawPackets, isQuick } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import { crossing } from './layout.ts';
import type { Layout } from './layout.ts';
import { messageSentence } from './message-sentence.ts';
import { shows } from '../../story/picture/layers.ts';
import type { ReplicationMoment } from './replication.types.ts';

/** Maximum full-size packets on a link. With more, they shrink and lose their trails so that each stays visible. */
const ROOM = 6;

export function drawMessages(
  moment: ReplicationMoment,
  layout: Layout,
  cracks: readonly { readonly z: number }[],
  picture: PictureBuilder,
): void {
  const isVisible = ({ sentUs, dueUs }: Envelope<Message>): boolean => !isQuick(dueUs - sentUs, moment);
  const wayOf = ({ message }: Envelope<Message>): string => `${message.from}>${message.to}`;
  const counts = new Map<string, number>();
  for (const way of [...moment.state.network.inFlight.values()].filter(isVisible).map(wayOf))
    counts.set(way, (counts.get(way) ?? 0) + 1);
  drawPackets(moment, picture, {
    packetOf(envelope, isLost) {
      if (!isVisible(envelope) || ((isLost || !shows(moment, 'heartbeats')) && isQuiet(envelope.message))) return null;
      // Like a heartbeat, a reset only says whether the other side is there.
      if (envelope.message.kind === 'reset' && !shows(moment, 'heartbeats')) return null;
      const packet = packetOf(moment, layout, envelope.message);
      const isCrowded = !isLost && counts.get(wayOf(envelope))! > ROOM;
      return isCrowded ? { ...packet, scale: 0.55 * (packet.scale ?? 1), plain: true } : packet;
    },
    wallAt: (from, to) => crossing(from, to, cracks),
    lostLabel: moment.text('replication.dropped'),
  });
}

/** A keepalive or its reply, whose loss is not worth showing. */
const isQuiet = (message: Message): boolean =>
  message.kind === 'keepalive' || (message.kind === 'status' && message.echoUs !== null);

/** The shape shows the kind of message, even at 8 px. The colour shows the sender. */
export function looksOf(message: Message, from: Role): PacketLook {
  switch (message.kind) {
    case 'ship':
      return { shape: 'cube', role: from };
    case 'keepalive':
      return { shape: 'cube', role: from, scale: 0.6 };
    case 'base-backup':
      return { shape: 'card', role: from };
    case 'status':
      return { shape: 'ball', role: from, ...(isQuiet(message) ? { scale: 0.7 } : {}) };
    case 'hello':
      return { shape: 'octahedron', role: from };
    default:
      return { shape: 'ball', role: 'idle' };
  }
}

/** Offsets the two directions, because records and acknowledgements on one line would merge into a chain. */
function keepRight(from: Floor, to: Floor): Pick<Packet, 'from' | 'to'> {
  const by = 0.17 / (Math.hypot(to.x - from.x, to.z - from.z) || 1);
  const aside = ({ x, z }: Floor): Floor => ({ x: x - by * (to.z - from.z), z: z + by * (to.x - from.x) });
  return { from: aside(from), to: aside(to) };
}

function packetOf(moment: ReplicationMoment, { places }: Layout, message: Message): Packet {
  const sender: Role = moment.state.servers.get(message.from)?.role === 'primary' ? 'primary' : 'replica';
  return {
    ...looksOf(message, sender),
    ...keepRight(places.get(message.from)!, places.get(message.to)!),
    spoken: messageSentence(message, moment),
  };
}
