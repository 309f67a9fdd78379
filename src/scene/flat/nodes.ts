/** Draws node tokens, with inlay, crown, floor ring and shadow. */
import { crownOf, inlayColours, lookOfNode, scaleOf } from '../token-styles.ts';
import type { TokenLook } from '../token-styles.ts';
import { mix, satin, shade } from '../palette.ts';
import type { Floor, NodeMark, Point, Role } from '../picture.ts';
import { formOf, nodeHalfDepth, nodeHeight, nodeRadius, thinRing } from '../node-body.ts';
import { ROLES, type RoleLook } from '../roles.ts';
import { arcOutline, circle, CROWN, FLOOR_RING, POOL, TOKEN } from '../shapes.ts';
import { blendedOutline, CROWN_BALLS, CROWN_OUTLINE, tokenOutline } from '../token-shapes.ts';
import { floorLayer, type FlatMarks } from './marks.ts';
import { disc, polygonPath, type Pen } from './pen.ts';
import { drawPrism } from './prism.ts';
import { probesOf } from './rigid.ts';
import { ribbon } from './strokes.ts';

interface Body {
  readonly outline: readonly Floor[];
  readonly inner: readonly Floor[];
  readonly colour: string;
  readonly line: string;
  readonly height: number;
  readonly size: number;
  readonly opacity: number;
}

/** Blends a translucent body's colours with the plate. Real opacity would show where its parts overlap. */
function blendedWithPlate(pen: Pen, { colour, line, opacity }: TokenLook): Pick<Body, 'colour' | 'line'> {
  const plate = pen.colour('plate');
  return opacity >= 1
    ? { colour, line }
    : { colour: mix(plate, colour, opacity), line: mix(plate, line, 0.4 + 0.6 * opacity) };
}

/** A token's outline, shrunk by `inset` on all sides. Morphs between shapes during a role change. */
function outlineOf({ role, tween }: NodeMark, scale: number, inset = 0): readonly Floor[] {
  const of = (each: Role): Floor[] => tokenOutline(ROLES[each].shape, ROLES[each].size * scale, inset);
  const from = tween && tween.mix < 1 ? tween.from : role;
  const isSame = ROLES[from].shape === ROLES[role].shape && ROLES[from].size === ROLES[role].size;
  return isSame ? of(role) : blendedOutline(of(from), of(role), tween?.mix ?? 1);
}

function bodyOfNode(pen: Pen, node: NodeMark): Body {
  const look = lookOfNode(pen, node);
  const scale = scaleOf(node);
  return {
    ...blendedWithPlate(pen, look),
    outline: outlineOf(node, scale),
    inner: outlineOf(node, scale, TOKEN.bevel * scale),
    height: TOKEN.height * look.height * scale,
    size: look.size * scale,
    opacity: node.tween?.presence ?? 1,
  };
}

/** Draws a node's floor marks: glow, shadow and rings. These are painted before any body. */
function drawNodeFloor(pen: Pen, node: NodeMark): void {
  const { role, x, z, scale, body, pool, selected, timer, tween } = node;
  pen.memo(`floor/${node.id}`, [role, x, z, scale, body, pool, selected, !timer, tween], () =>
    writeNodeFloor(pen, node),
  );
  drawTimer(pen, node);
}

function writeNodeFloor(pen: Pen, node: NodeMark): void {
  const key = `node/${node.id}`;
  const look = ROLES[node.role];
  const change = node.tween ? node.tween.mix * node.tween.presence : 1;
  const presence = node.tween?.presence ?? 1;
  const scale = node.scale ?? 1;
  if (node.pool)
    pen.floorGlow(
      `${key}/pool`,
      node,
      POOL.radius * scale,
      pen.colour(`${look.accent ?? look.line}-body`),
      POOL.opacity[pen.scheme] * change,
      0.0025,
    );
  const form = formOf(node);
  const radius = form === 'capsule' ? nodeHalfDepth(node) : nodeRadius(node);
  const flat = 0.55 + 0.45 * Math.min(1, look.height);
  const sides = form === 'none' ? [] : form === 'capsule' ? [-0.8, 0, 0.8] : [0];
  for (const side of sides)
    pen.shadow(
      `${key}/shadow${side || ''}`,
      { x: node.x + side * scale, z: node.z },
      radius,
      nodeHeight(node),
      presence * flat,
    );
  drawRings(pen, key, node, look, change, presence);
}

