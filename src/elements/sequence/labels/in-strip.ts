/**
 * Finds a place for a label in a figure's strip. A strip has little room and no legend, so it tries more places than
 * other drawings, and accepts no ambiguous one. Time always runs rightwards, so `along` is x and `across` is y. In px.
 *
 *                          timeout          above, on or below its lifeline
 *     A ──[ leads term 2 ]────●──────────   inside its bar
 *                              ╲ vote       beside its arrow, near the sender
 *                               ▼
 *     B ─────────────────────────────────
 */
import { clamp } from '../../../scene/clamp.ts';
import { grown } from '../../../scene/layout/boxes.ts';
import { centreOf, crosses, isNearest } from '../../../scene/layout/nearness.ts';
import type { Box, Stroke } from '../../../scene/layout/nearness.ts';
import type { Frame } from '../frame.ts';
import { acrossAll, allLanes } from '../remarks.ts';
import { strokeOf } from '../routes.ts';
import type { Annotation } from './annotation.ts';
import { ambiguityCost, barOf, pointStroke, reach, surroundingsOf } from './label-rule.ts';
import { cheapest, labelHeight, labelPadding } from './label-space.ts';
import type { Candidate, LabelSpace } from './label-space.ts';

/** The rows for a label that belongs to a lifeline, as distances from it. */
const rowsAroundLane = [-16, -13, 0, 13, 16];
/** The least distance from the middle of a row to a lifeline that is not the label's own. */
const minLaneDistance = 11;
/** Only this many arrows or points of a subject are tried, which bounds the work. */
const maxSubjectParts = 4;
/** The cost of a row outside the lifelines for a message, and of one between them for any other label. */
const wrongRowCost = 8;
/** The cost of interrupting the label's own arrow. */
const interruptionCost = 18;
/** How far from the tail and from the head of that arrow the middle of the row must then be. */
const keptVisible = { tail: 13, head: 16 };

/** The numbers from `from` up to `to`. */
const steps = (from: number, to: number, step: number): number[] =>
  Array.from({ length: (to - from) / step + 1 }, (_, index) => from + index * step);

/** The box of a label whose middle is at the height `row`. */
export const boxInRow = (left: number, row: number, width: number): Box => ({
  left,
  right: left + width,
  top: row - labelHeight / 2,
  bottom: row + labelHeight / 2,
});

/** The `lane` of a label is that of a lifeline, or else the wall of a partition. */
const isWall = ({ lanes }: Frame, lane: number): boolean => !lanes.includes(lane);

/** The x of all that a label on a lane must not cover: the ends of bars, and the sides of folds and dots. */
function stopsOn({ frame, annotations }: LabelSpace, lane: number): number[] {
  const folds = frame.folds.map((fold) => frame.range(fold)).flatMap(([from, to]) => [from - 4, to + 4]);

  const onLane = annotations.filter((other) => other.lane === lane);
  const dots = onLane.flatMap(({ isMoment, anchors }) => (isMoment ? anchors : []));
  const barEnds = onLane.flatMap(({ extent }) => extent ?? []);

  return [...folds, ...dots.flatMap(({ along }) => [along - 5, along + 5]), ...barEnds];
}

/** The first free place inside the bar or band that a label names, or the last one on the wall of a partition. */
export function placeInsideBar(space: LabelSpace, label: Annotation, width: number): Box | undefined {
  const { mayBeInside, extent, lane, namesStart } = label;
  if (!mayBeInside || !extent || lane === undefined) return undefined;

  const [start, end] = extent;
  const lefts = steps(start + 4, Math.min(end - width, namesStart ? start + 16 : Infinity), 1);
  // The start of a wall is left for the name of its first cross.
  if (isWall(space.frame, lane)) lefts.reverse();

  const stops = stopsOn(space, lane);
  return lefts
    .filter((left) => stops.every((stop) => stop <= left - labelPadding || stop >= left + width))
    .map((left) => boxInRow(left, lane, width))
    .find((box) => space.isBarelyFree(box) && space.arrowsThrough(box).length === 0);
}

/** Whether a label stands by the shaft of an arrow, and not by a lifeline or a point. */
const isByShaft = ({ messages, lane }: Annotation): boolean => messages !== undefined && lane === undefined;

/** Whether a row keeps away from the lifelines of others, and is nearest to the label's own if it has one. */
function isClearOfLifelines(frame: Frame, row: number, { lane }: Annotation): boolean {
  const toOwn = lane === undefined || isWall(frame, lane) ? 0 : Math.abs(row - lane);
  return frame.lanes.every((other) => {
    const toOther = Math.abs(row - other);
    return other === lane || (toOther >= minLaneDistance && isNearest(toOwn, toOther));
  });
}

/** The rows to try for one part of a label's subject. They are near its start, which for an arrow is the sender. */
function rowsFor(frame: Frame, label: Annotation, part: Stroke): number[] {
  const { lane } = label;
  // Without a lane, any row will do from the top of the drawing down to the times on the axis.
  const rows = lane === undefined ? steps(8, frame.axis - 19, 2) : rowsAroundLane.map((offset) => lane + offset);
  const maxDistance = Math.min(frame.gap, isByShaft(label) ? 40 : 20);

  return rows.filter((row) => Math.abs(row - part.from.y) < maxDistance && isClearOfLifelines(frame, row, label));
}

/** The x of a shaft at a height, or that of its nearer end. */
const xOn = ({ from, to }: Stroke, y: number): number =>
  from.x + (to.x - from.x) * clamp((y - from.y) / (to.y - from.y || 1), 0, 1);

