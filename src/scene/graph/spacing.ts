/** Turns a skeleton into coordinates: as close to dagre's alignment as the available width allows. */
import type { Size, Sizes } from './graph.ts';
import type { Item, Skeleton } from './skeleton.ts';

/** Between a group's border and its contents, in px. */
export const PADDING = 9;
const NODE_GAP = 10;
const LINE_GAP = 7;

export interface Row {
  readonly top: number;
  readonly bottom: number;
}

export interface Spacing extends Size {
  readonly xs: ReadonlyMap<Item, number>;
  readonly rows: readonly Row[];
}

/** `right` is at least `distance` to the right of `left`, not counting their sizes. Both are indices of items. */
interface Constraint {
  readonly left: number;
  readonly right: number;
  readonly distance: number;
  /** They are the sides of one group, with its title between them. */
  readonly isSpan: boolean;
}

const POINT: Size = { width: 0, height: 0 };

const sizeOf = ({ kind, of }: Item, { nodes, labels }: Sizes): Size =>
  (kind === 'node' ? nodes[of] : kind === 'label' ? labels[of] : undefined) ?? POINT;

const isLine = ({ kind }: Item): boolean => kind === 'bend' || kind === 'label';

const knownNeighbours = new WeakMap<Skeleton, readonly Constraint[]>();

/** The gaps between items that are next to each other, ordered by their right item, so that one pass satisfies them all. */
function neighboursIn(skeleton: Skeleton): readonly Constraint[] {
  const { items, sides } = skeleton;
  const neighbours: Constraint[] = [];
  const latest: (number | undefined)[] = [];
  items.forEach((item, right) => {
    let last;
    for (let row = item.first; row <= item.last; row += 1) {
      const left = latest[row];
      latest[row] = right;
      // An item that spans rows often has the same neighbour in the next one.
      if (left === undefined || left === last) continue;
      last = left;
      neighbours.push({
        left,
        right,
        distance: isLine(items[left]!) || isLine(item) ? LINE_GAP : NODE_GAP,
        isSpan: false,
      });
    }
    if (item.kind === 'right')
      neighbours.push({ left: items.indexOf(sides[item.of]![0]), right, distance: 2 * PADDING, isSpan: true });
  });
  knownNeighbours.set(skeleton, neighbours);
  return neighbours;
}

/** A layout that does not fit is spaced a hundred times in search of a better one, so this uses plain loops. */
function spaceAcross(
  skeleton: Skeleton,
  sizes: Sizes,
  isTurned: boolean,
  available: number,
): Pick<Spacing, 'xs' | 'width'> {
  const { items } = skeleton;
  const constraints = knownNeighbours.get(skeleton) ?? neighboursIn(skeleton);
  const halves = items.map((item) => sizeOf(item, sizes).width / 2);
  const distances = constraints.map(({ left, right, distance, isSpan }) => {
    const { kind, of } = items[left]!;
    const title = kind === 'left' && (isTurned || isSpan) ? sizes.titles[of]!.width : 0;
    return halves[left]! + halves[right]! + title + distance;
  });
  function pushRight(xs: number[]): number[] {
    for (let at = 0; at < constraints.length; at++) {
      const { left, right } = constraints[at]!;
      xs[right] = Math.max(xs[right]!, xs[left]! + distances[at]!);
    }
    return xs;
  }
  function pushLeft(xs: number[]): number[] {
    for (let at = constraints.length - 1; at >= 0; at--) {
      const { left, right } = constraints[at]!;
      xs[left] = Math.min(xs[left]!, xs[right]! - distances[at]!);
    }
    return xs;
  }
  const leftmost = pushRight([...halves]);
  let needed = 0;
  let start = Infinity;
  let end = -Infinity;
  for (let at = 0; at < items.length; at++) {
    needed = Math.max(needed, leftmost[at]! + halves[at]!);
    start = Math.min(start, items[at]!.x - halves[at]!);
    end = Math.max(end, items[at]!.x + halves[at]!);
  }
  const wanted = Math.max(1, end - start);
  const width = Math.max(needed, Math.min(wanted, available, isTurned ? needed * 1.25 : Infinity));
  const rightmost = pushLeft(halves.map((half) => width - half));
  const targets = items.map(({ x }, at) =>
    Math.max(leftmost[at]!, Math.min(rightmost[at]!, ((x - start) * width) / wanted)),
  );
  // Both solutions satisfy the constraints, so their mean does too, and it favours neither side.
  const one = pushRight([...targets]);
  const other = pushLeft(targets);
  const xs = new Map<Item, number>();
  items.forEach((item, at) => xs.set(item, (one[at]! + other[at]!) / 2));
  return { width, xs };
}

function rowHeights({ items, nodes, rowCount }: Skeleton, sizes: Sizes, isTurned: boolean): readonly number[] {
  const heights = new Array<number>(rowCount).fill(0);
  const reserve = (row: number, height: number): void => void (heights[row] = Math.max(heights[row]!, height));
  for (const item of items) reserve(item.first, sizeOf(item, sizes).height);
  for (const { of, first, last } of items.filter(({ kind }) => kind === 'left')) {
    const inner = new Set(nodes.map((node) => node.first).filter((row) => row > first && row < last));
    for (const row of isTurned ? inner : [first]) reserve(row, sizes.titles[of]!.height / (isTurned ? inner.size : 1));
  }
  return heights;
}

/** The gap above each row: the minimum, plus extra space that lets edges with a long sideways run curve gently. */
function gapsOf({ graph, nodes, bends, sides, rowCount }: Skeleton, xs: Spacing['xs'], isTurned: boolean) {
  const gaps = Array.from({ length: rowCount + 1 }, () => ({ least: 2, extra: 0 }));
  for (const [{ first, last }] of sides) gaps[first]!.least = gaps[first + 1]!.least = gaps[last]!.least = PADDING;
  for (const { first } of nodes) gaps[first]!.least = gaps[first + 1]!.least = isTurned ? 13 : 17;
  graph.edges.forEach(({ from, to }, at) => {
    const path = bends[at]!.length > 0 ? [nodes[from]!, ...bends[at]!, nodes[to]!] : [];
    path.slice(1).forEach((item, n) => {
      const gap = gaps[item.first]!;
      gap.extra = Math.max(gap.extra, Math.min(38, 2 + 0.13 * Math.abs(xs.get(item)! - xs.get(path[n]!)!)));
    });
  });
  return [{ least: 0, extra: 0 }, ...gaps.slice(1, -1)];
}

/** @param isTurned - The axes will be swapped, so group titles are on the left here. */
export function spacingOf(skeleton: Skeleton, sizes: Sizes, isTurned: boolean, room: Size): Spacing {
  const { xs, width } = spaceAcross(skeleton, sizes, isTurned, room.width);
  const heights = rowHeights(skeleton, sizes, isTurned);
  const gaps = gapsOf(skeleton, xs, isTurned);
  const needed = heights.reduce((sum, height, row) => sum + height + gaps[row]!.least, 0);
  const extra = gaps.reduce((sum, gap) => sum + gap.extra, 1e-6);
  const ease = Math.max(0.3, Math.min(1, (room.height - needed) / extra));
  // Spare width makes the links longer. Spare height would only make the page longer.
  const spare = isTurned ? Math.max(0, Math.min(30, (room.height - needed - extra) / gaps.length)) : 0;
  let height = 0;
  const rows = heights.map((own, row): Row => {
    const top = row === 0 ? 0 : height + gaps[row]!.least + gaps[row]!.extra * ease + spare;
    height = top + own;
    return { top, bottom: height };
  });
  return { xs, width, rows, height };
}
