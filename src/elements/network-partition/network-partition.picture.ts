/** Draws the network: each side's nodes and their values, clients, services, messages and the partition. */
import { isBetween, isCut } from '../../models/kernel/network-state.ts';
import type { Message } from '../../models/network-partition/messages.ts';
import type { PartitionNode, PartitionState } from '../../models/network-partition/state.ts';
import { nodeView } from '../../models/network-partition/views.ts';
import type { Floor, NodeMark, PictureBuilder, Role } from '../../scene/picture.ts';
import { drawPackets } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import { binOf, drawBin, drawCards, lossAt } from './cards.ts';
import { drawConflict } from './conflict.picture.ts';
import { rivalsOf } from './conflict.ts';
import { crossing, layoutAt, sidesNow } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawMajority } from './majority.ts';
import { messageSentence } from './message-sentence.ts';
import { isRefused } from './network-partition.following.ts';
import { drawServices } from './services.picture.ts';
import { drawSiblingClocks } from './sibling-clocks.ts';
import { keyShown, stripOf } from './tiles.ts';
import type { Strip } from './tiles.ts';
import { follows, isSparse, isTerse, shows, showsNode } from '../../story/picture/layers.ts';
import { keyName, withNames } from '../../story/text/node-names.ts';
import type { Id, PartitionMoment } from './network-partition.types.ts';

export const roleIdOf = (role: ReturnType<typeof roleOf>): Id =>
  role === 'acting-primary' ? 'role.primary' : `role.${role}`;

export function roleOf({ up, frozen, volatile }: PartitionNode): 'crashed' | 'frozen' | 'acting-primary' | 'replica' {
  if (!up) return 'crashed';
  if (frozen) return 'frozen';
  return volatile.role === 'primary' ? 'acting-primary' : 'replica';
}

/** Whether there is a partition, a flapping one or any cut link. */
export const isParted = ({ wall, flapping, links }: PartitionState): boolean =>
  wall !== null || flapping !== null || links.size > 0;

/** Whether the network was partitioned earlier, which leaves a seam. */
const wasPartitioned = (
  { config: { partition, partitionAtUs }, flapping, stats }: PartitionState,
  nowUs: number,
): boolean =>
  flapping !== null || stats.vanished > 0 || (partition.length > 1 && partitionAtUs !== null && nowUs > partitionAtUs);

export function drawPartition(moment: PartitionMoment, picture: PictureBuilder): void {
  const { state, nowUs } = moment;
  const layout = layoutAt(moment);
  const clients = [...state.clients.values()].map(({ id, outstanding }) =>
    clientMark(moment, layout, id, outstanding.size),
  );
  const rivals = rivalsOf(moment);
  if (rivals) {
    const nodes = [...state.nodes.values()].map((node) => nodeMark(moment, layout, node));
    const places = drawConflict(moment, rivals, [...nodes, ...clients], picture);
    return drawMessages(moment, { ...layout, places }, picture);
  }
  const isClose = isSparse(moment) && [...layout.places.keys()].every((id) => showsNode(moment, id));
  picture.plate({ ...layout.plate, ...(isClose && { crop: { x: 0, z: 0 } }) });
  picture.island({ id: 'land', outline: layout.outline });
  const broken = state.wall !== null;
  if (broken || wasPartitioned(state, nowUs))
    layout.cracks.forEach((points, at) => {
      picture.wall({ id: `crack-${at}`, points, gap: layout.gap, state: broken ? 'open' : 'healed' });
    });
  // A bin stands on the seam, and the word would seem to name it.
  if (isClose && layout.cracks[0] && !isParted(state) && wasPartitioned(state, nowUs) && !binOf(moment, layout))
    picture.label({
      id: 'healed',
      at: { x: layout.cracks[0].at(-1)!.x + 0.2, y: 0, z: layout.front - 0.9 },
      text: moment.text('network-partition.seam'),
      role: 'text',
      priority: 18,
      side: 'right',
      ground: 'plain',
    });
  drawLinks(moment, layout, picture);
  const key = keyShown(state);
  for (const node of state.nodes.values()) drawNode(moment, layout, node, key, picture);
  for (const client of clients) {
    picture.node(client);
    const { id, x, z } = client;
    if (isClose && follows(moment) && isRefused(moment, id))
      picture.prop({
        id: `${id}/refused`,
        body: 'no-entry',
        role: 'fail',
        x: x + 0.42 * Math.sign(x),
        y: 1.5,
        z,
        size: 1.35,
        shadow: false,
        node: id,
      });
  }
  if (key !== null && shows(moment, 'clocks')) drawSiblingClocks(moment, layout, key, picture);
  drawBin(moment, layout, picture);
  drawMajority(moment, layout, picture);
  drawServices(moment, layout, picture);
  drawMessages(moment, layout, picture);
  if (broken && state.stats.vanished > 0 && !isSparse(moment) && !isTerse(moment))
    picture.label({
      id: 'dropped',
      at: { ...layout.cracks[0]![0]!, y: 1.3 },
      text: moment.text('network-partition.messages-dropped'),
      role: 'fail',
      priority: 20,
      side: 'above',
      ground: 'rim',
    });
  if (!isTerse(moment) && shows(moment, 'sides'))
    layout.yards.forEach(({ x }, at) => {
      picture.label({
        id: `side-${at}`,
        at:
          layout.yards.length > 2
            ? { x, y: -1, z: layout.front }
            : {
                x: layout.isFacing ? Math.sign(x) * (layout.plate.width / 2 - 1.3) : 1.3 * x,
                y: 0,
                z: layout.front - 0.9,
              },
        text: moment.text('network-partition.side', { side: sideName(at) }),
        role: 'muted',
        priority: 8,
        side: 'centre',
        ground: 'plain',
      });
    });
}

