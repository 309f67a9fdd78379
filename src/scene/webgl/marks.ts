/** Maps the marks of a picture to shapes, in paint order. */
import { linesOf } from '../link-lines.ts';
import { faultOf } from '../ground/fault.ts';
import type { Footing } from '../ground/shadow.ts';
import { nodePaints, nodeSolids } from '../node-body.ts';
import type { Picture, SolidMark } from '../picture.ts';
import { hasShadow, isGround } from '../solid-shapes.ts';
import { drawRingFloor, drawSpecks, drawTrace, drawTraceRings } from './ground.ts';
import { drawFace, drawLine } from './land.ts';
import { packetSolids, packetTrail } from '../packet-styles.ts';
import type { DrawTargets, RenderContext } from './render-context.ts';
import { drawPaint, drawSolid, drawShadow } from './vocabulary.ts';

/** Marks that are drawn in the same colours. */
export interface Part {
  readonly picture: Picture;
  /** The solids of its nodes. */
  readonly bodies: readonly SolidMark[];
  readonly context: RenderContext;
}

export const partOf = (picture: Picture, context: RenderContext): Part => ({
  picture,
  bodies: picture.nodes.flatMap(nodeSolids),
  context,
});

/** Adds marks of one kind. `also` is any other input that their shapes depend on. */
export type Add = <Mark extends { readonly id: string }>(
  kind: string,
  marks: readonly Mark[],
  draw: (targets: DrawTargets, mark: Mark) => void,
  also?: unknown,
) => void;

export function addAreas({ picture, context }: Part, add: Add): void {
  add('area', picture.paints.filter(isGround), ({ floor }, paint) => drawPaint(floor, context, paint));
}

export function addWalls({ picture, context: { colours, camera } }: Part, add: Add): void {
  add('wall', picture.walls, ({ floor }, wall) =>
    faultOf(wall, colours).forEach((face) => drawFace(floor, face, camera)),
  );
}

export function addFloors({ picture, bodies, context }: Part, add: Add, footing: Footing): void {
  const { paints, nodes, links, walls, rings, traces, specks, solids } = picture;
  add(
    'paint',
    paints.filter((paint) => !paint.over && !isGround(paint)),
    ({ floor }, paint) => drawPaint(floor, context, paint),
  );
  add(
    'link',
    links,
    ({ floor }, link) => linesOf(link, walls).forEach((line) => drawLine(floor, context, line)),
    walls,
  );
  add('ring floor', rings, ({ floor }, ring) => drawRingFloor(floor, context, ring));
  add('trace', traces, ({ floor }, trace) => drawTrace(floor, context, trace));
  add('specks', specks, ({ floor }, each) => drawSpecks(floor, context, each));
  add('node floor', nodes.flatMap(nodePaints), ({ floor }, paint) => drawPaint(floor, context, paint));
  add(
    'solid floor',
    [...bodies, ...solids].filter(hasShadow),
    ({ floor }, solid) => drawShadow(floor, context, solid, footing),
    footing,
  );
}

export function addStanding({ picture, bodies, context }: Part, add: Add): void {
  const { paints, rings, traces, solids, packets } = picture;
  add('trace rings', traces, ({ overlay }, trace) => drawTraceRings(overlay, context, trace, rings), rings);
  add('node', bodies, (targets, solid) => drawSolid(targets, context, solid));
  add('solid', solids, (targets, solid) => drawSolid(targets, context, solid));
  add(
    'packet',
    packets.flatMap((packet) => packetSolids(packet, context.camera)),
    (targets, solid) => drawSolid(targets, context, solid),
  );
  add(
    'trail',
    packets.flatMap((packet) => packetTrail(packet, context.camera)),
    ({ overlay }, trail) => drawPaint(overlay, context, trail),
  );
  add(
    'over',
    paints.filter(({ over }) => over),
    ({ overlay }, paint) => drawPaint(overlay, context, paint),
  );
}
