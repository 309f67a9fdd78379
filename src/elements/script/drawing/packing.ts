/** Measures rectangles, and arranges them without overlap: in lines (`flow`) or along one axis (`stack`). In px. */
import type { Size } from '../../../scene/chart-view.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import type { Spot } from '../../../scene/marks/point.ts';

/** Sums of lengths have rounding errors, so an overlap of less than this does not count. */
const tolerance = 0.01;

/** The largest measure, or 0 if there is nothing to measure. */
export const maxBy = <Item>(items: readonly Item[], measure: (item: Item, at: number) => number): number =>
  items.reduce((found, item, at) => Math.max(found, measure(item, at)), 0);

export const sumBy = <Item>(items: readonly Item[], measure: (item: Item, at: number) => number): number =>
  items.reduce((sum, item, at) => sum + measure(item, at), 0);

export const widest = (sizes: readonly Size[]): number => maxBy(sizes, ({ width }) => width);
export const tallest = (sizes: readonly Size[]): number => maxBy(sizes, ({ height }) => height);

/** The room in which each of these sizes fits. */
export const roomFor = (sizes: readonly Size[]): Size => ({ width: widest(sizes), height: tallest(sizes) });

/** The box of this size with this top left corner. */
export const boxAt = ({ x, y }: Spot, { width, height }: Size): Box => ({
  left: x,
  top: y,
  right: x + width,
  bottom: y + height,
});

export const plus = (one: Spot, other: Spot): Spot => ({ x: one.x + other.x, y: one.y + other.y });

/** Splits a list wherever the key changes. */
export function runsOf<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): [Item, ...Item[]][] {
  const runs: [Item, ...Item[]][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && keyOf(item) === keyOf(run[0])) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

/** The top left corner of an item, and the line that it is in. */
type FlowPlace = Spot & { readonly line: number };

export interface Flow extends Size {
  readonly places: readonly FlowPlace[];
}

/** Sets items like words: from left to right, with a new line whenever the room is full. Empty items take no room. */
export function flow(items: readonly Size[], room: number, gap: number, lineGap = 2): Flow {
  const places: FlowPlace[] = [];
  let next: FlowPlace = { x: 0, y: 0, line: 0 };
  let width = 0;
  let height = 0;

  for (const item of items) {
    if (item.width === 0) {
      places.push(next);
      continue;
    }

    const isLineFull = next.x > 0 && next.x + item.width > room + tolerance;
    const place: FlowPlace = isLineFull ? { x: 0, y: height + lineGap, line: next.line + 1 } : next;
    places.push(place);

    next = { ...place, x: place.x + item.width + gap };
    width = Math.max(width, place.x + item.width);
    height = Math.max(height, place.y + item.height);
  }
  return { places, width, height };
}

/**
 * Places items along one axis. Each in turn gets the lowest offset at which it is clear of the earlier items that it
 * could collide with. The extent is the length that all of them take together.
 *
 * @param collide - Whether two items may not overlap.
 * @param follows - Whether an item must come after one that it could collide with, even if there is a gap before that.
 */
export function stack<Item>(
  items: readonly Item[],
  sizeOf: (item: Item) => number,
  collide: (one: Item, other: Item) => boolean,
  follows?: (one: Item, other: Item) => boolean,
): { readonly offsets: readonly number[]; readonly extent: number } {
  const placed: { item: Item; start: number; end: number }[] = [];

  for (const item of items) {
    const size = sizeOf(item);
    const obstacles = placed.filter((other) => collide(item, other.item)).sort((a, b) => a.start - b.start);

    let start = maxBy(obstacles, (other) => (follows?.(item, other.item) ? other.end : 0));
    for (const other of obstacles) {
      const fitsBefore = start + size - tolerance <= other.start;
      if (!fitsBefore) start = Math.max(start, other.end);
    }
    placed.push({ item, start, end: start + size });
  }
  return { offsets: placed.map(({ start }) => start), extent: maxBy(placed, ({ end }) => end) };
}
