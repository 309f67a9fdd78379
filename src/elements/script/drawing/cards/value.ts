/** A single value in one line: its name, its tile and its tag. In a narrow card, the line wraps. */
import { boxAt, flow, plus, roomFor, widest } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import type { Cell } from './contents.ts';
import { gaugeOf } from './gauge.ts';
import type { Slot } from './profile.ts';
import { beside, drawTile, markChange, nameOf, tileOf, writePast } from './tile.ts';

const gap = 5;

/** @param column - The width of the longest name above or below it, so that their tiles line up. */
export function valueCell({ own, alike }: Slot, room: number, size: number, column: number): Cell {
  const names = own.map(({ name }) => nameOf(name, room));
  const tiles = own.map(({ text }) => tileOf(text, room, size));
  const tags = own.map(({ tag }) => pillOf(tag, room));
  const gauge = own.some(({ value }) => value.kind === 'count') ? gaugeOf(alike, room) : undefined;
  const lineWith = (width: number) => flow([{ ...roomFor(names), width }, roomFor(tiles), roomFor(tags)], room, gap);
  const others = widest(alike.flatMap(({ text, items }) => (items ? [] : tileOf(text, room, size)))) - widest(tiles);
  // If a peer's value has to go under its name, so does this one, and they still line up.
  const tight = lineWith(
    widest(names) + gap + widest(tiles) + others > room ? Math.max(widest(names), room - widest(tiles)) : widest(names),
  );
  const aligned = lineWith(Math.max(column, widest(names)));
  const line = aligned.height === tight.height && aligned.places[1]!.line === tight.places[1]!.line ? aligned : tight;
  const tileAt = line.places[1]!;
  const tagAt = line.places[2]!;
  return {
    width: Math.max(line.width, Math.min(room, line.width + others), gauge?.width ?? 0),
    height: line.height + (gauge?.height ?? 0),
    tileTop: tileAt.y,
    wraps: Number(tileAt.line > 0 || tiles.some(({ text }) => text.size < size)),
    isSplit: [...names, ...[...tiles, ...tags].map(({ text }) => text)].some(({ isSplit }) => isSplit),
    draw(sketch, id, corner, shown, spare) {
      const name = nameOf(shown.name, room);
      const tile = boxAt(plus(corner, tileAt), tileOf(shown.text, room, size));
      const tag = pillOf(shown.tag, room);
      const isTagBeside = tagAt.line === tileAt.line;
      const lineBox = boxAt(plus(corner, tileAt), roomFor(tiles));
      writeIn(sketch, `${id}/name`, name, boxAt(tileAt.line ? corner : beside(lineBox, corner.x, name), name), 'text');
      drawTile(sketch, id, tile, shown, size, { isFramed: shown.tone === 'idle' });
      if (shown.isNew) markChange(sketch, id, tile);
      const below = plus(corner, { x: Math.min(tileAt.x, line.width - tag.width), y: tagAt.y });
      drawPill(sketch, `${id}/tag`, tag, isTagBeside ? beside(tile, tile.right + gap, tag) : below, {
        tone: shown.tagTone,
      });
      const end = tile.right + gap + (isTagBeside && shown.tag ? tag.width + gap : 0);
      if (shown.past) writePast(sketch, id, shown.past, tile, end, corner.x + spare);
      if (shown.text) gauge?.draw(sketch, id, plus(corner, { x: 0, y: line.height }), shown);
    },
  };
}
