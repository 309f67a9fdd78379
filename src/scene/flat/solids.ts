/** Draws solids as paths: prisms of any outline, balls, and placeholder outlines. */
import { CONTOUR } from '../light.ts';
import { shade } from '../palette.ts';
import type { SolidMark } from '../picture.ts';
import {
  bevelHeight,
  hasShadow,
  holeOf,
  shaped,
  solidColours,
  solidDepth,
  solidForm,
  solidTop,
  toneOf,
} from '../solid-shapes.ts';
import { drawBody, drawBodyShadow } from './bodies.ts';
import { ballGradient } from './body-paths.ts';
import { floorLayer, type FlatMarks } from './marks.ts';
import { disc, polygonPath, type Pen } from './pen.ts';
import { drawPrism } from './prism.ts';
import { probesOf } from './rigid.ts';

/** A moving picture changes colour and opacity in steps, since each value needs its own gradients or a repaint. */
const stepped = (share: number, steps: number): number => Math.round(share * steps) / steps;

/**
 * Draws a solid, or its shadow, as a rigid body. In a moving picture, it fades in and out as a whole.
 * @param y - The height of what is drawn.
 */
function drawRigid(pen: Pen, key: string, solid: SolidMark, write: (solid: SolidMark) => void, y: number): void {
  const { shape, x, z, width, height, finish, turn, contour, edge } = solid;
  const tone = toneOf(solid);
  const depth = solidDepth(solid);
  const { from = tone, mix: exactShare = 1, presence = 1 } = solid.tween ?? {};
  const share = from === tone ? 1 : pen.isMoving ? stepped(exactShare, 6) : exactShare;
  const opacity = pen.isMoving && solid.tween ? stepped(solid.opacity ?? 1, 20) : (solid.opacity ?? 1);
  const tween = { from: share < 1 ? from : tone, mix: share, presence: pen.isMoving ? 1 : presence };
  pen.body(
    key,
    [shape, width, depth, height, tone, finish, opacity, turn, contour, edge, tween, (solid.y ?? 0) - y],
    probesOf({ x, y, z }, Math.max(width, depth) / 2, height),
    () => write({ ...solid, opacity, tween }),
    pen.isMoving ? stepped(presence, 20) : 1,
  );
}

/** Draws the floor shadow, which is painted before any body. */
function drawSolidFloor(pen: Pen, solid: SolidMark): void {
  if (solid.shape === 'body') return drawBodyShadow(pen, `shadow/${solid.id}`, solid);
  drawRigid(pen, `shadow/${solid.id}`, solid, (drawn) => writeSolidFloor(pen, drawn), 0);
}

function writeSolidFloor(pen: Pen, solid: SolidMark): void {
  const reach = Math.min(solid.width, solidDepth(solid)) / 2;
  const strength = (solid.tween?.presence ?? 1) * (solid.opacity ?? 1) * Math.min(1, 0.4 + solid.height);
  const long = Math.max(1, Math.round(solid.width / Math.max(0.05, solidDepth(solid))));
  const count = Math.min(4, long);
  for (let i = 0; i < count; i++) {
    const x = solid.x + (count === 1 ? 0 : ((i + 0.5) / count - 0.5) * (solid.width - 2 * reach * 0.3));
    pen.shadow(`solid/${solid.id}/shadow${i ? `-${i}` : ''}`, { x, z: solid.z }, reach, solidTop(solid), strength);
  }
}

/** Draws the solid's body. */
function drawSolid(pen: Pen, solid: SolidMark): void {
  const key = `solid/${solid.id}`;
  if (solid.shape === 'body') return drawBody(pen, key, solid);
  drawRigid(pen, key, solid, (drawn) => writeSolid(pen, drawn, key), solid.y ?? 0);
}

function writeSolid(pen: Pen, solid: SolidMark, key: string): void {
  const { base, line } = solidColours(pen.colours, solid);
  const presence = solid.tween?.presence ?? 1;
  const fade = presence < 1 ? { opacity: Math.round(presence * 100) / 100 } : {};
  if (solid.shape === 'orb') return drawOrb(pen, key, solid, base, line, fade);
  if (solid.shape === 'body') return;
  const form = solidForm(solid.shape, solid.width, solidDepth(solid));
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
  if (solid.finish !== 'hollow' && solid.finish !== 'window') return;
  const dark = pen.scheme === 'dark';
  pen.add(
    `${key}/hole`,
    polygonPath(
      pen.outline(shaped(holeOf(solid), { ...solid, width: 1, depth: 1 }, 1), solidTop(solid) + 0.001, solid),
    ),
    { fill: pen.colour(dark ? 'lane' : 'inlay'), stroke: shade(base, dark ? 0.5 : 0.75), width: 0.8, ...fade },
  );
}

function drawOrb(
  pen: Pen,
  key: string,
  solid: SolidMark,
  base: string,
  line: string,
  fade: { readonly opacity?: number },
): void {
  const radius = solid.width / 2;
  const at = pen.at({ x: solid.x, z: solid.z, y: (solid.y ?? 0) + radius });
  const width = solid.contour ?? CONTOUR[pen.scheme];
  pen.add(`${key}/wall`, disc(at, radius * at.scale), { gradient: ballGradient(base), stroke: line, width, ...fade });
}

/** An outline on the floor has no height, so it is painted below all upright objects. */
const isFloorOutline = ({ finish, y = 0 }: SolidMark): boolean => finish === 'outline' && y === 0;

export const solidMarks: FlatMarks = {
  kinds: ['solids'],
  floor: [
    {
      layer: floorLayer.solids,
      draw(pen, { solids }) {
        for (const solid of solids) if (hasShadow(solid)) drawSolidFloor(pen, solid);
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
