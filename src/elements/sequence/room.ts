/** How much room a sequence diagram needs, and how many lifelines fit into a given room. In px. */
import { clamp } from '../../scene/clamp.ts';
import { FIGURE_STRIP } from '../../story/picture/breakpoints.ts';

export interface Room {
  readonly width: number;
  readonly height: number;
  /** Whether time runs downwards. */
  readonly vertical: boolean;
}

/** Maximum number of lifelines, unless the author names more. */
export const maxLifelines = 12;
export const phoneWidth = 480;
/** The thickness of a phase's bar. */
export const phaseWidth = 16;
export const overviewHeight = 36;
/** It does not depend on the lifelines, so the loader can reserve it and a figure's switch cannot change it. */
export const figureHeight = FIGURE_STRIP.sequence;
/** In a vertical drawing, the x of the first lifeline. */
export const firstLaneX = 84;

/** In a horizontal drawing: above the first lifeline, between the last one and the axis, and under the axis. */
export const marginsOf = (isInFigure: boolean) =>
  isInFigure ? { above: 24, below: 35, underAxis: 25 } : { above: 29, below: 36, underAxis: 28 };

/** The height of a horizontal drawing that is not between its lifelines. A figure has no overview. */
function fixedHeight(isInFigure: boolean): number {
  const { above, below, underAxis } = marginsOf(isInFigure);
  return above + below + underAxis + (isInFigure ? 0 : overviewHeight);
}

/** The height of a sequence diagram that is not in a figure. */
export function naturalHeight(lifelines: number, width: number, vertical: boolean): number {
  if (vertical) return 540;

  const gap = width < phoneWidth || lifelines > 6 ? 32 : 45;
  return fixedHeight(false) + gap * (Math.max(2, lifelines) - 1);
}

/** How many lifelines fit. */
export function capacityOf({ width, height, vertical }: Room, isInFigure: boolean): number {
  const free = vertical ? width - firstLaneX - 20 : height - fixedHeight(isInFigure);
  const minRowGap = isInFigure ? 18 : 19;
  const minGap = vertical ? 40 : minRowGap;
  return clamp(1 + Math.floor(free / minGap), 3, maxLifelines);
}
