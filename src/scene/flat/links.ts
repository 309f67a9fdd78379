/** Draws the lines of links. Their roads are part of the ground. */
import { linesOf } from '../ground/roads.ts';
import type { Line } from '../ground/roads.ts';
import { LINK } from '../shapes.ts';
import { floorLayer, type FlatMarks } from './marks.ts';
import { polygonPath, type Pen } from './pen.ts';
import { dashes, ribbon } from './strokes.ts';

function drawLine(pen: Pen, key: string, { points, tone, width, least, opacity, phase }: Line): void {
  pen.add(key, polygonPath(pen.outline(points, 0), false), {
    stroke: pen.colour(tone),
    width: ribbon(pen, width, least),
    ...(opacity && { opacity }),
    ...(phase !== undefined && {
      dash: dashes(pen, LINK.dash),
      dashOffset: -Math.round(phase * pen.camera.scale * 10) / 10,
    }),
  });
}

export const linkMarks: FlatMarks = {
  kinds: ['links'],
  floor: [
    {
      layer: floorLayer.links,
      draw(pen, { links, walls }) {
        for (const link of links)
          pen.memo(`link/${link.id}`, [link, walls], () => {
            for (const [i, line] of linesOf(link, walls).entries()) drawLine(pen, `link/${link.id}/${i}`, line);
          });
      },
    },
  ],
};
