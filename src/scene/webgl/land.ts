/** Fills the faces of the ground, and draws the lines of links. */
import { raised, type Face } from '../ground/face.ts';
import type { Line } from '../ground/roads.ts';
import { LINK } from '../shapes.ts';
import { ribbonWidth, tone } from './render-context.ts';
import type { RenderContext } from './render-context.ts';
import type { Sheet } from './sheet.ts';

export function drawFace(sheet: Sheet, face: Face): void {
  if ('strips' in face) {
    for (const strip of face.strips) sheet.ladder(strip, [face]);
    return;
  }
  const { from, to, height, opacity } = face;
  const { stops } = face.fade;
  sheet.ladder(
    stops.map(({ at }) => [from, to].map((end) => ({ ...end, y: end.y - at * height }))),
    stops.map((stop) => ({ ...stop, opacity: stop.opacity * opacity })),
  );
}

/** A line faces the viewer. Lying on the floor, it would be foreshortened to half of its width in 2D. */
export function drawLine(sheet: Sheet, context: RenderContext, line: Line): void {
  const { points, opacity = 1, phase } = line;
  const width = ribbonWidth(context, line.width, line.least);
  const paint = { colour: tone(context, line.tone), opacity };
  if (phase === undefined)
    sheet.strip(
      points.map((at) => raised(at, 0)),
      width,
      paint,
    );
  else sheet.dashes(points, 0, width, LINK.dash, paint, -phase);
}
