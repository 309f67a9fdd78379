/** The cracks between the sides of a partition. */
import type { Floor } from '../picture.ts';

/** The sideways offsets of a crack's corners, from back to front. */
const JAGS = [0.1, -0.2, 0.2, -0.2, 0.2, -0.05] as const;

export const crackAt = (x: number, back: number, front: number): Floor[] =>
  JAGS.map((jag, i) => ({ x: x + jag, z: back + ((front - back) * i) / (JAGS.length - 1) }));
