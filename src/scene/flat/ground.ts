/** Fills the faces of the ground. */
import type { Curtain, Fill } from '../ground/face.ts';
import { layersOf } from '../ground/layers.ts';
import type { Shot } from '../view.ts';
import { polygonPath, type Pen } from './pen.ts';
import { probesOf } from './rigid.ts';

const faded = (opacity: number) => opacity < 1 && { opacity: Math.round(opacity * 100) / 100 };

function drawFill(pen: Pen, key: string, { strips, colour, opacity }: Fill): void {
  const outlines = strips.map((strip) => [...strip.map(([a]) => a), ...strip.map(([, b]) => b).reverse()]);
  const d = outlines.map((outline) => polygonPath(outline.map(pen.camera.project))).join('');
  pen.add(key, d, { fill: colour, ...faded(opacity) });
}

/** A sheared unit square, so that the gradient follows the slope of the edge, and cliffs of one colour share it. */
function drawCurtain(pen: Pen, key: string, { from, to, height, fade, opacity }: Curtain): void {
  const a = pen.at(from);
  const b = pen.at(to);
  // On whole pixels, neighbours meet without a hairline.
  const left = Math.round(a.x);
  const right = Math.round(b.x);
  const down = height * pen.camera.axes.up.y * pen.camera.scale;
  const matrix = [right - left, b.y - a.y, 0, down, left, a.y - 0.3 * Math.sign(down)].map(
    (value) => Math.round(value * 10) / 10,
  );
  if (right > left)
    pen.add(key, 'M0 0H1V1H0Z', {
      gradient: fade,
      transform: `matrix(${matrix.join(' ')})`,
      ...faded(opacity),
    });
}

export function drawGround(pen: Pen, shot: Shot): void {
  const probes = probesOf({ x: 0, y: 0, z: 0 }, shot.picture.plate.width / 2);
  for (const { id, inputs, faces } of layersOf(shot, pen.camera))
    pen.body(`ground/${id}`, inputs, probes, () => {
      for (const [i, face] of faces().entries())
        if ('strips' in face) drawFill(pen, `ground/${id}/${i}`, face);
        else drawCurtain(pen, `ground/${id}/${i}`, face);
    });
}
