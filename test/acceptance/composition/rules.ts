/** The rules of composition that can be measured, on one picture and through a story. */
import { largestScale } from '../../../src/scene/compose/proportion.ts';
import { SHORTEST_LINE } from '../../../src/scene/compose/clearance.ts';
import { isFreehand } from '../../../src/scene/compose/compose.ts';
import { plainBox } from '../../../src/scene/compose/rows.ts';
import { boxAround, centreOf, grown, nodeBox, overlaps, solidBox } from '../../../src/scene/layout/boxes.ts';
import type { Box } from '../../../src/scene/layout/boxes.ts';
import { contoursOf } from '../../../src/scene/layout/contours.ts';
import { messageBoxes } from '../../../src/scene/layout/label-requests.ts';
import { crosses, gapTo } from '../../../src/scene/layout/nearness.ts';
import { formOf } from '../../../src/scene/node-body.ts';
import type { Floor, NodeMark, Spot } from '../../../src/scene/picture.ts';
import type { Seen } from '../legibility/moments.ts';
import { panelsOf } from '../legibility/panels.ts';

/** The tolerances, in px. */
const MOST = { offAxis: 6, underName: 22, baseline: 2, offMark: 5, lopsided: 64, movement: 4 };

export const isComposed = ({ picture }: Seen) => !isFreehand(picture);

const standing = ({ picture }: Seen) => picture.nodes.filter((node) => formOf(node) !== 'none');
const nameOf = ({ layout }: Seen, { id }: NodeMark) => layout.texts.find(({ key }) => key === `node/${id}`);
/** Only scenery with cliffs has ground, and only scripts and flowcharts have cards. */
export const hasSlabs = ({ picture: { plate, islands } }: Seen) =>
  islands.length > 0 && !plate.scale && !islands.some(({ cliff }) => cliff);

const turns = ({ camera }: Seen) => (camera.pose.azimuth === 0 ? [] : ['turned']);

const giants = (seen: Seen) =>
  standing(seen)
    .filter(({ scale = 1 }) => scale * seen.camera.scale > 1.2 * largestScale(seen.camera))
    .map(({ id }) => `too large: ${id}`);

function spills(seen: Seen): string[] {
  const isInside = (box: Box, { left, right, top, bottom }: Box) =>
    box.left >= left && box.right <= right && box.top >= top && box.bottom <= bottom;
  return panelsOf(seen).flatMap((panel) =>
    standing(seen).flatMap((node) => {
      const body = plainBox(node, seen.camera);
      const { x, y } = seen.camera.project({ ...node, y: 0 });
      const name = nameOf(seen, node);
      const isWhole = [body, ...(name ? [grown(name, -3)] : [])].every((box) => isInside(box, panel));
      return isInside(boxAround(x, y, 0, 0), panel) && !isWhole ? `spills: ${node.id} from ${panel.id}` : [];
    }),
  );
}

/** A name stands on its body's axis, unless its whole column has them at the side. */
const offAxis = (seen: Seen) =>
  standing(seen).flatMap((node) => {
    const name = nameOf(seen, node);
    if (!name || node.nameSide === 'left' || node.nameSide === 'right') return [];
    const { x } = seen.camera.project({ ...node, y: 0 });
    const { width, inset } = seen.camera.frame;
    const slides = name.left < inset.left + 14 || name.right > width - inset.right - 14;
    const isAbove = name.bottom < centreOf(plainBox(node, seen.camera)).y;
    const isPlaced = Math.abs(name.x - x) <= (slides ? (name.right - name.left) / 2 : MOST.offAxis);
    return isPlaced && isAbove === (node.nameSide === 'above') ? [] : `name astray: ${node.id}`;
  });

/** Whatever is nearest above a name is close to it. A name may drop a little further to stay level with its row. */
function floating(seen: Seen): string[] {
  const { picture, camera, layout } = seen;
  const edges = contoursOf(picture, camera).filter(({ of, kind }) => of !== 'ground' && kind !== 'way');
  const marks = [...picture.solids.map((solid) => solidBox(camera, solid)), ...edges, ...layout.texts];
  return standing(seen).flatMap((node) => {
    const name = nameOf(seen, node);
    const body = nodeBox(camera, node);
    if (!name || name.top < body.bottom) return [];
    const above = marks.filter(
      (box) => box !== name && box.top < name.top && box.left < body.right && box.right > body.left,
    );
    const gap = name.top - Math.max(body.bottom, ...above.map(({ bottom }) => bottom));
    return gap > MOST.underName + name.size ? `name floats: ${node.id}` : [];
  });
}