/** `A`, `B`, … */
export const sideName = (side: number): string => 'ABCDEFGHI'[side] ?? String(side + 1);

function placeOf(layout: Layout, id: string): Floor {
  return layout.places.get(id) ?? { x: 0, z: 0 };
}

function drawNode(
  moment: PartitionMoment,
  layout: Layout,
  node: PartitionNode,
  key: string | null,
  picture: PictureBuilder,
): void {
  const { state, nowUs, text } = moment;
  const terse = isTerse(moment);
  const at = placeOf(layout, node.id);
  const strip = key === null || !node.up ? null : stripOf(state, node, key, terse, keyName(moment.name, key));
  const mark = nodeMark(moment, layout, node);
  const note = strip && !terse && mark.role !== 'frozen' && noteOf(moment, node, strip, key!);
  const caption = note && mark.role === 'replica' ? note : [mark.caption, note].filter(Boolean).join(' · ');
  const isUnsure = isPair(moment) && shows(moment, 'heartbeats') && hasMissedHeartbeat(moment, node);
  picture.node({
    ...mark,
    caption,
    needsCaption: !layout.isFacing || !terse || state.nodes.size <= 4,
    ...(isUnsure && { carries: { body: 'card', text: '?', role: 'warn' } }),
  });
  if (isUnsure)
    picture.label({
      id: `${node.id}/unsure`,
      at: { ...at, y: 1.75 * layout.scale },
      text: text('network-partition.unsure', { name: moment.name(node.volatile.primary!) }),
      role: 'text',
      priority: 40,
      side: 'above',
      ground: 'plain',
      strong: true,
    });
  if (!strip?.versions[0]) return;
  drawCards(picture, node.id, at, strip, layout.scale);
  const { leaseLeft } = nodeView(state, node, nowUs);
  if (leaseLeft !== null && leaseLeft < 0)
    picture.label({
      id: `${node.id}/lease`,
      node: node.id,
      at: { x: at.x, y: 0, z: at.z - 0.9 },
      text: text('network-partition.lease-over'),
      role: 'fail',
      priority: 24,
      side: 'above',
      ground: 'pill',
    });
}

/** Whether a replica has missed its primary's last heartbeat. It cannot tell why. Four are sent in each timeout. */
function hasMissedHeartbeat({ state: { config, network }, nowUs }: PartitionMoment, node: PartitionNode): boolean {
  const { primary, heardPrimaryUs } = node.volatile;
  if (primary === null || roleOf(node) !== 'replica') return false;
  const isLost = network.lost.some(
    ({ message, sentUs }) => message.kind === 'heartbeat' && message.from === primary && sentUs > heardPrimaryUs,
  );
  return isLost || nowUs - heardPrimaryUs > config.detectTimeoutUs / 2;
}