/** Draws a floor ring, or the arc of it between `from` and `to`, in turns. */
function drawBand(
  pen: Pen,
  key: string,
  node: NodeMark,
  inner: number,
  outer: number,
  from: number,
  to: number,
  fill: string,
  opacity: number,
): void {
  if (to - from <= 0.0005 || opacity <= 0) return;
  const d =
    to - from >= 0.9995
      ? polygonPath(pen.outline(circle(outer, 64), FLOOR_RING.lift, node)) +
        polygonPath(pen.outline(circle(inner, 64), FLOOR_RING.lift, node))
      : polygonPath(pen.outline(arcOutline(inner, outer, from, to, 72), FLOOR_RING.lift, node));
  pen.add(key, d, { fill, evenOdd: true, ...(opacity < 1 ? { opacity: Math.round(opacity * 100) / 100 } : {}) });
}

/** Draws the time remaining on a node's timer. */
function drawTimer(pen: Pen, node: NodeMark): void {
  if (!node.timer) return;
  const scale = node.scale ?? 1;
  const fill = pen.colour(node.timer.urgent ? 'fail' : ROLES[node.role].line);
  const key = `node/${node.id}/timer`;
  const from = 1 - Math.max(0, Math.min(1, node.timer.share));
  const presence = node.tween?.presence ?? 1;
  pen.memo(key, [node.x, node.z, scale, from, fill, presence], () =>
    drawBand(pen, key, node, FLOOR_RING.inner * scale, FLOOR_RING.outer * scale, from, 1, fill, presence),
  );
}

function drawRings(pen: Pen, key: string, node: NodeMark, look: RoleLook, change: number, presence: number): void {
  const scale = node.scale ?? 1;
  const band = (
    name: string,
    inner: number,
    outer: number,
    from: number,
    to: number,
    fill: string,
    opacity: number,
  ): void => drawBand(pen, `${key}/${name}`, node, inner, outer, from, to, fill, opacity);
  const line = pen.colour(look.accent ?? look.line);
  const thin = scale * thinRing(look.size);
  const inner = FLOOR_RING.inner * scale,
    outer = FLOOR_RING.outer * scale;
  if (look.ring === 'thin')
    band('ring', FLOOR_RING.thin.inner * thin, FLOOR_RING.thin.outer * thin, 0, 1, line, change);
  if (node.timer) {
    band(
      'track',
      inner,
      outer,
      0,
      1,
      pen.scheme === 'dark'
        ? mix(pen.colour('plate'), pen.colour('link'), 0.32)
        : mix(pen.colour('plate'), pen.colour('link'), 0.38),
      presence,
    );
  } else if (look.ring === 'full') band('ring', inner, outer, 0, 1, line, change);
  if (node.selected)
    band(
      'selected',
      FLOOR_RING.selected.inner * look.size * scale + 0.06,
      FLOOR_RING.selected.outer * look.size * scale + 0.07,
      0,
      1,
      pen.colour('accent'),
      1,
    );
}

/** The probes reach as high as a crown. */
export const probesOfNode = (node: NodeMark): readonly Point[] =>
  probesOf({ x: node.x, y: 0, z: node.z }, nodeRadius(node), nodeHeight(node) + CROWN.height);

/** Draws the token's body. */
function drawNode(pen: Pen, node: NodeMark): void {
  const key = `node/${node.id}`;
  pen.body(key, [node.role, node.scale, node.tween], probesOfNode(node), () => {
    const body = bodyOfNode(pen, node);
    if (body.opacity <= 0.01) return;
    drawPrism(pen, key, {
      outline: body.outline,
      inner: body.inner,
      place: node,
      height: body.height,
      bevel: TOKEN.bevel * (node.scale ?? 1),
      base: body.colour,
      line: body.line,
      opacity: body.opacity,
    });
    drawCrown(pen, `${key}/crown`, node, body);
    drawInlay(pen, key, node, body);
  });
}

