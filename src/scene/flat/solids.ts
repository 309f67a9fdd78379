/** Draws solids: bodies as symbols, and plain ones as paths. */
import type { SolidMark } from '../picture.ts';
import { bevelHeight, hasShadow, shaped, solidColours, solidDepth, solidForm, toneOf } from '../solid-shapes.ts';
import { drawBody, drawBodyShadow } from './bodies.ts';
import { floorLayer, type FlatMarks } from './marks.ts';
import { polygonPath, type Pen } from './pen.ts';
import { drawPrism } from './prism.ts';
import { probesOf } from './rigid.ts';

/** A moving picture changes colour and opacity in steps, since each value needs its own gradients or a repaint. */
const stepped = (share: number, steps: number): number => Math.round(share * steps) / steps;

/** A plain solid is drawn as a rigid body. In a moving picture, it fades in and out as a whole. */
function drawSolid(pen: Pen, solid: SolidMark): void {
  const key = `solid/${solid.id}`;
  if (solid.shape === 'body') return drawBody(pen, key, solid);
  const { shape, x, y = 0, z, width, height, finish, contour, edge } = solid;
  const tone = toneOf(solid);
  const depth = solidDepth(solid);
  const { from = tone, mix: exactShare = 1, presence = 1 } = solid.tween ?? {};
  const share = from === tone ? 1 : pen.isMoving ? stepped(exactShare, 6) : exactShare;
  const opacity = pen.isMoving && solid.tween ? stepped(solid.opacity ?? 1, 20) : (solid.opacity ?? 1);
  const tween = { from: share < 1 ? from : tone, mix: share, presence: pen.isMoving ? 1 : presence };
  pen.body(
    key,
    [shape, width, depth, height, tone, finish, opacity, contour, edge, tween],
    probesOf({ x, y, z }, Math.max(width, depth) / 2, height),
    () => writeSolid(pen, { ...solid, opacity, tween }, key),
    pen.isMoving ? stepped(presence, 20) : 1,
  );
}

function writeSolid(pen: Pen, solid: SolidMark, key: string): void {
  const { base, line } = solidColours(pen.colours, solid);
  const presence = solid.tween?.presence ?? 1;
  const fade = presence < 1 ? { opacity: Math.round(presence * 100) / 100 } : {};
  const form = solidForm(solid);
  const y = solid.y ?? 0;
  if (solid.finish === 'outline') {
    // An invisible solid that exists only for hit testing.
    if (solid.contour === 0) return;
    pen.add(key, polygonPath(pen.outline(shaped(form.outline, solid, form.ratio, 0.92), y + 0.005, solid)), {
      stroke: line,
      width: solid.contour ?? 1.5,
      ...fade,
    });
    return;
  }
  drawPrism(pen, key, {
    outline: shaped(form.outline, solid, form.ratio),
    inner: shaped(form.inner, solid, form.ratio),
    place: solid,
    height: solid.height,
    bevel: bevelHeight(form, solid),
    base,
    line,
    from: y,
    ...fade,
  });
  if ((solid.contour ?? 0) > 0 || solid.edge !== undefined) {
    pen.add(`${key}/edge`, polygonPath(pen.outline(shaped(form.outline, solid, form.ratio), y + solid.height, solid)), {
      stroke: line,
      width: solid.contour ?? 2,
      ...fade,
    });
  }
}

/** An outline on the floor has no height, so it is painted below all upright objects. */
const isFloorOutline = ({ finish, y = 0 }: SolidMark): boolean => finish === 'outline' && y === 0;

export const solidMarks: FlatMarks = {
  kinds: ['solids'],
  floor: [
    {
      layer: floorLayer.solids,
      draw(pen, { solids }) {
        for (const solid of solids) if (hasShadow(solid)) drawBodyShadow(pen, `shadow/${solid.id}`, solid);
        for (const solid of solids) if (isFloorOutline(solid)) drawSolid(pen, solid);
      },
    },
  ],
  standing: (pen, { solids }) => [
    // Stacked bodies are painted bottom up.
    ...solids
      .filter((solid) => !isFloorOutline(solid))
      .map((solid) => ({ z: solid.z + (solid.y ?? 0) * 0.001, draw: () => drawSolid(pen, solid) })),
  ],
};
