/** The reading line: just below the middle of the view, or a third of the way down the space below a sticky diagram. */
import type { View } from './view.ts';

/** Position of the line, as a fraction of the view or of the space below a sticky diagram. */
const line = 0.55;
const lineBelow = 0.35;

/** Within about half of this distance from the line, in px, a step neither becomes current nor stops being so. */
export const hysteresis = 24;

/**
 * How far down the view a sticky diagram covers a step's column, in px. 0 if it scrolls away or is beside the
 * column.
 */
export function coveredBy(figure: Element | null, step: Element): number {
  const column = step.getBoundingClientRect();
  for (let at = figure; at && !at.contains(step); at = at.parentElement) {
    const { position, top } = getComputedStyle(at);
    if (position !== 'sticky') continue;
    const box = at.getBoundingClientRect();
    const above = box.left < column.right - 1 && box.right > column.left + 1;
    return above ? (parseFloat(top) || 0) + box.height : 0;
  }
  return 0;
}

/** Distance of the line from the top of the window, in px. */
export const readingLine = (covered: number, { top, height }: View): number =>
  Math.round(top + (covered > 0 ? covered + (height - covered) * lineBelow : height * line));
