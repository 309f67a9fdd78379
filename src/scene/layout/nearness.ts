/**
 * The rule for every label, in pictures and in strips: it is nearer to its subject than to anything else that it could
 * name. Distances are the free space between two outlines, in px.
 */
import type { Spot } from '../marks/point.ts';

/** In CSS px from the top left of the stage. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export const centreOf = ({ left, right, top, bottom }: Box): Spot => ({ x: (left + right) / 2, y: (top + bottom) / 2 });

/** A straight part of a line, an arrow or an edge. */
export interface Stroke {
  readonly from: Spot;
  readonly to: Spot;
}

/** By how many px a label must be nearer to its subject, before a reader can tell. */
const LEAD = 2;

export const isNearest = (toSubject: number, toRival: number): boolean => toSubject + LEAD <= toRival;

/** The distance between two boxes, or 0 if they touch or overlap. */
export function gapBetween(a: Box, b: Box): number {
  const across = Math.max(0, a.left - b.right, b.left - a.right);
  const down = Math.max(0, a.top - b.bottom, b.top - a.bottom);
  return Math.sqrt(across * across + down * down);
}

/** Whether a stroke passes through a box: their bounds overlap, and the box has corners on both sides of it. */
export function crosses({ from, to }: Stroke, { left, right, top, bottom }: Box): boolean {
  if ((from.x <= left && to.x <= left) || (from.x >= right && to.x >= right)) return false;
  if ((from.y <= top && to.y <= top) || (from.y >= bottom && to.y >= bottom)) return false;
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const aside = (left + right - 2 * from.x) * dy - (top + bottom - 2 * from.y) * dx;
  return Math.abs(aside) <= (right - left) * Math.abs(dy) + (bottom - top) * Math.abs(dx);
}

/** The point of a stroke that is nearest to another point. */
export function nearestOn({ from, to }: Stroke, x: number, y: number): Spot {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const share = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1)));
  return { x: from.x + share * dx, y: from.y + share * dy };
}

function awayFrom(stroke: Stroke, x: number, y: number): number {
  const nearest = nearestOn(stroke, x, y);
  return Math.sqrt((x - nearest.x) ** 2 + (y - nearest.y) ** 2);
}

/** The distance from a box to another box or to a stroke, or 0 if they touch. */
export function gapTo(box: Box, other: Box | Stroke): number {
  if (!('from' in other)) return gapBetween(box, other);
  if (crosses(other, box)) return 0;
  const { from, to } = other;
  return Math.min(
    gapBetween(box, { left: from.x, right: from.x, top: from.y, bottom: from.y }),
    gapBetween(box, { left: to.x, right: to.x, top: to.y, bottom: to.y }),
    Math.min(awayFrom(other, box.left, box.top), awayFrom(other, box.left, box.bottom)),
    Math.min(awayFrom(other, box.right, box.top), awayFrom(other, box.right, box.bottom)),
  );
}

/** How far a label may be from its mark without a line, in px on a phone. It grows with the text. */
export const REACH = 12;

/** The mark that is nearest to a label, and how far away it is. A line's `reach` is half of its width. */
export function nearestMark(
  box: Box,
  marks: readonly (Box & { readonly reach?: number })[] = [],
): { readonly mark: Box | undefined; readonly gap: number } {
  let mark: Box | undefined;
  let gap = Infinity;
  for (const each of marks) {
    // The bounding box of a contour is quicker to measure, and never further away.
    const away = gapBetween(box, each) < gap ? Math.max(0, gapTo(box, each) - (each.reach ?? 0)) : gap;
    if (away < gap) [mark, gap] = [each, away];
  }
  return { mark, gap: mark ? gap : 0 };
}
