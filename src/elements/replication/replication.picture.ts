/** Draws a row for each server with its log, the messages in flight, any partition and the writes at risk. */
import { inFlightBetween } from '../../models/kernel/network-state.ts';
import { atRisk, failsOverAtUs } from '../../models/replication/lag.ts';
import { endOf } from '../../models/replication/log.ts';
import { degradesAtUs, modeInForce } from '../../models/replication/mode.ts';
import type { ReplicationState, Server } from '../../models/replication/state.ts';
import { clientId, isSevered } from '../../models/replication/state.ts';
import { lagDot } from '../../scene/kits/disc-stack.ts';
import { nodeHeight } from '../../scene/node-body.ts';
import { lossBracket } from '../../scene/kits/loss-bracket.ts';
import { offsetLane, offsetX } from '../../scene/kits/offset-lane.ts';
import type { OffsetLaneSpec, OffsetPin } from '../../scene/kits/offset-lane.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Floor, NodeMark, PictureBuilder, Role, Timer } from '../../scene/picture.ts';
import { isQuick } from '../../story/picture/packets.ts';
import { atRiskRange, cellsOf, firstShown, isOver, lagNow, lostOn, statusOf } from './lanes.ts';
import { drawRowLabels } from './row-labels.ts';
import { cracksOf, layoutOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawMessages } from './messages.picture.ts';
import { follows, isSparse, isTerse, shows } from '../../story/picture/layers.ts';
import type { ReplicationMoment } from './replication.types.ts';

export { looksOf } from './messages.picture.ts';

/** How long a stale read is shown, in ms of playback. */
const READ_MS = 1400;
/** The countdown ring appears once this fraction of the wait has elapsed. */
const SHOWN_FROM = 0.25;

export function roleOf({ role, up, frozen }: Server): Role {
  if (!up) return 'crashed';
  if (frozen) return 'frozen';
  return role === 'primary' ? 'primary' : 'replica';
}

export function drawReplication(moment: ReplicationMoment, picture: PictureBuilder): void {
  const { state, tall } = moment;
  const layout = layoutOf(state, tall, isSparse(moment) && state.servers.size <= 3);
  const cracks = cracksOf(layout);
  picture.plate(layout.plate);
  for (const { id, points } of cracks) picture.wall({ id, state: 'open', points });
  drawLinks(moment, layout, picture);
  if (shows(moment, 'risk')) drawRisk(moment, layout, picture);
  for (const { id, at } of layout.rows) drawServer(moment, layout, state.servers.get(id)!, at, picture);
  drawClient(moment, layout, layout.client, picture);
  drawMessages(moment, layout, cracks, picture);
  if (!shows(moment, 'pins')) return;
  const front = layout.rows.at(-1)!.at.z;
  picture.label({
    id: 'pins',
    at: { x: layout.lanesX + (layout.slots * layout.slotPitch) / 2, y: 0, z: front + (tall ? 1.15 : 0.82) },
    text: moment.text('replication.pins'),
    role: 'muted',
    priority: 10,
    side: 'centre',
    ground: 'plain',
  });
}

function laneOf(moment: ReplicationMoment, layout: Layout, server: Server, z: number): OffsetLaneSpec {
  const { state } = moment;
  const first = firstShown(state, layout.slots);
  const lost = lostOn(state, server);
  return {
    id: server.id,
    x: layout.lanesX,
    z,
    first,
    cells: cellsOf(state, server, first, layout.slots).map((cell, i) =>
      lost.includes(first + i) ? { state: 'missing' as const, text: '' } : cell,
    ),
    role: server.role === 'primary' ? 'primary' : 'replica',
    pitch: layout.slotPitch,
    entries: true,
    ...(server.up ? {} : { dim: true }),
    pins: shows(moment, 'pins') ? pinsOf(state, server, layout) : [],
  };
}