/** What a node's cards need explained: siblings, the value that a merge kept, or a vector clock. */
function noteOf(moment: PartitionMoment, node: PartitionNode, { versions, siblings }: Strip, key: string): string {
  const { text, name } = moment;
  const last = versions.at(-1);
  if (siblings) return text('network-partition.siblings', { count: versions.length });
  // The cards of a set have no room for its name.
  if (follows(moment) && moment.state.config.resolve === 'crdt' && moment.state.config.crdt === 'or-set')
    return keyName(name, key);
  const loss = lossAt(moment, node.id);
  if (loss && last?.text === `${loss.key}=${loss.kept}`) return text('network-partition.kept', { value: loss.kept });
  // A clock explains nothing while every node has the same version.
  const hasClock = last && last.by !== 'ancestor' && node.volatile.role === 'primary' && shows(moment, 'clocks');
  return hasClock && last.clock ? `[${withNames(last.clock, name)}]` : '';
}

function nodeMark(moment: PartitionMoment, layout: Layout, node: PartitionNode): NodeMark {
  const { state, name, text, selected } = moment;
  const { id, fencedBy, volatile, durable } = node;
  // A fenced node was powered off on purpose, so it is not crossed out.
  const isFenced = fencedBy !== null && !node.up;
  const role = isFenced ? 'down' : roleOf(node);
  const word =
    fencedBy !== null
      ? text('network-partition.fenced')
      : volatile.role === 'candidate' && role === 'replica'
        ? text('role.candidate')
        : text(roleIdOf(roleOf(node)));
  const epoch = text(state.config.policy === 'fencing-token' ? 'network-partition.token' : 'network-partition.epoch', {
    epoch: volatile.epoch,
  });
  // Without a card, a name would move up onto the link to the client.
  const outer = placeOf(layout, id).x < 0 ? 'left' : 'right';
  const nameSide = layout.nameSides.get(id) ?? (role === 'crashed' && isPair(moment) ? outer : undefined);
  return {
    id,
    role,
    ...placeOf(layout, id),
    inlay: name(id),
    body: isFenced || volatile.role === 'primary' ? 'drums' : 'copy-drums',
    // The body says the same, so a story and a crowded side leave these out.
    caption:
      (isSparse(moment) || (!layout.isFacing && state.nodes.size > 2)) &&
      (word === text('role.replica') || word === text('role.primary'))
        ? ''
        : word,
    // A callout about missing heartbeats needs the top of its node.
    ...(nameSide && !(nameSide === 'above' && follows(moment) && shows(moment, 'heartbeats')) && { nameSide }),
    word,
    ...(role === 'acting-primary' && shows(moment, 'epochs') ? { badge: epoch } : {}),
    ...(isFenced && isTerse(moment) && { badge: word, caption: '' }),
    spoken: text('network-partition.spoken', { keys: durable.store.keys.size, suspects: volatile.suspects.size }),
    scale: layout.scale,
    ...(selected === id ? { selected: true } : {}),
  };
}

function clientMark({ text, name, selected }: PartitionMoment, layout: Layout, id: string, waiting: number): NodeMark {
  return {
    id,
    role: 'client',
    ...placeOf(layout, id),
    inlay: name(id),
    caption: '',
    spoken: text('network-partition.spoken-client', { count: waiting }),
    scale: layout.scale * 0.92,
    ...(selected === id ? { selected: true } : {}),
  };
}

/** The node pairs to link: each node with its side's primary, and with the opposite node on the next side. */
function pairsOf(state: PartitionState): readonly (readonly [string, string])[] {
  const sides = sidesNow(state);
  const within = sides.flatMap((side) => {
    const hub = side.find((id) => state.nodes.get(id)?.volatile.role === 'primary') ?? side[0] ?? '';
    return side.filter((id) => id !== hub).map((id): readonly [string, string] => [hub, id]);
  });
  const across = sides.slice(1).flatMap((side, at) => {
    const before = sides[at] ?? [];
    return Array.from({ length: Math.max(side.length, before.length) }, (_, order): readonly [string, string] => [
      before[Math.min(order, before.length - 1)] ?? '',
      side[Math.min(order, side.length - 1)] ?? '',
    ]);
  });
  return [...within, ...across];
}

