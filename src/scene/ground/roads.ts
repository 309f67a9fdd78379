/** A link as a road, and the lines painted on it. */
import type { Floor, LinkMark, Picture, WallMark } from '../picture.ts';
import { ROLES } from '../roles.ts';
import { doubled, LINK } from '../shapes.ts';
import { chasmsOf, intersection } from './chasm.ts';
import { bandOf } from './face.ts';

type Stretch = readonly [Floor, Floor];

/** The length of the gap in a blocked road that crosses no chasm. */
const BREAK = 0.7;

/** Leaves out roads that would cover the ground: all of them in a chart, and in a mesh those that are not live. */
export function withRoads(picture: Picture): Picture {
  const { plate, links, nodes } = picture;
  const isMesh = links.length > 1.5 * nodes.length;
  const isBare = ({ state }: LinkMark): boolean => plate.scale !== undefined || (isMesh && state !== 'live');
  return { ...picture, links: links.map((link) => (isBare(link) ? { road: 0, ...link } : link)) };
}

/** The parts of a link that stand. A blocked one ends at the banks of a chasm, or else has a gap in the middle. */
export function stretchesOf(
  { from, to, state, road = LINK.road }: LinkMark,
  walls: readonly WallMark[],
  trim = 0,
): Stretch[] {
  const length = Math.hypot(to.x - from.x, to.z - from.z);
  const at = (way: number): Floor => ({
    x: from.x + ((to.x - from.x) * way) / length,
    z: from.z + ((to.z - from.z) * way) / length,
  });
  const between = (start: number, end: number): Stretch[] => (end > start + 0.02 ? [[at(start), at(end)]] : []);
  if (state !== 'blocked') return between(trim, length - trim);
  // Both sides of the road count, or a corner would hang over a bank that it meets at an angle.
  const [start, end] = bandOf(from, to, road);
  const banks = chasmsOf(walls)
    .flatMap((outline) =>
      outline.flatMap((b, i) => start!.flatMap((p, side) => intersection(p, end![side]!, outline.at(i - 1)!, b) ?? [])),
    )
    .map((share) => share * length);
  const gap = banks.length > 2 ? banks : [(length - BREAK) / 2, (length + BREAK) / 2];
  return [...between(trim, Math.min(...gap)), ...between(Math.max(...gap), length - trim)];
}

/** A line on the floor. */
export interface Line {
  readonly points: readonly Floor[];
  readonly tone: string;
  /** In world units. */
  readonly width: number;
  /** The smallest width in px. */
  readonly least: number;
  readonly opacity?: number;
  /** Makes it dashed: how far the dashes have moved, in world units. */
  readonly phase?: number;
}

/** The length of an arrowhead. */
const HEAD = 0.26;
/** Half the width of an arrowhead. */
const BARB = 0.14;
/** The share of a depth that the camera shows. */
const DEPTH = 0.53;

/** The line up to the arrow's tip, and two barbs that look equally long on screen. */
function arrowOf([start, end]: Stretch, back: number): Stretch[] {
  const x = end.x - start.x;
  const z = end.z - start.z;
  const share = Math.max(0.1, 1 - back / Math.hypot(x, z));
  const tip = { x: start.x + x * share, z: start.z + z * share };
  const seen = Math.hypot(x, z * DEPTH);
  const barb = (side: number): Floor => ({
    x: tip.x - (HEAD * x + side * z * DEPTH) / seen,
    z: tip.z - (HEAD * z - (side * x) / DEPTH) / seen,
  });
  return [start, barb(BARB), barb(-BARB)].map((from) => [from, tip]);
}

/** An idle link has a line only if it has no road. */
export function linesOf(link: LinkMark, walls: readonly WallMark[]): Line[] {
  const { state, flow, arrow, phase = 0, weight = 1, trim = LINK.trim } = link;
  if (link.double) return doubled(link).flatMap((each) => linesOf(each, walls));
  // A road is closer to the line colours than the ground is, so lines on it use the stronger text colours.
  const tone = ROLES[link.role][link.road === 0 ? 'line' : 'text'];
  const size = { width: LINK.width * weight, least: LINK.least * Math.min(2, weight) };
  const stretches = stretchesOf(link, walls, trim);
  const isArrow = arrow !== undefined && state === 'live';
  return (isArrow ? stretches.flatMap((each) => arrowOf(each, arrow - trim)) : stretches).flatMap(
    (points, at): Line[] => {
      const line = { ...size, points, tone };
      if (isArrow && at > 0) return [line];
      if (flow)
        return [
          { ...line, opacity: 0.3 },
          { ...line, width: size.width * 1.3, least: size.least * 1.3, phase },
        ];
      if (state === 'live') return [line];
      if (state === 'blocked') return [{ ...line, tone: link.role === 'fail' ? tone : 'muted', phase: 0 }];
      return link.road === 0 ? [{ ...line, tone: 'link', opacity: LINK.idle }] : [];
    },
  );
}