/** Where a label in this row may begin: at two distances on either side of an arrow's shaft, or on it. */
function leftsByShaft(shaft: Stroke, row: number, width: number): number[] {
  // The shaft is slanted, so it passes the top and the bottom of the row at different places.
  const passes = [xOn(shaft, row - labelHeight / 2), xOn(shaft, row + labelHeight / 2)];
  const before = Math.min(...passes) - width;
  const after = Math.max(...passes);

  const beside = [before - 4, after + 4, before - 11, after + 11];
  const onShaft = [-8, -4, 0, 4, 8].map((shift) => xOn(shaft, row) - width / 2 + shift);
  return [...beside, ...onShaft];
}

/** A row that passes between the names of the lifelines may reach some way into their column. */
function leftLimitOf(frame: Frame, label: Annotation, row: number): number {
  // Half of a label's height is about 8, and so is half of each line of a name.
  const passesNames = frame.lanes.every((lane, index) => Math.abs(lane - row) >= 8 + 8 * frame.names[index]!.length);
  if (!passesNames) return frame.start;
  return Math.max(0, frame.start - (label.messages ? 60 : 36));
}

/** Messages need the room between the lifelines, so other labels should leave it to them. */
function rowCost(frame: Frame, label: Annotation, row: number): number {
  if (frame.excerpt.arrows.size === 0) return 0;

  const isBetweenLanes = row >= frame.firstLane && row <= frame.lastLane;
  const isRightRow = isByShaft(label) ? isBetweenLanes : !isBetweenLanes;
  return isRightRow ? 0 : wrongRowCost;
}

function candidatesInRow(frame: Frame, label: Annotation, part: Stroke, row: number, width: number): Candidate[] {
  const wanted = isByShaft(label)
    ? leftsByShaft(part, row, width)
    : steps(part.from.x - width - reach, part.to.x + reach, 3);
  const leftLimit = leftLimitOf(frame, label, row);
  const lefts = new Set(wanted.map((left) => clamp(left, leftLimit, frame.room.width - width)));

  const baseCost = rowCost(frame, label, row);
  return [...lefts].map((left) => {
    const middle = left + width / 2;
    const toAnchor = Math.min(...label.anchors.map(({ along, across }) => Math.hypot(middle - along, row - across)));
    const intoNames = label.messages ? Math.max(0, frame.start - left) : 0;
    return { box: boxInRow(left, row, width), cost: baseCost + (toAnchor + intoNames) / 8 };
  });
}

/** A bar or a dot, as its middle line and the distance that a label keeps above and below that. */
interface Solid {
  readonly line: Stroke;
  readonly clearance: number;
}

function solidsOf({ frame, annotations }: LabelSpace): Solid[] {
  return annotations.flatMap((annotation) => {
    const { isMoment, anchors } = annotation;
    if (isMoment) return anchors.map((dot) => ({ line: pointStroke(frame, dot), clearance: 4 }));

    // A bar on a lifeline is thicker than the wall of a partition.
    const line = barOf(frame, annotation);
    return line ? { line, clearance: isWall(frame, line.from.y) ? 4 : 7 } : [];
  });
}

function isClearOfSolids(frame: Frame, box: Box, label: Annotation, solids: readonly Solid[]): boolean {
  return solids.every(({ line, clearance }) => {
    if (!crosses(line, grown(box, 5, clearance))) return true;

    // The label of a loss at a partition's wall may interrupt that wall.
    return isWall(frame, line.from.y) && label.lane === undefined && Math.abs(centreOf(box).y - line.from.y) <= 1;
  });
}

/** The lines of violations and marks, which cross all lifelines. */
function linesAcross(frame: Frame): Stroke[] {
  const [top, bottom] = allLanes(frame);
  return acrossAll(frame).map(({ fromUs }) => {
    const along = frame.along(fromUs);
    return strokeOf(frame, { from: { along, across: top }, to: { along, across: bottom } });
  });
}

/** As a last resort, a label interrupts the shaft of its own arrow, if the tail and the head stay visible. */
function arrowCost(space: LabelSpace, box: Box, { messages = [] }: Annotation): number {
  const interrupted = space.arrowsThrough(box);
  if (interrupted.length === 0) return 0;

  const row = centreOf(box).y;
  const isAllowed = interrupted.every(
    ({ message, from, to }) =>
      messages.includes(message) &&
      Math.abs(row - from.y) > keptVisible.tail &&
      Math.abs(row - to.y) > keptVisible.head,
  );
  return isAllowed ? interruptionCost : Infinity;
}

/** The best free place beside a label's subject. */
export function placeInStrip(space: LabelSpace, label: Annotation, width: number): Box | undefined {
  const { frame } = space;
  const surroundings = surroundingsOf(frame, label, space.annotations);

  const candidates: Candidate[] = [];
  for (const part of surroundings.subject.slice(0, maxSubjectParts))
    for (const row of rowsFor(frame, label, part)) candidates.push(...candidatesInRow(frame, label, part, row, width));

  const solids = solidsOf(space);
  const lines = linesAcross(frame);
  const isClear = (box: Box): boolean =>
    space.isFree(box) &&
    isClearOfSolids(frame, box, label, solids) &&
    !lines.some((line) => crosses(line, grown(box, labelPadding, 0)));

  return cheapest(candidates, (box) => {
    const cost = arrowCost(space, box, label);
    return cost < Infinity && isClear(box) ? cost + ambiguityCost(box, label, surroundings) : Infinity;
  });
}
