/** Draws a row for each server with its log, the messages in flight, any partition and the writes at risk. */
import { inFlightBetween } from '../../models/kernel/network-state.ts';
import { failsOverAtUs } from '../../models/replication/lag.ts';
import { endOf } from '../../models/replication/log.ts';
import { degradesAtUs, modeInForce } from '../../models/replication/mode.ts';
import type { ReplicationState, Server } from '../../models/replication/state.ts';
import { clientId, isSevered, latencyUs } from '../../models/replication/state.ts';
import { block, pillar } from '../../scene/ground/outlines.ts';
import { bodyHeight } from '../../scene/node-body.ts';
import { along } from '../../scene/kits/road.ts';
import type { Floor, NodeMark, PictureBuilder, Role, Timer } from '../../scene/picture.ts';
import { bodyOf } from '../../story/picture/bodies.ts';
import { isQuick } from '../../story/picture/packets.ts';
import { distancesOf } from './distances.ts';
import { isOver, lagNow, statusOf } from './lanes.ts';
import { drawReceipts } from './receipts.picture.ts';
import { drawRowLabels } from './row-labels.ts';
import { layoutOf, wayOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawKey, drawLog, drawRisk } from './logs.picture.ts';
import { drawMessages } from './messages.picture.ts';
import { follows, isSparse, shows } from '../../story/picture/layers.ts';
import type { ReplicationMoment } from './replication.types.ts';

/** How long a stale read is shown, in ms of playback. */
const READ_MS = 1400;
/** The stopwatch appears once this fraction of the wait has elapsed. */
const SHOWN_FROM = 0.25;
/** Half the depth of a terrace at scale 1. */
const HALF_DEPTH = 0.85;
/** Deeper cliffs would hang over the names and links. */
const DROP = 0.3;

export function roleOf({ role, up, frozen }: Server): Role {
  if (!up) return 'crashed';
  if (frozen) return 'frozen';
  return role === 'primary' ? 'primary' : 'replica';
}

export function drawReplication(moment: ReplicationMoment, picture: PictureBuilder): void {
  const { state, tall } = moment;
  const layout = (isSparse(moment) && distancesOf(state)) || layoutOf(state, tall);
  picture.plate(layout.plate);
  drawGround(layout, picture);
  drawLinks(moment, layout, picture);
  if (shows(moment, 'risk')) drawRisk(moment, layout, picture);
  for (const [id, at] of layout.places) drawServer(moment, layout, state.servers.get(id)!, at, picture);
  drawClient(moment, layout, layout.client, picture);
  drawMessages(moment, layout, picture);
  if (shows(moment, 'pins') && !tall && state.servers.size > 1) drawKey(moment, layout, picture);
}

function drawGround(layout: Layout, picture: PictureBuilder): void {
  const { pillars, places, cracks, scale } = layout;
  for (const island of pillars?.islands ?? []) picture.island(island);
  if (!pillars) {
    drawBanks(layout, picture);
    for (const id of places.keys()) drawTerrace(layout, id, picture);
  }
  for (const [at, points] of cracks.entries())
    picture.wall({ id: `cut-${at}`, state: 'open', points, gap: (pillars ? 0.6 : 1.1) * scale });
}

/** The terraces on both sides of a crack reach out to it, so that it opens a chasm. */
function drawBanks({ cracks, places, plate, rail, scale }: Layout, picture: PictureBuilder): void {
  const rows = [...places.values()].map(({ z }) => z);
  const [left, right] = [0.1 - plate.width / 2, rail.x + rail.length + 0.3];
  for (const [at, points] of cracks.entries()) {
    const row = rows.findIndex((z) => z > points[0]!.z);
    const [back, front] = [rows[row - 1]!, rows[row]!];
    const outline = block({ x: (left + right) / 2, z: (back + front) / 2 }, right - left, front - back);
    picture.island({ id: `cut-${at}/banks`, outline, drop: 1.3 * scale });
  }
}

