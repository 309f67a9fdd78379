/** Outlines for islands. Each kind has a fixed number of points, so that an island can move and grow smoothly. */
import type { Floor } from '../picture.ts';
import { circle, onCircle, rectangle } from '../shapes.ts';

/** A round pillar. */
export const pillar = ({ x, z }: Floor, radius: number): Floor[] =>
  circle(radius, 32).map((at) => ({ x: x + at.x, z: z + at.z }));

/** A rectangular pillar, turned clockwise by `turn` degrees. Machines are turned by 26. */
export function block({ x, z }: Floor, width: number, depth = width, turn = 0): Floor[] {
  const { x: sine, z: back } = onCircle(1, turn / 360);
  return rectangle(width, depth).map((at) => ({ x: x - at.x * back - at.z * sine, z: z + at.x * sine - at.z * back }));
}

/** A convex terrace that keeps `margin` around the points. Its sides face in `sides` evenly spaced directions. */
export function terrace(points: readonly Floor[], margin: number, sides = 12): Floor[] {
  const lines = circle(1, sides).map((way) => ({
    reach: margin + Math.max(...points.map(({ x, z }) => x * way.x + z * way.z)),
    ...way,
  }));
  return lines.map((a, i) => {
    const b = lines[(i + 1) % sides]!;
    const cross = a.x * b.z - a.z * b.x;
    return { x: (a.reach * b.z - b.reach * a.z) / cross, z: (a.x * b.reach - b.x * a.reach) / cross };
  });
}

/** A band along a path, with mitred corners. The width may vary with the position on the path, 0–1. */
export function causeway(path: readonly Floor[], width: number | ((share: number) => number)): Floor[] {
  const heading = (from: Floor, to: Floor): Floor => {
    const length = Math.hypot(to.x - from.x, to.z - from.z) || 1;
    return { x: (to.x - from.x) / length, z: (to.z - from.z) / length };
  };
  const bank = (side: number): Floor[] =>
    path.map((at, i) => {
      const a = heading(path[i - 1] ?? at, at);
      const b = heading(at, path[i + 1] ?? at);
      const half = (typeof width === 'number' ? width : width(i / (path.length - 1))) / 2;
      const reach = (side * half) / Math.max(0.5, 1 + a.x * b.x + a.z * b.z);
      return { x: at.x + (a.z + b.z) * reach, z: at.z - (a.x + b.x) * reach };
    });
  return [...bank(1), ...bank(-1).reverse()];
}
