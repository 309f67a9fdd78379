/**
 * The shared camera: a long lens that by default looks from the front, 52° above the floor, and fits the plate into its
 * frame.
 * It offsets the picture by shifting the lens, never by rotating, so the plate stays straight.
 * Pure maths, used by both painters, the labels, the node buttons and hit testing so that they all line up.
 */
import { chartPose } from './chart-view.ts';
import type { Floor, Plate, Point } from './picture.ts';
import { plateOutline, PLATE_THICKNESS } from './shapes.ts';
import type { Frame, Pose, Shot } from './view.ts';

/** Vertical field of view of the free part of the frame, in degrees. */
export const FIELD_OF_VIEW = 16;
/** Default elevation of the line of sight above the floor, in degrees. */
export const ELEVATION = 52;

const DEGREE = Math.PI / 180;
const FOCAL_SHARE = 1 / (2 * Math.tan((FIELD_OF_VIEW / 2) * DEGREE));
/**
 * Margins around the plate, as a fraction of the shorter free side; `least` is in px. The top is larger, for pills and
 * crowns.
 */
export interface Margin {
  readonly side: number;
  readonly top: number;
  readonly bottom: number;
  readonly least: number;
}
const MARGIN: Margin = { side: 0.05, top: 0.06, bottom: 0.035, least: 8 };
/** Height above the floor that the near plane must clear, in world units. */
const TALLEST = 2.6;

/** A cropped plate counts as a close-up at or above this many px per world unit. */
const CLOSE = 72;

/** A column-major 4 × 4 matrix. */
export type Matrix = readonly number[];

/**
 * A point on screen: CSS px from the frame's top left, depth along the line of sight, and px per world unit at that
 * depth.
 */
export interface Projected {
  readonly x: number;
  readonly y: number;
  readonly depth: number;
  readonly scale: number;
}

export interface Camera {
  readonly frame: Frame;
  readonly pose: Pose;
  /** Eye, in world units. */
  readonly position: Point;
  /** Focal length in px. */
  readonly focal: number;
  readonly near: number;
  readonly far: number;
  /** World → eye. */
  readonly view: Matrix;
  /** Eye → clip, including the lens shift. Assumes a canvas the full size of the frame. */
  readonly projection: Matrix;
  project(point: Point): Projected;
  /** The point under a pixel at the given height (default: the floor). Null if the ray never reaches that height. */
  unproject(x: number, y: number, height?: number): Floor | null;
  /** Px per world unit at the target. */
  readonly scale: number;
  /** True for a close-up of a cropped plate, which also gets larger text. */
  readonly isClose: boolean;
}

/** The points that must fit in the frame: the top and bottom edges of the plate's rim. */
function rim(plate: Plate): Point[] {
  const outline = plateOutline(plate);
  return [...outline.map((at) => ({ ...at, y: 0 })), ...outline.map((at) => ({ ...at, y: -PLATE_THICKNESS }))];
}

interface Box {
  left: number;
  right: number;
  top: number;
  bottom: number;
}

/** The camera's basis vectors in world space. `back` points away from the target. */
interface Axes {
  readonly right: Point;
  readonly up: Point;
  readonly back: Point;
}

function axesOf({ elevation, azimuth }: Pick<Pose, 'elevation' | 'azimuth'>): Axes {
  const [sine, cosine] = [Math.sin(elevation * DEGREE), Math.cos(elevation * DEGREE)];
  const [aside, ahead] = [Math.sin(azimuth * DEGREE), Math.cos(azimuth * DEGREE)];
  return {
    right: { x: ahead, y: 0, z: -aside },
    up: { x: -aside * sine, y: cosine, z: -ahead * sine },
    back: { x: aside * cosine, y: sine, z: ahead * cosine },
  };
}

const along = (axis: Point, { x, y, z }: Point): number => axis.x * x + axis.y * y + axis.z * z;

/** The bounding box in px of points seen from a distance, with the target at 0, 0. */
function boundsAt(points: readonly Point[], { right, up, back }: Axes, distance: number, focal: number): Box {
  const box: Box = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity };
  for (const point of points) {
    const scale = focal / (distance - along(back, point));
    const across = along(right, point) * scale;
    const down = -along(up, point) * scale;
    if (across < box.left) box.left = across;
    if (across > box.right) box.right = across;
    if (down < box.top) box.top = down;
    if (down > box.bottom) box.bottom = down;
  }
  return box;
}

/** The space available for a picture within a frame, in px, and the matching focal length. */
interface Room {
  readonly width: number;
  readonly height: number;
  readonly middle: { readonly x: number; readonly y: number };
  readonly focal: number;
}

function roomIn({ width, height, inset }: Frame, { side, top, bottom, least }: Margin): Room {
  const freeWidth = Math.max(16, width - inset.left - inset.right);
  const freeHeight = Math.max(16, height - inset.top - inset.bottom);
  const lesser = Math.min(freeWidth, freeHeight);
  const margin = (share: number): number => Math.max(least, share * lesser);
  return {
    width: Math.max(8, freeWidth - 2 * margin(side)),
    height: Math.max(8, freeHeight - margin(top) - margin(bottom)),
    middle: { x: inset.left + freeWidth / 2, y: inset.top + (margin(top) + freeHeight - margin(bottom)) / 2 },
    focal: lesser * FOCAL_SHARE,
  };
}