/** A slab under a server and its log. */
function drawTerrace({ rail, places, scale }: Layout, id: string, picture: PictureBuilder): void {
  const left = places.get(id)!.x - 0.9 * scale;
  const right = rail.x + rail.length + 0.3;
  const outline = block({ x: (left + right) / 2, z: places.get(id)!.z }, right - left, 2 * HALF_DEPTH * scale);
  picture.island({ id: `${id}/terrace`, outline, drop: DROP });
}

function drawServer(
  moment: ReplicationMoment,
  layout: Layout,
  server: Server,
  at: Floor,
  picture: PictureBuilder,
): void {
  const { state, nowUs } = moment;
  const { scale } = layout;
  const mark = nodeMark(moment, layout, server, at);

  drawLog(moment, layout, server, picture);
  picture.node(mark);
  if (server.up && server.role === 'standby' && isOver(lagNow(state, server, nowUs)) && shows(moment, 'lag'))
    picture.prop({
      id: `${server.id}/lag`,
      node: server.id,
      body: 'ball',
      role: 'fail',
      x: at.x + 0.42 * scale,
      y: bodyHeight(mark),
      z: at.z + 0.3 * scale,
      size: 0.62 * Math.max(0.8, scale),
    });
  drawRowLabels(moment, layout, server, picture);
}

/** The countdown until the primary stops waiting for standbys, or until standbys fail over. */
function timerOf(state: ReplicationState, server: Server, nowUs: number): Timer | undefined {
  const isPrimary = server.id === state.primary;
  if (!server.up || server.frozen || (!isPrimary && (server.role !== 'standby' || server.upstream !== state.primary)))
    return undefined;
  const wholeUs = isPrimary ? state.config.degradeAfterUs : state.config.failoverAfterUs;
  const dueUs = isPrimary ? degradesAtUs(state) : failsOverAtUs(state);
  if (wholeUs === null || dueUs === null) return undefined;
  const share = Math.max(0, Math.min(1, (dueUs - nowUs) / wholeUs));
  return share > 1 - SHOWN_FROM - (isPrimary ? 0 : 0.15) ? undefined : { share, urgent: share < 0.25 };
}

function nodeMark(moment: ReplicationMoment, layout: Layout, server: Server, at: Floor): NodeMark {
  const { state, nowUs, name, text, selected } = moment;
  const standing = statusOf(state, server);
  const isPrimary = server.id === state.primary && server.up;
  const timer = timerOf(state, server, nowUs);
  const degraded = isPrimary && server.degraded;
  const role = roleOf(server);
  return {
    id: server.id,
    role,
    ...at,
    inlay: name(server.id),
    body: server.role === 'primary' ? 'drums' : 'copy-drums',
    ...(layout.pillars
      ? { nameOffset: { z: layout.pillars.front } }
      : layout.isCrowded || (server.id === state.primary && state.servers.size > 1)
        ? { nameSide: 'right' }
        : { nameOffset: { x: moment.tall ? 0 : 0.4, z: 0.7 * layout.scale } }),
    caption: isPrimary
      ? text(degraded ? 'replication.degraded' : 'role.primary')
      : standing === 'deposed'
        ? text('replication.standing.deposed')
        : (moment.tall ? standing === 'replica' && isSparse(moment) : role === 'replica')
          ? text('role.replica')
          : '',
    ...(isPrimary && shows(moment, 'mode') ? { badge: text(`replication.mode.${modeInForce(state)}`) } : {}),
    spoken: text('replication.spoken', {
      standing: text(`replication.standing.${standing}`),
      received: endOf(server.log),
      flushed: server.flushed,
      applied: server.applied,
    }),
    ...(timer ? { timer } : {}),
    ...(selected === server.id ? { selected: true } : {}),
    scale: layout.scale,
  };
}

