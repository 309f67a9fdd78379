/** Draws `network = cut`: a jagged chasm with red walls, which leaves a dashed seam once it has healed. */
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { between, distance } from '../polyline.ts';
import { chasmWidth } from './plan.ts';

/** How far each corner stands off the straight line, in px. */
const jags = [0, -4, 3, -2, 4, -3, 2];

/** @param openness - From 0 for a seam to 1. */
export function drawChasm(sketch: Sketch, id: string, [from, to]: readonly [Spot, Spot], openness: number): void {
  const length = distance(from, to);
  const pieces = Math.max(5, Math.round(length / 20));
  /** A line along the chasm, from -1 for its far rim to 1 for its near one. */
  const lineAt = (side: number): Spot[] =>
    Array.from({ length: pieces + 1 }, (_, at) => {
      const { x, y } = between(from, to, at / pieces);
      const half = openness * (chasmWidth / 2 - 3) * Math.sin((Math.PI * at) / pieces) ** 0.4 || 0;
      const off = jags[at % jags.length]! + side * half;
      return { x: x + (off * (to.y - from.y)) / length, y: y + (off * (to.x - from.x)) / length };
    });
  if (openness === 0) return sketch.line(`${id}/seam`, lineAt(0), 'link', 1.6, { dash: 'dash' });
  const [far, foot, near] = [-1, -0.05, 1].map(lineAt) as [Spot[], Spot[], Spot[]];
  // An area must be star-shaped, so each piece has its own. The wall's facets take turns in light and shade.
  for (let at = 0; at < pieces; at++) {
    const piece = (one: Spot[], other: Spot[]): Spot[] => [one[at]!, one[at + 1]!, other[at + 1]!, other[at]!];
    sketch.area(`${id}/wall-${at}`, piece(far, near), 'fail', { edge: 'fail' });
    sketch.area(`${id}/shade-${at}`, piece(far, foot), 'paper-ink', { opacity: at % 2 ? 0.15 : 0.38 });
    sketch.area(`${id}/depth-${at}`, piece(foot, near), 'paper-ink', { opacity: 0.74 });
  }
  sketch.line(`${id}/rim`, [...far, ...near.slice(1, -1).reverse()], 'fail-body', 3, { closed: true });
}
