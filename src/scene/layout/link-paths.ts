/** Links in screen space. Readers assume that a label on or near a link describes it. */
import type { Camera } from '../camera.ts';
import type { Spot } from '../marks/point.ts';
import type { Picture } from '../picture.ts';
import type { Box } from './boxes.ts';

export interface Way {
  /** The link's id. */
  readonly id: string;
  readonly from: Spot;
  readonly to: Spot;
}

/** Straight arrows, and the parts of dotted lines on the floor. */
const linesOf = ({ paints }: Picture) =>
  paints.flatMap((paint) =>
    paint.form === 'line' &&
    (paint.avoided ?? (paint.arrow ? paint.points.length === 2 : paint.dash === 'dots' && !paint.over))
      ? paint.points
          .map((point) => (paint.avoided ? point : { ...point, y: 0 }))
          .flatMap((to, at, all) => (at > 0 ? { id: paint.id, from: all[at - 1]!, to } : []))
      : [],
  );

export const waysOf = (picture: Picture, camera: Camera): readonly Way[] =>
  [...picture.links, ...linesOf(picture)].map(({ id, from, to }) => ({
    id,
    from: camera.project({ y: 0, ...from }),
    to: camera.project({ y: 0, ...to }),
  }));

export { crosses } from './nearness.ts';

/** The distance in px from the centre of a box to a link. */
export function awayFrom({ from, to }: Way, { left, right, top, bottom }: Box): number {
  const x = (left + right) / 2 - from.x;
  const y = (top + bottom) / 2 - from.y;
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const share = Math.max(0, Math.min(1, (x * dx + y * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x - share * dx, y - share * dy);
}