function isBehindOther({ places }: Layout, from: string, to: string): boolean {
  const [a, b] = [places.get(from)!.x, places.get(to)!.x];
  return [...places].some(([id, { x }]) => id.startsWith('n') && (x - a) * (x - b) < 0);
}

function drawLinks({ state }: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  const trim = 0.6 * layout.scale;
  for (const [from, to] of pairsOf(state)) {
    const [a, b] = [state.nodes.get(from), state.nodes.get(to)];
    if (!a || !b) continue;
    // Across a chasm, a second link would run behind the nearer node of a row.
    if (state.wall && !layout.isFacing && state.nodes.size === 3 && isBehindOther(layout, from, to)) continue;
    const isSevered = isCut(state.network, from, to) || isCut(state.network, to, from);
    const blocked = !a.up || !b.up || isSevered;
    const isLedBy = (one: PartitionNode, other: PartitionNode): boolean =>
      other.volatile.role === 'primary' && one.volatile.primary === other.id;
    const live = !blocked && (isLedBy(a, b) || isLedBy(b, a));
    picture.link({
      id: `${from}-${to}`,
      from: placeOf(layout, from),
      to: placeOf(layout, to),
      state: blocked ? 'blocked' : 'live',
      role: isSevered ? 'fail' : live ? 'primary' : 'link',
      weight: isSevered || live ? 1.6 : 1,
      trim,
    });
  }
  for (const { id, target, outstanding } of state.clients.values()) {
    if (!state.nodes.has(target)) continue;
    const blocked = isCut(state.network, id, target) || isCut(state.network, target, id);
    picture.link({
      id: `${id}-${target}`,
      from: placeOf(layout, id),
      to: placeOf(layout, target),
      state: blocked ? 'blocked' : 'live',
      role: blocked ? 'fail' : 'client',
      weight: outstanding.size > 0 ? 1.8 : 1.1,
      trim: 0.5 * layout.scale,
    });
  }
}

const isPair = (moment: PartitionMoment): boolean => follows(moment) && moment.state.nodes.size === 2;

function drawMessages(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  const pairs = pairsOf(moment.state);
  // There are many heartbeats, so they are drawn only along links. Large ones would meet, so a replica's are left out.
  const isShown = (message: Message): boolean =>
    message.kind !== 'heartbeat' ||
    (shows(moment, 'heartbeats') &&
      pairs.some(([a, b]) => isBetween(message, a, b)) &&
      (!isPair(moment) || moment.state.nodes.get(message.from)?.volatile.role === 'primary'));
  drawPackets(moment, picture, {
    packetOf: ({ message }) => (isShown(message) ? packetOf(moment, layout, message) : null),
    wallAt: (from, to) => crossing(from, to, layout),
    // A chasm has its own label, which does not cover it.
    ...(!moment.state.wall && { lostLabel: moment.text('network-partition.dropped') }),
    maxLost: 3,
  });
}

/** The shape shows the kind of message, even at 8 px. The colour shows the sender, or a rejection. */
export function looksOf(message: Message, sender: Role): PacketLook {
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
  const sender: Role = moment.state.nodes.get(message.from)?.volatile.role === 'primary' ? 'primary' : 'replica';
  const refusal = message.kind === 'client-reply' ? message.reason : null;
  return {
    ...looksOf(message, sender),
    ...(message.kind === 'heartbeat' && isPair(moment) && { shape: 'cube', scale: 1.4 }),
    ...(isPair(moment) && !message.kind.startsWith('client') && { labelSide: 'above' }),
    ...(refusal === null ? {} : { label: moment.text(`network-partition.refused.${refusal}`) }),
    from: placeOf(layout, message.from),
    // A node's power switch shares the node's position.
    to: placeOf(layout, message.to.replace(/^w/, 'n')),
    spoken: messageSentence(message, moment),
  };
}
