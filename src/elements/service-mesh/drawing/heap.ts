/** A pile of waiting requests. It grows up and to the right. */
import type { Prop } from '../../../scene/bodies/prop.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';

export interface HeapSpec extends Pick<Prop, 'id' | 'x' | 'z' | 'body' | 'role' | 'node' | 'moves'> {
  /** The width of the largest pile, which is centred on `x`. */
  readonly width: number;
  readonly waiting: number;
}

/** The number of requests that make the largest pile. Its label gives the exact count. */
const FULL = 250;

/** Deterministic noise, between −1 and 1. */
const unevenness = (n: number): number => (Math.sin(n * 12.9898 + 4.1) * 43_758.5453) % 1;

export function heap(picture: PictureBuilder, { id, x, z, width, waiting, ...look }: HeapSpec): void {
  const levels = Math.min(6, Math.round(1.6 + 2 * width));
  const size = width / (0.5 * levels + 0.22);
  const room = (levels * (levels + 1)) / 2;
  const count = Math.min(waiting, room, Math.ceil((room * Math.log1p(waiting)) / Math.log1p(FULL)));
  for (let n = 0, slope = 0, level = 0; n < count; n += 1) {
    const column = slope - level;
    const at = {
      x: x + size * (0.36 + 0.5 * column + 0.25 * level + 0.05 * unevenness(n + 40)) - width / 2,
      y: size * 0.42 * level,
      z: z + size * 0.1 * ((column % 2) + level),
    };
    const roll = (level === 0 ? 0.15 : 0.55) * unevenness(n);
    picture.prop({ ...look, ...at, id: `${id}/${n}`, size, roll, shadow: level === 0 });
    [slope, level] = column === 0 ? [slope + 1, 0] : [slope, level + 1];
  }
}
