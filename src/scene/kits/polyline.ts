/** Geometry of a polyline. Distances are as they appear on screen, where depth is foreshortened. */
import { FORESHORTENING } from '../chart-view.ts';
import type { Floor } from '../picture.ts';

export const apart = (from: Floor, to: Floor): number => Math.hypot(to.x - from.x, (to.z - from.z) * FORESHORTENING);

/** Offsets a polyline to its right by a distance. */
export function beside(points: readonly Floor[], distance: number): Floor[] {
  return points.map((point, at) => {
    const before = points[at - 1] ?? point;
    const after = points[at + 1] ?? point;
    const share = distance / (apart(before, after) || 1);
    return {
      x: point.x - (after.z - before.z) * FORESHORTENING * share,
      z: point.z + ((after.x - before.x) / FORESHORTENING) * share,
    };
  });
}

export const lengthOf = (points: readonly Floor[]): number =>
  points.reduce((sum, point, at) => sum + apart(points[at - 1] ?? point, point), 0);

/** A polyline up to a fraction of its length. */
export function upTo(points: readonly Floor[], share: number): Floor[] {
  let left = Math.max(0, share) * lengthOf(points);
  for (let at = 1; at < points.length; at += 1) {
    const from = points[at - 1]!;
    const to = points[at]!;
    const length = apart(from, to);
    if (left < length) {
      const part = left / length;
      return [...points.slice(0, at), { x: from.x + (to.x - from.x) * part, z: from.z + (to.z - from.z) * part }];
    }
    left -= length;
  }
  return [...points];
}

/** The point at a fraction of a polyline's length. */
export const along = (points: readonly Floor[], share: number): Floor => upTo(points, share).at(-1)!;

/** The point at a distance to the right of that one. */
export const besideAt = (points: readonly Floor[], share: number, distance: number): Floor =>
  beside([along(points, share - 0.01), along(points, share), along(points, share + 0.01)], distance)[1]!;
