/** Text on a small rounded ground: a tag, a pin, or a message's text after its number. In px. */
import type { Size } from '../../../scene/chart-view.ts';
import { roundedBox } from '../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import { boxAround } from '../../../scene/layout/boxes.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import { boxAt, middleOf } from './packing.ts';
import { typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface Pill extends Size {
  readonly text: Lines;
  /** The width that it keeps for a number. */
  readonly badge: number;
}

const padding = 10;

/** Two lines of about equal length read better than one with a word left over. */
export function balanced(words: string, room: number, size: number): Lines {
  const full = typeset(words, room, size, 600);
  if (full.lines.length !== 2) return full;
  const even = typeset(words, 0.66 * typeset(words, Infinity, size, 600).width, size, 600);
  return even.lines.length === 2 && even.width < full.width && !even.isSplit ? even : full;
}

export function pillOf(words: string, room: number, size = 12, badge = 0): Pill {
  // A text that starts with a digit keeps further away from its number.
  const around = badge + padding + (badge && (/^\d/.test(words) ? 9 : 3));
  const text = balanced(words, room - around, size);
  if (words === '') return { text, badge, width: badge && badge + 3, height: badge && 19 };
  return { text, badge, width: text.width + around, height: text.height + 4.6 };
}

export const writeIn = (sketch: Sketch, id: string, { lines, size, weight }: Lines, box: Box, tone: string): void =>
  sketch.write(id, lines.join('\n'), middleOf(box), { size, weight, tone });

export interface PillLook {
  readonly tone: string;
  /** It has coloured text on a plain ground, instead of the reverse. */
  readonly isQuiet?: boolean;
  readonly number?: number | undefined;
}

export function drawPill(
  sketch: Sketch,
  id: string,
  pill: Pill,
  corner: Spot,
  { tone, isQuiet, number }: PillLook,
): void {
  if (pill.text.lines.length === 0 && !number) return;
  const box = boxAt(corner, pill);
  const [ground, ink] = isQuiet ? ['pill', `${tone}-text`] : [`${tone}-text`, 'pill'];
  sketch.area(id, roundedBox(box, 7), ground, { over: true, ...(isQuiet && { edge: 'pill-edge' }) });
  writeIn(sketch, id, pill.text, { ...box, left: box.left + (number ? pill.badge + 2 : 0) }, ink);
  if (!number) return;
  const centre = { x: box.left + 2 + pill.badge / 2, y: box.top + Math.min(pill.height / 2, 10) };
  sketch.area(`${id}/number`, roundedBox(boxAround(centre.x, centre.y, pill.badge, 15), 6), ink, { over: true });
  sketch.write(`${id}/number`, String(number), centre, { size: 12, weight: 700, tone: ground });
}