/** Pins for the applied, flushed and received positions. The last has a line to the end of the primary's log. */
function pinsOf(state: ReplicationState, server: Server, { pitch, slots }: Layout): readonly OffsetPin[] {
  if (server.role === 'primary' || !server.up || pitch < 0.98) return [];
  const end = endOf(state.servers.get(state.primary)!.log);
  const first = firstShown(state, slots);
  const pins: readonly OffsetPin[] = [
    { id: 'applied', shape: 'round', at: server.applied, role: 'replica' },
    { id: 'flushed', shape: 'square', at: server.flushed, role: 'replica' },
    { id: 'received', shape: 'diamond', at: endOf(server.log), role: 'replica', runTo: end, over: server.lagging > 0 },
  ];
  // Drop pins before the window, unless their lag line extends into it.
  return pins.filter(({ at, runTo }) => at >= first || (runTo ?? 0) >= first);
}

/** Draws each lost confirmed write as a red hole in the log, with the record fallen off the plate. */
function drawLost(
  moment: ReplicationMoment,
  { plate }: Layout,
  lane: OffsetLaneSpec,
  lost: readonly number[],
  picture: PictureBuilder,
): void {
  for (const lsn of lost.filter((each) => each >= firstShown(moment.state, lane.cells.length))) {
    const tile = {
      x: offsetX(lane, lsn),
      width: (lane.pitch ?? 1) * 0.86,
      depth: 0.46,
      shape: 'tile',
      role: 'fail',
      shadow: false,
      entry: `${lane.id}:${lsn}`,
    } as const;
    picture.solid({
      ...tile,
      id: `${lane.id}/${lsn}/hole`,
      z: lane.z,
      // Above the outline of the empty slot.
      y: 0.02,
      height: 0,
      finish: 'outline',
      contour: 2,
    });
    picture.solid({
      ...tile,
      id: `${lane.id}/${lsn}/lost`,
      z: isSparse(moment) ? lane.z + 0.75 : plate.depth / 2 + 0.01,
      y: 0,
      height: 0.15,
      turn: 0.3,
      text: String(lsn),
    });
  }
}

function drawServer(
  moment: ReplicationMoment,
  layout: Layout,
  server: Server,
  at: Floor,
  picture: PictureBuilder,
): void {
  const { state, nowUs } = moment;
  const lane = laneOf(moment, layout, server, at.z);
  offsetLane(picture, lane);
  drawLost(moment, layout, lane, lostOn(state, server), picture);
  const toLog = layout.lanesX - 0.1;
  if (toLog - at.x > 1)
    picture.paint({
      form: 'line',
      id: `${server.id}/log`,
      tone: server.up ? ROLES.primary.line : 'link',
      width: 0.045,
      points: [
        { x: at.x + 0.62 * layout.scale, z: at.z },
        { x: toLog, z: at.z },
      ],
    });
  const mark = nodeMark(moment, layout, server, at);
  picture.node(mark);
  const lag = lagNow(state, server, nowUs);
  if (server.up && server.role === 'standby' && isOver(lag) && shows(moment, 'lag'))
    lagDot(picture, { id: server.id, ...at, scale: layout.scale, top: nodeHeight(mark) });
  drawRowLabels(moment, layout, lane, server, picture);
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
    ...(role === 'frozen' ? { body: 'drums' } : {}),
    caption: isPrimary
      ? text(degraded ? 'replication.degraded' : 'role.primary')
      : standing === 'deposed'
        ? text('replication.standing.deposed')
        : standing === 'replica' && isSparse(moment)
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
    holds: server.applied,
    ...(selected === server.id ? { selected: true } : {}),
    ...(layout.scale === 1 ? {} : { scale: layout.scale }),
  };
}

