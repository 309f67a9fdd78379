/** Draws each group's committed offset as a bookmark, just before the next record that it will read. */
import type { QueueState } from '../../models/message-queue/cluster.ts';
import { defineBody } from '../../scene/bodies/body.ts';
import { arc, at, layers, lying, plate, polygon, posed, rect } from '../../scene/bodies/parts.ts';
import type { Pair } from '../../scene/bodies/parts.ts';
import type { PictureBuilder, Point, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { isSparse } from '../../story/picture/layers.ts';
import { DECK, tileX } from './lane-frame.ts';
import type { Layout, Row } from './layout.ts';
import type { QueueMoment } from './message-queue.types.ts';
import { groupRole, membersOf } from './picture-helpers.ts';
import { SLANT } from './slant.ts';
import { replicaOf } from './tiles.ts';
import { showsTransaction } from './transaction.ts';
import type { ShownRecords } from './tiles.ts';

/** How far behind the middle of the lane a bookmark stands up. */
const BACK = -0.1;

/** A ribbon that stands behind the records and hangs over the edge. `amount` picks its group's emblem. */
function ribbon(name: string, half: number, top: number, tail: number, turn = 0) {
  const notched: Pair[] = [
    [0, tail + 1.3 * half],
    [half, tail],
    [half, 0.04],
    [-half, 0.04],
    [-half, tail],
  ];
  const rounded: Pair[] = [[-half, 0], [half, 0], ...arc(half, 0, 180, 6).map(([x, y]): Pair => [x, y + top - half])];
  const body = defineBody(name, ({ amount = 0 }) =>
    posed({ turn }, [
      at(0, 0, BACK, [
        plate('tone', rounded, 0.05),
        at(0, top - 1.2 * half, 0.025, layers(plate('dark', polygon(0.55 * half, [12, 4, 3][2 * amount]!, 90)))),
      ]),
      at(0, 0, (BACK + DECK) / 2, lying(0.03, rect('tone', 2 * half, DECK - BACK, 0.04))),
      at(0, 0, DECK + 0.02, plate('tone', notched, 0.04)),
    ]),
  );
  return { body, half, top, tail };
}

const LONG = ribbon('bookmark', 0.1, 1.05, -0.62);
const CLOSE = ribbon('close-bookmark', 0.1, 1.1, -0.42, SLANT);
/** Stays clear of the next lane. */
const SHORT = ribbon('short-bookmark', 0.095, 0.74, -0.34);

/** The top of a long bookmark. */
export const bookmarkTop = ({ size }: Layout, row: Row, x: number): Point => ({
  x,
  y: LONG.top * size,
  z: row.z + BACK * size,
});

/** Where each group that has members would resume. Before its first commit, that is known only with `@earliest`. */
export function bookmarksOf(state: QueueState, { isClose }: Layout, row: Row) {
  const log = replicaOf(state, row)?.log;
  return [...state.groups.values()].flatMap(({ name, index, committed, reset }) => {
    const start = log && reset === 'earliest' && (isClose || log.endOffset > 0) ? log.startOffset : undefined;
    const offset = committed.get(row.partition) ?? start;
    const members = membersOf(state, name);
    return offset !== undefined && members.length > 0 ? { name, index, offset, members } : [];
  });
}

/** A bracket on the viaduct's face, from a bookmark at `x` to the end of the pile of later records. */
function drawLag(
  { text }: QueueMoment,
  layout: Layout,
  row: Row,
  x: number,
  role: Role,
  picture: PictureBuilder,
): void {
  const [id, z] = [`${row.id}/lag`, row.z + DECK * layout.size + 0.05];
  const [from, to] = [x + 0.3, tileX(layout, layout.slots - 0.6)];
  const points = [
    { x: from, y: 0, z },
    { x: from, y: -0.3, z },
    { x: to, y: -0.3, z },
    { x: to, y: 0, z },
  ];
  picture.paint({ form: 'line', id, tone: ROLES[role].line, width: 0.08, over: true, points });
  picture.label({
    id,
    at: { x: from + 0.28 * (to - from), y: -0.35, z },
    text: text('message-queue.lag'),
    role: 'text',
    priority: 36,
    side: 'below',
    ground: 'rim',
    strong: true,
  });
}

export function drawBookmarks(
  moment: QueueMoment,
  layout: Layout,
  row: Row,
  shown: ShownRecords,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const { size, rows } = layout;
  const { body, half, tail } = layout.isClose ? CLOSE : rows.length > 2 ? SHORT : LONG;
  const replica = replicaOf(state, row);
  if (replica === null) return;
  const marks = bookmarksOf(state, layout, row).map((mark) => ({ ...mark, place: shown.placeOf(mark.offset) }));
  const oldest = Math.min(...marks.map(({ offset }) => offset));
  for (const mark of marks) {
    const { name, index, offset, place, members } = mark;
    const together = marks.filter((other) => other.place === place);
    const aside = (together.indexOf(mark) - (together.length - 1) / 2) * Math.min(2.1 * half, 0.6 / together.length);
    const x = (place < 0 ? layout.tilesX - (rows.length > 2 ? 0.66 : 0.78) : tileX(layout, place - 0.5)) + aside * size;
    const [id, role] = [`${row.id}/bookmark/${name}`, groupRole(index)];
    picture.prop({
      id,
      body,
      amount: (index % 3) / 2,
      x,
      z: row.z,
      size,
      role,
      node: members[0]!,
      shadow: false,
    });
    const count = Math.max(0, replica.highWatermark - offset);
    const isWordy = (isSparse(moment) || layout.isClose) && marks.length <= 2 && rows.length <= 2;
    const end = tileX(layout, shown.placeOf(replica.highWatermark) - 0.5);
    // Between a close view's copies of a lane, there is no room to name the dashes.
    const isCopy = isSparse(moment) && row.replica !== null;
    if (!isWordy && !isCopy && count > 0 && end > x && rows.length <= 4 && state.groups.size <= 3) {
      // Dashes underline the records that the group has yet to commit.
      const isCounted = moment.tall && isSparse(moment) && marks.length === 1 && place >= 0 && row.replica === null;
      const z = row.z + (DECK + (isCounted ? 0.4 : 0.7) + 0.24 * index) * size;
      const points = [
        { x, z: row.z + DECK * size },
        { x, z },
        { x: end, z },
      ];
      picture.paint({ form: 'line', id: `${id}/lag`, tone: ROLES[role].line, width: 0.06, points, dash: 'dash' });
      if (isCounted)
        picture.label({
          id: `${row.id}/lag`,
          at: { x: Math.max((x + end) / 2, x + 0.95), y: -0.3, z },
          text: text('message-queue.lag-count', { count }),
          role,
          priority: 30,
          side: 'centre',
          sure: true,
          ground: 'plain',
          small: true,
        });
      if (!moment.tall && place >= 0 && row === rows[0] && mark === marks.find((other) => other.offset === oldest))
        picture.label({
          id: `${row.id}/lag`,
          at: { x: x - 0.3, y: 0, z },
          text: text('message-queue.lag'),
          role: 'text',
          priority: 11,
          side: 'left',
          ground: 'plain',
          small: true,
        });
    }
    // Further along the lane, the bracket's name would cover the results.
    if (
      layout.isClose &&
      marks.length === 1 &&
      place >= 0 &&
      place <= 1 &&
      shown.later > 0 &&
      replica.highWatermark === shown.endOffset
    )
      drawLag(moment, layout, row, x, role, picture);
    // The lag of a bookmark whose record is out of view cannot be counted in the picture.
    const isNeeded = place < 0 && size > 1 && together.length === 1 && (!moment.tall || marks.length === 1);
    // A bookmark in view shows its own offset and lag, so it only needs a name.
    const isNamed = isWordy && members.length === 1 && place >= 0;
    if (!isNamed && (isWordy ? together.find((other) => other.offset === offset) !== mark : !isNeeded)) continue;
    const brief = text('message-queue.behind', { count });
    const whole = text(count > 0 ? 'message-queue.cursor-behind' : 'message-queue.cursor', { offset, count });
    // Near the end of a phone's lane, the whole name would go to the left, across the bookmark's jump.
    const isCramped = moment.tall && layout.isClose && marks.length === 1 && place > 3;
    const named = isCramped
      ? text('message-queue.bookmark')
      : text('message-queue.bookmark-of', { name: moment.name(members[0]!) });
    // To the right of it, another bookmark or the pile of later records would be in the name's way.
    const isAbove =
      layout.isClose && (shown.later > 0 || marks.some((other) => (other.place - place || other.index - index) > 0));
    const beside = layout.isClose || showsTransaction(moment, layout);
    picture.label({
      id,
      at: isAbove
        ? { ...bookmarkTop(layout, row, x), y: (marks.length > 1 ? 1.55 : 1.3) * size }
        : beside
          ? { ...bookmarkTop(layout, row, x + (layout.isClose ? 0.2 : 0.28)), y: 0.95 * size }
          : { x, y: tail * size, z: row.z + DECK * size },
      text: isNamed ? named : isWordy ? whole : brief,
      ...(isNamed ? { brief: text('message-queue.bookmark') } : count > 0 && { brief }),
      role,
      priority: 35,
      side: isAbove ? 'above' : 'right',
      ground: 'plain',
      strong: rows.length <= 2,
      small: rows.length > 2 || (isNamed && moment.tall && !isCramped),
    });
  }
}
