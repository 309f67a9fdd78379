/** The things that a node holds in front of it, such as a row of records or a card. */
import type { Camera } from '../camera.ts';
import { clamp } from '../clamp.ts';
import { bounds, seenDepth, seenFront, SIGN_DEPTH, solidBox, type Box } from '../layout/boxes.ts';
import { nameSize } from '../layout/names.ts';
import { LINE_HEIGHT } from '../layout/text.ts';
import { bodyHeight, formOf, nodeRadius } from '../node-body.ts';
import type { NodeMark, Picture, SolidMark } from '../picture.ts';
import { holdingsOf, withHoldings, withOwnMoved, type Anchor, type Holding } from './own.ts';

/** A thing that stands this far in front of its node's foot is held by it. */
export const AHEAD = 0.35;
/** The px between a body and its row. */
const GAP = 4;
/** The furthest that things move forward to uncover their body, in world units. */
const MOST = 2.2;

export const isStanding = ({ node }: Pick<Holding, 'node'>): boolean => formOf(node) !== 'none';

/** The box of a body alone. It is the same whatever the node wears, and has room for the sign of a state. */
export function plainBox(node: NodeMark, camera: Camera): Box {
  const { x, z, role, scale = 1, holds } = node;
  const plain: NodeMark = { ...node, role: role === 'leader' ? 'server' : role, body: formOf(node) };
  // A stack of entries has the room of its greatest height.
  const height = bodyHeight(holds === undefined ? plain : { ...plain, holds: 99 });
  const radius = nodeRadius(plain);
  return bounds(camera, [
    { x: x - radius, y: height, z: z - seenDepth(plain) },
    { x: x + radius, y: 0, z: z + Math.max(seenFront(plain), SIGN_DEPTH * scale) },
  ]);
}

export const isAhead = ({ y = 0, z }: Anchor, node: NodeMark): boolean =>
  z > node.z + AHEAD && y < Math.max(0.9, 0.8 * bodyHeight(node));

/** The px between a body and its row that are kept for a name with its caption. */
const nameRoom = ({ isNamedFirst }: NodeMark, camera: Camera): number =>
  isNamedFirst ? 2 * LINE_HEIGHT * nameSize(camera) + 1.5 * GAP : 0;

interface Held {
  readonly solid: SolidMark;
  readonly box: Box;
}

/** The things under a body, from the top down, up to the first gap. */
export function heldBy({ node, solids }: Holding, body: Box, camera: Camera): Held[] {
  const own = solids
    .filter((solid) => !solid.moves && isAhead(solid, node))
    .map((solid) => ({ solid, box: solidBox(camera, solid) }))
    .sort((a, b) => a.box.top - b.box.top);
  let bottom = body.bottom + nameRoom(node, camera);
  const under = own.filter(({ box }) => {
    const isUnder = box.top < bottom + 0.55 * camera.scale && box.left < body.right && box.right > body.left;
    if (isUnder) bottom = Math.max(bottom, box.bottom);
    return isUnder;
  });
  // The rest of a row belongs to it.
  return own.filter(({ solid }) => under.some((each) => Math.abs(each.solid.z - solid.z) < 0.05));
}

/** The things that a node holds, if they are a row or a card that is centred on it. */
export function rowOf(holding: Holding, body: Box, camera: Camera): Held[] {
  const { z, scale = 1 } = holding.node;
  const held = heldBy(holding, body, camera);
  const ends = Math.min(...held.map(({ box }) => box.left)) + Math.max(...held.map(({ box }) => box.right));
  const isCentred = Math.abs(ends - body.left - body.right) / 2 < 0.3 * camera.scale;
  return isCentred && held.some(({ solid }) => solid.z > z + 0.9 * scale || solid.text) ? held : [];
}

/** How far such a row must move forward to cover nothing of the body. */
function overlapOf(holding: Holding, camera: Camera): number {
  if (holding.solids.length === 0 || !isStanding(holding)) return 0;
  const body = plainBox(holding.node, camera);
  const row = rowOf(holding, body, camera);
  if (row.length === 0) return 0;
  const top = Math.min(...row.map(({ box }) => box.top));
  const pxPerUnit = camera.scale * -camera.axes.up.z;
  return clamp((body.bottom - top + GAP) / pxPerUnit, 0.01, MOST) + nameRoom(holding.node, camera) / pxPerUnit;
}

/** Moves each row clear of its body. Rows that were level stay level. */
export function uncovered(picture: Picture, camera: Camera): Picture {
  const overlaps = new Map(holdingsOf(picture).map((holding) => [holding.node, overlapOf(holding, camera)]));
  return withHoldings(picture, (holding) => {
    const { node } = holding;
    if (overlaps.get(node) === 0) return holding;
    const by = Math.max(...[...overlaps].map(([other, overlap]) => (other.z === node.z ? overlap : 0)));
    return withOwnMoved(holding, (place) => (isAhead(place, node) ? { ...place, z: place.z + by } : place));
  });
}
