/** Draws one lane: its head with the partition and in-sync replicas, its records, and each group's cursor and lag. */
import { isInput } from '../../models/message-queue/cluster.ts';
import { OFFSET } from '../../scene/kits/tray.ts';
import type { PictureBuilder, Role, SolidFinish } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { drawFrame, tileX } from './lane-frame.ts';
import type { Layout, Row } from './layout.ts';
import { groupRole } from './picture-helpers.ts';
import type { Tile, ShownRecords } from './tiles.ts';
import { replicaOf, windowOf } from './tiles.ts';
import { isSparse, shows } from '../../story/picture/layers.ts';
import type { QueueMoment } from './message-queue.types.ts';

const LOOKS: { readonly [state in Tile['state']]: { readonly finish: SolidFinish; readonly height: number } } = {
  committed: { finish: 'solid', height: 0.18 },
  uncommitted: { finish: 'hollow', height: 0.18 },
  open: { finish: 'window', height: 0.12 },
  aborted: { finish: 'outline', height: 0 },
  marker: { finish: 'solid', height: 0.08 },
};

/** Draws a lane's frame, records and group cursors. */
export function drawLane(moment: QueueMoment, layout: Layout, row: Row, picture: PictureBuilder): void {
  const { state } = moment;
  const shown = windowOf(state, row, layout.slots);
  drawFrame(moment, layout, row, picture, shown.tiles.length);
  shown.tiles.forEach((tile, at) => drawTile(moment, layout, row, tile, at, picture));
  const leads = row.replica === null || row.replica === state.controller.parts[row.partition]!.leader;
  if (leads && isInput(state.config, row.partition) && shows(moment, 'cursors'))
    drawCursors(moment, layout, row, shown, picture);
  if (row.replica !== null) drawStanding(moment, layout, row, shown, picture);
  else if (state.config.replicationFactor > 1 && shows(moment, 'replicas'))
    drawWatermark(moment, layout, row, shown, picture);
}

/** A bar across the lane after the last record that consumers may read. The first lane names it. */
function drawWatermark(
  { state, text, tall }: QueueMoment,
  layout: Layout,
  row: Row,
  shown: ShownRecords,
  picture: PictureBuilder,
): void {
  const at = shown.placeOf(replicaOf(state, row)?.highWatermark ?? 0);
  if (at <= 0) return;
  const id = `${row.id}/watermark`;
  const x = tileX(layout, at) - layout.slotPitch / 2;
  const reach = (OFFSET.tray * layout.scale) / 2 + 0.1;
  const points = [-reach, reach].map((offset) => ({ x, z: row.z + offset }));
  picture.paint({ form: 'line', id, tone: 'text', width: 0.05, over: true, points });
  if (tall || row !== layout.rows[0]) return;
  picture.label({
    id,
    at: { x, y: 0, z: row.z - reach },
    text: text('message-queue.watermark'),
    role: 'text',
    priority: 11,
    side: 'above',
    ground: 'rim',
    small: true,
  });
}

function drawTile(
  { state, selected }: QueueMoment,
  { slotPitch, scale, ...layout }: Layout,
  row: Row,
  tile: Tile,
  at: number,
  picture: PictureBuilder,
): void {
  const { finish, height } = LOOKS[tile.state];
  const entry = `${row.id}:${tile.offset}`;
  const holder = state.brokers.get(row.replica ?? state.controller.parts[row.partition]!.leader ?? '');
  const outOfSync = row.replica !== null && !state.controller.parts[row.partition]!.isr.includes(row.replica);
  const text = tile.state === 'marker' || scale < 0.75 ? '' : tile.key === null ? `${tile.offset}` : tile.key;
  picture.solid({
    id: `${row.id}/${tile.offset}`,
    shape: 'tile',
    x: tileX({ ...layout, slotPitch }, at),
    z: row.z,
    y: 0.004,
    width: slotPitch * (tile.state === 'marker' ? 0.3 : 0.86),
    depth: OFFSET.depth * scale,
    height:
      (tile.newest && finish !== 'outline' && tile.state !== 'marker' ? OFFSET.newest : height) * Math.max(0.6, scale),
    finish,
    role: tile.diverged ? 'fail' : finish === 'outline' || tile.state === 'marker' ? 'link' : 'broker',
    shadow: false,
    entry,
    text,
    ...(!tile.diverged && (holder?.up !== true || outOfSync) ? { tone: 'idle' } : {}),
    ...(selected === entry ? { edge: 'text', contour: 2.5 } : {}),
  });
}

