/** Messages between replicas as packets. */
import { progressOf } from '../../models/kernel/progress.ts';
import type { Envelope } from '../../models/kernel/network-state.ts';
import type { Message } from '../../models/replication/messages.ts';
import type { ReplicationState } from '../../models/replication/state.ts';
import type { Floor, PacketMark, PacketShape, PictureBuilder, Role } from '../../scene/picture.ts';
import type { Moment } from '../base/concept.ts';
import { crossing } from './layout.ts';
import type { Layout } from './layout.ts';
import { messageSentence } from './message-sentence.ts';

export type ReplicationMoment = Moment<ReplicationState>;

/** A hop seen for less than this, in ms, is a flow along its link and not a packet. */
const SEEN_MS = 250;
/** How long the end of a lost message is seen, in ms of viewing. */
const IMPACT_MS = 900;
/** Where a message that nobody takes stops: at the edge of its receiver. */
const EDGE = 0.86;
/** Packets that a way has room for; more are drawn small and without trails, so that each can be seen. */
const ROOM = 6;

export const isQuick = ({ sentUs, dueUs }: Envelope<Message>, usPerViewingMs: number): boolean =>
  (dueUs - sentUs) / usPerViewingMs < SEEN_MS;

export function drawPackets(
  moment: ReplicationMoment,
  layout: Layout,
  cracks: readonly { readonly z: number }[],
  picture: PictureBuilder,
): void {
  const {
    state: { network },
    nowUs,
    usPerViewingMs,
    text,
  } = moment;
  const seen = [...network.inFlight.values()].filter((envelope) => !isQuick(envelope, usPerViewingMs));
  const wayOf = ({ message }: Envelope<Message>): string => `${message.from}>${message.to}`;
  const counts = new Map<string, number>();
  for (const way of seen.map(wayOf)) counts.set(way, (counts.get(way) ?? 0) + 1);
  for (const envelope of seen) {
    const mark = packetMark(moment, layout, cracks, envelope);
    const isCrowded = counts.get(wayOf(envelope))! > ROOM;
    picture.packet(isCrowded ? { ...mark, scale: 0.55 * (mark.scale ?? 1), plain: true } : mark);
  }
  for (const envelope of network.lost) {
    const age = (nowUs - (envelope.lostUs ?? nowUs)) / (IMPACT_MS * usPerViewingMs);
    if (age >= 0 && age < 1 && !isQuick(envelope, usPerViewingMs) && !isQuiet(envelope.message))
      picture.packet({
        ...packetMark(moment, layout, cracks, envelope),
        lost: age,
        bounces: envelope.reason === 'cut',
        label: text('replication.dropped'),
      });
  }
}

/** A sign of life, or its answer: its loss is nothing to look at. */
const isQuiet = (message: Message): boolean =>
  message.kind === 'keepalive' || (message.kind === 'status' && message.echoUs !== null);

/** Shape says what kind of message it is, also where it is 8 px wide; colour says who sends it. */
export function looksOf(
  message: Message,
  from: Role,
): { readonly shape: PacketShape; readonly role: Role; readonly scale?: number } {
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

/** Records and their answers pass each other: on one line they would merge into a chain. */
function keepRight(from: Floor, to: Floor): PacketMark['path'] {
  const by = 0.17 / (Math.hypot(to.x - from.x, to.z - from.z) || 1);
  const aside = ({ x, z }: Floor): Floor => ({ x: x - by * (to.z - from.z), z: z + by * (to.x - from.x) });
  return { kind: 'line', from: aside(from), to: aside(to) };
}

function packetMark(
  moment: ReplicationMoment,
  layout: Layout,
  cracks: readonly { readonly z: number }[],
  envelope: Envelope<Message>,
): PacketMark {
  const { message } = envelope;
  const from = layout.places.get(message.from)!;
  const to = layout.places.get(message.to)!;
  const sender: Role = moment.state.servers.get(message.from)?.role === 'primary' ? 'primary' : 'replica';
  return {
    id: envelope.id,
    ...looksOf(message, sender),
    path: keepRight(from, to),
    share: progressOf(envelope, moment.nowUs, EDGE, () => crossing(from, to, cracks)),
    spoken: messageSentence(message, moment),
  };
}
