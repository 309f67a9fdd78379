/**
 * Arranges the part of a card that holds its values, followed by its messages to itself. In px.
 *
 * The values either share lines, like words, or stand in a column. Peers are cards of one row that hold a name in
 * common. They are arranged together, so that a reader finds that name at the same height on each.
 */
import { memoized } from '../../../../models/kernel/memoized.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { areTogether } from '../links.ts';
import type { Link } from '../links.ts';
import { flow, maxBy, stack, widest } from '../packing.ts';
import { pillOf } from '../pill.ts';
import type { Pill } from '../pill.ts';
import { sharedBy } from '../shared-by.ts';
import { smallestSize } from '../typeset.ts';
import type { Cell, CellRoom } from './contents.ts';
import { listCell } from './list.ts';
import type { Slot } from './profile.ts';
import { typesetValueName } from './tile.ts';
import { valueCell } from './value.ts';

/** What one card holds. */
interface Holder {
  readonly slots: readonly Slot[];
  /** Its messages to itself. */
  readonly work: readonly Link[];
}

interface Options {
  /** The width at which the area wraps. */
  readonly room: number;
  readonly fontSize: number;
  readonly lineGap: number;
  readonly mayShareLines: boolean;
}

export interface PlacedCell extends Cell, Spot {
  readonly line: number;
  /** From its left edge to whatever follows it in its line, if anything does. */
  readonly widthToNext: number | undefined;
}

/** Its places are measured from its top left corner. */
export interface ValueArea extends Size {
  readonly cells: readonly PlacedCell[];
  readonly work: readonly (Pill & Spot)[];
  readonly isSplit: boolean;
}

interface MeasuredSlot {
  readonly slot: Slot;
  readonly cell: Cell;
}

/** The size that is kept for a cell, and how far the cell drops in it to have its tile level with its peers' tiles. */
interface Reserved extends Size {
  readonly cell: Cell;
  readonly drop: number;
}

const cellGap = 10;
const aboveWork = 2;

const shareName = (one: Slot, other: Slot): boolean => one.names.some((name) => other.names.includes(name));

/** One group of all the peers in a row, with their most common names first, and a group for each other card. */
export function peerGroupsOf<Card extends Holder>(row: readonly Card[]): Card[][] {
  const allSlots = row.flatMap(({ slots }) => slots);
  const holderCount = (slot: Slot): number => allSlots.filter((other) => shareName(slot, other)).length;
  const firstUse = (slot: Slot): number => allSlots.findIndex((other) => shareName(slot, other));
  const commonFirst = (a: Slot, b: Slot): number => holderCount(b) - holderCount(a) || firstUse(a) - firstUse(b);
  const isPeer = ({ slots }: Card): boolean => slots.some((slot) => holderCount(slot) > 1);

  const peers = row.filter(isPeer).map((card) => ({ ...card, slots: [...card.slots].sort(commonFirst) }));
  const others = row.filter((card) => !isPeer(card)).map((card) => [card]);
  return peers.length > 0 ? [peers, ...others] : others;
}

/** The layout tries each card in several forms and sizes, which often leave a slot the same room. */
const measurerOf = memoized((slot: Slot) => {
  const measure = slot.own.some(({ items }) => items) ? listCell : valueCell;
  return sharedBy((room: CellRoom) => measure(slot, room), 16);
});

function measureSlots({ slots }: Holder, { room, fontSize }: Options, isColumn: boolean): MeasuredSlot[] {
  const nameColumn = isColumn ? maxBy(slots, ({ own }) => typesetValueName(own[0]?.name ?? '', room).width) : 0;
  return slots.map((slot) => ({ slot, cell: measurerOf(slot)({ room, fontSize, nameColumn }) }));
}

/** A pill for each message to itself. Those that are never shown together take the same place. */
function stackWork(work: readonly Link[], room: number): Size & { readonly pills: readonly (Pill & Spot)[] } {
  const labelled = work.map((link) => {
    const symbol = link.message?.head === 'cross' ? '✕' : '↻';
    return { link, pill: pillOf(`${symbol}\u00a0${link.words}`, room, smallestSize, link.badge) };
  });
  const { offsets, extent } = stack(
    labelled,
    ({ pill }) => pill.height + aboveWork,
    (a, b) => areTogether(a.link, b.link),
  );

  const pills = labelled.map(({ pill }, at) => ({ ...pill, x: 0, y: aboveWork + (offsets[at] ?? 0) }));
  return { pills, width: widest(pills), height: extent };
}

/** Keeps enough space for the peers' cells of the same name too. */
function reserve({ slot, cell }: MeasuredSlot, ofPeers: readonly MeasuredSlot[], isColumn: boolean): Reserved {
  const alike = ofPeers.filter((other) => shareName(slot, other.slot)).map((other) => other.cell);
  const aboveTile = maxBy(alike, ({ tileTop }) => tileTop);
  const fromTile = maxBy(alike, ({ height, tileTop }) => height - tileTop);

  // In shared lines, equal widths make the lines break at the same names.
  const width = isColumn ? cell.width : widest(alike);
  return { cell, width, height: aboveTile + fromTile, drop: aboveTile - cell.tileTop };
}

function areaOf(reserved: readonly Reserved[], links: readonly Link[], options: Options, isColumn: boolean): ValueArea {
  // The stack of messages is placed like one more cell. With no width at all, everything starts a line of its own.
  const work = stackWork(links, options.room);
  const { places, width, height } = flow([...reserved, work], isColumn ? 0 : options.room, cellGap, options.lineGap);
  const usedPlaces = work.pills.length > 0 ? places : places.slice(0, -1);

  const cells = reserved.map(({ cell, drop }, at): PlacedCell => {
    const { x, y, line } = places[at]!;
    const next = usedPlaces[at + 1];
    return { ...cell, x, y: y + drop, line, widthToNext: next?.line === line ? next.x - x : undefined };
  });
  const workCorner = places.at(-1)!;

  return {
    width,
    height,
    cells,
    work: work.pills.map((pill) => ({ ...pill, x: workCorner.x, y: workCorner.y + pill.y })),
    isSplit: cells.some(({ isSplit }) => isSplit) || work.pills.some(({ text }) => text.isSplit),
  };
}

/** Whether shared lines are better than a column, in which the tiles would line up. */
function prefersLines(areas: readonly ValueArea[]): boolean {
  // Several lists are compared item by item, so they share either one line or their left edge.
  const linesWithLists = ({ cells }: ValueArea) => new Set(cells.filter(({ tiles }) => tiles).map(({ line }) => line));
  if (areas.some((area) => linesWithLists(area).size > 1)) return false;

  const hasNothingToLineUp = areas.every(({ cells }) => cells.length < 2);
  const savesLine = areas.some(({ cells }) => cells.some(({ x }) => x > 0));
  return hasNothingToLineUp || savesLine;
}

/** Arranges the values of one group of peers, either all in shared lines or all in columns. */
export function arrangeValues<Card extends Holder>(peers: readonly Card[], options: Options) {
  const arranged = (isColumn: boolean) => {
    const measured = peers.map((holder) => ({ holder, slots: measureSlots(holder, options, isColumn) }));
    const ofPeers = measured.flatMap(({ slots }) => slots);
    return measured.map(({ holder, slots }) => {
      const reserved = slots.map((slot) => reserve(slot, ofPeers, isColumn));
      return { holder, values: areaOf(reserved, holder.work, options, isColumn) };
    });
  };
  if (!options.mayShareLines) return arranged(true);

  const inLines = arranged(false);
  return prefersLines(inLines.map(({ values }) => values)) ? inLines : arranged(true);
}
