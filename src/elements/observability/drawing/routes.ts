/** The way of a call. In a recording, calls can skip a service or lead back, and a straight arrow would hide that. */
import type { Floor } from '../../../scene/picture.ts';

/** How far the middle of a call may bow out to either side, in units of a service's size. */
const bows = [0, 0.6, -0.6, 1.2, -1.2, 1.8, -1.8];

const distance = (a: Floor, b: Floor): number => Math.hypot(a.x - b.x, a.z - b.z);

/**
 * The straightest arrow that clears the other services.
 *
 * @param isMutual - The callee also calls the caller. Each of the two arrows then keeps to its own side.
 */
export function routeOf(from: Floor, to: Floor, others: readonly Floor[], scale: number, isMutual: boolean) {
  const length = distance(from, to);
  const x = to.x - from.x;
  const z = to.z - from.z;
  const curve = (bow: number, trim: number, steps = bow ? 16 : 1): Floor[] =>
    Array.from({ length: steps + 1 }, (_, step) => {
      const along = trim + ((1 - 2 * trim) * step) / steps;
      const aside = (4 * along * (1 - along) * bow * scale) / length;
      return { x: from.x + x * along + z * aside, z: from.z + z * along - x * aside };
    });

  // A body also hides the floor behind it, and so a straight arrow to the service that stands there.
  const hidden = others.flatMap((other) => [other, { x: other.x, z: other.z - scale }]);
  const allowed = bows.filter((bow) => (!isMutual || bow > 0) && (x !== 0 || Math.abs(bow) > 1));
  const clearances = allowed.map((bow) => {
    const gaps = curve(bow, 0, 16).flatMap((point) => hidden.map((place) => distance(point, place)));
    return Math.min(0.75 * scale, ...gaps);
  });
  const bow = allowed[clearances.indexOf(Math.max(...clearances))]!;
  const trim = Math.min(0.4, (0.72 * scale) / Math.hypot(length, 3 * bow * scale));
  return curve(bow, trim);
}
