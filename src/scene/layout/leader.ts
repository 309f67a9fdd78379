/** The line between a callout and its cause. */
import { clamp } from '../clamp.ts';
import type { Spot } from '../marks/point.ts';
import { boxAround, overlaps } from './boxes.ts';
import type { Contour } from './contours.ts';
import { centreOf, nearestMark, nearestOn, type Box, type Stroke } from './nearness.ts';

/** The line from the edge of a callout to the dot on its cause. */
export function leaderOf(box: Box, { left, right, top, bottom }: Box): Stroke {
  const x = (left + right) / 2;
  const y = (top + bottom) / 2;
  const isBeside = box.bottom > top && box.top < bottom;
  const to = isBeside ? { x: box.left > x ? right : left, y } : { x, y: box.top > y ? bottom : top };
  return { from: { x: clamp(to.x, box.left + 4, box.right - 4), y: clamp(to.y, box.top + 4, box.bottom - 4) }, to };
}

/** How many px a line may grow to reach its subject. */
const REACH = 24;

const nearestIn = (mark: Box | Contour, { x, y }: Spot): Spot =>
  'from' in mark ? nearestOn(mark, x, y) : { x: clamp(x, mark.left, mark.right), y: clamp(y, mark.top, mark.bottom) };

/**
 * A callout is anchored a little clear of its subject, where a dot would mark nothing. So its line runs on to one of the
 * subject's bodies, or else turns to the mark that is nearest to the anchor.
 */
export function calloutLine(box: Box, around: Box, bodies: readonly Box[], marks: readonly (Box | Contour)[]): Stroke {
  const { from, to } = leaderOf(box, around);
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  for (let more = 0; more <= REACH; more += 2) {
    const end = { x: to.x + ((to.x - from.x) * more) / length, y: to.y + ((to.y - from.y) * more) / length };
    if (bodies.some((body) => overlaps(body, boxAround(end.x, end.y, 0, 0), 1))) return { from, to: end };
  }
  const anchor = centreOf(around);
  const { mark, gap } = nearestMark(boxAround(anchor.x, anchor.y, 0, 0), marks);
  if (!mark || gap > 2 * REACH) return { from, to };
  const end = nearestIn(mark, anchor);
  return leaderOf(box, boxAround(end.x, end.y, 0, 0));
}
