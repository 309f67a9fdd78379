import type { Floor } from './picture.ts';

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
