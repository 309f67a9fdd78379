/** Names the one or two lines of a figure's chart beside their ends, in a margin where no line can cross the words. */
import { inTwoLines } from '../../scene/layout/names.ts';
import { fitted, textWidth } from '../../scene/layout/widths.ts';
import { group, label } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import { spare } from './labels.ts';

export interface LineEnd {
  readonly y: number;
  readonly value?: string | undefined;
  readonly name: string;
  readonly token: string;
}

/** In px: the height of a row of text, the gap after the line, and the gap between two labels. */
const row = 13;
const indent = 9;
const gap = 5;

const rowsOf = (name: string, width: number): string[] =>
  (textWidth(name, 12) > width / 5 ? inTwoLines(name) : name)
    .split('\n')
    .map((words) => fitted(words, 12, 500, 0.4 * width));

/** The margin that these names and a value of six characters need, in a chart of this width. */
export const marginFor = (names: readonly string[], width: number): number =>
  indent + Math.max(50, ...names.flatMap((name) => rowsOf(name, width)).map((words) => textWidth(words, 12 * spare)));

/** Each value is at the height of its line. If two lines end close together, their labels point away from each other. */
export function endLabels(ends: readonly LineEnd[], x: number, ceiling: number, width: number): Shape[] {
  let free = ceiling;
  return [...ends]
    .sort((a, b) => a.y - b.y)
    .map(({ y, value, name, token }, at, all) => {
      const names = rowsOf(name, width);
      const room = (all[at + 1]?.y ?? Infinity) - y;
      const isRaised = room < row * (names.length + 1) + gap;
      const rows = !value ? names : isRaised ? [...names, value] : [value, ...names];
      const top = Math.max(free, isRaised ? y + Math.min(row, room - gap) / 2 - row * rows.length : y - row / 2);
      free = top + row * rows.length + gap;
      const style = (words: string) => ({ token, ...(words === value && { size: 13, weight: 700 }) });
      const texts = rows.map((words, index) => label(x + indent, top + row * index + 11, words, style(words)));
      return group(texts, { class: 'end' });
    });
}
