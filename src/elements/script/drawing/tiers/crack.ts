/** Draws `network = cut`: a crack, which is a seam when it heals. In px. */
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { WallMark } from '../../../../scene/picture.ts';
import { between, distance } from '../polyline.ts';
import type { Crack } from './plan.ts';

/** How far each corner stands off the straight line. The pattern repeats. */
const jags = [0, -4, 3, -2, 4, -3, 2];
const pieceLength = 20;
const fewestPieces = 5;

export function drawCrack(sketch: Sketch, id: string, [from, to]: Crack, state: WallMark['state']): void {
  const length = distance(from, to);
  const pieces = Math.max(fewestPieces, Math.round(length / pieceLength));
  const points = Array.from({ length: pieces + 1 }, (_, at) => {
    const { x, y } = between(from, to, at / pieces);
    const aside = jags[at % jags.length]! / length;
    // A crack is level or vertical, so swapping x and y points across it.
    return sketch.floor({ x: x + aside * (to.y - from.y), y: y + aside * (to.x - from.x) });
  });
  sketch.picture.wall({ id, state, points });
}
