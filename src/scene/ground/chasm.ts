/** The gap that a wall opens in the ground. */
import type { Floor, WallMark } from '../picture.ts';
import { causeway } from './outlines.ts';

/** The default width of a chasm halfway along it. */
const GAP = 0.8;
/** A chasm runs on past the ends of its wall, so that it parts ground that reaches a little further. */
const OVERRUN = 0.9;

/** How far a chasm is open, 0–1. */
export const openness = ({ state, open }: WallMark): number => open ?? (state === 'open' ? 1 : 0);

/** The outline of a chasm. It widens towards the front, so that both of its walls face the viewer. */
export function chasmOf(wall: WallMark): Floor[] {
  const { points, gap = GAP } = wall;
  const first = points[0]!;
  const last = points.at(-1)!;
  const beyond = (end: Floor, near: Floor): Floor => {
    const share = OVERRUN / (Math.hypot(end.x - near.x, end.z - near.z) || 1);
    return { x: end.x + (end.x - near.x) * share, z: end.z + (end.z - near.z) * share };
  };
  const flare = (last.z - first.z) / (Math.hypot(last.x - first.x, last.z - first.z) || 1);
  return causeway(
    [beyond(first, points[2] ?? last), ...points, beyond(last, points.at(-3) ?? first)],
    (share) => gap * openness(wall) * (1 + 1.3 * flare * (share - 0.5)),
  );
}

export const chasmsOf = (walls: readonly WallMark[]): Floor[][] =>
  walls.filter((wall) => openness(wall) > 0 && wall.points.length > 1).map(chasmOf);

/** The fraction of the way from `p` to `q` at which it crosses the line from `a` to `b`, or null if it does not. */
export function intersection(p: Floor, q: Floor, a: Floor, b: Floor): number | null {
  const r = { x: q.x - p.x, z: q.z - p.z };
  const s = { x: b.x - a.x, z: b.z - a.z };
  const cross = r.x * s.z - r.z * s.x;
  if (Math.abs(cross) < 1e-9) return null;
  const t = ((a.x - p.x) * s.z - (a.z - p.z) * s.x) / cross;
  const u = ((a.x - p.x) * r.z - (a.z - p.z) * r.x) / cross;
  return t > 0 && t < 1 && u >= 0 && u <= 1 ? t : null;
}
