/**
 * Finds a place for a label in a drawing that is not a strip, in either direction. In px.
 *
 * Labels stand in a row on each side of a lifeline, and slide along it in small steps around their anchor.
 *
 *            ◀─ [ label ] ─▶        the row before the lifeline
 *     A ────────────●────────────   the anchor
 *            ◀─ [ label ] ─▶        the row after it
 */
import { clamp } from '../../../scene/clamp.ts';
import { overlaps } from '../../../scene/layout/boxes.ts';
import type { Box } from '../../../scene/layout/nearness.ts';
import type { Frame } from '../frame.ts';
import { rangeAround } from '../geometry.ts';
import type { PlotPosition } from '../geometry.ts';
import type { Annotation } from './annotation.ts';
import { ambiguityCost, surroundingsOf } from './label-rule.ts';
import { cheapest, labelHeight } from './label-space.ts';
import type { Candidate, LabelSpace } from './label-space.ts';

/** How far a label may be from its anchor. */
const maxDistance = 30;
/** The distance between the places that are tried in a row. */
const stride = 5;
/** A label that does not name its node could be taken for that of the next dot, if its place costs more. */
const maxCostOnLane = 16;
/** An ambiguous place is still better than none, so its cost is capped. */
const maxAmbiguityCost = 30;
/** A vertical drawing may need a label across a lifeline, but only as a last resort. */
const lifelineCost = 60;

/** Half of a label's size, in each direction of the plot. */
interface HalfSize {
  readonly along: number;
  readonly across: number;
}

const halfSizeOf = ({ room }: Frame, width: number): HalfSize =>
  room.vertical ? { along: labelHeight / 2, across: width / 2 } : { along: width / 2, across: labelHeight / 2 };

/** The middles of the rows beside these lanes, as far as they are inside the plot. */
function rowsBeside(frame: Frame, lanes: readonly number[], half: HalfSize): number[] {
  const { isInFigure } = frame.excerpt;
  const horizontalOffset = Math.min(isInFigure ? 12 : 15, frame.gap / 2);
  const offset = frame.room.vertical ? half.across + 7 : horizontalOffset;
  // Above the first lifeline there is room to clear a crossbar.
  const firstOffset = Math.max(offset, isInFigure ? 15 : 19);

  return lanes
    .flatMap((lane) => [lane - (lane === frame.firstLane ? firstOffset : offset), lane + offset])
    .filter((row) => row - half.across >= frame.near && row + half.across <= frame.far);
}

/** The places in one row that are near enough to an anchor. */
function candidatesInRow(frame: Frame, anchor: PlotPosition, row: number, half: HalfSize): Candidate[] {
  const gapAcross = Math.max(0, Math.abs(row - anchor.across) - half.across);
  if (gapAcross > maxDistance) return [];

  const candidates: Candidate[] = [];
  const maxSteps = Math.floor((half.along + maxDistance) / stride);
  for (let step = -maxSteps; step <= maxSteps; step += 1) {
    const along = clamp(anchor.along + stride * step, frame.start + half.along, frame.end - half.along);
    const offCentre = Math.abs(along - anchor.along);
    const distance = Math.hypot(gapAcross, Math.max(0, offCentre - half.along));
    if (distance > maxDistance) continue;

    // Among places that are as near, the best is centred above the anchor.
    const cost = distance + offCentre / 20 + (row > anchor.across ? 4 : 0);
    const box = frame.boxOf({ along: rangeAround(along, half.along), across: rangeAround(row, half.across) });
    candidates.push({ box, cost });
  }
  return candidates;
}

/** The places around the anchors that are in view. A label with a lane stays beside that. */
function candidatesAround(frame: Frame, anchors: readonly PlotPosition[], width: number, lane?: number): Candidate[] {
  const half = halfSizeOf(frame, width);
  const rows = rowsBeside(frame, lane === undefined ? frame.lanes : [lane], half);
  const inView = anchors.filter(({ along }) => along >= frame.start && along <= frame.end);

  const candidates: Candidate[] = [];
  for (const anchor of inView) for (const row of rows) candidates.push(...candidatesInRow(frame, anchor, row, half));
  return candidates;
}

export function placeNearAnchor(space: LabelSpace, label: Annotation, width: number): Box | undefined {
  const { frame } = space;
  const { anchors, fallbacks = [], lane } = label;

  const surroundings = label.messages && surroundingsOf(frame, label, space.annotations);
  const lifelines = frame.lanes.map((each) =>
    frame.boxOf({ along: [frame.start, frame.end], across: rangeAround(each, 1) }),
  );
  const penaltyOf = (box: Box): number => {
    const ambiguity = surroundings ? Math.min(maxAmbiguityCost, ambiguityCost(box, label, surroundings)) : 0;
    return ambiguity + (lifelines.some((lifeline) => overlaps(box, lifeline)) ? lifelineCost : 0);
  };

  // Look for a free place by the anchors, then by the first fallback, and then by the others.
  const isClear = (box: Box): boolean => space.isFree(box) && space.arrowsThrough(box).length === 0;
  for (const positions of [anchors, fallbacks.slice(0, 1), fallbacks.slice(1)]) {
    const all = candidatesAround(frame, positions, width, lane);
    const near = lane === undefined ? all : all.filter(({ cost }) => cost <= maxCostOnLane);
    const found = cheapest(near, (box) => (isClear(box) ? penaltyOf(box) : Infinity));
    if (found) return found;
  }
  if (!label.isEssential) return undefined;

  // An essential label may stand close to others, and interrupt arrows.
  const candidates = candidatesAround(frame, anchors, width, lane);
  return cheapest(candidates, (box) => (space.isBarelyFree(box) ? penaltyOf(box) : Infinity));
}
