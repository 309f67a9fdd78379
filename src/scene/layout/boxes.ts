/** Screen-space bounding boxes, including those of a picture's bodies, which labels avoid. */
import type { Camera } from '../camera.ts';
import type { Floor, NodeMark, Picture, Point, SolidMark } from '../picture.ts';
import { bodyHeight, formOf, nodeHalfDepth, nodeHeight, nodeRadius, nodeSolids } from '../node-body.ts';
import { ROLES } from '../roles.ts';
import { solidDepth, solidTop } from '../solid-shapes.ts';
import { onCircle, RING } from '../shapes.ts';
import { whileStanding } from '../standing.ts';
import type { Box } from './nearness.ts';

export { centreOf, gapBetween, type Box } from './nearness.ts';

/** A body's bounding box, and the node it belongs to. */
export interface Body extends Box {
  readonly node?: string | undefined;
  /** A solid's id. */
  readonly id?: string | undefined;
}

export function overlaps(a: Box, b: Box, gap = 0): boolean {
  return a.left < b.right + gap && b.left < a.right + gap && a.top < b.bottom + gap && b.top < a.bottom + gap;
}

export function boxAround(x: number, y: number, width: number, height: number): Box {
  return { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

export function grown({ left, right, top, bottom }: Box, across: number, down = across): Box {
  return { left: left - across, right: right + across, top: top - down, bottom: bottom + down };
}

export const union = (boxes: readonly Box[]): Box => ({
  left: Math.min(...boxes.map(({ left }) => left)),
  right: Math.max(...boxes.map(({ right }) => right)),
  top: Math.min(...boxes.map(({ top }) => top)),
  bottom: Math.max(...boxes.map(({ bottom }) => bottom)),
});

/** Whether a point is on the stage and not covered by the heading or cards. */
export function isInView(camera: Camera, place: Floor): boolean {
  const { width, height, inset } = camera.frame;
  const { x, y } = camera.project({ x: place.x, y: 0, z: place.z });
  return x >= inset.left && x <= width - inset.right && y >= inset.top && y <= height;
}

export function bounds(camera: Camera, points: readonly Point[]): Box {
  let left = Infinity;
  let right = -Infinity;
  let top = Infinity;
  let bottom = -Infinity;
  for (const point of points) {
    const { x, y } = camera.project(point);
    left = Math.min(left, x);
    right = Math.max(right, x);
    top = Math.min(top, y);
    bottom = Math.max(bottom, y);
  }
  return { left, right, top, bottom };
}

function slab(place: Floor, halfWidth: number, halfDepth: number, low: number, high: number): Point[] {
  const points: Point[] = [];
  for (const y of [low, high])
    for (const sx of [-1, 1])
      for (const sz of [-1, 1]) points.push({ x: place.x + sx * halfWidth, z: place.z + sz * halfDepth, y });
  return points;
}

/** Computes something about a mark once for each camera. Most marks stand while a diagram plays, and so does the camera. */
export function whileSeen<Mark extends object, Value>(compute: (camera: Camera, mark: Mark) => Value): typeof compute {
  const seenBy = whileStanding((camera: Camera) => whileStanding((mark: Mark) => compute(camera, mark)));
  return (camera, mark) => seenBy(camera)(mark);
}

/** How far in front of a node's foot the sign of its state reaches on screen, in world units. */
export const SIGN_DEPTH = 0.45;

/** How far a body seems to reach to the back and to the front. A ball has no edge or corner that reaches further. */
function seenReach(node: NodeMark, cornered: number): number {
  const form = formOf(node);
  return (form === 'orb' || form === 'ball' ? 0.3 : form.endsWith('drums') ? 1 : cornered) * nodeHalfDepth(node);
}

/** This leaves out the back corner of a turned body, which fills little of its box. */
export const seenDepth = (node: NodeMark): number => seenReach(node, 0.8);

/** This includes the front corner, because a name or a row would touch it. */
export const seenFront = (node: NodeMark): number => seenReach(node, 1);

/** The bounding box of a node's body and everything on it. */
export const nodeBox = whileSeen((camera: Camera, node: NodeMark): Box => {
  const front = seenFront(node);
  // A crashed body leans to the right.
  const lean = ROLES[node.role].crossed ? 0.2 * bodyHeight(node) : 0;
  return bounds(camera, [
    ...slab(node, nodeRadius(node), 0, 0, nodeHeight(node)),
    { x: node.x, z: node.z - seenDepth(node), y: bodyHeight(node) },
    // A stopwatch on top leans back, so its rim appears higher than its height alone would.
    ...nodeSolids(node).flatMap((solid) =>
      solid.id.endsWith('/timer') ? { x: node.x, z: node.z - solidDepth(solid) / 2, y: solidTop(solid) } : [],
    ),
    // So does the rim of a carried thing, such as a mug or a card.
    { x: node.x, z: node.z, y: nodeHeight(node) + (node.carries ? 0.15 : 0) },
    { x: node.x + nodeRadius(node) + lean, z: node.z, y: 0 },
    // The sign of a state stands further forward than the body.
    { x: node.x, z: node.z + (ROLES[node.role].badge ? Math.max(front, SIGN_DEPTH * (node.scale ?? 1)) : front), y: 0 },
  ]);
});

/** A solid's bounding box. */
export function solidBox(camera: Camera, solid: SolidMark): Box {
  const y = solid.y ?? 0;
  return bounds(camera, slab(solid, solid.width / 2, solidDepth(solid) / 2, y, solidTop(solid)));
}

/** In a chart, a node stands on a card. Only its own labels may cover that. */
export function cardBoxes({ plate, paints }: Picture, camera: Camera): Body[] {
  return (plate.scale ? paints : []).flatMap((paint) => {
    const corners = paint.form === 'area' && paint.id.endsWith('/card') && paint.points.map((at) => ({ y: 0, ...at }));
    return corners ? { ...bounds(camera, corners), node: paint.id.slice(0, -'/card'.length) } : [];
  });
}

const bodyIn = ({ left, right, top, bottom }: Box, node?: string, id?: string): Body => ({
  left,
  right,
  top,
  bottom,
  node,
  id,
});
const nodeBody = (camera: Camera, node: NodeMark): Body =>
  bodyIn(nodeBox(camera, node), formOf(node) === 'none' ? undefined : node.id);
const solidBody = whileSeen((camera, solid: SolidMark) => bodyIn(solidBox(camera, solid), solid.node, solid.id));

/** The boxes that labels must not cover. */
export function obstacles(picture: Picture, camera: Camera): Body[] {
  const boxes = picture.nodes.map((node) => nodeBody(camera, node));
  // Anything below the floor is behind the labels anyway.
  for (const solid of picture.solids)
    if (solid.finish !== 'outline' && (solid.y ?? 0) >= 0 && !solid.moves) boxes.push(solidBody(camera, solid));
  for (const trace of picture.traces) {
    const { rings, radius } = trace;
    for (const turn of rings === 'both'
      ? [trace.from, trace.to]
      : rings === 'none'
        ? []
        : [rings === 'from' ? trace.from : trace.to]) {
      const { x, y, scale } = camera.project({ ...onCircle(radius, turn), y: 0 });
      boxes.push(boxAround(x, y, 2 * RING.ring * scale, 1.6 * RING.ring * scale));
    }
  }
  return boxes;
}
