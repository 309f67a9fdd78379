/** A list, as a row of tiles that wraps and hides nothing. The items' tags hang under their tiles. */
import type { Size } from '../../../../scene/chart-view.ts';
import { formerPositions } from '../list-changes.ts';
import { boxAt, flow, maxBy, plus, roomFor, runsOf, sumBy, tallest, widest } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import { plainTone } from '../tones.ts';
import type { Cell, Content, Item, Shown } from './contents.ts';
import type { Slot } from './profile.ts';
import { beside, drawTile, markChange, nameOf, tileOf, writePast } from './tile.ts';

const gap = 3;
/** Between a tile and its tag, for the line that joins them. */
const tagDrop = 6;

const itemsOf = (content: Content): readonly Item[] => content.items ?? (content.text ? [{ ...content, tag: '' }] : []);

const hasNewTag = (item: Item, old: Item): boolean =>
  (item.tag !== '' || item.tagTone !== plainTone) && (item.tag !== old.tag || item.tagTone !== old.tagTone);

/** The positions to outline: the items that are new or have a new tag, or else the place that the last item has left. */
function markedIn(shown: Shown): number[] {
  if (!shown.isNew) return [];
  const items = itemsOf(shown);
  const before = shown.before ? itemsOf(shown.before) : [];
  const textOf = ({ text }: Item): string => text;
  const formers = formerPositions(items.map(textOf), before.map(textOf));

  const changed = items.flatMap((item, at) => {
    const old = before[formers[at] ?? -1];
    return !old || hasNewTag(item, old) ? at : [];
  });
  if (changed.length > 0) return changed;

  const hasLostLast = before.length > 0 && !formers.includes(before.length - 1);
  return hasLostLast ? [items.length] : [];
}

/** Each position fits all that it will show. All tiles are equal, unless their texts differ much in width. */
function tileSizes({ own, alike }: Slot, room: number, size: number): Size[] {
  const tilesOf = (content: Content): Size[] => itemsOf(content).map(({ text }) => tileOf(text, room, size));
  const lists = [[tileOf('', room, size)], ...own.map(tilesOf)];
  const sizes = Array.from({ length: maxBy(lists, ({ length }) => length) }, (_, at) =>
    roomFor(lists.flatMap((list) => list[at] ?? [])),
  );
  const equal = roomFor([...sizes, ...alike.flatMap(tilesOf)]);
  return sizes.every(({ width }) => equal.width - width < 14) ? sizes.map(() => equal) : sizes;
}

/** The tags in one line of tiles. Neighbours with the same tag share it. */
function tagsIn(items: readonly Item[], positions: readonly number[], room: number) {
  const runs = runsOf(positions, (at) => items[at]?.tag).filter(([first]) => items[first!]?.tag);
  const pills = runs.map(([first]) => pillOf(items[first!]!.tag, room));
  return { runs, pills, ...flow(pills, room, gap) };
}

export function listCell(slot: Slot, room: number, size: number, column: number): Cell {
  const { own } = slot;
  const names = own.map(({ name }) => nameOf(name, room));
  const ownTag = roomFor(own.map(({ tag }) => pillOf(tag, room)));
  const sizes = tileSizes(slot, room, size);
  const rowFrom = (left: number) => flow([...sizes, ownTag], room - left, gap);
  const full = rowFrom(0);
  // The name stands before the tiles, unless that would cost them a line.
  const indent =
    [Math.max(column, widest(names)) + 4, widest(names) + 4].find(
      (left) => rowFrom(left).height <= full.height && left + rowFrom(left).width <= room && tallest(names) < 20,
    ) ?? 0;
  const row = rowFrom(indent);
  let height = indent ? 0 : tallest(names) + 1;
  const lines = runsOf([...row.places.keys()], (at) => row.places[at]!.line).map((positions) => {
    const tags = roomFor(own.map((content) => tagsIn(itemsOf(content), positions, room)));
    const top = height;
    const bottom = top + tallest(positions.map((at) => sizes[at] ?? ownTag));
    height = bottom + (tags.height && tags.height + tagDrop) + gap;
    return { positions, top, bottom, tags };
  });
  const places = row.places.map(({ x, line }) => ({ x: indent + x, y: lines[line]!.top }));
  const width = Math.max(widest(names), indent + row.width, widest(lines.map(({ tags }) => tags)));

  const drawTags: Cell['draw'] = (sketch, id, corner, shown) => {
    const items = itemsOf(shown);
    for (const { positions, bottom } of lines) {
      const tags = tagsIn(items, positions, room);
      const isOneLine = tags.places.at(-1)?.line === 0;
      let free = 0;
      for (const [at, run] of tags.runs.entries()) {
        const pill = tags.pills[at]!;
        const tone = items[run[0]!]!.tagTone;
        const left = places[run[0]!]!.x + 2;
        const right = places[run.at(-1)!]!.x + sizes[run.at(-1)!]!.width - 2;
        // A tag stands under its tiles, as far as the tags before and after it allow.
        const latest = width + gap - sumBy(tags.pills.slice(at), (each) => each.width + gap);
        const x = isOneLine ? Math.max(free, Math.min((left + right - pill.width) / 2, latest)) : tags.places[at]!.x;
        const y = bottom + tagDrop + tags.places[at]!.y;
        const bar = [left, right, (left + right) / 2].map((each) => ({ x: each, y: bottom + 3 }));
        const spots = [...bar, { x: x + pill.width / 2, y: y + 6 }].map((spot) => plus(corner, spot));
        sketch.line(`${id}/${run[0]}/bar`, spots, tone, 2.4);
        drawPill(sketch, `${id}/${run[0]}/tag`, pill, plus(corner, { x, y }), { tone });
        free = x + pill.width + gap;
      }
    }
  };

  return {
    width,
    height: height - gap,
    wraps: row.places[sizes.length - 1]!.line,
    isSplit: [...names, ...own.flatMap(itemsOf).map(({ text }) => tileOf(text, room, size).text)].some(
      ({ isSplit }) => isSplit,
    ),
    tileTop: places[0]!.y,
    tiles: sizes.map((each, at) => boxAt(places[at]!, each)),
    draw(sketch, id, corner, shown, spare) {
      const items = itemsOf(shown);
      const marked = markedIn(shown);
      const count = Math.max(1, items.length + Number(marked.includes(items.length)));
      const tiles = sizes.slice(0, count).map((each, at) => boxAt(plus(corner, places[at]!), each));
      const name = nameOf(shown.name, room);
      const nameBox = boxAt(indent ? beside(tiles[0]!, corner.x, name) : corner, name);
      writeIn(sketch, `${id}/name`, name, nameBox, shown.tone === 'fail' ? 'fail-text' : 'text');
      for (const [at, tile] of tiles.entries()) {
        const item = (!shown.away?.includes(at) && items[at]) || { ...shown, text: '' };
        drawTile(sketch, `${id}/${at}`, tile, item, size, { isFramed: item.tagTone === 'warn' });
        if (marked.includes(at)) markChange(sketch, `${id}/${at}`, tile);
      }
      drawTags(sketch, id, corner, shown, spare);
      const last = tiles.at(-1)!;
      const tag = pillOf(shown.tag, room);
      const fitsBeside = last.right + gap + tag.width <= corner.x + width + 0.01 && tag.height < 20;
      const tagCorner = fitsBeside ? beside(last, last.right + gap, tag) : plus(corner, places.at(-1)!);
      drawPill(sketch, `${id}/tag`, tag, tagCorner, { tone: shown.tagTone });
      if (shown.past && !shown.tag) writePast(sketch, id, shown.past, last, last.right + 5, corner.x + spare);
    },
  };
}
