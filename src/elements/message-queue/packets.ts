/** Draws the meaningful messages: records, acknowledgements, joins, assignments and transactions. */
import type { Envelope } from '../../models/kernel/network-state.ts';
import type { QueueState } from '../../models/message-queue/cluster.ts';
import type { Message } from '../../models/message-queue/messages.ts';
import type { Floor, PictureBuilder, Role } from '../../scene/picture.ts';
import { drawPackets, isQuick } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import type { Layout } from './layout.ts';
import { rowOf } from './lane-frame.ts';
import { groupRole } from './picture-helpers.ts';
import { messageSentence } from './message-sentence.ts';
import { shows } from '../../story/picture/layers.ts';
import type { QueueMoment } from './message-queue.types.ts';

const roleOf = (state: QueueState, id: string): Role => {
  const member = state.members.get(id);
  return member
    ? groupRole(state.groups.get(member.group)?.index ?? 0)
    : state.producers.has(id)
      ? 'producer'
      : 'broker';
};

/**
 * Returns null for messages that are not drawn: fetch requests, heartbeats, controller updates and per-record commits,
 * which the cursor already shows.
 */
export function looksOf(state: QueueState, message: Message): PacketLook | null {
  const own = roleOf(state, message.from);
  const theirs = roleOf(state, message.to);
  switch (message.kind) {
    case 'produce':
    case 'enqueue':
      return { shape: 'cube', role: own, cargo: 'item' };
    case 'produce-reply':
      return { shape: 'ball', role: message.error === null ? 'broker' : 'fail', scale: 0.7 };
    case 'fetch-reply':
      return message.parts.some(({ records }) => records.length > 0)
        ? { shape: 'cube', role: 'broker', scale: 0.65, cargo: 'item' }
        : null;
    case 'consume-reply':
      return message.records.length > 0 ? { shape: 'cube', role: theirs, cargo: 'item' } : null;
    case 'deliver':
      return { shape: 'cube', role: 'broker', cargo: 'item' };
    case 'settle':
      return { shape: 'ball', role: message.ok ? own : 'fail', scale: 0.8 };
    case 'join-group':
    case 'leave-group':
    case 'close':
      return { shape: 'card', role: own, scale: 0.8 };
    case 'sync-reply':
      return message.error === null ? { shape: 'card', role: theirs } : null;
    case 'commit':
      return state.config.commit === 'auto' && state.config.delivery !== 'exactly-once'
        ? { shape: 'ball', role: own, scale: 0.6 }
        : null;
    case 'end-transaction':
      return { shape: 'key', role: 'key', scale: 0.8 };
    case 'write-marker':
      return { shape: 'key', role: 'key', scale: 0.8 };
    default:
      return null;
  }
}

/** A message is not drawn at the instant it is sent, or if it is too quick to see. */
const isVisible = (moment: QueueMoment, { sentUs, dueUs }: Envelope<Message>): boolean =>
  sentUs < moment.nowUs && !isQuick(dueUs - sentUs, moment);

/** The messages in flight that are drawn. */
export const shownMessages = (moment: QueueMoment): readonly Envelope<Message>[] =>
  [...moment.state.network.inFlight.values()].filter(
    (envelope) => isVisible(moment, envelope) && looksOf(moment.state, envelope.message) !== null,
  );

/** Records for consumers start at their lane. Everything else travels from node to node. */
function endsOf({ state }: QueueMoment, layout: Layout, message: Message): readonly [Floor, Floor] | null {
  const [from, to] = [layout.places.get(message.from), layout.places.get(message.to)];
  if (!from || !to || message.from === message.to) return null;
  if (message.kind === 'consume-reply') {
    const row = rowOf(layout, state, message.partition);
    if (row) return [{ x: (layout.tilesX + layout.endX) / 2, z: row.z }, to];
  }
  if (message.kind === 'deliver') return [{ x: layout.endX, z: layout.middle }, to];
  return [from, to];
}

function packetOf(moment: QueueMoment, layout: Layout, message: Message): Packet | null {
  if (message.kind === 'fetch-reply' && !shows(moment, 'replicas')) return null;
  const look = looksOf(moment.state, message);
  const ends = endsOf(moment, layout, message);
  return look && ends && { ...look, from: ends[0], to: ends[1], spoken: messageSentence(message, moment) };
}

export function drawMessages(moment: QueueMoment, layout: Layout, picture: PictureBuilder): void {
  drawPackets(moment, picture, {
    packetOf: (envelope, isLost) =>
      isLost || isVisible(moment, envelope) ? packetOf(moment, layout, envelope.message) : null,
    lostLabel: moment.text('message-queue.dropped'),
  });
}
