/** Draws one lane: its records, the high watermark, and each group's bookmark. */
import { isInput } from '../../models/message-queue/cluster.ts';
import { leadingReplica } from '../../models/message-queue/lanes.ts';
import { defineBody } from '../../scene/bodies/body.ts';
import type { BodyName } from '../../scene/bodies/body.ts';
import { record } from '../../scene/bodies/cargo.ts';
import { at as placed, box, disc, leaning, posed } from '../../scene/bodies/parts.ts';
import type { PictureBuilder, Role } from '../../scene/picture.ts';
import { cargoOf } from '../../story/picture/bodies.ts';
import { isSparse, shows } from '../../story/picture/layers.ts';
import { bookmarksOf, drawBookmarks } from './bookmarks.ts';
import { drawCause, drawFailures } from './causes.ts';
import { DECK, drawFrame, tileX } from './lane-frame.ts';
import type { Layout, Row } from './layout.ts';
import type { QueueMoment } from './message-queue.types.ts';
import { drawResults, lossesIn } from './results.ts';
import { wordOn } from './picture-helpers.ts';
import { SLANT } from './slant.ts';
import { showsTransaction } from './transaction.ts';
import type { ShownRecords, Tile } from './tiles.ts';
import { replicaOf, windowOf } from './tiles.ts';

const BODIES: { readonly [state in Tile['state']]: BodyName } = {
  committed: 'record',
  uncommitted: 'draft',
  open: 'draft',
  aborted: 'missing',
  marker: 'key',
};

/** A record seen from close up, which is turned to show its depth. */
const block = defineBody('block-record', () => posed({ turn: SLANT }, record(0.5)));
const sheet = defineBody('sheet', () => placed(0, 0, 0, box('tone', 0.54, 0.11, 0.42), { turn: SLANT }));

/** Stands for the older records, which have scrolled out of view. */
const ellipsis = defineBody('earlier-records', () =>
  leaning([-0.16, 0, 0.16].map((x) => placed(x, 0.06, 0, disc('tone', 0.055)))),
);

export function drawLane(moment: QueueMoment, layout: Layout, row: Row, picture: PictureBuilder): void {
  const { state, selected } = moment;
  const { size } = layout;
  const { leader, isr } = state.controller.parts[row.partition]!;
  // A lone bookmark stays in view, with the record before it, or with all of them if they fit.
  const [only, other] = layout.isClose && shows(moment, 'cursors') ? bookmarksOf(state, layout, row) : [];
  const keep = !only || other ? Infinity : only.offset < layout.slots - 1 ? 0 : only.offset - 1;
  const shown = windowOf(state, row, layout.slots, keep);
  const isRead = (row.replica ?? leader) === leader && isInput(state.config, row.partition);
  const losses = isRead ? lossesIn(moment, row.partition, shown.tiles) : [];
  const isStale =
    state.brokers.get(row.replica ?? leader ?? '')?.up !== true || (row.replica !== null && !isr.includes(row.replica));
  const stored: Role = isStale ? 'idle' : 'broker';
  drawFrame(moment, layout, row, picture, shown.tiles.length);
  if (shown.earlier > 0)
    picture.prop({
      id: `${row.id}/earlier`,
      body: ellipsis,
      x: layout.tilesX - (layout.isClose ? 0.1 : 0.2),
      y: 0.15 * size,
      z: row.z + 0.06,
      role: stored,
      tone: 'text',
      contour: 0,
      shadow: false,
    });
  // A close view shows what is committed, and not what each follower has heard about it.
  const committed =
    isSparse(moment) && leader !== null ? (leadingReplica(state, row.partition)?.highWatermark ?? 0) : 0;
  shown.tiles.forEach((own, at) => {
    const isSafe = own.state === 'uncommitted' && !own.diverged && own.offset < committed;
    const tile: Tile = isSafe ? { ...own, state: 'committed' } : own;
    const entry = `${row.id}:${tile.offset}`;
    const isLost = tile.diverged || losses.some(({ offset }) => offset === tile.offset);
    const isMarker = tile.state === 'marker';
    // The outline around a transaction already shows where it ends.
    if (isMarker && isSparse(moment) && showsTransaction(moment, layout)) return;
    picture.prop({
      id: `${row.id}/${tile.offset}`,
      // A mug cannot turn red.
      body:
        (tile.state === 'committed' &&
          !isLost &&
          ((!isInput(state.config, row.partition) && cargoOf(moment, 'response')) || cargoOf(moment, 'item'))) ||
        (layout.isClose && tile.state === 'committed' ? block : BODIES[tile.state]),
      x: tileX(layout, at),
      z: row.z + 0.06,
      size: isMarker ? 0.7 * size : size,
      role: isLost ? 'fail' : isMarker ? 'key' : tile.state === 'aborted' ? 'link' : stored,
      ...(tile.state === 'open' && { tone: 'slate' }),
      entry,
      text: isMarker ? '' : wordOn(layout, tile),
      ...(selected === entry ? { edge: 'text', contour: 2.5 } : {}),
    });
  });
  if (isRead && shows(moment, 'cursors')) drawBookmarks(moment, layout, row, shown, picture);
  if (isRead && layout.isClose) {
    if (layout.hasResults) drawResults(moment, layout, row, shown.tiles, losses, picture);
    drawBacklog(moment, layout, row, shown.later, picture);
    if (shows(moment, 'cause') && shows(moment, 'cursors')) {
      drawCause(moment, layout, row, shown, losses, picture);
      drawFailures(moment, layout, picture);
    }
  }
  if (row.replica !== null && layout.rows.length > 1) drawStanding(moment, layout, row, shown, picture);
  const hasBar = row.replica === null || (isRead && isSparse(moment));
  if (hasBar && state.config.replicationFactor > 1 && shows(moment, 'replicas'))
    drawWatermark(moment, layout, row, shown, picture);
}

