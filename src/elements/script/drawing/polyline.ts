/** Measures, shortens and rounds a polyline, which is the list of points that an arrow follows. In px. */
import type { Spot } from '../../../scene/marks/point.ts';
import { sumBy } from './packing.ts';

const cornerRadius = 9;
/** A rounded corner takes less than half of a segment, so that it stays clear of the next corner. */
const mostCornerShare = 0.45;
/** The places on a corner's curve that become points. */
const curveShares = [0, 0.33, 0.67, 1];

/** The point that is `share` of the distance from `a` to `b`. */
export const between = (a: Spot, b: Spot, share: number): Spot => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

export const distance = (a: Spot, b: Spot): number => Math.hypot(a.x - b.x, a.y - b.y);

export type Segment = readonly [start: Spot, end: Spot];

export const segmentsOf = (points: readonly Spot[]): Segment[] => points.slice(1).map((end, at) => [points[at]!, end]);

/** A polyline has at least two points. */
export const lastSegmentOf = (points: readonly Spot[]): Segment => [points.at(-2)!, points.at(-1)!];

export const lengthOf = (points: readonly Spot[]): number =>
  sumBy(segmentsOf(points), ([start, end]) => distance(start, end));

/** The length from the start of a polyline to one of its own points. */
export const lengthTo = (points: readonly Spot[], point: Spot): number =>
  lengthOf(points.slice(0, points.indexOf(point) + 1));

/** The start of a polyline, up to this length. It is never a single point, so that it has a direction. */
export function upTo(points: readonly Spot[], length: number): Spot[] {
  let remaining = Math.max(0.01, length);
  for (const [at, [start, end]] of segmentsOf(points).entries()) {
    const segmentLength = distance(start, end);
    if (remaining <= segmentLength) return [...points.slice(0, at + 1), between(start, end, remaining / segmentLength)];
    remaining -= segmentLength;
  }
  return [...points];
}

/** Replaces each corner by points on a quadratic Bézier curve, whose control point is the corner. */
export function withRoundCorners(points: readonly Spot[]): Spot[] {
  return points.flatMap((corner, at) => {
    const previous = points[at - 1];
    const next = points[at + 1];
    if (!previous || !next) return corner;

    const towards = (other: Spot): Spot =>
      between(corner, other, Math.min(mostCornerShare, cornerRadius / distance(corner, other)));
    const start = towards(previous);
    const end = towards(next);
    return curveShares.map((share) => between(between(start, corner, share), between(corner, end, share), share));
  });
}
