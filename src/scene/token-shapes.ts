/** The outlines of round and regular solids. */
import type { Floor } from './picture.ts';
import { circle, regular, roundedPolygon, TOKEN } from './shapes.ts';
import type { TokenShape } from './shapes.ts';

/**
 * A token's outline, centred on the origin, at `size` × the default radius and shrunk by `inset` on all sides (for
 * bevels).
 * Every outline has about 40 points, and different insets give parallel outlines, point for point.
 */
export function tokenOutline(shape: TokenShape, size = 1, inset = 0): Floor[] {
  const scale = TOKEN.radius * size;
  switch (shape) {
    case 'round':
      return circle(scale - inset, 48);
    case 'hexagon':
      return inRadius(6, 0.94 * scale, 0.17 * scale, inset, 0);
    case 'diamond':
      return inRadius(4, 0.92 * scale, 0.24 * scale, inset, 0);
    case 'rounded-square':
      return inRadius(4, 0.86 * scale, 0.32 * scale, inset, 1 / 8);
    case 'octagon':
      return inRadius(8, 0.98 * scale, 0.16 * scale, inset, 1 / 16);
    case 'pentagon':
      return inRadius(5, 0.88 * scale, 0.2 * scale, inset, 0);
  }
}

function inRadius(sides: number, apothem: number, corner: number, inset: number, first: number): Floor[] {
  const steps = Math.max(4, Math.round(40 / sides));
  const circumradius = (apothem - inset) / Math.cos(Math.PI / sides);
  return roundedPolygon(regular(sides, circumradius, first), Math.max(0.01, corner - inset), steps);
}