function drawInlay(pen: Pen, key: string, node: NodeMark, body: Body): void {
  const y = body.height + 0.002;
  const disc = pen.outline(circle(TOKEN.inlay * body.size, 48), y, node);
  const { colour: fill, line: stroke } = inlayColours(pen, node.role, body);
  pen.add(`${key}/inlay`, polygonPath(disc), {
    fill,
    stroke,
    width: pen.scheme === 'dark' ? 1.4 : 1.2,
    ...(body.opacity < 1 ? { opacity: body.opacity } : {}),
  });
  if (!ROLES[node.role].crossed) return;
  const arm = 0.09 * body.size;
  const cross = (sx: number): string =>
    polygonPath(
      [pen.at({ x: node.x - arm * sx, y, z: node.z - arm }), pen.at({ x: node.x + arm * sx, y, z: node.z + arm })],
      false,
    );
  pen.add(`${key}/cross`, cross(1) + cross(-1), {
    stroke: pen.colour('muted'),
    width: ribbon(pen, 0.024, 1.4),
    cap: 'round',
  });
}

/** Draws the crown of a node whose body is drawn elsewhere. */
export function drawNodeCrown(pen: Pen, key: string, node: NodeMark): void {
  if (node.body !== 'none') drawCrown(pen, key, node, { ...bodyOfNode(pen, node), height: nodeHeight(node) });
}

/** Draws the crown: a three-pointed shape, extruded backwards. */
function drawCrown(pen: Pen, key: string, node: NodeMark, body: Body): void {
  const { colour: base, line, size, y, opacity } = crownOf(pen, node, body);
  if (!ROLES[node.role].crown || opacity <= 0.01) return;
  const place = (x: number, up: number, back: number) =>
    pen.at({ x: node.x + x * size, y: y + up * size, z: node.z - (CROWN.back + back) * size });
  const front = CROWN_OUTLINE.map((p) => place(p.x, p.y, 0));
  const behind = CROWN_OUTLINE.map((p) => place(p.x, p.y, CROWN.depth));
  const fade = opacity < 1 ? { opacity: Math.round(opacity * 100) / 100 } : {};
  const { scheme } = pen;
  const dark = scheme === 'dark';
  const edge = dark ? mix(base, '#ffffff', 0.16) : line;
  const ball = CROWN.ball * size * pen.at({ ...node, y }).scale;
  let sides = '';
  for (let i = 0; i + 1 < front.length; i++)
    sides += polygonPath([front[i]!, front[i + 1]!, behind[i + 1]!, behind[i]!]);
  const balls = CROWN_BALLS.map((p) => disc(place(p.x, p.y, CROWN.depth / 2), ball)).join('');
  pen.add(`${key}/sides`, sides, { fill: satin(base, [0.75, 0.3, 0], scheme), stroke: edge, width: 0.8, ...fade });
  pen.add(`${key}/balls`, balls, {
    fill: satin(base, [-0.2, 0.9, 0.3], scheme),
    stroke: edge,
    width: dark ? 0.6 : 1,
    ...fade,
  });
  pen.add(`${key}/face`, polygonPath(front), {
    gradient: {
      kind: 'down',
      stops: [
        { at: 0, colour: satin(base, [-0.3, 0.75, 0.5], scheme) },
        { at: 1, colour: mix(base, shade(base, 0.9), 0.5) },
      ],
    },
    stroke: edge,
    width: dark ? 0.6 : 1.2,
    ...fade,
  });
}

/** Draws pucks, and the floor marks of every node. Stacks, balls and capsules are drawn with the solids. */
export const nodeMarks: FlatMarks = {
  kinds: ['nodes'],
  floor: [{ layer: floorLayer.nodes, draw: (pen, { nodes }) => nodes.forEach((node) => drawNodeFloor(pen, node)) }],
  standing: (pen, { nodes }) =>
    nodes.filter((node) => formOf(node) === 'token').map((node) => ({ z: node.z, draw: () => drawNode(pen, node) })),
};
