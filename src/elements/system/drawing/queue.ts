/** Draws many requests as a short row, which a label counts. */
import type { Prop } from '../../../scene/bodies/prop.ts';
import { along, lengthOf } from '../../../scene/kits/polyline.ts';
import type { Floor, PictureBuilder, Point } from '../../../scene/picture.ts';
import { roundedRectangle } from '../../../scene/shapes.ts';

/** The place of the longest row, around its centre. */
export interface QueueSpot extends Floor {
  readonly width: number;
  /** 1 if the row grows to the right, −1 if to the left. */
  readonly side: number;
  /** The link on which it stands. Without one, it is beside its part. */
  readonly onLink?: 'level' | 'slanted';
}

interface Row extends QueueSpot, Pick<Prop, 'id' | 'body' | 'role' | 'node' | 'y' | 'moves'> {
  readonly count: number;
  /** The first request has waited too long. */
  readonly isStale?: boolean;
}

/** The number of requests that make the longest row. */
const FULL = 250;
/** The room that a queue leaves to the arrowhead of its link. */
export const TIP = 0.5;

const sizeIn = (width: number): number => Math.min(0.85, 0.3 + 0.22 * width);

/** A queue stands on the last stretch of the link that leads to its part. */
export function queueOn(route: readonly Floor[], width: number): QueueSpot {
  const [from, to] = route as [Floor, Floor];
  const length = lengthOf(route);
  const middle = along(route, 1 - (TIP + width / 2) / length);
  const onLink = from.z === to.z ? 'level' : 'slanted';
  // It stays level, so on a slanted link it is shorter.
  return { ...middle, width: width * ((to.x - from.x) / length) ** 2, side: -1, onLink };
}

/** The outline of the tray under a queue. */
export const trayOf = ({ x, z, width }: QueueSpot): Floor[] =>
  roundedRectangle(width + 0.1, 1.2 + 0.3 * sizeIn(width), 0.16).map((at) => ({ x: x + at.x, z: z + at.z }));

/** Returns the top of the row's middle. */
export function drawRow(picture: PictureBuilder, row: Row): Point {
  const { id, x, y = 0, z, width, side, onLink: _onLink, count, isStale, role, ...look } = row;
  const size = sizeIn(width);
  const room = Math.floor((width - size) / (0.36 * size)) + 1;
  const pitch = (width - size) / Math.max(1, room - 1);
  const drawn = Math.min(count, room, Math.ceil((room * Math.log1p(count)) / Math.log1p(FULL)));
  const placeOf = (n: number): Point => {
    const aside = side * ((size - width) / 2 + n * pitch);
    // Each stands a little behind the one before it, which covers a part of it.
    return { x: x + aside, y, z: z + 0.4 * size - 0.012 * n };
  };
  for (let n = 0; n < drawn; n += 1) {
    const own = isStale && n === 0 ? 'warn' : role;
    picture.prop({ ...look, ...placeOf(n), id: `${id}/${n}`, size, role: own, shadow: false });
  }
  return { ...placeOf((drawn - 1) / 2), y: y + 0.9 * size };
}
