/** Moves a body's paths on screen as a whole, which is much cheaper than projecting them again. */
import type { Projected } from '../camera.ts';
import type { Point } from '../picture.ts';

/** How far a probe may be from its true position, in px. */
const tolerance = 0.5;
/** Strokes scale with the body, so their width limits how much it may grow or shrink. */
const maxGrowth = 0.1;

/** A body's position, and a point on its outside along each axis. */
export const probesOf = ({ x, y, z }: Point, radius: number, height = radius): readonly Point[] => [
  { x, y, z },
  { x: x + radius, y, z },
  { x, y: y + height, z },
  { x, y, z: z + radius },
];

/**
 * The SVG transform that takes probes from one position on screen to another. It is empty if none has moved, and null if
 * a turn of the camera has changed the body's shape.
 */
export function transformBetween(before: readonly Projected[], after: readonly Projected[]): string | null {
  const from = before[0]!;
  const to = after[0]!;
  const scale = Math.round((to.scale / from.scale) * 500) / 500;
  const x = to.x - scale * from.x;
  const y = to.y - scale * from.y;
  let error = 0;
  for (let i = 1; i < after.length; i++) {
    const was = before[i]!;
    const is = after[i]!;
    error = Math.max(error, Math.abs(x + scale * was.x - is.x), Math.abs(y + scale * was.y - is.y));
  }
  if (error > tolerance || Math.abs(scale - 1) > maxGrowth) return null;
  if (error === 0 && x === 0 && y === 0 && scale === 1) return '';
  return `matrix(${scale} 0 0 ${scale} ${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10})`;
}
