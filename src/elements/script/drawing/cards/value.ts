/**
 * Measures and draws a single value: its name, its tile and its tag in one line, which wraps in a narrow card. A count
 * also has a gauge under that line. In px.
 *
 *     name [tile] (tag)        name
 *     o o o o                  [tile] (tag)
 */
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { boxAt, flow, plus, roomFor, widest } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import type { Cell, CellRoom, Shown } from './contents.ts';
import { gaugeOf } from './gauge.ts';
import type { Gauge } from './gauge.ts';
import type { Slot } from './profile.ts';
import { beside, drawTile, markChange, tileOf, typesetValueName, writePast } from './tile.ts';

const gap = 5;

/** The room for the largest name, tile and tag that the value will have. */
interface Parts {
  readonly name: Size;
  readonly tile: Size;
  readonly tag: Size;
}

/** The corners of the tile and the tag, and the lines that they are in. The name is at the top left. */
interface Arrangement extends Size {
  readonly tileAt: Spot & { readonly line: number };
  readonly tagAt: Spot & { readonly line: number };
}

interface ValueLayout extends Arrangement, CellRoom {
  readonly largestTile: Size;
  readonly gauge: Gauge | undefined;
}

/** @param nameWidth - The width to keep for the name. More than it needs pushes the tile to the right, or down. */
function arrange({ name, tile, tag }: Parts, nameWidth: number, room: number): Arrangement {
  const { places, width, height } = flow([{ width: nameWidth, height: name.height }, tile, tag], room, gap);
  return { width, height, tileAt: places[1]!, tagAt: places[2]! };
}

/** @param widestTile - The widest tile that any participant shows under this name. */
function bestArrangement(parts: Parts, widestTile: number, { room, nameColumn }: CellRoom): Arrangement {
  const { name, tile } = parts;

  // If another participant's tile has to go under its name, this one does too, so that the cards match.
  const othersWrap = name.width + gap + widestTile > room;
  const widthThatWrapsTile = Math.max(name.width, room - tile.width);
  const compact = arrange(parts, othersWrap ? widthThatWrapsTile : name.width, room);

  // The tile lines up with those above and below it, unless that makes anything wrap.
  const aligned = arrange(parts, Math.max(nameColumn, name.width), room);
  const costsNothing = aligned.height === compact.height && aligned.tileAt.line === compact.tileAt.line;
  return costsNothing ? aligned : compact;
}

function drawValue(
  sketch: Sketch,
  id: string,
  corner: Spot,
  shown: Shown,
  layout: ValueLayout,
  freeWidth: number,
): void {
  const { room, fontSize, tileAt, tagAt } = layout;
  const tileCorner = plus(corner, tileAt);

  // The name is level with the largest tile, so that it stays in place when the value changes.
  const name = typesetValueName(shown.name, room);
  const nameCorner = tileAt.line > 0 ? corner : beside(boxAt(tileCorner, layout.largestTile), corner.x, name);
  writeIn(sketch, `${id}/name`, name, boxAt(nameCorner, name), 'text');

  const tile = boxAt(tileCorner, tileOf(shown.text, room, fontSize));
  drawTile(sketch, id, tile, shown, fontSize, { isFramed: shown.tone === 'idle' });
  if (shown.isNew) markChange(sketch, id, tile);

  const tag = pillOf(shown.tag, room);
  const isTagBeside = tagAt.line === tileAt.line;
  const tagCorner = isTagBeside
    ? beside(tile, tile.right + gap, tag)
    : plus(corner, { x: Math.min(tileAt.x, layout.width - tag.width), y: tagAt.y });
  drawPill(sketch, `${id}/tag`, tag, tagCorner, { tone: shown.tagTone });

  const lineEnd = tile.right + gap + (isTagBeside && shown.tag ? tag.width + gap : 0);
  if (shown.past) writePast(sketch, id, shown.past, tile, lineEnd, corner.x + freeWidth);
  if (shown.text) layout.gauge?.draw(sketch, id, plus(corner, { x: 0, y: layout.height }), shown);
}

export function valueCell({ own, alike }: Slot, cellRoom: CellRoom): Cell {
  const { room, fontSize } = cellRoom;
  const names = own.map(({ name }) => typesetValueName(name, room));
  const tiles = own.map(({ text }) => tileOf(text, room, fontSize));
  const tags = own.map(({ tag }) => pillOf(tag, room));
  const gauge = own.some(({ value }) => value.kind === 'count') ? gaugeOf(alike, room) : undefined;

  const parts = { name: roomFor(names), tile: roomFor(tiles), tag: roomFor(tags) };
  const widestTile = widest(alike.filter(({ items }) => !items).map(({ text }) => tileOf(text, room, fontSize)));
  const arranged = bestArrangement(parts, widestTile, cellRoom);
  const layout = { ...cellRoom, ...arranged, largestTile: parts.tile, gauge };

  // The cell is as wide as it would be with another participant's tile, so that their cards match.
  const widthToMatch = Math.min(room, arranged.width + (widestTile - parts.tile.width));
  const hasShrunk = tiles.some(({ text }) => text.size < fontSize);
  return {
    width: Math.max(arranged.width, widthToMatch, gauge?.width ?? 0),
    height: arranged.height + (gauge?.height ?? 0),
    tileTop: arranged.tileAt.y,
    wraps: arranged.tileAt.line > 0 || hasShrunk ? 1 : 0,
    isSplit: names.some(({ isSplit }) => isSplit) || [...tiles, ...tags].some(({ text }) => text.isSplit),
    draw: (sketch, id, corner, shown, freeWidth) => drawValue(sketch, id, corner, shown, layout, freeWidth),
  };
}