/** The closest pose from which the points fit in the frame's free space, centred in it. */
export function poseFor(
  points: readonly Point[],
  frame: Frame,
  { target, elevation, azimuth }: Pick<Pose, 'target' | 'elevation' | 'azimuth'>,
  margin: Margin,
  [nearest, farthest]: readonly [number, number],
): Pose {
  const { width, height, middle, focal } = roomIn(frame, margin);
  const axes = axesOf({ elevation, azimuth });
  const from = points.map(({ x, y, z }) => ({ x: x - target.x, y, z: z - target.z }));
  let [low, high] = [nearest, farthest];
  // 40 bisection steps leave an error of less than a millionth of a px.
  for (let i = 0; i < 40; i++) {
    const distance = (low + high) / 2;
    const box = boundsAt(from, axes, distance, focal);
    if (box.right - box.left <= width && box.bottom - box.top <= height) high = distance;
    else low = distance;
  }
  const box = boundsAt(from, axes, high, focal);
  const centre = { x: middle.x - (box.left + box.right) / 2, y: middle.y - (box.top + box.bottom) / 2 };
  return { target, elevation, azimuth, distance: high, centre };
}

const HOME = { target: { x: 0, z: 0 }, elevation: ELEVATION, azimuth: 0 };

/** The pose that shows the whole plate from the given angles, centred in the free part of the frame. */
export function platePose(plate: Plate, frame: Frame, view: typeof HOME): Pose {
  const reach = Math.hypot(plate.width, plate.depth) / 2;
  const farthest = Math.max(reach * 400, roomIn(frame, MARGIN).focal * reach);
  return poseFor(rim(plate), frame, view, MARGIN, [reach * 1.05, farthest]);
}

/** The last result of `fitCamera`. The painter, the labels and the camera's moves all ask for the same one. */
let fitted: { readonly of: string; readonly camera: Camera } | undefined;

/** The camera in its home pose. */
export function fitCamera(plate: Plate, frame: Frame): Camera {
  const of = JSON.stringify([plate, frame]);
  if (fitted?.of !== of)
    fitted = {
      of,
      camera: cameraAt(plate, frame, plate.scale ? chartPose(plate, frame) : platePose(plate, frame, HOME)),
    };
  return fitted.camera;
}

/** The camera for a shot: at the shot's pose if it has one, otherwise at the home pose. */
export function cameraOf({ picture, frame, pose }: Pick<Shot, 'picture' | 'frame' | 'pose'>): Camera {
  return pose ? cameraAt(picture.plate, frame, pose) : fitCamera(picture.plate, frame);
}

/** A cache key that is equal for shots with the same camera. */
export const viewKey = ({ picture, frame, pose }: Pick<Shot, 'picture' | 'frame' | 'pose'>): string =>
  JSON.stringify([frame, picture.plate, pose]);

function cameraAt(plate: Plate, frame: Frame, pose: Pose): Camera {
  const { target, distance, centre } = pose;
  const { focal = roomIn(frame, MARGIN).focal } = pose;
  const { right, up, back } = axesOf(pose);
  const position = { x: target.x + back.x * distance, y: back.y * distance, z: target.z + back.z * distance };
  const depthOf = (point: Point): number => along(back, position) - along(back, point);
  const depths = rim(plate).map(depthOf);
  const near = Math.max(distance * 0.05, (Math.min(...depths) - TALLEST * back.y) * 0.98);
  const far = Math.max(...depths) * 1.02 + 0.5;
  const { width, height } = frame;
  const shiftOf = (axis: Point): number => -along(axis, position);
  return {
    frame,
    pose,
    focal,
    near,
    far,
    position,
    scale: focal / distance,
    isClose: plate.crop !== undefined && focal / distance >= CLOSE,
    // prettier-ignore
    view: [
      right.x, up.x, back.x, 0,
      right.y, up.y, back.y, 0,
      right.z, up.z, back.z, 0,
      shiftOf(right), shiftOf(up), shiftOf(back), 1,
    ],
    // prettier-ignore
    projection: [
      (2 * focal) / width, 0, 0, 0,
      0, (2 * focal) / height, 0, 0,
      1 - (2 * centre.x) / width, (2 * centre.y) / height - 1, -(far + near) / (far - near), -1,
      0, 0, (-2 * far * near) / (far - near), 0,
    ],
    project(point) {
      const from = { x: point.x - target.x, y: point.y, z: point.z - target.z };
      const depth = distance - along(back, from);
      const scale = focal / depth;
      return { x: centre.x + along(right, from) * scale, y: centre.y - along(up, from) * scale, depth, scale };
    },
    unproject(x, y, level = 0) {
      const across = (x - centre.x) / focal;
      const above = (centre.y - y) / focal;
      const ray = (axis: 'x' | 'y' | 'z'): number => right[axis] * across + up[axis] * above - back[axis];
      const fall = ray('y');
      if (fall >= -1e-6) return null;
      const way = (level - position.y) / fall;
      return way > 0 ? { x: position.x + ray('x') * way, z: position.z + ray('z') * way } : null;
    },
  };
}
