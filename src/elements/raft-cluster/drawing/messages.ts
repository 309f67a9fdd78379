/** Draws the messages in flight, which only a live diagram has. */
import { isCut } from '../../../models/kernel/network-state.ts';
import type { Message } from '../../../models/raft-cluster/cluster.ts';
import { clientId, quorumNow } from '../../../models/raft-cluster/cluster.ts';
import { entryAt } from '../../../models/raft-cluster/log.ts';
import { crossing } from '../../../scene/cracks.ts';
import { recordBody, widthFor } from '../../../scene/kits/log-rail.ts';
import type { Floor, PacketMark, PictureBuilder } from '../../../scene/picture.ts';
import { adds, includes, shows } from '../../../story/picture/layers.ts';
import { drawPackets, isQuick } from '../../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../../story/picture/packets.ts';
import { messageSentence } from '../message-sentence.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';
import { showsClient } from './client.ts';
import { commandOn, termOn } from './commands.ts';
import { tintOf } from './lanes.ts';
import { numberOn } from './layout.ts';
import type { ClusterLayout, Way } from './layout.ts';
import { toneOfTint } from './logs.ts';

const isDown = ({ state }: RaftMoment, id: string): boolean => state.members.get(id)?.up === false;

function hasMajority(moment: RaftMoment): boolean {
  const { voters, quorum } = quorumNow(moment.state);
  return voters.filter((id) => !isDown(moment, id)).length >= quorum;
}

/**
 * At a wreck, lost replies would pile up on its name. A lost request needs the heartbeats to explain it, unless it shows
 * why there is no majority.
 */
const isDebris = (moment: RaftMoment, { to, kind }: Message): boolean =>
  isDown(moment, to) && (kind.endsWith('reply') || (!shows(moment, 'heartbeats') && hasMajority(moment)));

