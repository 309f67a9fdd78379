/** The automatic camera: it tilts, turns towards its subjects and moves closer, but keeps the whole system in view. Pure. */
import { cameraOf, ELEVATION, fitCamera, platePose, poseFor } from './camera.ts';
import { cornersOf, extentOf } from './focus.ts';
import type { Picture, Point } from './picture.ts';
import type { Frame, Pose } from './view.ts';

/** The lowered line of sight and the largest turn, in degrees. Any lower, and labels have no room between rows. */
const TILTED = 48;
const TURN = 4;
/** The largest magnification relative to the home pose. */
const CLOSEST = 1.4;
/** Room for floor rings and labels around the outermost bodies. */
const MARGIN = { side: 0.06, top: 0.09, bottom: 0.06, least: 24 } as const;
/** Bounds are rounded outwards to this grid, in world units, so the camera does not follow every tile that comes or goes. */
const GRID = 0.25;

/** About how far a label beside its anchor extends, in world units. */
const LABEL = 1;

/** Everything that must stay in view. Messages are left out: they travel between these points. */
function contentOf(picture: Picture): Point[] {
  const { nodes, lanes, gauges, solids, paints, labels, rings } = picture;
  const resting = [...solids, ...paints].filter(({ moves }) => !moves);
  const ids = new Set([...nodes, ...lanes, ...gauges, ...resting].map(({ id }) => id));
  const circles = rings.flatMap(({ outer, rail = outer }) => [
    ...[-rail, rail].map((x) => ({ x, y: 0, z: 0 })),
    ...[-rail, rail].map((z) => ({ x: 0, y: 0, z })),
  ]);
  const texts = labels.map(({ at, side }) => ({
    ...at,
    x: at.x + (side === 'right' ? LABEL : side === 'left' ? -LABEL : 0),
  }));
  return [...cornersOf({ ...picture, rings: [] }, ids), ...texts, ...circles];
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
  const side = Math.round((1.4 * (extent.left + extent.right)) / plate.width);
  // From lower down, columns hide the numbers of the row behind them.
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
