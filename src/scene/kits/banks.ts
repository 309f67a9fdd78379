/** Ground for the sides of a partition: one lobe for each, joined where a chasm can open. */
import type { Floor } from '../picture.ts';

/** The sideways offsets of a crack's corners, from back to front. */
const JAGS = [0.1, -0.2, 0.2, -0.2, 0.2, -0.05] as const;
/** How far the ground narrows at a crack. */
const WAIST = 0.55;

export const crackAt = (x: number, back: number, front: number): Floor[] =>
  JAGS.map((jag, i) => ({ x: x + jag, z: back + ((front - back) * i) / (JAGS.length - 1) }));

export interface Banks {
  readonly outline: readonly Floor[];
  readonly cracks: readonly (readonly Floor[])[];
}

/** @param borders - The x of the left edge, of each crack, and of the right edge. */
export function banksOf(borders: readonly number[], back: number, front: number): Banks {
  const left = borders[0]!;
  const right = borders.at(-1)!;
  const joints = borders.slice(1, -1);
  const lobe = Math.min(...borders.slice(1).map((x, i) => 0.42 * (x - borders[i]!)));
  const shore = (z: number, inwards: number): Floor[] =>
    joints.flatMap((x) => [
      { x: x - lobe, z },
      { x, z: z + inwards },
      { x: x + lobe, z },
    ]);
  const end = (x: number, inwards: number): Floor[] => [
    { x: x + inwards * lobe * 0.8, z: back },
    { x: x + inwards * 0.35, z: back + 0.9 },
    { x, z: (back + front) / 2 },
    { x: x + inwards * 0.35, z: front },
  ];
  return {
    outline: [...shore(back, WAIST), ...end(right, -1), ...shore(front, -WAIST).reverse(), ...end(left, 1).reverse()],
    cracks: joints.map((x) => crackAt(x, back + WAIST + 0.1, front - WAIST - 0.1)),
  };
}
