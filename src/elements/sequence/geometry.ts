/**
 * The coordinates of a sequence diagram, in px. A position in the plot is given along the time axis and across the
 * lifelines, so that the same code draws time running rightwards or downwards. The `Frame` turns it into a `Spot` or a
 * `Box` on the screen.
 *
 *     Horizontal                     Vertical
 *     ┌──────▶ along (x)             ┌──────▶ across (x)
 *     │ A ────────────               │ A   B
 *     │ B ────────────               │ │   │
 *     ▼ across (y)                   ▼ along (y)
 */
import type { Box } from '../../scene/layout/nearness.ts';

export interface PlotPosition {
  readonly along: number;
  readonly across: number;
}

/** A part of one axis. */
export type Range = readonly [from: number, to: number];

export const rangeAround = (middle: number, radius: number): Range => [middle - radius, middle + radius];

/** A box as the attributes of an SVG `<rect>`. */
export const rectOf = ({ left, top, right, bottom }: Box) => ({
  x: left,
  y: top,
  width: right - left,
  height: bottom - top,
});
