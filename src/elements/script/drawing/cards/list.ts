/**
 * Measures and draws a list, as a row of tiles that wraps and hides nothing. In px.
 *
 *     name [a] [b] [c] [d]     The name stands above the tiles if it would cost them a line.
 *              '--+--'
 *               (tag)          Each line of tiles keeps room for its items' tags.
 *          [e] [f] (tag)       The tag of the whole list follows the last tile.
 */
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { formerPositions } from '../list-changes.ts';
import { boxAt, flow, maxBy, plus, roomFor, runsOf, tallest } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import { plainTone } from '../tones.ts';
import type { Cell, CellRoom, Content, Item, Shown } from './contents.ts';
import { drawItemTags, roomForItemTags } from './item-tags.ts';
import type { TileLine } from './item-tags.ts';
import type { Slot } from './profile.ts';
import { beside, drawTile, markChange, movedBy, tileOf, typesetValueName, writePast } from './tile.ts';

/** Measured from the cell's corner, with room for every version of the list. */
interface ListLayout extends Size, CellRoom {
  /** From the left edge to the tiles. It is 0 if the name stands above them. */
  readonly indent: number;
  readonly tiles: readonly Box[];
  readonly lines: readonly TileLine[];
  /** The place that is kept for the list's own tag, after the longest version. */
  readonly tagCorner: Spot;
}

const gap = 3;
const afterName = 4;
const beforePast = 5;
/** A name or a tag that is lower than this has only one line, so it fits beside a tile. */
const oneLine = 20;
/** A tile grows by less than this to be as wide as the others. */
const greatestStretch = 14;

/** A name can hold a list at one step and a single value at another, which then counts as its only item. */
function itemsOf(content: Content): readonly Item[] {
  if (content.items) return content.items;
  return content.text ? [{ ...content, tag: '' }] : [];
}

/** Each position fits all that it will show. All tiles are equal, unless their texts differ much in width. */
function tileSizesOf({ own, alike }: Slot, { room, fontSize }: CellRoom): Size[] {
  const tilesOf = (content: Content): Size[] => itemsOf(content).map(({ text }) => tileOf(text, room, fontSize));

  // Even a list that is always empty has one place.
  const versions = [[tileOf('', room, fontSize)], ...own.map(tilesOf)];
  const count = maxBy(versions, ({ length }) => length);
  const sizes = Array.from({ length: count }, (_, at) => roomFor(versions.flatMap((tiles) => tiles[at] ?? [])));

  const largest = roomFor([...sizes, ...alike.flatMap(tilesOf)]);
  const areSimilar = sizes.every(({ width }) => largest.width - width < greatestStretch);
  return areSimilar ? sizes.map(() => largest) : sizes;
}

/** The tiles start under those of the other names if they can, or else right after their own name, or else below it. */
function indentOf(name: Size, parts: readonly Size[], { room, nameColumn }: CellRoom): number {
  if (name.height >= oneLine) return 0;

  const leastHeight = flow(parts, room, gap).height;
  const costsNothing = (indent: number): boolean => {
    const { width, height } = flow(parts, room - indent, gap);
    return height <= leastHeight && indent + width <= room;
  };
  return [Math.max(nameColumn, name.width) + afterName, name.width + afterName].find(costsNothing) ?? 0;
}

function layOutList(slot: Slot, cellRoom: CellRoom): ListLayout {
  const { room } = cellRoom;
  const name = roomFor(slot.own.map((content) => typesetValueName(content.name, room)));
  const tag = roomFor(slot.own.map((content) => pillOf(content.tag, room)));
  const tileSizes = tileSizesOf(slot, cellRoom);

  // Break the tiles into lines. The list's own tag is placed like one more tile, after the last.
  const indent = indentOf(name, [...tileSizes, tag], cellRoom);
  const row = flow([...tileSizes, tag], room - indent, gap);
  const parts = row.places.map(({ x, line }, position) => {
    const { width, height } = tileSizes[position] ?? tag;
    return { position, line, left: indent + x, width, height };
  });

  // Stack the lines, each with the room that its items' tags will need.
  const lines: TileLine[] = [];
  const boxes: Box[] = [];
  let top = indent > 0 ? 0 : name.height + 1;
  let listWidth = Math.max(name.width, indent + row.width);
  for (const inLine of runsOf(parts, ({ line }) => line)) {
    const tileLine = { tiles: inLine, bottom: top + tallest(inLine) };
    const itemTags = roomFor(slot.own.map((content) => roomForItemTags(itemsOf(content), tileLine, room)));
    lines.push(tileLine);
    for (const part of inLine) boxes.push(boxAt({ x: part.left, y: top }, part));

    top = tileLine.bottom + itemTags.height + gap;
    listWidth = Math.max(listWidth, itemTags.width);
  }

  // Without the last box, which is the tag's, only the tiles are left.
  const tagBox = boxes.pop()!;
  const tagCorner = { x: tagBox.left, y: tagBox.top };
  return { ...cellRoom, width: listWidth, height: top - gap, indent, tiles: boxes, lines, tagCorner };
}

