/** Searches for a cheap arrangement. It tries divisions into rows, and swaps stations in the most promising ones. */
import type { Spot } from '../../script.types.ts';
import { Arrangement } from './arrangement.ts';
import type { Limits, Ties } from './arrangement.ts';
import type { Station } from './station.ts';

export interface Arranged {
  readonly stations: readonly Station[];
  readonly feet: readonly Spot[];
  readonly height: number;
  readonly cost: number;
  /** Stations overlap, or a box surrounds a stranger. */
  readonly isFaulty: boolean;
}

interface Attempt {
  readonly arrangement: Arrangement;
  readonly shape: readonly number[];
  /** What the stations cost wherever they stand. */
  readonly base: number;
  order: readonly number[];
  cost: number;
}

/** A larger cast stands in the order of the text. */
export const mostSearched = 8;

/** The ways to write `count` as a sum of `rows` lengths. */
function shapesOf(count: number, rows: number, longest: number): number[][] {
  if (rows === 1) return count <= longest ? [[count]] : [];
  return Array.from({ length: Math.max(0, Math.min(longest, count - rows + 1)) }, (_, at) =>
    shapesOf(count - at - 1, rows - 1, longest).map((rest) => [at + 1, ...rest]),
  ).flat();
}

/** Fills each row in turn, and starts a new one for each box. It always fits. */
function packed(stations: readonly Station[], order: readonly number[], room: number, groupOf: (at: number) => number) {
  const shape: number[] = [];
  let used = Infinity;
  for (const [place, at] of order.entries()) {
    const width = stations[at]!.extent.right - stations[at]!.extent.left + 10;
    if (used + width > room + 10 || groupOf(at) !== groupOf(order[place - 1] ?? at)) {
      used = 0;
      shape.push(0);
    }
    used += width;
    shape[shape.length - 1]!++;
  }
  return shape;
}

function startsFor(stations: readonly Station[], ties: Ties, limits: Limits): Attempt[] {
  const arrangement = new Arrangement(stations, ties, limits);
  const count = stations.length;
  const groupOf = (at: number): number => ties.boxes.findIndex(({ members }) => members.includes(at));
  const written = [...new Set(stations.flatMap((_, at) => ties.boxes[groupOf(at)]?.members ?? at))];
  const tight = packed(stations, written, limits.width, () => 0);
  const shapes = [tight, packed(stations, written, limits.width, groupOf)];
  const orders = [written];
  if (count <= mostSearched) {
    const across = Math.floor(limits.width / Math.min(...stations.map(({ extent }) => extent.right - extent.left)));
    const rows = [-1, 0, 1, ...(count > 4 ? [] : [2])]
      .map((more) => tight.length + more)
      .filter((each) => each > 0 && each <= count);
    const spreadOf = (shape: number[]): number => shape.reduce((sum, length) => sum + length * length, 0);
    shapes.push(
      ...rows.flatMap((each) =>
        shapesOf(count, each, across)
          .sort((a, b) => spreadOf(a) - spreadOf(b))
          .slice(0, 4),
      ),
    );
    // The one that talks most may belong anywhere, which single swaps are slow to find.
    const degrees = stations.map((_, at) => ties.roads.filter((road) => road[0] === at || road[1] === at).length);
    const hub = degrees.indexOf(Math.max(...degrees));
    const rest = written.filter((at) => at !== hub);
    for (const place of new Set(count > 5 ? [count >> 1] : [0, count >> 1, count - 1]))
      if (written[place] !== hub) orders.push([...rest.slice(0, place), hub, ...rest.slice(place)]);
  }
  const base = stations.reduce((sum, { flaws, scale }) => sum + 60 * flaws - 60 * scale, 0);
  return [...new Map(shapes.map((shape) => [shape.join(), shape])).values()].map((shape) => {
    const attempt = { arrangement, shape, base, order: written, cost: Infinity };
    for (const order of orders) improve(attempt, order);
    return attempt;
  });
}

function improve(attempt: Attempt, order: readonly number[]): void {
  const cost = attempt.base + attempt.arrangement.place(attempt.shape, order, attempt.cost - attempt.base);
  if (cost >= attempt.cost) return;
  attempt.order = order;
  attempt.cost = cost;
}

/** Tries every swap, and again while that helps. */
function climb(attempt: Attempt, rounds: number): void {
  for (let round = 0, before = Infinity; round < rounds && attempt.cost < before; round++) {
    before = attempt.cost;
    for (let b = 1; b < attempt.order.length; b++)
      for (let a = 0; a < b; a++) {
        const order = attempt.order.slice();
        order[a] = attempt.order[b]!;
        order[b] = attempt.order[a]!;
        improve(attempt, order);
      }
  }
}

const byCost = (a: Attempt, b: Attempt): number => a.cost - b.cost;

/** @param casts - The same stations in several styles, of which one is chosen. */
export function arrange(casts: readonly (readonly Station[])[], ties: Ties, limits: Limits): Arranged {
  const count = casts[0]!.length;
  const attempts = casts.flatMap((stations) => startsFor(stations, ties, limits)).sort(byCost);
  for (const attempt of attempts.slice(0, count > mostSearched ? 0 : count > 6 ? 2 : count > 4 ? 4 : 7))
    climb(attempt, 2);
  const { arrangement, shape, order, cost } = attempts.sort(byCost)[0]!;
  const { stations, xs, ys, titles } = arrangement;
  arrangement.place(shape, order);
  // The height of a title depends on the width of its box, which is only known now.
  for (const { members, titleHeight } of ties.boxes) {
    const { left, right } = arrangement.hullOf(members);
    const front = Math.max(...members.map((at) => ys[at]!));
    for (const at of members) if (ys[at] === front) titles[at] = titleHeight(right - left);
  }
  // Rows need room for an arrow only if a road leads from one to the next.
  const levels = [...new Set(order.map((at) => ys[at]!))];
  const isJoined = (row: number): boolean =>
    ties.roads.some(([a, b]) => [ys[a], ys[b]].includes(levels[row]) && [ys[a], ys[b]].includes(levels[row - 1]));
  arrangement.gaps = levels.map((_, row) => (row === 0 || isJoined(row) ? limits.rowGap : Math.min(limits.rowGap, 22)));
  arrangement.place(shape, order);
  return {
    stations,
    feet: xs.map((x, at) => ({ x, y: ys[at]! })),
    height: arrangement.height,
    cost,
    isFaulty: arrangement.isFaulty,
  };
}
