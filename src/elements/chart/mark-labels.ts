/** Names the marks above a chart. Each label stands on a stem that rises from its mark, clear of all other stems. */
import { gapBetween } from '../../scene/layout/nearness.ts';
import type { Box } from '../../scene/layout/nearness.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import { spare } from './labels.ts';

export interface NamedMark {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly rank: number;
  readonly isViolation?: true | undefined;
  /** Longest first. */
  readonly texts: readonly string[];
}

/** Its box is measured from the top of the plot, and its stem is at `x`. */
export interface MarkLabel extends Box {
  readonly mark: NamedMark;
  readonly text: string;
  readonly x: number;
  readonly cost: number;
}

export const markRowHeight = 15;
/** How many marks are considered, and how many of the best layouts are kept after each. */
const most = { marks: 24, layouts: 200 };
const costs = { shorter: 30, higher: 20 };

/** Where two marks are close together, their labels can only point away from each other. */
const clearsStem = (label: MarkLabel, { x, bottom }: MarkLabel): boolean =>
  gapBetween(label, { left: x, right: x, top: bottom, bottom: 0 }) >= Math.min(10, 3 + Math.abs(label.x - x));

const fitTogether = (a: MarkLabel, b: MarkLabel): boolean =>
  (a.top !== b.top || gapBetween(a, b) >= 8) && clearsStem(a, b) && clearsStem(b, a);

function placesOf(mark: NamedMark, x: number, room: number, rows: number): MarkLabel[] {
  return mark.texts.flatMap((text, shorter) => {
    const width = textWidth(text, 12 * spare, 500);
    // The label of a band belongs over the band.
    const best = mark.untilMs > mark.fromMs ? x - 4 : x - width / 2;
    const lefts = [-4, 4, width / 4, width / 2, 0.75 * width, width - 4, width + 4].map((reach) => x - reach);
    return [...new Set(lefts.map((left) => Math.max(0, Math.min(room - width, left))))].flatMap((left) =>
      Array.from({ length: width <= room ? rows : 0 }, (_, row) => {
        const bottom = -6 - row * markRowHeight;
        const cost = (6 * Math.abs(left - best)) / width + shorter * costs.shorter + row * costs.higher;
        return { mark, text, x, left, right: left + width, top: bottom - 12, bottom, cost };
      }),
    );
  });
}

/** A repeated mark is named once. If there is no room for all, those with the highest rank go without a label. */
export function placeMarkLabels(marks: readonly NamedMark[], xOf: (ms: number) => number, room: number, rows: number) {
  const ranked = [...marks].sort((a, b) => a.rank - b.rank);
  const distinct = ranked.filter((mark) => mark === ranked.find(({ texts }) => texts[0] === mark.texts[0]));
  let layouts = [{ labels: [] as MarkLabel[], cost: 0 }];
  for (const mark of distinct.slice(0, most.marks)) {
    const places = placesOf(mark, Math.round(xOf(mark.fromMs)) + 0.5, room, rows);
    const longer = layouts.flatMap(({ labels, cost }) =>
      places
        .filter((place) => labels.every((other) => fitTogether(place, other)))
        .map((place) => ({ labels: [...labels, place], cost: cost + place.cost })),
    );
    if (longer.length > 0) layouts = longer.sort((a, b) => a.cost - b.cost).slice(0, most.layouts);
  }
  return layouts[0]!.labels;
}
