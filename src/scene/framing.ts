/** The automatic camera: it tilts, turns towards its subjects and moves closer, but keeps the whole system in view. */
import { cameraOf, ELEVATION, fitCamera, platePose, poseFor, viewKey } from './camera.ts';
import { cornersOf, extentOf } from './focus.ts';
import type { Picture, Point } from './picture.ts';
import { solidDepth, solidTop } from './solid-shapes.ts';
import type { Frame, Pose } from './view.ts';

/** The lowered elevation and the maximum turn, in degrees. Any lower, and labels have no room between rows. */
const TILTED = 32;
const TURN = 4;
/** The largest magnification relative to the home pose. */
const CLOSEST = 1.4;
/** Room for floor rings and labels around the outermost bodies. */
const MARGIN = { side: 0.06, top: 0.09, bottom: 0.06, least: 24 } as const;
/** Bounds are rounded outwards to this grid, in world units, so the camera does not follow every tile that comes or goes. */
const GRID = 0.25;

/** Roughly how far a label extends sideways from its anchor, in world units. */
const LABEL = 1;

/** Everything that must stay in view. Messages are left out: they travel between these points. */
function contentOf(picture: Picture): Point[] {
  const { nodes, lanes, gauges, solids, paints, labels, rings } = picture;
  const ids = new Set([...nodes, ...lanes, ...gauges].map(({ id }) => id));
  const points = cornersOf({ ...picture, rings: [], solids: [], paints: [] }, ids);
  // This runs every frame for hundreds of tiles, so each contributes only its two outer corners.
  for (const solid of solids) {
    if (solid.moves) continue;
    const [across, deep] = [solid.width / 2, solidDepth(solid) / 2];
    points.push(
      { x: solid.x - across, y: solidTop(solid), z: solid.z - deep },
      { x: solid.x + across, y: solid.y ?? 0, z: solid.z + deep },
    );
  }
  for (const paint of paints)
    if (paint.form === 'area' && !paint.moves) for (const { x, y = 0, z } of paint.points) points.push({ x, y, z });
  const circles = rings.flatMap(({ outer, rail = outer }) => [
    ...[-rail, rail].map((x) => ({ x, y: 0, z: 0 })),
    ...[-rail, rail].map((z) => ({ x: 0, y: 0, z })),
  ]);
  const texts = labels.map(({ at, side }) => ({
    ...at,
    x: at.x + (side === 'right' ? LABEL : side === 'left' ? -LABEL : 0),
  }));
  return points.concat(texts, circles);
}

/** The corners of the floor area that the content covers on screen: a tall body hides the floor behind it. */
function footprintOf(content: readonly Point[]): Point[] {
  const behind = 1 / Math.tan((TILTED * Math.PI) / 180);
  const ends = (values: readonly number[]): number[] => [
    Math.floor(values.reduce((a, b) => Math.min(a, b)) / GRID) * GRID,
    Math.ceil(values.reduce((a, b) => Math.max(a, b)) / GRID) * GRID,
  ];
  const depths = ends(content.map(({ y, z }) => z - y * behind));
  return ends(content.map(({ x }) => x)).flatMap((x) => depths.map((z) => ({ x, y: 0, z })));
}

/** Whether all content is inside the part of the frame that the header and cards leave free. */
export function showsEverything(picture: Picture, frame: Frame, pose: Pose): boolean {
  const { width, height, inset } = frame;
  return contentOf(picture)
    .map(cameraOf({ picture, frame, pose }).project)
    .every(({ x, y }) => x >= inset.left && x <= width - inset.right && y >= inset.top && y <= height - inset.bottom);
}

/** The pose that favours the subjects without cropping anything. Null if none of them is drawn. */
export function systemPose(picture: Picture, frame: Frame, subjects: readonly string[]): Pose | null {
  const extent = subjects.length > 0 && extentOf(picture, new Set(subjects));
  if (!extent) return null;
  const { plate, gauges } = picture;
  const home = fitCamera(plate, frame).pose;
  // A cropped plate already fills the frame.
  if (plate.crop) return home;
  const side = Math.round((1.4 * (extent.left + extent.right)) / plate.width);
  // From a lower angle, columns would hide the numbers of the row behind them.
  const elevation = new Set(gauges.map(({ z }) => z)).size > 1 ? ELEVATION : TILTED;
  const footprint = footprintOf(contentOf(picture));
  // Without a panel around it, a cropped plate would end at an invisible edge.
  const fit = (view: Pose): Pose =>
    frame.unboxed
      ? platePose(plate, frame, view)
      : poseFor(footprint, frame, view, MARGIN, [home.distance / CLOSEST, home.distance * 2]);
  for (const view of [{ ...home, elevation, azimuth: TURN * side }, { ...home, elevation }, home]) {
    const pose = fit(view);
    // Neither the bodies nor the gaps between rows may shrink: the labels were laid out for the home pose.
    if (rowGap(pose) >= rowGap(home)) return pose;
  }
  return home;
}

/** Proportional to the on-screen distance between two rows. */
const rowGap = ({ elevation, distance }: Pose): number => Math.sin((elevation * Math.PI) / 180) / distance;

/** Holds a pose until the subjects change or the content grows, so that the zoom does not follow every queue. */
export class SteadyFraming {
  #held: { readonly key: string; readonly footprint: readonly Point[]; readonly pose: Pose } | null = null;

  /** @param afresh - Set after a seek, since a moment must look the same however it was reached. */
  pose(picture: Picture, frame: Frame, subjects: readonly string[], afresh: boolean): Pose | null {
    if (subjects.length === 0) return null;
    const key = viewKey({ picture, frame }) + subjects.join();
    const footprint = footprintOf(contentOf(picture));
    const held = this.#held;
    if (!afresh && held?.key === key && covers(held.footprint, footprint)) return held.pose;
    const pose = systemPose(picture, frame, subjects);
    this.#held = pose && { key, footprint, pose };
    return pose;
  }
}

function covers(outer: readonly Point[], inner: readonly Point[]): boolean {
  const [least, most] = [outer[0]!, outer.at(-1)!];
  return inner.every(({ x, z }) => x >= least.x && x <= most.x && z >= least.z && z <= most.z);
}
