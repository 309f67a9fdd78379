/** Arranges rectangles without overlap. In px. */
import type { Size } from '../../../scene/chart-view.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import type { Spot } from '../../../scene/marks/point.ts';

/** The largest measure, or 0 if there is nothing to measure. */
export const maxBy = <Item>(items: readonly Item[], measure: (item: Item, at: number) => number): number =>
  items.reduce((found, item, at) => Math.max(found, measure(item, at)), 0);

export const sumBy = <Item>(items: readonly Item[], measure: (item: Item, at: number) => number): number =>
  items.reduce((sum, item, at) => sum + measure(item, at), 0);

export const widest = (sizes: readonly Size[]): number => maxBy(sizes, ({ width }) => width);
export const tallest = (sizes: readonly Size[]): number => maxBy(sizes, ({ height }) => height);

/** The room in which each of these sizes fits. */
export const roomFor = (sizes: readonly Size[]): Size => ({ width: widest(sizes), height: tallest(sizes) });

export const boxAt = ({ x, y }: Spot, { width, height }: Size): Box => ({
  left: x,
  top: y,
  right: x + width,
  bottom: y + height,
});

export const grown = ({ left, right, top, bottom }: Box, by: number): Box => ({
  left: left - by,
  right: right + by,
  top: top - by,
  bottom: bottom + by,
});

export const middleOf = ({ left, right, top, bottom }: Box): Spot => ({ x: (left + right) / 2, y: (top + bottom) / 2 });

export const plus = (one: Spot, other: Spot): Spot => ({ x: one.x + other.x, y: one.y + other.y });

/** Splits a list wherever the key changes. */
export function runsOf<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[][] {
  const runs: Item[][] = [];
  for (const [at, item] of items.entries())
    if (at > 0 && keyOf(item) === keyOf(items[at - 1]!)) runs.at(-1)!.push(item);
    else runs.push([item]);
  return runs;
}

export interface Flow extends Size {
  /** The top left corner of each item, and the line that it is in. */
  readonly places: readonly (Spot & { readonly line: number })[];
}

/** Sets items like words: from left to right, with a new line whenever the room is full. Empty items take no room. */
export function flow(items: readonly Size[], room: number, gap: number, lineGap = 2): Flow {
  let next = { x: 0, y: 0, line: 0 };
  let width = 0;
  let height = 0;
  const places = items.map((item) => {
    if (item.width === 0) return next;
    const isFull = next.x > 0 && next.x + item.width > room + 0.01;
    const place = isFull ? { x: 0, y: height + lineGap, line: next.line + 1 } : next;
    next = { x: place.x + item.width + gap, y: place.y, line: place.line };
    width = Math.max(width, place.x + item.width);
    height = Math.max(height, place.y + item.height);
    return place;
  });
  return { places, width, height };
}

/**
 * Gives each item in turn the lowest offset at which it is clear of the earlier items that it would meet.
 *
 * @param follows - Whether an item must come after one that it meets, even if there is a gap before that.
 */
export function stack<Item>(
  items: readonly Item[],
  sizeOf: (item: Item) => number,
  meet: (one: Item, other: Item) => boolean,
  follows?: (one: Item, other: Item) => boolean,
): { readonly offsets: readonly number[]; readonly extent: number } {
  const placed: { item: Item; from: number; to: number }[] = [];
  for (const item of items) {
    const size = sizeOf(item);
    const met = placed.filter((each) => meet(item, each.item)).sort((a, b) => a.from - b.from);
    let from = maxBy(met, (other) => (follows?.(item, other.item) ? other.to : 0));
    for (const other of met) if (other.from < from + size - 0.01) from = Math.max(from, other.to);
    placed.push({ item, from, to: from + size });
  }
  return { offsets: placed.map(({ from }) => from), extent: maxBy(placed, ({ to }) => to) };
}
