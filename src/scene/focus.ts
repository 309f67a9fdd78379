/**
 * The close-up that an author asks for with `look`: nearer, lower and a little from the side. It may crop everything but its
 * subjects; the automatic camera, which does not, is in `framing.ts`. Pure.
 */
import { cameraOf, fitCamera, poseFor } from './camera.ts';
import { nodeHalfDepth, nodeHeight, nodeRadius } from './node-body.ts';
import type { Floor, LaneMark, PacketMark, Picture, Point } from './picture.ts';
import { ROLES } from './roles.ts';
import { CROWN, GAUGE, gaugeHeight, LANE, onCircle, plateOutline, trayWidth } from './shapes.ts';
import { solidDepth, solidTop } from './solid-shapes.ts';
import type { Frame, Pose } from './view.ts';

/** Angle of the line of sight above the floor, and the greatest to the side, in degrees. */
const ELEVATION = 38;
const AZIMUTH = 14;
/** How much nearer than at home: beyond that a body fills the stage and nobody sees where it stands. */
const NEAREST = 1.9;
/** The same for one node of a system that is cut: on which side of the cut it stands is half of what is told of it. */
const NEAREST_AT_CUT = 1.4;
/** What is not at least this much nearer is seen as well from home. */
const WORTHWHILE = 1.25;
/** How much of the room between a subject and the edge may be given up to fill the stage. */
const PUSH = 0.62;
/** Room for the labels of what is framed, and for a little of what is round it. */
const MARGIN = { side: 0.13, top: 0.2, bottom: 0.12, least: 14 } as const;

function corners(at: Floor, halfWidth: number, halfDepth: number, low: number, high: number): Point[] {
  return [low, high].flatMap((y) =>
    [-1, 1].flatMap((across) =>
      [-1, 1].map((deep) => ({ x: at.x + across * halfWidth, y, z: at.z + deep * halfDepth })),
    ),
  );
}

/** Entries of a log that are meant by their own ids, `n1:3`. */
function cellsOf(lane: LaneMark, subjects: ReadonlySet<string>): Point[] {
  const { id, first, cells, x, z } = lane;
  return cells.flatMap((_, at) =>
    subjects.has(`${id}:${first + at}`)
      ? corners(
          { x: x + (at + 0.5 - cells.length / 2) * LANE.pitch, z },
          LANE.pitch / 2,
          LANE.tray.depth / 2,
          0,
          LANE.height,
        )
      : [],
  );
}

/** Where a message goes: its way stands still while it moves. */
const wayOf = ({ path }: PacketMark): Point[] =>
  path.kind === 'line'
    ? [path.from, path.to].map((at) => ({ ...at, y: 0 }))
    : [path.from, path.to].map((turn) => ({ ...onCircle(path.radius, turn), y: 0 }));

/** Whether a mark is a subject, or a part of one: `b1/slot-0` and `P0/b1/tray` are parts of b1. */
const belongsTo = (subjects: ReadonlySet<string>, id: string): boolean =>
  subjects.has(id) || id.split('/', 2).some((name) => subjects.has(name));

/** Corners of everything that belongs to the subjects: ids of nodes, links, messages, log entries. */
export function cornersOf(picture: Picture, subjects: ReadonlySet<string>): Point[] {
  const isMeant = ({ id }: { readonly id: string }): boolean => subjects.has(id);
  const nodes = picture.nodes.filter(isMeant).flatMap((node) => {
    const crown = ROLES[node.role].crown ? CROWN.height + CROWN.ball : 0;
    return corners(node, nodeRadius(node), nodeHalfDepth(node), 0, nodeHeight(node) + crown);
  });
  const lanes = picture.lanes
    .filter(isMeant)
    .flatMap((lane) => corners(lane, trayWidth(lane.cells.length) / 2, LANE.tray.depth / 2, 0, LANE.height));
  const cells = picture.lanes.flatMap((lane) => cellsOf(lane, subjects));
  const gauges = picture.gauges
    .filter(({ id }) => belongsTo(subjects, id))
    .flatMap((gauge) => corners(gauge, (gauge.width ?? GAUGE.width) / 2, GAUGE.depth / 2, 0, gaugeHeight(gauge.share)));
  const solids = picture.solids
    .filter(
      ({ id, node, entry }) => [node ?? '', entry ?? ''].some((of) => subjects.has(of)) || belongsTo(subjects, id),
    )
    .flatMap((solid) => corners(solid, solid.width / 2, solidDepth(solid) / 2, solid.y ?? 0, solidTop(solid)));
  // The whole tray, with its name: it stands still while tiles come and go.
  const trays = picture.paints.flatMap((paint) =>
    paint.form === 'area' && belongsTo(subjects, paint.id) ? paint.points.map((at) => ({ y: 0, ...at })) : [],
  );
  const links = picture.links.filter(isMeant).flatMap(({ from, to }) => [
    { ...from, y: 0 },
    { ...to, y: 0 },
  ]);
  const arcs = picture.rings.flatMap(({ arcs, outer, height }) =>
    arcs
      .filter(({ node, end, start }) => subjects.has(node) && end - start > 0.02)
      .flatMap(({ start, end }) => [start, end].map((turn) => ({ ...onCircle(outer, turn), y: height }))),
  );
  return [
    ...nodes,
    ...lanes,
    ...cells,
    ...gauges,
    ...solids,
    ...trays,
    ...links,
    ...arcs,
    ...picture.packets.filter(isMeant).flatMap(wayOf),
  ];
}