export function drawMessages(moment: RaftMoment, picture: PictureBuilder, layout: ClusterLayout): void {
  // The links show a flow instead.
  if (isQuick(moment.state.config.latencyUs, moment)) return;
  drawPackets(moment, picture, {
    packetOf: ({ message }, isLost) => (isLost && isDebris(moment, message) ? null : packetOf(moment, layout, message)),
    wallAt: (from, to) => crossing(from, to, layout.cracks),
    // The cross on a crashed server already says why its messages are lost.
    ...(moment.state.network.lost.some(({ message }) => !isDown(moment, message.to)) && {
      lostLabel: moment.text('raft-cluster.dropped'),
    }),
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
  const { up, node: leader } = state.members.get(message.to) ?? {};
  if (!message.success || !leader) return false;
  // A crash has reset its commit index.
  if (!up) return true;
  return message.matchIndex <= leader.volatile.commitIndex || !entryAt(leader.durable.log, message.matchIndex)?.command;
}

/** Whether the picture is about the sides of the `partition` setting. */
export const keepsToSides = (moment: RaftMoment): boolean =>
  adds(moment, 'sides') && moment.state.config.partition.length > 1;

/**
 * Each heartbeat repeats the entries that the other side lacks. Once they are committed, that only hides the ending.
 * During a transfer of leadership, it shows why the heir cannot take over.
 */
const isFutile = (moment: RaftMoment, { kind, from, to }: Message): boolean =>
  keepsToSides(moment) &&
  kind === 'append-entries' &&
  moment.state.stats.writesAcknowledged > 0 &&
  moment.state.members.get(from)?.node.volatile.transfer?.to !== to &&
  isCut(moment.state.network, from, to);

/** New entries travel as the last of them, which is not committed yet. */
function recordIn(moment: RaftMoment, layout: ClusterLayout, message: Message): Partial<Packet> {
  const last = message.kind === 'append-entries' && message.entries.at(-1);
  if (!last) return {};
  const record = { body: 'draft', tone: toneOfTint(moment, tintOf(last.term)) } as const;
  if (!includes(moment, 'logs')) return record;
  // In a large cluster, a label would lie across several links.
  if (layout.scale < 1) return { ...record, scale: 0.69, label: '' };
  if (last.command && layout.records === 'commands') {
    const { text, width } = commandOn(moment, last.command);
    return { ...record, body: recordBody('pale', width), scale: 1.15, text, label: '' };
  }
  return {
    ...record,
    scale: layout.form === 'trio' ? 1.3 : 1.15,
    text: layout.records === 'commands' ? termOn(moment, last) : numberOn(moment, layout.records, last),
    label: layout.entriesLabel ?? '',
  };
}

/** Where the sequence is the point, a message shows every command in it, and a rejection stands out. */
function sequenceIn(
  moment: RaftMoment,
  { numbered }: ClusterLayout,
  message: Message,
): Partial<Packet> & Pick<PacketMark, 'followed'> {
  if (!numbered) return {};
  if (message.kind === 'append-reply' && !message.success) {
    // The reply passes the late entry on its way, where "Rejected" would seem to be about that entry.
    const log = message.reason === 'missing-entry' && moment.state.members.get(message.to)?.node.durable.log;
    const missing = log && entryAt(log, message.conflictIndex);
    const entry = missing && missing.command ? numbered(missing) : '';
    const label = moment.text(`raft-cluster.${entry ? 'needs-first' : 'rejected'}`, { entry });
    return { body: 'cross', role: 'fail', scale: 1.5, label, followed: 'each' };
  }
  const entries = message.kind === 'append-entries' ? message.entries.filter(({ command }) => command) : [];
  const text =
    'command' in message && message.command
      ? commandOn(moment, message.command).text
      : entries.map(numbered).join(', ');
  return text ? { body: recordBody('pale', widthFor(text.length)), scale: 1.2, text, label: '' } : {};
}

/** Each direction keeps to its right of the link, so that messages pass each other. */
function laneOf({ from, to }: Way, gap: number): Way {
  const aside = gap / (Math.hypot(to.x - from.x, to.z - from.z) || 1);
  const moved = ({ x, z }: Floor): Floor => ({
    x: x - aside * (to.z - from.z),
    z: z + 2 * aside * (to.x - from.x),
  });
  return { from: moved(from), to: moved(to) };
}

/** A message to a crashed server ends short of it, so that it does not cover the cross. */
function shortOf({ from, to }: Way, gap: number): Way {
  const share = Math.max(0.5, 1 - gap / Math.hypot(to.x - from.x, to.z - from.z));
  return { from, to: { x: from.x + share * (to.x - from.x), z: from.z + share * (to.z - from.z) } };
}

/** A trio has room to show each reply as a tick or a cross. */
function detailOf({ form }: ClusterLayout, message: Message): Partial<Packet> {
  if (form === 'ring') return isHeartbeat(message) ? { scale: 0.72 } : {};
  if (message.kind === 'vote-reply')
    return { scale: 1.3, ...(message.granted ? { body: 'tick', role: 'ok' } : { body: 'cross', role: 'fail' }) };
  return message.kind === 'append-reply' && message.success ? { body: 'tick', scale: 1.2 } : {};
}

function packetOf(moment: RaftMoment, layout: ClusterLayout, message: Message): Packet | null {
  const { from, to } = message;
  if ([from, to].includes(clientId) && !(layout.places.has(clientId) && showsClient(moment))) return null;
  if (!shows(moment, 'heartbeats') && (isRoutine(moment, message) || isFutile(moment, message))) return null;
  const way = layout.wayOf(from, to);
  // A number has to stay readable until it arrives.
  const gap = layout.numbered && message.kind === 'append-entries' ? 2.8 : isDown(moment, to) ? 1.2 * layout.scale : 0;
  return {
    ...looksOf(message),
    ...laneOf(gap > 0 ? shortOf(way, gap) : way, 0.08),
    ...detailOf(layout, message),
    ...recordIn(moment, layout, message),
    ...sequenceIn(moment, layout, message),
    ...(layout.isQuiet?.(message) && { label: '' }),
    plain: true,
    spoken: messageSentence(message, moment),
  };
}