/** Draws the client, its confirmed or waiting writes, and any stale read. */
function drawClient(moment: ReplicationMoment, layout: Layout, at: Floor, picture: PictureBuilder): void {
  const { state, text, name, selected } = moment;
  const primary = state.servers.get(state.primary)!;
  const hub = layout.places.get(state.primary)!;
  const isBehind = at.z < hub.z;
  // From straight behind, the arrow ends left of the primary's pencil.
  const isOverhead = Math.abs(at.x - hub.x) < 1;
  const shoulder = isOverhead ? -0.3 : 0.62 * Math.sign(at.x - hub.x);
  const waiting = primary.waiting.length;
  const hasReceipts = layout.pillars !== undefined && follows(moment) && shows(moment, 'receipts');
  const outline = hasReceipts ? pillar({ ...at, z: at.z + 0.8 }, 1.7) : pillar(at, layout.pillars ? 1.1 : 0.75);
  picture.island({ id: `${clientId}/pillar`, outline, drop: DROP });
  if (hasReceipts) drawReceipts(moment, { ...at, z: at.z + 1.95 }, picture);
  picture.link({
    id: `${clientId}-${state.primary}`,
    from: at,
    // A point on the floor behind a server appears at its top.
    to: isBehind
      ? { x: hub.x + shoulder * layout.scale, z: hub.z - (isOverhead ? 2.3 : 1.6) * layout.scale }
      : at.z > hub.z
        ? { x: hub.x - 0.5 * layout.scale, z: hub.z + 0.5 * layout.scale }
        : { x: hub.x - 0.6, z: hub.z },
    state: primary.up ? 'live' : 'blocked',
    role: primary.up ? 'client' : 'link',
    trim: 0,
    arrow: 0.15,
    road: 0,
  });
  picture.node({
    id: clientId,
    role: 'client',
    ...at,
    inlay: name(clientId),
    caption: '',
    ...(hasReceipts && !isBehind && { nameOffset: { z: 2.6 } }),
    ...(isBehind && { nameSide: state.servers.size < 3 ? 'right' : 'left' }),
    // The room under it is for a stale read.
    ...(moment.tall && !layout.pillars && at.z > hub.z && { nameSide: 'right' }),
    spoken: text('replication.spoken-app', { confirmed: state.ledger.confirmed, waiting }),
    // A shop is twice as wide as a phone.
    scale: Math.max(0.8, layout.scale) * (bodyOf(moment, clientId, 'client') === 'shop' ? 0.72 : 1),
    ...(selected === clientId ? { selected: true } : {}),
  });
  drawStaleRead(moment, layout, at, picture);
  // With `follow`, its answer says more.
  if ((moment.tall && !layout.pillars) || follows(moment)) return;
  picture.label({
    id: `${clientId}/told`,
    node: clientId,
    at: { ...at, y: 0.6 },
    role: 'client',
    priority: 26,
    side: 'right',
    ground: 'pill',
    text:
      waiting > 1
        ? text('replication.waiting', { count: waiting })
        : text('replication.confirmed', { count: state.stats.writesConfirmed }),
  });
}

/** Draws an arrow for the latest read that missed the client's own write. */
function drawStaleRead(moment: ReplicationMoment, layout: Layout, from: Floor, picture: PictureBuilder): void {
  const { state, nowUs, usPerViewingMs, text, tall } = moment;
  const read = state.client.reads.filter(({ expected, seen }) => seen < expected).at(-1);
  const to = read && layout.places.get(read.node);
  if (!read || !to || nowUs - read.atUs >= READ_MS * usPerViewingMs) return;
  // With `follow`, the client's answer label has the words, until the next write replaces it.
  if (follows(moment)) {
    if (from.z >= to.z || state.ledger.confirmed > read.expected) return;
    const shoulder = { x: to.x - 0.62 * layout.scale * Math.sign(to.x - from.x), z: to.z - 1.6 * layout.scale };
    const points = [along([from, shoulder], 0.4), shoulder];
    return picture.paint({ form: 'line', id: 'read', tone: 'fail', width: 0.08, arrow: true, points });
  }
  picture.paint({
    form: 'line',
    id: 'read',
    tone: 'warn',
    width: 0.05,
    dash: 'dots',
    arrow: true,
    over: true,
    points: [
      { x: from.x + 0.6, z: from.z + 0.3 },
      { x: to.x - 0.75 * layout.scale, z: to.z + 0.3 },
    ],
  });
  picture.label({
    id: 'read',
    at: tall ? { x: from.x + 1.4, y: 0, z: from.z + 0.4 } : { x: (from.x + to.x) / 2, y: 0, z: (from.z + to.z) / 2 },
    text: text('replication.stale', { seen: read.seen, expected: read.expected }),
    role: 'warn',
    priority: 22,
    side: 'below',
    ground: 'pill',
    small: tall,
  });
}

