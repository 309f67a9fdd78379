/** Draws paint marks as paths: areas, lines, rings and glows. */
import type { PaintMark, RingPaint } from '../picture.ts';
import { arcOutline, circle, LINK } from '../shapes.ts';
import { arrowHead, isGround, linePoints, ringSides } from '../solid-shapes.ts';
import { floorLayer, type FlatMarks } from './marks.ts';
import { polygonPath, type Pen } from './pen.ts';
import { dashes, ribbon } from './strokes.ts';

function opacityOf(paint: PaintMark): { readonly opacity?: number } {
  const opacity = Math.round((paint.opacity ?? 1) * (paint.presence ?? 1) * 100) / 100;
  return opacity < 1 ? { opacity } : {};
}

export function drawPaint(pen: Pen, paint: PaintMark): void {
  pen.memo(`paint/${paint.id}`, paint, () => writePaint(pen, paint));
}

function writePaint(pen: Pen, paint: PaintMark): void {
  const key = `paint/${paint.id}`;
  const colour = pen.colour(paint.tone);
  const fade = opacityOf(paint);
  switch (paint.form) {
    case 'area': {
      const d = polygonPath(paint.points.map(({ x, z, y = 0.002 }) => pen.at({ x, y, z })));
      pen.add(key, d, {
        fill: colour,
        ...(paint.edge === undefined ? {} : { stroke: pen.colour(paint.edge), width: 1.2 }),
        ...fade,
      });
      return;
    }
    case 'glow': {
      const { x, z, y = 0.0025 } = paint.at;
      pen.floorGlow(
        key,
        { x, z },
        paint.radius,
        colour,
        (pen.scheme === 'dark' ? 0.36 : 0.26) * (paint.opacity ?? 1) * (paint.presence ?? 1),
        y,
      );
      return;
    }
    case 'ring':
      return writeRing(pen, key, paint, colour, fade);
    case 'line': {
      const points = linePoints(paint);
      if (points.length < 2) return;
      const width = ribbon(pen, paint.width ?? LINK.width, 1.2);
      const dash =
        paint.dash === 'dash'
          ? { dash: dashes(pen, LINK.dash) }
          : paint.dash === 'dots'
            ? { dash: `0.1 ${Math.round(width * 24) / 10}` }
            : {};
      pen.add(
        key,
        polygonPath(
          points.map(({ x, y, z }) => pen.at({ x, y: y || 0.004, z })),
          false,
        ),
        { stroke: colour, width, cap: paint.dash === 'dash' ? 'butt' : 'round', ...dash, ...fade },
      );
      if (!paint.arrow) return;
      const head = arrowHead(points, paint.width ?? LINK.width, pen.camera).map((at) => pen.at(at));
      pen.add(`${key}/head`, polygonPath(head), { fill: colour, ...fade });
    }
  }
}

function writeRing(
  pen: Pen,
  key: string,
  { at, radius, width, from = 0, to = 1, dash }: RingPaint,
  fill: string,
  fade: { readonly opacity?: number },
): void {
  if (to - from <= 0.0005) return;
  const y = at.y ?? 0.0045;
  const wide = Math.max(width, 1.4 / pen.camera.scale);
  const sides = ringSides(radius * pen.camera.scale);
  if (dash) {
    pen.add(key, polygonPath(pen.outline(circle(radius, sides), y, at)), {
      stroke: fill,
      width: ribbon(pen, width, 1.4),
      dash: dashes(pen, [0.17, 0.12]),
      ...fade,
    });
    return;
  }
  const inner = radius - wide / 2;
  const outer = radius + wide / 2;
  const d =
    to - from >= 0.9995
      ? polygonPath(pen.outline(circle(outer, sides), y, at)) + polygonPath(pen.outline(circle(inner, sides), y, at))
      : polygonPath(pen.outline(arcOutline(inner, outer, from, to, 72), y, at));
  pen.add(key, d, { fill, evenOdd: true, ...fade });
}

/** Areas go below everything, other paints above node glows and shadows, and overlays last. */
export const paintMarks: FlatMarks = {
  kinds: ['paints'],
  floor: [
    {
      layer: floorLayer.areas,
      draw: (pen, { paints }) => paints.forEach((paint) => isGround(paint) && drawPaint(pen, paint)),
    },
    {
      layer: floorLayer.paints,
      draw: (pen, { paints }) => paints.forEach((paint) => !isGround(paint) && !paint.over && drawPaint(pen, paint)),
    },
  ],
  standing: (pen, { paints }) =>
    paints.filter((paint) => paint.over).map((paint) => ({ z: Number.MAX_VALUE, draw: () => drawPaint(pen, paint) })),
};
