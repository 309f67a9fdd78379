/** The line between a callout and its cause. */
import { clamp } from '../clamp.ts';
import type { Box, Stroke } from './nearness.ts';

/** The line from the edge of a callout to the dot on its cause. */
export function leaderOf(box: Box, { left, right, top, bottom }: Box): Stroke {
  const x = (left + right) / 2;
  const y = (top + bottom) / 2;
  const isBeside = box.bottom > top && box.top < bottom;
  const to = isBeside ? { x: box.left > x ? right : left, y } : { x, y: box.top > y ? bottom : top };
  return { from: { x: clamp(to.x, box.left + 4, box.right - 4), y: clamp(to.y, box.top + 4, box.bottom - 4) }, to };
}
