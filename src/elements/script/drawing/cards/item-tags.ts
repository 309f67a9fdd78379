/**
 * Measures and draws the tags under one line of a list's tiles. Neighbours with the same tag share it. In px.
 *
 *     [a] [b] [c] [d]
 *     '-' '----+----'     A bar runs under the tiles, and a line leads from it to the tag.
 *    (ok)   (lost)
 */
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { flow, plus, runsOf, sumBy } from '../packing.ts';
import { drawPill, pillOf } from '../pill.ts';
import type { Pill } from '../pill.ts';
import type { Item } from './contents.ts';

export interface TileLine {
  readonly tiles: readonly { readonly position: number; readonly left: number; readonly width: number }[];
  readonly bottom: number;
}

interface Tag {
  /** The position in the list of the first item that has it. */
  readonly position: number;
  readonly pill: Pill;
  readonly tone: string;
  /** The ends of its bar. */
  readonly left: number;
  readonly right: number;
}

const gap = 3;
/** From the tiles down to the bar, and down to the tags. */
const barDrop = 3;
const tagDrop = 6;
/** A bar is a little shorter than its tiles, so that two bars do not touch. */
const barInset = 2;
/** The line from the bar ends this far inside the tag, which covers its end. */
const intoTag = 6;

function tagsIn(items: readonly Item[], { tiles }: TileLine, room: number): Tag[] {
  return runsOf(tiles, ({ position }) => items[position]?.tag).flatMap((run) => {
    const [first] = run;
    const last = run.at(-1) ?? first;
    const item = items[first.position];
    if (!item?.tag) return [];

    return {
      position: first.position,
      pill: pillOf(item.tag, room),
      tone: item.tagTone,
      left: first.left + barInset,
      right: last.left + last.width - barInset,
    };
  });
}

const flowOf = (tags: readonly Tag[], room: number) =>
  flow(
    tags.map(({ pill }) => pill),
    room,
    gap,
  );

/** The room that these items' tags need below the line. */
export function roomForItemTags(items: readonly Item[], line: TileLine, room: number): Size {
  const { width, height } = flowOf(tagsIn(items, line, room), room);
  return { width, height: height > 0 ? height + tagDrop : 0 };
}

/** Centres each tag under its bar, as far as the tags before and after it allow. */
function cornersUnderBars(tags: readonly Tag[], listWidth: number): Spot[] {
  const corners: Spot[] = [];
  let leftmost = 0;
  for (const [at, { pill, left, right }] of tags.entries()) {
    const rightmost = listWidth + gap - sumBy(tags.slice(at), (tag) => tag.pill.width + gap);
    const x = Math.max(leftmost, Math.min((left + right - pill.width) / 2, rightmost));
    corners.push({ x, y: 0 });
    leftmost = x + pill.width + gap;
  }
  return corners;
}

/** @param list - The list's own width, and the width at which its texts wrap. */
export function drawItemTags(
  sketch: Sketch,
  id: string,
  corner: Spot,
  items: readonly Item[],
  line: TileLine,
  list: { readonly width: number; readonly room: number },
): void {
  const tags = tagsIn(items, line, list.room);

  // Tags that need several lines are set like words, and only their lines tell which tiles they belong to.
  const { places } = flowOf(tags, list.room);
  const corners = places.at(-1)?.line === 0 ? cornersUnderBars(tags, list.width) : places;

  for (const [at, { position, pill, tone, left, right }] of tags.entries()) {
    const tagCorner = plus(corners[at]!, { x: corner.x, y: corner.y + line.bottom + tagDrop });
    const bar = [left, right, (left + right) / 2].map((x) => plus(corner, { x, y: line.bottom + barDrop }));
    const end = plus(tagCorner, { x: pill.width / 2, y: intoTag });
    sketch.line(`${id}/${position}/bar`, [...bar, end], tone, 2.4);
    drawPill(sketch, `${id}/${position}/tag`, pill, tagCorner, { tone });
  }
}
