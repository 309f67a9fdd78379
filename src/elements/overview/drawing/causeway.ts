import type { Floor } from '../../../scene/picture.ts';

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
