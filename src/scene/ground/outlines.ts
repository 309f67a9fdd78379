/** Outlines on the floor. Each kind has a fixed number of points, so that it can move and grow smoothly. */
import type { Floor } from '../picture.ts';
import { onCircle, rectangle } from '../shapes.ts';

/** A rectangle around a point, turned clockwise by `turn` degrees. Machines are turned by 26. */
export function block({ x, z }: Floor, width: number, depth = width, turn = 0): Floor[] {
  const { x: sine, z: back } = onCircle(1, turn / 360);
  return rectangle(width, depth).map((at) => ({ x: x - at.x * back - at.z * sine, z: z + at.x * sine - at.z * back }));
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