/** Draws the client, its confirmed or waiting writes, and any stale read. */
function drawClient(moment: ReplicationMoment, layout: Layout, at: Floor, picture: PictureBuilder): void {
  const { state, text, name, selected, tall } = moment;
  const primary = state.servers.get(state.primary)!;
  const hub = layout.places.get(state.primary)!;
  const waiting = primary.waiting.length;
  picture.link({
    id: `${clientId}-${state.primary}`,
    from: at,
    to: hub,
    state: primary.up ? 'live' : 'blocked',
    role: primary.up ? 'client' : 'link',
    trim: 0.5,
  });
  picture.node({
    id: clientId,
    role: 'client',
    ...at,
    inlay: name(clientId),
    caption: '',
    spoken: text('replication.spoken-app', { confirmed: state.ledger.confirmed, waiting }),
    scale: layout.scale * (tall ? 1.08 : 0.92),
    ...(selected === clientId ? { selected: true } : {}),
  });
  drawStaleRead(moment, layout, at, picture);
  if (isTerse(moment)) return;
  picture.label({
    id: `${clientId}/told`,
    node: clientId,
    at: { x: at.x, y: 0, z: tall ? at.z : at.z + 0.62 * layout.scale },
    role: 'client',
    priority: 26,
    side: tall ? 'right' : 'below',
    ground: 'pill',
    text:
      waiting > 1
        ? text('replication.waiting', { count: waiting })
        : text('replication.confirmed', { count: state.stats.writesConfirmed }),
  });
}

/** Draws an arc for the latest read that missed the client's own write. */
function drawStaleRead(moment: ReplicationMoment, layout: Layout, from: Floor, picture: PictureBuilder): void {
  const { state, nowUs, usPerViewingMs, text, tall } = moment;
  // With `follow`, the client's answer label already shows it.
  if (follows(moment)) return;
  const read = state.client.reads.filter(({ expected, seen }) => seen < expected).at(-1);
  const to = read && layout.places.get(read.node);
  if (!read || !to || nowUs - read.atUs >= READ_MS * usPerViewingMs) return;
  const middle = { x: (from.x + to.x) / 2 - (tall ? 1.5 : 0.9), y: 0.7, z: (from.z + to.z) / 2 + 0.4 };
  picture.paint({
    form: 'line',
    id: 'read',
    tone: 'warn',
    width: 0.05,
    dash: 'dots',
    smooth: true,
    arrow: true,
    over: true,
    points: [
      { x: from.x - 0.42, z: from.z + 0.35, y: 0.3 },
      middle,
      { x: to.x - 0.6 * layout.scale, y: 0.45, z: to.z },
    ],
  });
  picture.label({
    id: 'read',
    at: tall ? { x: to.x - 0.9, y: 0, z: to.z + 1.2 } : { x: to.x - 0.75, y: 0, z: to.z },
    text: text('replication.stale', { seen: read.seen, expected: read.expected }),
    role: 'warn',
    priority: 22,
    side: tall ? 'centre' : 'left',
    ground: 'pill',
    small: tall,
  });
}

/** Draws a link from each standby to its upstream. */
function drawLinks({ state, usPerViewingMs }: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const trim = 0.7 * layout.scale;
  for (const standby of state.servers.values()) {
    const upstream = state.servers.get(standby.upstream ?? '');
    if (standby.role !== 'standby' || !upstream) continue;
    const live = standby.up && upstream.up && standby.connected && !isSevered(state, upstream.id, standby.id);
    const flow = live ? flowOf(state, upstream.id, standby.id, usPerViewingMs) : 0;
    picture.link({
      id: linkId(upstream.id, standby.id),
      from: layout.places.get(upstream.id)!,
      to: layout.places.get(standby.id)!,
      trim,
      state: live ? 'live' : 'blocked',
      role: live ? (upstream.role === 'primary' ? 'primary' : 'replica') : 'link',
      ...(flow > 0 ? { flow } : {}),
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

/** Draws a bracket under the confirmed writes that a failover would lose. */
function drawRisk({ state }: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const range = atRiskRange(state);
  const at = layout.places.get(state.primary)!;
  const first = firstShown(state, layout.slots);
  if (range === null || range.to < first || atRisk(state) === 0) return;
  const best = range.best === null ? undefined : layout.places.get(range.best);
  lossBracket(picture, {
    id: 'loss',
    lane: { x: layout.lanesX, z: at.z, first, pitch: layout.slotPitch },
    from: Math.max(first, range.from),
    to: range.to,
    ...(best ? { dropToZ: best.z } : {}),
  });
}
