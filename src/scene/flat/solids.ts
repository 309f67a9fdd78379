/** Draws solids as paths: prisms of any outline, balls, and placeholder outlines. */
import { mix, satin, shade } from '../palette.ts';
import { formOf, inlayOf, nodeHeight, nodeSolids } from '../node-body.ts';
import type { NodeMark, SolidMark } from '../picture.ts';
import { circle, roundedRectangle } from '../shapes.ts';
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
import { floorLayer, type FlatMarks } from './marks.ts';
import { drawNodeCrown, probesOfNode } from './nodes.ts';
import { disc, polygonPath, type Gradient, type Pen } from './pen.ts';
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
  drawRigid(pen, key, solid, (drawn) => writeSolid(pen, drawn, key), solid.y ?? 0);
}

function writeSolid(pen: Pen, solid: SolidMark, key: string): void {
  const { base, line } = solidColours(pen.colours, solid);
  const presence = solid.tween?.presence ?? 1;
  const fade = presence < 1 ? { opacity: Math.round(presence * 100) / 100 } : {};
  if (solid.shape === 'orb') return drawOrb(pen, key, solid, base, line, fade);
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
  const { scheme } = pen;
  const dark = scheme === 'dark';
  const radius = solid.width / 2;
  const at = pen.at({ x: solid.x, z: solid.z, y: (solid.y ?? 0) + radius });
  const gradient: Gradient = {
    kind: 'radial',
    focus: { x: 0.36, y: 0.28 },
    stops: [
      { at: 0, colour: mix(base, '#ffffff', 0.22) },
      { at: 0.22, colour: mix(base, '#ffffff', 0.1) },
      { at: 0.6, colour: base },
      { at: 0.9, colour: mix(base, satin(base, [0.7, -0.5, 0.4], scheme), dark ? 0.45 : 0.5) },
      { at: 1, colour: mix(base, satin(base, [0.7, -0.6, 0.3], scheme), 0.75) },
    ],
  };
  pen.add(`${key}/wall`, disc(at, radius * at.scale), {
    gradient,
    stroke: solid.edge !== undefined ? line : dark ? mix(base, '#ffffff', 0.1) : line,
    width: solid.contour ?? (dark ? 0.7 : 1.2),
    ...fade,
  });
  const shine = radius * at.scale * 0.13;
  pen.add(
    `${key}/shine`,
    disc({ x: at.x - radius * at.scale * 0.32, y: at.y - radius * at.scale * 0.44 }, shine * 1.7),
    {
      gradient: {
        kind: 'radial',
        stops: [
          { at: 0, colour: '#ffffff', opacity: 0.55 },
          { at: 0.5, colour: '#ffffff', opacity: 0.25 },
          { at: 1, colour: '#ffffff', opacity: 0 },
        ],
      },
      ...fade,
    },
  );
}

/** Draws a node that is not a puck, with its inlay. */
function writeNodeBody(pen: Pen, key: string, node: NodeMark): void {
  const solids = nodeSolids(node);
  const presence = node.tween?.presence ?? 1;
  for (const [i, solid] of solids.entries()) writeSolid(pen, solid, i === 0 ? key : `${key}/${i}`);
  const inlay = inlayOf(node);
  if (formOf(node) === 'stack') drawNodeCrown(pen, `${key}/crown`, node);
  if (!inlay || !solids[0]) return;
  const { base, line } = solidColours(pen.colours, solids[0]);
  const dark = pen.scheme === 'dark';
  const outline = inlay.x === inlay.z ? circle(inlay.x, 48) : roundedRectangle(2 * inlay.x, 2 * inlay.z, inlay.z, 8);
  pen.add(`${key}/inlay`, polygonPath(pen.outline(outline, nodeHeight(node) * (0.6 + 0.4 * presence) + 0.002, node)), {
    fill: pen.colour('inlay'),
    stroke: dark ? mix(base, '#000000', 0.55) : mix(line, '#ffffff', 0.1),
    width: dark ? 1.4 : 1.2,
    ...(presence < 1 ? { opacity: presence } : {}),
  });
}

function drawNodeBody(pen: Pen, node: NodeMark): void {
  const key = `node/${node.id}`;
  pen.body(`body/${node.id}`, [node.role, node.body, node.scale, node.tween], probesOfNode(node), () =>
    writeNodeBody(pen, key, node),
  );
}

/** An outline on the floor has no height, so it is painted below all upright objects. */
const isFloorOutline = ({ finish, y = 0 }: SolidMark): boolean => finish === 'outline' && y === 0;

/** Draws solids, and nodes that are made of solids. */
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
  standing: (pen, { solids, nodes }) => [
    ...nodes
      .filter((node) => formOf(node) !== 'token')
      .map((node) => ({ z: node.z, draw: () => drawNodeBody(pen, node) })),
    // Stacked bodies are painted bottom up.
    ...solids
      .filter((solid) => !isFloorOutline(solid))
      .map((solid) => ({ z: solid.z + (solid.y ?? 0) * 0.001, draw: () => drawSolid(pen, solid) })),
  ],
};
