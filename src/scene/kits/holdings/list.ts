/** A list, as tiles on a rail. One that is too long keeps its changed and newest items, and counts the others. */
import { boxAround } from '../../layout/boxes.ts';
import { logRail } from '../log-rail.ts';
import { pxPerUnit } from '../sketch.ts';
import { nameStyle, nameWidth, tagHeight, tagWidth, widthOf } from './content.ts';
import type { Content, Form, Item } from './content.ts';

const tileScale = 1.35;
const railY = 52;
/** The room for the number of items that are left out. */
const gapWidth = 32;

const sizeOf = (text: string): number => (text.length > 2 ? 13 : 16);

/** The positions of the items that are new. Those that only moved up, as in a queue, are not. */
export function changedItems(items: readonly Item[], before: readonly Item[] = []): number[] {
  const differing = (shift: number): number[] =>
    items.flatMap(({ text }, at) => (text === before[at + shift]?.text ? [] : at));
  const removed = before.findIndex(({ text }, at) => text !== items[at]?.text);
  const closesUp = (shift: number) => differing(shift).filter((at) => at >= removed);
  const ways = removed < 0 ? [] : before.slice(removed).map((_, at) => closesUp(at + 1));
  return ways.reduce((best, each) => (each.length < best.length ? each : best), differing(0));
}

/** A cell is the position of an item, or minus the length of a run that is left out. */
function cellsOf(length: number, isKept: (at: number) => boolean): number[] {
  const cells: number[] = [];
  for (let at = 0; at < length; at++)
    if (isKept(at)) cells.push(at);
    else cells.push(cells.at(-1)! < 0 ? cells.pop()! - 1 : -1);
  return cells;
}

const lengthOf = (cells: readonly number[], pitches: readonly number[]): number =>
  cells.reduce((sum, cell) => sum + (pitches[cell] ?? gapWidth), 0);

/** @param wanted - The positions that matter most. */
export function shownCells(length: number, wanted: readonly number[], pitches: readonly number[], room: number) {
  const all = cellsOf(length, () => true);
  if (lengthOf(all, pitches) <= room) return all;
  const kept = new Set<number>();
  const cells = () => cellsOf(length, (at) => kept.has(at));
  // The newest item is always there, so that the list is seen to end with it.
  for (const at of new Set([length - 1, ...[...wanted].reverse(), ...all.reverse()])) {
    kept.add(at);
    if (kept.size === 1 || lengthOf(cells(), pitches) <= room) continue;
    kept.delete(at);
    if (!wanted.includes(at)) break;
  }
  return cells();
}

/** Neighbours with one tag share its plaque. These are the first and last index of each such run. */
function taggedRuns(tags: readonly (string | undefined)[]): (readonly [number, number])[] {
  return tags.flatMap((tag, first) => {
    if (!tag || tags[first - 1] === tag) return [];
    let last = first;
    while (tags[last + 1] === tag) last++;
    return [[first, last] as const];
  });
}

/** Each position is as wide as anything that it will show, so no tile moves when another changes. */
function pitchesOf(lists: readonly (readonly Item[])[]): number[] {
  const pitches: number[] = [];
  const widen = (at: number, width: number) => (pitches[at] = Math.max(pitches[at] ?? 32, 2 * Math.ceil(width / 2)));
  for (const items of lists) {
    for (const [at, { text }] of items.entries()) widen(at, widthOf(text, sizeOf(text)) + 13);
    const runs = taggedRuns(items.map(({ tag }) => tag));
    // A plaque may reach under untagged neighbours.
    for (const [first, last] of runs.length > 1 ? runs : [])
      for (let at = first; at <= last; at++) widen(at, tagWidth(items[first]!.tag) / (last - first + 1));
  }
  return pitches;
}

