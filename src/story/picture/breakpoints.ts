/** Layout breakpoints and the stage area that each layout leaves free. Shared by the style sheet and the camera. */
import type { Frame } from '../../scene/view.ts';

/** Minimum container width in px for showing readouts as a column over the stage. */
export const WIDE = 861;
/** Maximum container width in px for the phone layout. */
export const PHONE = 460;
/** Width of the readout column in px, including its margin. */
export const COLUMN = 286;
/** Height of the header in px. It overlays the top of the stage. */
export const HEADER = 44;
/** The margin in px that remains above the picture if the header has nothing to show. */
export const EMPTY_HEADER = 10;

/** Width in px of the strip beside the stage of a compact diagram. */
export const STRIP = 46;

/** Height in px of the readouts and controls below the stage, as reserved by `loader/space-rules.ts`. */
export const FOOTER = { wide: 50, middle: 93, phone: 116, unboxed: 64 };
/** Height in px of the controls alone. */
export const BAR = { usual: 50, phone: 54 };
/** Height in px of the line that an introduction's caption takes from the stage in the wide layout. */
export const CAPTION_LINE = 34;
/** Heights in px of a figure's strip. They do not depend on the run, so that a page can reserve them. */
export const FIGURE_STRIP = { chart: 148, sequence: 176 };
/** Height in px of a script's sequence while it is folded to its button, as on a phone. */
export const FOLDED_STRIP = 44;

/** The least useful height of a diagram in px. On a phone, the heading, the readouts, the caption and the bar take about half. */
export const LEAST_HEIGHT = 360;

/** The width of a text column, the usual stage in it, and what lies below that stage, in px. */
export interface Column {
  readonly width: number;
  readonly stage: number;
  readonly below: number;
}

/** The columns for which markup carries its heights. */
export const typicalColumn = (isPhone: boolean): Column =>
  isPhone ? { width: 358, stage: 358, below: FOOTER.phone } : { width: 720, stage: 450, below: FOOTER.middle };

export type Layout = 'wide' | 'middle' | 'phone';

/** Layout at a container width in CSS px. */
export function layoutAt(width: number): Layout {
  return width >= WIDE ? 'wide' : width > PHONE ? 'middle' : 'phone';
}

/**
 * The parts of the stage that the header and readouts cover, for `Frame.inset`.
 *
 * @param width - Container width in CSS px.
 * @param rightToLeft - Puts the column on the left.
 * @param column - False if the author hides the readouts.
 * @param compact - For a compact diagram, whose button strip replaces the column.
 */
export function insetsAt(width: number, rightToLeft = false, column = true, compact = false): Frame['inset'] {
  const side = compact ? STRIP : column && layoutAt(width) === 'wide' ? COLUMN : 0;
  return { top: compact ? 0 : HEADER, right: rightToLeft ? 0 : side, bottom: 0, left: rightToLeft ? side : 0 };
}
