/** The full live picture, which adds messages in flight and partitions. */
import type { Message } from '../../models/raft-cluster/cluster.ts';
import { clientId } from '../../models/raft-cluster/cluster.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { crossing } from '../../scene/cracks.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import type { ClusterLayout } from './pillars.ts';
import { wayOf } from './pillars.ts';
import { messageSentence } from './message-sentence.ts';
import { drawSystem, showsClient } from './raft-cluster.picture.ts';
import { drawPackets } from '../../story/picture/packets.ts';
import { shows } from '../../story/picture/layers.ts';
import { tintOf } from './lanes.ts';
import { toneOfTint } from './logs.picture.ts';
import { entryAt } from '../../models/raft-cluster/log.ts';
import type { RaftMoment } from './raft-cluster.types.ts';

export function drawCluster(moment: RaftMoment, picture: PictureBuilder): void {
  const { layout, flow } = drawSystem(moment, picture);
  if (flow) return;
  drawPackets(moment, picture, {
    packetOf: ({ message }) => packetOf(moment, layout, message),
    wallAt: (from, to) => crossing(from, to, layout.cracks),
    lostLabel: moment.text('raft-cluster.dropped'),
    maxLost: 4,
  });
}

/** The shape shows the kind of message, even at 8 px. The colour shows the sender, or a rejection. */
export function looksOf(message: Message): PacketLook {
  switch (message.kind) {
    case 'request-vote':
      return { shape: 'octahedron', role: 'candidate', label: 'RequestVote' };
    case 'pre-vote':
      return { shape: 'octahedron', role: 'follower', label: 'PreVote' };
    case 'vote-reply':
    case 'pre-vote-reply':
      return { shape: 'ball', role: message.granted ? 'candidate' : 'idle' };
    case 'append-entries':
      return { shape: 'cube', role: 'leader', ...(message.entries.length > 0 ? { label: 'AppendEntries' } : {}) };
    case 'append-reply':
      return { shape: 'ball', role: message.success ? 'follower' : 'idle' };
    case 'timeout-now':
      return { shape: 'octahedron', role: 'leader', label: 'TimeoutNow' };
    case 'install-snapshot':
      return { shape: 'card', role: 'leader', label: 'InstallSnapshot' };
    default:
      return { shape: 'ball', role: 'client' };
  }
}

/** A heartbeat is an AppendEntries message with no entries. */
export function isHeartbeat(message: Message): boolean {
  return message.kind === 'append-entries' && message.entries.length === 0;
}

/** Whether a message carries no command, or only acknowledges empty or already committed entries. */
function isRoutine({ state }: RaftMoment, message: Message): boolean {
  if (message.kind === 'append-entries') return message.entries.every(({ command }) => command === '');
  if (message.kind !== 'append-reply') return false;
  const leader = state.members.get(message.to)?.node;
  if (!message.success || !leader) return false;
  return message.matchIndex <= leader.volatile.commitIndex || !entryAt(leader.durable.log, message.matchIndex)?.command;
}

/** New entries travel as the last of them, which is not committed yet. */
function recordIn(moment: RaftMoment, layout: ClusterLayout, message: Message): Partial<Packet> {
  const last = message.kind === 'append-entries' && message.entries.at(-1);
  if (!last) return {};
  const record = { body: 'draft', tone: toneOfTint(moment, tintOf(last.term)) } as const;
  if (!shows(moment, 'logs')) return record;
  // In a large cluster, a label would lie across several links.
  return layout.scale < 1
    ? { ...record, scale: 0.69, label: '' }
    : { ...record, scale: 1.15, text: String(last.index) };
}

/** Each direction keeps to its right of the link, so that messages pass each other. */
function laneOf({ from, to }: { from: Floor; to: Floor }, ahead: number): Pick<Packet, 'from' | 'to'> {
  const aside = 0.2 / (Math.hypot(to.x - from.x, to.z - from.z) || 1);
  const moved = ({ x, z }: Floor): Floor => ({
    x: x - aside * (to.z - from.z),
    z: z + 2 * aside * (to.x - from.x) + ahead,
  });
  return { from: moved(from), to: moved(to) };
}

function packetOf(moment: RaftMoment, layout: ClusterLayout, message: Message): Packet | null {
  if ((message.from === clientId || message.to === clientId) && !showsClient(moment)) return null;
  if (!shows(moment, 'heartbeats') && isRoutine(moment, message)) return null;
  return {
    ...looksOf(message),
    // Messages are above the floor, so they move forwards to appear on the line, unless a log is there.
    ...laneOf(wayOf(layout, message.from, message.to), layout.pillars ? 0 : 0.4),
    rides: true,
    plain: true,
    ...(isHeartbeat(message) ? { scale: 0.72 } : recordIn(moment, layout, message)),
    spoken: messageSentence(message, moment),
  };
}
