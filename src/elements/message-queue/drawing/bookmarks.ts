/** Draws each group's committed offset as a bookmark, just before the next record that it will read. */
import { defineBody } from '../../../scene/bodies/body.ts';
import { arc, at, layers, lying, plate, polygon, posed, rect } from '../../../scene/bodies/parts.ts';
import type { Pair } from '../../../scene/bodies/parts.ts';
import type { LabelMark, Point, Role } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import { groupRole } from './groups.ts';
import type { Cursor, Lane } from './lane.ts';
import { TRAY_FRONT, tileX } from './layout.ts';
import type { Layout, Row, Scene } from './layout.ts';
import { SLANT } from './slant.ts';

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
      at(0, 0, (BACK + TRAY_FRONT) / 2, lying(0.03, rect('tone', 2 * half, TRAY_FRONT - BACK, 0.04))),
      at(0, 0, TRAY_FRONT + 0.02, plate('tone', notched, 0.04)),
    ]),
  );
  return { body, half, top, tail };
}

const LONG = ribbon('bookmark', 0.1, 1.05, -0.62);
export const SLANTED = ribbon('close-bookmark', 0.1, 1.1, -0.42, SLANT);
/** Stays clear of the next lane. */
export const SHORT = ribbon('short-bookmark', 0.095, 0.74, -0.34);

/** The top of a long bookmark. */
export const bookmarkTop = ({ size }: Layout, row: Row, x: number): Point => ({
  x,
  y: LONG.top * size,
  z: row.z + BACK * size,
});

export interface Bookmark extends Cursor {
  readonly id: string;
  readonly lane: Lane;
  readonly role: Role;
  /** The slot of the record after it, or −1 if that has scrolled out of view. */
  readonly place: number;
  readonly x: number;
  readonly lag: number;
  readonly tail: Point;
}

/** Returns the bookmarks that it has drawn, for the picture to label. */
export function drawBookmarks(
  scene: Scene,
  lane: Lane,
  { body, half, tail } = scene.layout.rows.length > 2 ? SHORT : LONG,
): Bookmark[] {
  const { layout, picture } = scene;
  if (!shows(scene, 'cursors')) return [];
  const { size, rows } = layout;
  return lane.cursors.map((cursor) => {
    const { name, index, offset, members } = cursor;
    const place = lane.placeOf(offset);
    const together = lane.cursors.filter((other) => lane.placeOf(other.offset) === place);
    const aside = (together.indexOf(cursor) - (together.length - 1) / 2) * Math.min(2.1 * half, 0.6 / together.length);
    const x =
      (place < 0
        ? layout.tilesX - (layout.isColumn ? 0.88 : rows.length > 2 ? 0.66 : 0.78)
        : tileX(layout, place - 0.5)) +
      aside * size;
    const id = `${lane.id}/bookmark/${name}`;
    const role = groupRole(index);
    picture.prop({ id, body, amount: (index % 3) / 2, x, z: lane.z, size, role, node: members[0]!, shadow: false });
    const lag = Math.max(0, lane.highWatermark - offset);
    return { ...cursor, id, lane, role, place, x, lag, tail: { x, y: tail * size, z: lane.z + TRAY_FRONT * size } };
  });
}

/** Where a picture wants a bookmark's label, and any other change to it. The default is right of its tail. */
export type Lettering = (mark: Bookmark) => Partial<LabelMark>;

/** By default, high enough to clear other bookmarks, and the tint of a transaction. */
export const above =
  (layout: Layout, height = 1.55): Lettering =>
  ({ lane, x }) => {
    const top = bookmarkTop(layout, lane, x);
    return { at: { ...top, y: height * layout.size }, pointsAt: top, side: 'above' };
  };

function labelOf({ text }: QueueMoment, { rows }: Layout, { id, role, tail, lag }: Bookmark): LabelMark {
  const brief = text('message-queue.behind', { count: lag });
  const words = { text: brief, ...(lag > 0 && { brief }) };
  const small = rows.length > 2;
  return { id, at: tail, ...words, role, priority: 'note', side: 'right', ground: 'plain', strong: !small, small };
}

/** Whether there is room for `nameBookmarks`. */
export const canName = ({ rows }: Layout, { cursors }: Lane): boolean => cursors.length <= 2 && rows.length <= 2;

/** A bookmark in view shows its own offset and lag, so it only needs its consumer's name. Others get the numbers. */
export function nameBookmarks(scene: Scene, marks: readonly Bookmark[], lettering?: Lettering): void {
  const { text, name, tall, layout, picture } = scene;
  for (const mark of marks) {
    const { offset, members, lag: count } = mark;
    const isNamed = members.length === 1 && mark.place >= 0;
    if (!isNamed && marks.find((other) => other.offset === offset) !== mark) continue;
    const words = isNamed
      ? {
          text: text('message-queue.bookmark-of', { name: name(members[0]!) }),
          brief: text('message-queue.bookmark'),
          small: tall,
        }
      : { text: text(count > 0 ? 'message-queue.cursor-behind' : 'message-queue.cursor', { offset, count }) };
    picture.label({ ...labelOf(scene, layout, mark), ...words, ...lettering?.(mark) });
  }
}

/** Says once what the bookmarks are, where there is no room to name each. */
export function explainBookmark(scene: Scene, [mark]: readonly Bookmark[], aside = 0): void {
  if (!mark) return;
  const { id, x, lane, role } = mark;
  const at = { x: x - aside, y: (scene.layout.rows.length > 2 ? 1.1 : 1.35) * scene.layout.size, z: lane.z };
  const look = { role, side: 'centre', priority: 'detail', ground: 'plain', small: true, sure: true } as const;
  scene.picture.label({
    id: `${id}/name`,
    at,
    pointsAt: { ...at, x, y: 0.55 * at.y },
    text: scene.text('message-queue.bookmark'),
    ...look,
  });
}

/** Labels only a bookmark whose record is out of view, since its lag cannot be counted in the picture. */
export function countHiddenLag(scene: Scene, marks: readonly Bookmark[], lettering?: Lettering): void {
  const { tall, layout, picture } = scene;
  const [mark, other] = marks.filter(({ place }) => place < 0);
  if (mark && !other && layout.size > 1 && (!tall || marks.length === 1))
    picture.label({ ...labelOf(scene, layout, mark), ...lettering?.(mark) });
}
