/** Draws the meaningful messages: records, acknowledgements, joins, assignments and transactions. */
import type { Envelope } from '../../../models/kernel/network-state.ts';
import type { QueueState } from '../../../models/message-queue/cluster.ts';
import type { Message } from '../../../models/message-queue/messages.ts';
import type { Floor, Role } from '../../../scene/picture.ts';
import { drawPackets, isQuick } from '../../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../../story/picture/packets.ts';
import type { Layout, Scene } from './layout.ts';
import { rowOf } from './layout.ts';
import { groupRole } from './groups.ts';
import { drawLinks } from './links.ts';
import { drawRebalancing } from './nodes.ts';
import { messageSentence } from '../message-sentence.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { takenBack } from '../../../models/message-queue/queue-ledger.ts';

const roleOf = (state: QueueState, id: string): Role => {
  const member = state.members.get(id);
  return member
    ? groupRole(state.groups.get(member.group)?.index ?? 0)
    : state.producers.has(id)
      ? 'producer'
      : 'broker';
};

const item = { shape: 'cube', cargo: 'item' } as const;
const card = { shape: 'card', scale: 0.8 } as const;
const key = { shape: 'key', role: 'key', scale: 0.8 } as const;

/** The messages that look the same whatever they hold. Without a role, they take their sender's. */
const LOOKS: { readonly [kind in Message['kind']]?: Omit<PacketLook, 'role'> & { readonly role?: Role } } = {
  produce: item,
  enqueue: item,
  deliver: { ...item, role: 'broker' },
  'join-group': card,
  'leave-group': card,
  close: card,
  'end-transaction': key,
  'write-marker': key,
};

/**
 * Returns null for messages that are not drawn: fetch requests, heartbeats, controller updates and per-record commits,
 * which the cursor already shows.
 */
export function looksOf(state: QueueState, message: Message): PacketLook | null {
  const own = roleOf(state, message.from);
  const theirs = roleOf(state, message.to);
  const fixed = LOOKS[message.kind];
  if (fixed) return { role: own, ...fixed };
  switch (message.kind) {
    case 'produce-reply':
      return { shape: 'ball', role: message.error === null ? 'broker' : 'fail', scale: 0.7 };
    case 'fetch-reply':
      return message.parts.some(({ records }) => records.length > 0) ? { ...item, role: 'broker', scale: 0.65 } : null;
    case 'consume-reply':
      return message.records.length > 0 ? { ...item, role: theirs } : null;
    case 'settle':
      return {
        shape: 'ball',
        role: !message.ok ? 'fail' : takenBack(state, message.message, message.attempt) ? 'warn' : own,
        scale: 0.8,
      };
    case 'sync-reply':
      return message.error === null ? { shape: 'card', role: theirs } : null;
    case 'commit':
      return state.config.commit === 'auto' && state.config.delivery !== 'exactly-once'
        ? { shape: 'ball', role: own, scale: 0.6 }
        : null;
    default:
      return null;
  }
}

/** A message is not drawn at the instant it is sent, or if it is too quick to see. */
const isVisible = (moment: QueueMoment, { sentUs, dueUs }: Envelope<Message>): boolean =>
  sentUs < moment.nowUs && !isQuick(dueUs - sentUs, moment);

/** Records for consumers start at their lane, and what a queue's consumers send ends there. Everything else travels from node to node. */
function endsOf({ state }: QueueMoment, layout: Layout, message: Message): readonly [Floor, Floor] | null {
  const from = layout.places.get(message.from);
  const to = layout.places.get(message.to);
  if (!from || !to || message.from === message.to) return null;
  if (message.kind === 'consume-reply') {
    const row = rowOf(layout, state, message.partition);
    if (row) return [{ x: to.x > layout.endX ? layout.endX : (layout.tilesX + layout.endX) / 2, z: row.z }, to];
  }
  // Between the brokers' bodies, a copy would fly through a name.
  const copies = [message.from, message.to].map((id) => layout.rows.find(({ replica }) => replica === id));
  if (copies[0] && copies[1])
    return [
      { x: layout.endX - 0.5, z: copies[0].z },
      { x: layout.endX - 0.5, z: copies[1].z },
    ];
  if (message.kind === 'deliver') return [{ x: layout.endX, z: layout.middle }, to];
  // On its way to the broker's body, it would fly through the waiting messages and their label.
  if (message.kind === 'settle' || message.kind === 'close') return [from, { x: layout.endX, z: layout.middle }];
  return [from, to];
}

function packetOf(moment: QueueMoment, layout: Layout, message: Message): Packet | null {
  if (message.kind === 'fetch-reply' && !shows(moment, 'replicas')) return null;
  const look = looksOf(moment.state, message);
  const ends = endsOf(moment, layout, message);
  return look && ends && { ...look, from: ends[0], to: ends[1], spoken: messageSentence(message, moment) };
}

/** Draws the links, the messages on them, and which groups are rebalancing. */
export function drawTraffic(scene: Scene): void {
  const { text, layout, picture } = scene;
  drawLinks(scene);
  drawRebalancing(scene);
  drawPackets(scene, picture, {
    packetOf: (envelope, isLost) =>
      isLost || isVisible(scene, envelope) ? packetOf(scene, layout, envelope.message) : null,
    lostLabel: text('message-queue.dropped'),
  });
}