/** A part of the floor. */
export interface Extent {
  readonly left: number;
  readonly right: number;
  readonly back: number;
  readonly front: number;
}

/** What subjects take up on the floor; null where none of them is drawn. */
export function extentOf(picture: Picture, subjects: ReadonlySet<string>): Extent | null {
  const points = cornersOf(picture, subjects);
  if (points.length === 0) return null;
  const { low: left, high: right } = spanOf(points.map(({ x }) => x));
  const { low: back, high: front } = spanOf(points.map(({ z }) => z));
  return { left, right, back, front };
}

interface Span {
  readonly low: number;
  readonly high: number;
}

const spanOf = (values: readonly number[]): Span => ({ low: Math.min(...values), high: Math.max(...values) });

/**
 * How far to push a picture along one side of the frame, so that the plate fills what is free and the subject, which came in
 * the middle, stays within.
 */
function pushed(subject: Span, plate: Span, free: Span): number {
  const [before, after] = [plate.low - free.low, free.high - plate.high];
  // A plate that cannot fill it belongs in the middle.
  const bare = before + after > 0 ? (before - after) / 2 : Math.max(0, before) - Math.max(0, after);
  const most = bare > 0 ? subject.low - free.low : free.high - subject.high;
  return -Math.sign(bare) * Math.max(0, Math.min(Math.abs(bare), most * PUSH));
}

/** Moves the view of a subject at the edge of the plate, where half of the stage would be bare. */
function filled(pose: Pose, picture: Picture, frame: Frame, points: readonly Point[]): Pose {
  const { project } = cameraOf({ picture, frame, pose });
  const seen = points.map(project);
  const plate = plateOutline(picture.plate).map(({ x, z }) => project({ x, y: 0, z }));
  const { width, height, inset } = frame;
  const push = (side: 'x' | 'y', free: Span): number =>
    pushed(spanOf(seen.map((at) => at[side])), spanOf(plate.map((at) => at[side])), free);
  const x = push('x', { low: inset.left, high: width - inset.right });
  const y = push('y', { low: inset.top, high: height - inset.bottom });
  return { ...pose, centre: { x: pose.centre.x + x, y: pose.centre.y + y } };
}

/** Where the camera shows the subjects best: at home where that shows them as well. Null where nothing is meant. */
export function focusPose(picture: Picture, frame: Frame, subjects: readonly string[]): Pose | null {
  const points = cornersOf(picture, new Set(subjects));
  if (points.length === 0) return null;
  const across = spanOf(points.map(({ x }) => x));
  const deep = spanOf(points.map(({ z }) => z));
  const target = { x: (across.low + across.high) / 2, z: (deep.low + deep.high) / 2 };
  const aside = Math.max(-1, Math.min(1, target.x / (picture.plate.width / 2)));
  const home = fitCamera(picture.plate, frame).pose;
  const { distance } = home;
  const isCut = picture.walls.some(({ state }) => state === 'open');
  const nearest = isCut && subjects.length === 1 ? NEAREST_AT_CUT : NEAREST;
  // From lower down, columns hide the numbers of the row behind them.
  const elevation = new Set(picture.gauges.map(({ z }) => z)).size > 1 ? home.elevation : ELEVATION;
  const pose = poseFor(points, frame, { target, elevation, azimuth: AZIMUTH * aside }, MARGIN, [
    distance / nearest,
    distance,
  ]);
  return pose.distance * WORTHWHILE <= distance ? filled(pose, picture, frame, points) : home;
}

/** A pose on the way from one to another, at a share of it. */
export function poseBetween(from: Pose, to: Pose, share: number): Pose {
  const mix = (one: number, other: number): number => one + (other - one) * share;
  return {
    target: { x: mix(from.target.x, to.target.x), z: mix(from.target.z, to.target.z) },
    elevation: mix(from.elevation, to.elevation),
    azimuth: mix(from.azimuth, to.azimuth),
    // What is twice as near looks twice as large: equal shares of the way grow equally.
    distance: from.distance * (to.distance / from.distance) ** share,
    centre: { x: mix(from.centre.x, to.centre.x), y: mix(from.centre.y, to.centre.y) },
  };
}
