/** The full live picture, which adds messages in flight and partitions. */
import type { Message } from '../../models/raft-cluster/cluster.ts';
import { clientId } from '../../models/raft-cluster/cluster.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { crossing } from '../../scene/cracks.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import type { Layout } from '../../scene/kits/server-ring.ts';
import { messageSentence } from './message-sentence.ts';
import { drawSystem, placeOf, showsClient } from './raft-cluster.picture.ts';
import { drawPackets } from '../../story/picture/packets.ts';
import { shows } from '../../story/picture/layers.ts';
import { tintOf } from './lanes.ts';
import { showsCommands, slotOf, toneOfTint } from './logs.picture.ts';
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

/** New entries travel as the last of them, which is not committed yet, to its place in the receiver's log. */
function recordIn(moment: RaftMoment, layout: Layout, message: Message): Partial<Packet> {
  const last = message.kind === 'append-entries' && message.entries.at(-1);
  if (!last) return {};
  const record = { body: 'draft', tone: toneOfTint(moment, tintOf(last.term)) } as const;
  if (showsCommands(moment) || !shows(moment, 'logs')) return record;
  const to = slotOf(moment, layout, message.to, last.index);
  return layout.scale < 1 ? { ...record, to, scale: 0.69 } : { ...record, to, scale: 1.15, text: String(last.index) };
}

function packetOf(moment: RaftMoment, layout: Layout, message: Message): Packet | null {
  if ((message.from === clientId || message.to === clientId) && !showsClient(moment)) return null;
  if (!shows(moment, 'heartbeats') && isRoutine(moment, message)) return null;
  return {
    ...looksOf(message),
    from: placeOf(layout, message.from),
    to: placeOf(layout, message.to),
    ...(isHeartbeat(message) ? { scale: 0.72 } : recordIn(moment, layout, message)),
    spoken: messageSentence(message, moment),
  };
}
