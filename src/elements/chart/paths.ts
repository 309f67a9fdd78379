/** SVG paths through points. A missing value leaves a gap. */
import { colour, shape } from '../../story/plot/shapes.ts';
import type { Shape, ShapeAttributes } from '../../story/plot/shapes.ts';

export type Point = readonly [x: number, y: number];
/** The unbroken segments of a line, each from left to right. */
export type Curve = readonly (readonly Point[])[];

/** @param isStepped - Each value holds until the next one. */
export function curveOf(points: readonly (Point | null)[], isStepped = false): Curve {
  const stretches: Point[][] = [[]];
  for (const point of points) {
    const stretch = stretches.at(-1)!;
    const last = stretch.at(-1);
    if (!point) stretches.push([]);
    else if (isStepped && last && last[1] !== point[1]) stretch.push([point[0], last[1]], point);
    else stretch.push(point);
  }
  return stretches.filter((stretch) => stretch.length > 0);
}

function through(points: readonly Point[]): string {
  const corners = points.filter(([, y], at) => y !== points[at - 1]?.[1] || y !== points[at + 1]?.[1]);
  return `M${corners.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
}

export const stroked = (curve: Curve, token: string, more?: ShapeAttributes): Shape =>
  shape('path', {
    // An isolated point between two gaps must still be visible.
    d: curve.map((stretch) => through(stretch) + (stretch.length === 1 ? 'm-1 0h2' : '')).join(''),
    fill: 'none',
    stroke: colour(token),
    'stroke-width': 2,
    'stroke-linejoin': 'round',
    ...more,
  });

export const filled = (outlines: Curve, token: string, opacity: number): Shape =>
  shape('path', {
    d: outlines.map((outline) => `${through(outline)}Z`).join(''),
    fill: colour(token),
    'fill-opacity': opacity,
  });

export const dot = ([cx, cy]: Point, token: string, r = 4.75): Shape =>
  shape('circle', { cx, cy, r, fill: colour(token), stroke: r > 3 ? colour('page') : undefined, 'stroke-width': 1.5 });

/** Clips shapes to a rectangle. A nested `svg` clips without needing an id. */
export const clipped = (x: number, y: number, width: number, height: number, shapes: readonly Shape[]): Shape =>
  shape('svg', { x, y, width, height, viewBox: [x, y, width, height].map((n) => n.toFixed(2)).join(' ') }, shapes);

/** The minimum and maximum y of each segment between two x values. */
export function extentsOf(curve: Curve, from: number, to: number): (readonly [top: number, bottom: number])[] {
  return curve.map((stretch) => {
    let top = Infinity;
    let bottom = -Infinity;
    for (let at = 1; at < stretch.length; at++) {
      const a = stretch[at - 1]!;
      const b = stretch[at]!;
      if (b[0] < from || a[0] > to) continue;
      const slope = (b[1] - a[1]) / (b[0] - a[0]);
      const start = a[0] < from ? a[1] + slope * (from - a[0]) : a[1];
      const end = b[0] > to ? a[1] + slope * (to - a[0]) : b[1];
      top = Math.min(top, start, end);
      bottom = Math.max(bottom, start, end);
    }
    return [top, bottom];
  });
}
