/** The room for labels in a plot: what already takes some of it, and whether a box is still free. In px. */
import { grown, overlaps } from '../../../scene/layout/boxes.ts';
import { crosses, gapBetween } from '../../../scene/layout/nearness.ts';
import type { Box, Stroke } from '../../../scene/layout/nearness.ts';
import type { Frame } from '../frame.ts';
import type { RecordedMessage } from '../recording.ts';
import { routeOf, strokeOf } from '../routes.ts';
import type { Annotation, PlacedLabel } from './annotation.ts';

export const labelHeight = 15;
/** The space that a label keeps free at each end, from lines and obstacles. */
export const labelPadding = 3;

/** A possible place for a label. The cost grows with its distance from the ideal one. */
export interface Candidate {
  readonly box: Box;
  readonly cost: number;
}

interface Arrow extends Stroke {
  readonly message: RecordedMessage;
}

/** The box for which the cost and the penalty add up to the least. A penalty of Infinity rules a box out. */
export function cheapest(candidates: Candidate[], penaltyOf: (box: Box) => number): Box | undefined {
  let best: { box?: Box; total: number } = { total: Infinity };
  for (const { box, cost } of candidates.sort((a, b) => a.cost - b.cost)) {
    // Penalties are slow to compute and never negative, so the search stops once the cost alone is too high.
    if (cost >= best.total) break;

    const total = cost + penaltyOf(box);
    if (total < best.total) best = { box, total };
  }
  return best.box;
}

export class LabelSpace {
  readonly frame: Frame;
  /** All that want a place, whether or not they have one yet. */
  readonly annotations: readonly Annotation[];
  readonly placed: PlacedLabel[] = [];
  readonly #obstacles: readonly Box[];
  readonly #arrows: readonly Arrow[];

  constructor(frame: Frame, annotations: readonly Annotation[], obstacles: readonly Box[]) {
    this.frame = frame;
    this.annotations = annotations;
    this.#obstacles = obstacles;
    this.#arrows = [...frame.excerpt.arrows].map((message) => ({
      message,
      ...strokeOf(frame, routeOf(frame, message)),
    }));
  }

  /** The arrows that a label in this box would interrupt. */
  arrowsThrough(box: Box): Arrow[] {
    const padded = grown(box, labelPadding, 0);
    return this.#arrows.filter((arrow) => crosses(arrow, padded));
  }

  /** Whether a box has space around it, from the labels so far and from the obstacles. */
  isFree(box: Box): boolean {
    const padded = grown(box, labelPadding, 0);
    return (
      // The edge of a bar already separates the label inside it from one beside it.
      this.placed.every((label) => (label.isInside ? !this.#touches(box, label.box) : this.#isApart(box, label.box))) &&
      !this.#obstacles.some((obstacle) => overlaps(padded, obstacle))
    );
  }

  /** Whether a box at least touches no label and no obstacle. */
  isBarelyFree(box: Box): boolean {
    return (
      !this.placed.some((label) => this.#touches(box, label.box)) &&
      !this.#obstacles.some((obstacle) => overlaps(box, obstacle))
    );
  }

  #touches(box: Box, other: Box): boolean {
    // In one row of a strip, two labels need a wide gap, or they read as one phrase.
    const gap = this.frame.isStrip && box.top === other.top ? 24 : 2;
    return overlaps(grown(box, gap, 0), other);
  }

  #isApart(box: Box, other: Box): boolean {
    const isInDistantRow = Math.abs(box.top - other.top) > 2 * labelHeight;
    return isInDistantRow || gapBetween(grown(box, this.frame.isStrip ? 8 : 4, 0), other) >= 4;
  }
}