/** Pins mark committed offsets, alternately in front of and behind the lane. Dashed lines show the lag. */
function drawCursors(
  moment: QueueMoment,
  layout: Layout,
  row: Row,
  shown: ShownRecords,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const lines = layout.pitch >= 1.55 ? 4 : layout.pitch >= 0.92 ? 2 : 0;
  const replica = replicaOf(state, row);
  if (replica === null) return;
  for (const { name, index, committed } of state.groups.values()) {
    const offset = committed.get(row.partition);
    if (index >= lines || offset === undefined || ![...state.members.values()].some(({ group }) => group === name))
      continue;
    const role = groupRole(index);
    const z =
      row.z + (index % 2 === 0 ? 1 : -1) * ((OFFSET.tray * layout.scale) / 2 + 0.12 + Math.floor(index / 2) * 0.21);
    const end = shown.placeOf(replica.highWatermark);
    const at = Math.min(shown.placeOf(offset), shown.tiles.length);
    const x = tileX(layout, Math.min(at, layout.slots - 1)) + (index - 1) * 0.05;
    picture.solid({
      id: `${row.id}/pin/${name}`,
      shape: role === 'consumer-b' ? 'diamond' : role === 'consumer-c' ? 'pentagon' : 'round',
      x,
      z,
      width: ROLES[role].glyph === 'round' ? 0.17 : 0.21,
      height: 0.16,
      role,
    });
    const count = Math.max(0, replica.highWatermark - offset);
    if (isSparse(moment) && lines === 4 && index < 2)
      picture.label({
        id: `${row.id}/pin/${name}`,
        at: { x, y: 0, z },
        text:
          count > 0 ? text('message-queue.cursor-behind', { offset, count }) : text('message-queue.cursor', { offset }),
        role,
        priority: 35,
        side: index === 0 ? 'below' : 'above',
        ground: 'pill',
        strong: true,
      });
    const to = tileX(layout, end - 1) + layout.slotPitch * 0.4;
    if (end > at && to - x > 0.25)
      picture.paint({
        form: 'line',
        id: `${row.id}/lag/${name}`,
        tone: ROLES[role].line,
        width: 0.05,
        dash: 'dash',
        points: [
          { x: x + 0.17, z },
          { x: to, z },
        ],
      });
  }
}

/** Labels a replica's lane with its status, such as in sync or how far behind it is. */
function drawStanding(
  { state, text, name }: QueueMoment,
  layout: Layout,
  row: Row,
  shown: ShownRecords,
  picture: PictureBuilder,
): void {
  const part = state.controller.parts[row.partition]!;
  const id = row.replica!;
  const broker = state.brokers.get(id);
  const leader = state.brokers.get(part.leader ?? '')?.replicas.get(row.partition);
  const behind = leader ? Math.max(0, leader.log.endOffset - shown.endOffset) : 0;
  const diverged =
    shown.tiles.filter((tile) => tile.diverged).length + (shown.tiles.at(-1)?.diverged ? shown.later : 0);
  const key =
    broker?.up !== true ? 'down' : part.leader === id ? 'leads' : part.isr.includes(id) ? 'in-sync' : 'out-of-sync';
  const role: Role = diverged > 0 || key === 'out-of-sync' ? 'fail' : key === 'down' ? 'idle' : 'broker';
  const side = layout.tilesX + layout.slots * layout.slotPitch;
  picture.label({
    id: `${row.id}/standing`,
    node: id,
    at: { x: side - 0.1, y: 0, z: row.z + OFFSET.tray / 2 + 0.34 },
    role,
    priority: 30,
    side: 'left',
    ground: 'pill',
    text: text(`message-queue.copy.${key}`, { name: name(id) }),
    ...(diverged > 0
      ? { badge: text('message-queue.to-cut', { count: diverged }) }
      : behind > 0 && broker?.up === true
        ? { badge: text('message-queue.behind', { count: behind }) }
        : {}),
  });
}