/** Whether a followed link carries only the acknowledgement that a write is waiting for. */
function isAnswering(moment: ReplicationMoment, upstream: string, standby: string): boolean {
  const { servers, network } = moment.state;
  const [awaited] = servers.get(upstream)!.waiting;
  if (!follows(moment) || !awaited) return false;
  const messages = [...inFlightBetween(network, upstream, standby)].map(({ message }) => message);
  return (
    messages.every(({ kind }) => kind !== 'ship') &&
    messages.some((message) => message.kind === 'status' && message.positions.received >= awaited.lsn)
  );
}

/** Draws an arrow to each standby from its upstream. It turns round for an awaited acknowledgement. */
function drawLinks(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, usPerViewingMs, text } = moment;
  for (const standby of state.servers.values()) {
    const upstream = state.servers.get(standby.upstream ?? '');
    if (standby.role !== 'standby' || !upstream) continue;
    const live = standby.up && upstream.up && standby.connected && !isSevered(state, upstream.id, standby.id);
    const flow = live ? flowOf(state, upstream.id, standby.id, usPerViewingMs) : 0;
    const id = linkId(upstream.id, standby.id);
    const isBack = live && layout.pillars !== undefined && isAnswering(moment, upstream.id, standby.id);
    const [sender, receiver] = isBack ? [standby, upstream] : [upstream, standby];
    const { from, to } = wayOf(layout, sender.id, receiver.id);
    picture.link({
      id,
      from,
      to,
      trim: 0,
      road: layout.pillars ? 0.8 : 0,
      arrow: 0,
      state: live ? 'live' : 'blocked',
      role: live ? (sender.role === 'primary' ? 'primary' : 'replica') : 'link',
      ...(flow > 0 ? { flow } : {}),
    });
    if (layout.pillars && live && shows(moment, 'latency'))
      picture.label({
        id: `${id}/latency`,
        link: id,
        at: { x: (from.x + to.x) / 2, y: 0, z: (from.z + to.z) / 2 + 0.95 },
        text: text('replication.ms', { ms: Math.round(latencyUs(state, upstream.id, standby.id) / 1000) }),
        role: 'muted',
        priority: 15,
        side: 'below',
        ground: 'plain',
        small: true,
      });
  }
}

const order = (id: string): number => (id.startsWith('p') ? 0 : Number(id.slice(1)));
/** A link id such as `p1-r2`, with the lower id first. */
const linkId = (a: string, b: string): string => (order(a) < order(b) ? `${a}-${b}` : `${b}-${a}`);

/** Messages between two servers per second of playback, counting only those too quick to draw individually. */
function flowOf({ network }: ReplicationState, a: string, b: string, usPerViewingMs: number): number {
  let rate = 0;
  for (const { sentUs, dueUs } of inFlightBetween(network, a, b))
    if (isQuick(dueUs - sentUs, { usPerViewingMs }))
      rate += ((1_000_000 / Math.max(1, dueUs - sentUs)) * usPerViewingMs) / 1000;
  return Math.round(rate);
}
