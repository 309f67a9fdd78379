/** The line of a link. Every link is one line of one width, and every arrow has the same head. */
import { intersection } from './intersection.ts';
import type { Floor, LinkMark, WallMark } from './picture.ts';
import { ROLES } from './roles.ts';
import { doubled, LINK } from './shapes.ts';

type Stretch = readonly [Floor, Floor];

/** How far a blocked link stays from the fault that it meets. */
const BREAK = 0.32;

/** The parts of a link that are drawn. A blocked one is broken where it meets a fault. */
function stretchesOf(link: LinkMark, walls: readonly WallMark[]): Stretch[] {
  const { from, to, state, trim = LINK.trim, arrow = trim, gaps: [first, last] = [trim, arrow] } = link;
  const length = Math.hypot(to.x - from.x, to.z - from.z);
  const at = (way: number): Floor => ({
    x: from.x + ((to.x - from.x) * way) / length,
    z: from.z + ((to.z - from.z) * way) / length,
  });
  const between = (start: number, end: number): Stretch[] => (end > start + 0.02 ? [[at(start), at(end)]] : []);
  const crossings = walls
    .filter((wall) => state === 'blocked' && wall.state === 'open')
    .flatMap(({ points }) => points.slice(1).flatMap((b, i) => intersection(from, to, points[i]!, b) ?? []))
    .map((share) => share * length);
  if (crossings.length === 0) return between(first, length - last);
  return [...between(first, Math.min(...crossings) - BREAK), ...between(Math.max(...crossings) + BREAK, length - last)];
}

/** A line on the floor. */
export interface Line {
  readonly points: readonly Floor[];
  readonly tone: string;
  /** In px. */
  readonly px: number;
  readonly opacity?: number;
  /** Makes it dashed: how far the dashes have moved, in world units. */
  readonly phase?: number;
  readonly hasHead?: boolean;
}

export function linesOf(link: LinkMark, walls: readonly WallMark[]): Line[] {
  const { state, flow, arrow, phase = 0, role, isHidden } = link;
  if (isHidden) return [];
  if (link.double) return doubled(link).flatMap((each) => linesOf(each, walls));
  return stretchesOf(link, walls).flatMap((points): Line[] => {
    const line = { points, tone: ROLES[role].line, px: LINK.px, hasHead: arrow !== undefined && state === 'live' };
    if (flow)
      return [
        { ...line, opacity: 0.3 },
        { ...line, phase },
      ];
    if (state === 'live') return [line];
    if (state === 'blocked') return [{ ...line, tone: role === 'fail' ? line.tone : 'link', phase: 0 }];
    return [{ ...line, tone: 'link', opacity: LINK.idle }];
  });
}