/** @param own - Those of the contents that this place shows. */
export function listForm(contents: readonly Content[], most: number, own: readonly Content[]): Form {
  const pitches = pitchesOf(contents.map(({ items }) => items!));
  const tags = own.flatMap(({ items = [] }) => items.flatMap(({ tag }) => tag || []));
  const whole = pitches.reduce((sum, each) => sum + each, 0);
  const least = Math.max(48, nameWidth(contents) + 4, ...tags.map(tagWidth));
  const width = Math.max(least, Math.min(whole, Math.max(most, Math.max(0, ...pitches) + gapWidth)));
  return {
    width,
    height: railY + 6 + (tags.length > 0 ? tagHeight : 0),
    hidden: pitches.length - shownCells(pitches.length, [], pitches, width).filter((cell) => cell >= 0).length,
    draw(sketch, id, top, { name, items = [], tone: listTone }, { isNew, before }) {
      const left = top.x - width / 2;
      const y = top.y + railY;
      const changed = before || isNew ? changedItems(items, before?.items) : [];
      const tagged = items.flatMap(({ tag, tone }, at) => (tag || tone === 'fail' ? at : []));
      const cells = shownCells(items.length, [...tagged, ...changed], pitches, width);
      const edges = [0, ...cells.map((_, at) => lengthOf(cells.slice(0, at + 1), pitches))].map((x) => left + x);
      const middle = (first: number, last = first): number => (edges[first]! + edges[last + 1]!) / 2;
      const heading = { ...nameStyle, ...(listTone === 'fail' && { tone: 'fail-text' }) };
      sketch.write(`${id}/name`, name, { x: left + widthOf(name, 12) / 2 + 2, y: top.y + 7 }, heading);
      const records = cells.map((cell, at) => {
        const { text = '', tone = 'idle', tag = '', tagTone = '' } = items[cell] ?? {};
        const look = !text ? 'gap' : tone === 'fail' && !tag ? 'wrong' : tagTone === 'warn' ? 'pale' : 'solid';
        const wide = (edges[at + 1]! - edges[at]!) / pxPerUnit / tileScale - 0.08;
        const ink = { size: sizeOf(text), weight: 700, tone: 'ink' };
        const spot = { x: middle(at), y: y - 10 };
        if (cell < 0) sketch.write(`${id}/${at}/more`, `+${-cell}`, spot, nameStyle);
        else if (text) sketch.write(`${id}/${cell}/text`, text, spot, ink);
        else sketch.outline(`${id}/${cell}/empty`, boxAround(spot.x, spot.y, pitches[cell]! - 7, 24), 2, 'link', true);
        return { position: cell, text: '', role: 'idle', tone, look, width: wide } as const;
      });
      if (items.length === 0) sketch.outline(`${id}/empty`, boxAround(left + 17, y - 13, 26, 28), 2, 'link', true);
      logRail(sketch.picture, {
        id,
        ...sketch.floor({ x: left, y }),
        length: width / pxPerUnit,
        size: tileScale,
        isInstant: true,
        records,
      });
      for (const [first, last] of taggedRuns(cells.map((cell) => items[cell]?.tag))) {
        const { tag, tagTone } = items[cells[first]!]!;
        const reach = (width - tagWidth(tag)) / 2;
        const x = Math.max(top.x - reach, Math.min(top.x + reach, middle(first, last)));
        // A bracket shows which items share the tag.
        const bracket = [
          [edges[first]! + 4, 8],
          [edges[first]! + 4, 18],
          [edges[last + 1]! - 4, 18],
          [edges[last + 1]! - 4, 8],
        ] as const;
        const points = bracket.map(([at, below]) => sketch.floor({ x: at, y: y + below }));
        if (last > first)
          sketch.picture.paint({
            id: `${id}/${cells[first]}/bracket`,
            form: 'line',
            points,
            width: 0.05,
            tone: tagTone,
          });
        sketch.plaque(`${id}/${cells[first]}/tag`, tag, { x, y: y + 7 + tagHeight / 2 }, 12, tagTone);
      }
      const isRetagged = (at: number): boolean =>
        items[at]?.tag !== '' &&
        before?.items?.[at]?.text === items[at]?.text &&
        before?.items?.[at]?.tag !== items[at]?.tag;
      const marked = taggedRuns(cells.map((cell) => (changed.includes(cell) || isRetagged(cell) ? 'new' : '')));
      const outlined = marked.map(([first, last]) => [edges[first]!, edges[last + 1]!] as const);
      const hasShrunk = outlined.length === 0 && items.length < (before?.items?.length ?? 0);
      for (const [from, to] of !isNew ? [] : hasShrunk ? [[left, left + width] as const] : outlined)
        sketch.outline(
          `${id}/changed-${from}`,
          { left: from - 1, right: to + 1, top: y - 36, bottom: y + 6 },
          5,
          'accent',
        );
      return railY + 6 + (cells.some((cell) => items[cell]?.tag) ? tagHeight : 0);
    },
  };
}
