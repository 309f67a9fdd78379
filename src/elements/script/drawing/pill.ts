/** Text on a small rounded ground: a tag, a pin, or a message's text after its number. In px. */
import type { Size } from '../../../scene/chart-view.ts';
import { roundedBox } from '../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import { boxAround, centreOf } from '../../../scene/layout/boxes.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import { boxAt } from './packing.ts';
import { smallestSize, typeset } from './typeset.ts';
import type { Lines } from './typeset.ts';

export interface Pill extends Size {
  readonly text: Lines;
  /** The width that it keeps for a number. */
  readonly badge: number;
}

/** A pill is this much larger than its text. */
const paddingX = 10;
const paddingY = 4.6;
const radius = 7;

/** A number stands on a badge of its own, this far from the pill's left edge. */
const badgeInset = 2;
const badgeHeight = 15;
/** Between the badge and the text. A text that starts with a digit keeps further away, so that the two are not read as one. */
const badgeGap = 3;
const badgeGapBeforeDigit = 9;

/** Two lines of about equal length read better than one with a word left over. */
export function balanced(words: string, room: number, size: number): Lines {
  const filled = typeset(words, room, size, 600);
  if (filled.lines.length !== 2) return filled;

  // Two thirds of the whole length leave some slack for the word at which it breaks.
  const wholeWidth = typeset(words, Infinity, size, 600).width;
  const even = typeset(words, 0.66 * wholeWidth, size, 600);
  const isBetter = even.lines.length === 2 && even.width < filled.width && !even.isSplit;
  return isBetter ? even : filled;
}

/** Measures a pill. Without words it has only the size of its badge, or none. */
export function pillOf(words: string, room: number, size = smallestSize, badge = 0): Pill {
  const gap = /^\d/.test(words) ? badgeGapBeforeDigit : badgeGap;
  const besideText = badge > 0 ? badge + paddingX + gap : paddingX;
  const text = balanced(words, room - besideText, size);

  if (words !== '') return { text, badge, width: text.width + besideText, height: text.height + paddingY };
  if (badge > 0) return { text, badge, width: badge + badgeGap, height: badgeHeight + 2 * badgeInset };
  return { text, badge, width: 0, height: 0 };
}

/** Writes a text in the middle of a box. */
export const writeIn = (sketch: Sketch, id: string, { lines, size, weight }: Lines, box: Box, tone: string): void =>
  sketch.write(id, lines.join('\n'), centreOf(box), { size, weight, tone });

/** Writes in ink on a block of this tone. */
export const writeOn = (sketch: Sketch, id: string, { lines, size, weight }: Lines, box: Box, tone: string): void =>
  sketch.write(id, lines.join('\n'), centreOf(box), { size, weight, tone: 'ink', on: { tone } });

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
  sketch.area(id, roundedBox(box, radius), ground, { over: true, ...(isQuiet && { edge: 'pill-edge' }) });

  const textLeft = box.left + (number ? pill.badge + badgeInset : 0);
  writeIn(sketch, id, pill.text, { ...box, left: textLeft }, ink);
  if (!number) return;

  // The badge has the pill's colours in reverse, and stays beside the first line of a longer text.
  const centre = { x: box.left + badgeInset + pill.badge / 2, y: box.top + Math.min(pill.height / 2, 10) };
  const badge = boxAround(centre.x, centre.y, pill.badge, badgeHeight);
  sketch.area(`${id}/number`, roundedBox(badge, radius - 1), ink, { over: true });
  sketch.write(`${id}/number`, String(number), centre, { size: smallestSize, weight: 700, tone: ground });
}