/** Bodies of one kind that stand in a row. */
function uneven(seen: Seen): string[] {
  const below = standing(seen).filter((node) => !node.nameSide && nameOf(seen, node));
  return below.flatMap((node) => {
    const first = below.find((other) => Math.abs(other.z - node.z) < 0.01 && formOf(other) === formOf(node))!;
    const apart = Math.abs(nameOf(seen, first)!.top - nameOf(seen, node)!.top);
    return apart > MOST.baseline ? `uneven: ${first.id} and ${node.id}` : [];
  });
}

/** The links between two bodies. A crack may break a blocked one into short parts. */
function stubs(seen: Seen): string[] {
  const { picture, camera } = seen;
  const ways = contoursOf(picture, camera).filter(({ kind }) => kind === 'way');
  const isAtNode = (end: Floor) => standing(seen).some(({ x, z }) => Math.hypot(x - end.x, z - end.z) < 0.01);
  return picture.links
    .filter(({ state, isHidden, from, to }) => state !== 'blocked' && !isHidden && isAtNode(from) && isAtNode(to))
    .filter(({ id }) =>
      ways.every(({ of, from, to }) => of !== id || Math.hypot(to.x - from.x, to.y - from.y) < SHORTEST_LINE - 2),
    )
    .map(({ id }) => `stub: ${id}`);
}

function pointless({ picture, camera, layout }: Seen): string[] {
  const callouts = layout.texts.filter(({ kind }) => kind === 'callout');
  const signs = picture.solids.filter(({ body }) => /^(?:no-entry|tick|cross)$/.test(body ?? ''));
  const marks = [
    ...picture.nodes.map((node) => nodeBox(camera, node)),
    ...picture.solids.map((solid) => solidBox(camera, solid)),
    ...messageBoxes(picture, camera),
    ...contoursOf(picture, camera).filter(({ of }) => of !== 'ground'),
    ...layout.texts.filter(({ kind }) => kind !== 'callout'),
  ];
  return callouts.flatMap(({ id, leader }, at) => {
    if (at > 0) return `second callout: ${id}`;
    if (!leader) return [];
    const dot = boxAround(leader.to.x, leader.to.y, 0, 0);
    const isThrough = (box: Box) => crosses(leader, grown(box, -3)) && !overlaps(box, dot, 1);
    if (signs.some((sign) => isThrough(solidBox(camera, sign)))) return `callout through a sign: ${id}`;
    return marks.some((mark) => gapTo(dot, mark) <= MOST.offMark) ? [] : `callout points at nothing: ${id}`;
  });
}

/** What a picture that the reader dwells on must not have. */
export const faultsAtRest = (seen: Seen): string[] =>
  [turns, giants, spills, offAxis, floating, uneven, stubs, pointless].flatMap((rule) => rule(seen));

/** Everything that a story shows, taken together, stands in the middle of the stage. */
function lopsided(story: readonly Seen[]): string[] {
  const boxes = story.flatMap((seen) => [
    ...standing(seen).map((node) => nodeBox(seen.camera, node)),
    ...seen.picture.solids.map((solid) => solidBox(seen.camera, solid)),
    ...contoursOf(seen.picture, seen.camera),
    ...seen.layout.texts.filter(({ kind }) => kind !== 'callout'),
  ]);
  const { width, inset } = story[0]!.camera.frame;
  const left = Math.min(...boxes.map((box) => box.left)) - inset.left;
  const right = width - inset.right - Math.max(...boxes.map((box) => box.right));
  return Math.abs(left - right) > MOST.lopsided ? ['lopsided'] : [];
}

/** Nodes may make way when one joins or leaves, and for nothing else. */
function moves(before: Seen, after: Seen): string[] {
  const castOf = ({ picture }: Seen) =>
    picture.nodes
      .map(({ id }) => id)
      .sort()
      .join();
  if (castOf(before) !== castOf(after)) return [];
  if (Math.abs(after.camera.scale / before.camera.scale - 1) > 0.01) return ['zooms'];
  const apart = (one: Spot, other: Spot) => Math.hypot(one.x - other.x, one.y - other.y) > MOST.movement;
  return standing(after).flatMap((node) => {
    const was = before.picture.nodes.find(({ id }) => id === node.id)!;
    if (apart(before.camera.project({ ...was, y: 0 }), after.camera.project({ ...node, y: 0 })))
      return `moves: ${node.id}`;
    const [one, other] = [nameOf(before, was), nameOf(after, node)];
    // A name above its body rides on what the body wears.
    const jumps = one && other && !node.nameSide && Math.abs(one.top - other.top) > MOST.movement;
    return jumps ? `name jumps: ${node.id}` : [];
  });
}

export const faultsInMotion = (story: readonly Seen[]): string[] => [
  ...lopsided(story),
  ...story.slice(1).flatMap((seen, at) => moves(story[at]!, seen)),
];
