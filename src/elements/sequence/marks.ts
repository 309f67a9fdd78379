/** The lines and fills that all parts of a sequence diagram are drawn with. Each `d` is SVG path data. */
import type { Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { colour, shape } from '../../story/plot/shapes.ts';
import type { Shape, ShapeAttributes } from '../../story/plot/shapes.ts';
import type { Frame } from './frame.ts';
import type { PlotPosition } from './geometry.ts';

export const stroke = (d: string, token: string, width: number, more?: ShapeAttributes): Shape =>
  shape('path', { d, fill: 'none', stroke: colour(token), 'stroke-width': width, ...more });

export const area = (d: string, token: string, opacity?: number): Shape =>
  shape('path', { d, fill: colour(token), opacity });

/** A thick line in the role's body colour. Forced colours blank that colour, so the class lets CSS restore it. */
export function bar(d: string, role: Role, width: number): Shape {
  return stroke(d, ROLES[role].body, width, { class: 'bar' });
}

export function circle(frame: Frame, centre: PlotPosition, radius: number, look: ShapeAttributes): Shape {
  const { x, y } = frame.spotOf(centre);
  return shape('circle', { cx: x, cy: y, r: radius, ...look });
}

/**
 * Marks each fold with two slashes: ──//──
 *
 * @param lines - The positions of the lines to mark, across the plot.
 * @param arm - How far a slash reaches to each side of its line.
 */
export function drawBreaks(frame: Frame, lines: readonly number[], arm: number): Shape[] {
  const slashesAt = (along: number): string =>
    lines
      .map((line) => frame.path({ along: along - 2, across: line + arm }, { along: along + 2, across: line - arm }))
      .join('');

  return frame.folds.map(({ fromUs, untilUs }) => {
    const middle = frame.along((fromUs + untilUs) / 2);
    return stroke(slashesAt(middle - 2) + slashesAt(middle + 2), 'muted', 1.2);
  });
}