/** The newest records, which have no room on the lane, as a pile that grows with the root of their number. */
function drawBacklog({ text }: QueueMoment, layout: Layout, row: Row, count: number, picture: PictureBuilder): void {
  if (count === 0) return;
  const { size, slots } = layout;
  const [x, z] = [tileX(layout, slots - 1), row.z + 0.06];
  const sheets = Math.min(count, 14, Math.ceil(1.8 * Math.sqrt(count)));
  for (let at = 0; at < sheets; at += 1) {
    const place = { x: x + 0.06 * (at % 2), y: 0.13 * size * at, z };
    picture.prop({ ...place, id: `${row.id}/later/${at}`, body: sheet, size, role: 'broker', shadow: at === 0 });
  }
  picture.label({
    id: `${row.id}/later`,
    at: { x, y: 0.13 * size * sheets + 0.2, z },
    text: text('message-queue.more', { count }),
    role: 'text',
    priority: 36,
    side: 'above',
    ground: 'plain',
    strong: true,
  });
}

/** A bar across the lane after the last record that consumers may read. The first lane names it. */
function drawWatermark(
  moment: QueueMoment,
  layout: Layout,
  row: Row,
  shown: ShownRecords,
  picture: PictureBuilder,
): void {
  const { state, text, tall } = moment;
  const isLone = row.replica !== null;
  const at = shown.placeOf(replicaOf(state, row)?.highWatermark ?? 0);
  if (at <= 0) return;
  const id = `${row.id}/watermark`;
  // It crosses every copy of the lane.
  const copies = layout.rows.filter(({ partition }) => partition === row.partition);
  const top = { x: tileX(layout, at - 0.5), y: (isLone ? 1 : 0.72) * layout.size, z: copies[0]!.z - 0.2 };
  const points = [top, { x: top.x, z: copies.at(-1)!.z + DECK * layout.size }];
  picture.paint({ form: 'line', id, tone: 'text', width: isLone ? 0.11 : 0.06, over: true, points });
  if (!isLone && (tall || row !== layout.rows[0])) return;
  picture.label({
    id,
    at: top,
    text: text('message-queue.watermark'),
    role: 'text',
    priority: isLone ? 38 : 11,
    side: 'above',
    ground: 'rim',
    small: true,
  });
}

/** Labels a replica's lane with its status, such as in sync or how far behind it is. */
function drawStanding(
  moment: QueueMoment,
  layout: Layout,
  row: Row,
  shown: ShownRecords,
  picture: PictureBuilder,
): void {
  const { state, text, name } = moment;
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
  picture.label({
    id: `${row.id}/standing`,
    // In a close view, the high watermark crosses the middle.
    at: {
      x: isSparse(moment) ? layout.tilesX + 1 : (layout.tilesX + layout.endX) / 2,
      y: isSparse(moment) ? 0.1 : -0.1,
      z: row.z + DECK * layout.size,
    },
    role,
    priority: 30,
    side: 'below',
    ground: 'plain',
    text: text(`message-queue.copy.${key}`, { name: name(id) }),
    ...(diverged > 0
      ? { badge: text('message-queue.to-cut', { count: diverged }) }
      : behind > 0 && broker?.up === true && !(isSparse(moment) && key === 'in-sync')
        ? { badge: text(isSparse(moment) ? 'message-queue.lag-count' : 'message-queue.behind', { count: behind }) }
        : {}),
  });
}
