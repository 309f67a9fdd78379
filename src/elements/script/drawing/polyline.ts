/** The line that an arrow follows, as a list of points. In px. */
import type { Spot } from '../../../scene/marks/point.ts';
import { sumBy } from './packing.ts';

export const between = (a: Spot, b: Spot, share: number): Spot => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

export const distance = (a: Spot, b: Spot): number => Math.hypot(a.x - b.x, a.y - b.y);

export const lengthOf = (way: readonly Spot[]): number => sumBy(way.slice(1), (spot, at) => distance(way[at]!, spot));

/** The start of a way, up to this length. */
export function upTo(way: readonly Spot[], length: number): Spot[] {
  let rest = Math.max(0.01, length);
  for (let at = 1; at < way.length; at++) {
    const piece = distance(way[at - 1]!, way[at]!);
    if (rest <= piece) return [...way.slice(0, at), between(way[at - 1]!, way[at]!, rest / piece)];
    rest -= piece;
  }
  return [...way];
}

export const withRoundCorners = (way: readonly Spot[]): Spot[] =>
  way.flatMap((corner, at) => {
    if (at === 0 || at === way.length - 1) return corner;
    const towards = (other: Spot): Spot => between(corner, other, Math.min(0.45, 9 / distance(corner, other)));
    const start = towards(way[at - 1]!);
    const end = towards(way[at + 1]!);
    return [0, 0.33, 0.67, 1].map((share) =>
      between(between(start, corner, share), between(corner, end, share), share),
    );
  });

/** Where tracks meet a card's edge: straight ahead if the edge is long enough for all, and otherwise closer together. */
export function gathered(tracks: readonly number[], from: number, to: number): (track: number) => number {
  const order = [...new Set(tracks)].sort((a, b) => a - b);
  const isStraight = (track: number): boolean => from - 0.5 <= track && track <= to + 0.5;
  if (order.every(isStraight)) return (track) => track;
  const pitch = Math.min(30, (to - from) / order.length);
  let last = from - pitch / 2;
  const ports = order.map((track, at) => {
    last = Math.min(Math.max(track, last + pitch), to - pitch * (order.length - at - 0.5));
    return last;
  });
  return (track) => ports[order.indexOf(track)]!;
}
