/** The shapes of the ground that both layouts use. */
import { FORESHORTENING } from '../../../scene/chart-view.ts';
import { apart } from '../../../scene/kits/road.ts';
import type { Floor } from '../../../scene/picture.ts';

/** The ground around a part's footprint in the small layout. */
export const MARGIN = { x: 0.3, z: 0.4 } as const;

/** A rectangle with its corners cut off, so that its edge has a lit and a shaded side. */
export function terraceOf(left: number, right: number, back: number, front: number, corner: number): Floor[] {
  const deep = 1.3 * corner;
  return [
    { x: left, z: back + deep },
    { x: left + corner, z: back },
    { x: right - corner, z: back },
    { x: right, z: back + deep },
    { x: right, z: front - deep },
    { x: right - corner, z: front },
    { x: left + corner, z: front },
    { x: left, z: front - deep },
  ];
}

/** The width on the floor of a straight road that looks `wide` on screen. */
export const roadWidth = ([from, to]: readonly [Floor, Floor], wide: number): number =>
  (wide * apart(from, to)) / FORESHORTENING / (Math.hypot(to.x - from.x, to.z - from.z) || 1);