function hasNewTag(item: Item, old: Item): boolean {
  const isTagged = item.tag !== '' || item.tagTone !== plainTone;
  return isTagged && (item.tag !== old.tag || item.tagTone !== old.tagTone);
}

/** The positions to outline: the items that are new or have a new tag, or else the place that the last item has left. */
function markedPositions(shown: Shown): number[] {
  if (!shown.isNew) return [];

  const items = itemsOf(shown);
  const before = shown.before ? itemsOf(shown.before) : [];
  const textOf = ({ text }: Item): string => text;
  const formers = formerPositions(items.map(textOf), before.map(textOf));

  const changed = items.flatMap((item, at) => {
    const former = formers[at];
    const old = former === undefined ? undefined : before[former];
    return !old || hasNewTag(item, old) ? at : [];
  });
  if (changed.length > 0) return changed;

  const hasLostLast = before.length > 0 && !formers.includes(before.length - 1);
  return hasLostLast ? [items.length] : [];
}

/** The list's own tag follows the last tile that is shown. Without a tag, that place says what the list was. */
function drawEnding(
  sketch: Sketch,
  id: string,
  corner: Spot,
  shown: Shown,
  layout: ListLayout,
  last: Box,
  right: number,
): void {
  const tag = pillOf(shown.tag, layout.room);
  const left = last.right + gap;
  const fitsBeside = left + tag.width <= corner.x + layout.width + 0.01 && tag.height < oneLine;
  const tagCorner = fitsBeside ? beside(last, left, tag) : plus(corner, layout.tagCorner);
  drawPill(sketch, `${id}/tag`, tag, tagCorner, { tone: shown.tagTone });

  if (shown.past && !shown.tag) writePast(sketch, id, shown.past, last, last.right + beforePast, right);
}

function drawList(sketch: Sketch, id: string, corner: Spot, shown: Shown, layout: ListLayout, freeWidth: number): void {
  const items = itemsOf(shown);
  const marked = markedPositions(shown);

  // An empty place is shown for an empty list, and where the last item has just left.
  const hasEmptyPlace = items.length === 0 || marked.includes(items.length);
  const tiles = layout.tiles.slice(0, items.length + Number(hasEmptyPlace)).map((tile) => movedBy(tile, corner));
  const [first] = tiles;
  const last = tiles.at(-1);
  if (!first || !last) return;

  const name = typesetValueName(shown.name, layout.room);
  const nameCorner = layout.indent > 0 ? beside(first, corner.x, name) : corner;
  writeIn(sketch, `${id}/name`, name, boxAt(nameCorner, name), shown.tone === 'fail' ? 'fail-text' : 'text');

  const emptyPlace: Item = { ...shown, text: '' };
  for (const [at, tile] of tiles.entries()) {
    const item = shown.away?.includes(at) ? emptyPlace : (items[at] ?? emptyPlace);
    drawTile(sketch, `${id}/${at}`, tile, item, layout.fontSize, { isFramed: item.tagTone === 'warn' });
    if (marked.includes(at)) markChange(sketch, `${id}/${at}`, tile);
  }

  for (const line of layout.lines) drawItemTags(sketch, id, corner, items, line, layout);
  drawEnding(sketch, id, corner, shown, layout, last, corner.x + freeWidth);
}

export function listCell(slot: Slot, cellRoom: CellRoom): Cell {
  const { room, fontSize } = cellRoom;
  const layout = layOutList(slot, cellRoom);
  const { width, height, tiles } = layout;

  const names = slot.own.map(({ name }) => typesetValueName(name, room));
  const texts = slot.own.flatMap(itemsOf).map(({ text }) => tileOf(text, room, fontSize).text);
  return {
    width,
    height,
    tiles,
    tileTop: tiles[0]?.top ?? 0,
    wraps: new Set(tiles.map(({ top }) => top)).size - 1,
    isSplit: [...names, ...texts].some(({ isSplit }) => isSplit),
    draw: (sketch, id, corner, shown, freeWidth) => drawList(sketch, id, corner, shown, layout, freeWidth),
  };
}
