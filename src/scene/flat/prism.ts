/** Draws plain solids with a bevelled top edge. */
import { CONTOUR, lit } from '../light.ts';
import type { Floor } from '../picture.ts';
import { hull, polygonPath, type Gradient, type Pen, type Stop } from './pen.ts';

/** The gradient across a prism's wall, shaded from the outline normals that face the viewer. */
function wallGradient(outline: readonly Floor[], base: string): Gradient {
  const count = outline.length;
  let left = Infinity;
  let right = -Infinity;
  for (const { x } of outline) {
    left = Math.min(left, x);
    right = Math.max(right, x);
  }
  const stops: Stop[] = [];
  for (let i = 0; i < count; i++) {
    const a = outline[(i + count - 1) % count]!;
    const b = outline[(i + 1) % count]!;
    const at = outline[i]!;
    const length = Math.hypot(b.x - a.x, b.z - a.z) || 1;
    const normal = { x: -(b.z - a.z) / length, z: (b.x - a.x) / length };
    // Outlines run clockwise seen from above, so the outward normal points left of the direction of travel.
    const out = { x: -normal.x, z: -normal.z };
    if (out.z < -0.05) continue;
    stops.push({
      at: Math.round(((at.x - left) / (right - left)) * 100) / 100,
      colour: lit(base, [out.x, 0, out.z]),
    });
  }
  stops.sort((a, b) => a.at - b.at);
  return { kind: 'across', stops: thinned(stops) };
}

/** Keeps at most 12 stops. More would make no visible difference. */
function thinned(stops: readonly Stop[]): readonly Stop[] {
  if (stops.length <= 12) return stops;
  const step = (stops.length - 1) / 11;
  return Array.from({ length: 12 }, (_, i) => stops[Math.round(i * step)]!);
}

export interface Prism {
  readonly outline: readonly Floor[];
  /** The same outline, inset by the bevel. */
  readonly inner: readonly Floor[];
  readonly place: Floor;
  readonly height: number;
  readonly bevel: number;
  readonly base: string;
  readonly line: string;
  /** The height of its base. */
  readonly from?: number;
  readonly opacity?: number;
}

/** Draws a prism's wall and top. */
export function drawPrism(pen: Pen, key: string, prism: Prism): void {
  const { outline, inner, place, base, line, from = 0, opacity = 1 } = prism;
  const top = from + prism.height;
  const fade = opacity < 1 && { opacity };
  const shoulder = pen.outline(outline, top - Math.min(prism.bevel, prism.height * 0.6), place);
  const face = pen.outline(inner, top, place);
  const wall = polygonPath(hull([...pen.outline(outline, from, place), ...shoulder, ...face]));
  pen.add(`${key}/wall`, wall, {
    gradient: wallGradient(outline, base),
    stroke: line,
    width: CONTOUR[pen.scheme],
    ...fade,
  });
  pen.add(`${key}/top`, polygonPath(face), { fill: lit(base, [0, 1, 0]), ...fade });
}
