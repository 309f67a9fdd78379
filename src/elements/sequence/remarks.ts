/**
 * Draws what a model reports besides messages. An event is a dot on a lifeline, an operation or a phase is a bar along
 * one, and a violation is a line across all of them. In px.
 */
import { groupBy } from '../../models/kernel/group-by.ts';
import { clamp } from '../../scene/clamp.ts';
import type { Box } from '../../scene/layout/nearness.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Phase } from '../../story/notation.ts';
import { colour, shape } from '../../story/plot/shapes.ts';
import type { Shape, ShapeAttributes } from '../../story/plot/shapes.ts';
import type { Frame } from './frame.ts';
import { rangeAround, rectOf } from './geometry.ts';
import type { PlotPosition, Range } from './geometry.ts';
import { circle, stroke } from './marks.ts';
import type { Interval, RecordedRemark } from './recording.ts';
import { phaseWidth } from './room.ts';

const dotRadius = 3.6;
const operationWidth = 9;
/** An operation that takes almost no time must still be visible. */
const minBarLength = 3;
/** How far the band that joins dots reaches past the outer ones. */
const joinOverhang = 10;

export const ofKind = ({ excerpt }: Frame, kind: RecordedRemark['kind']): RecordedRemark[] =>
  excerpt.remarks.filter((remark) => remark.kind === kind);

/** The remarks that belong to no lifeline: violations, and the marks of captions that name no node. */
export const acrossAll = ({ excerpt }: Frame): RecordedRemark[] => excerpt.remarks.filter(({ lane }) => !lane);

/** The ends of a line across all lifelines. */
export const allLanes = ({ firstLane, lastLane }: Frame): Range => [firstLane - 8, lastLane + 8];

/** Dots and bars always belong to a lifeline. */
const laneOf = (frame: Frame, { lane }: RecordedRemark): number => frame.laneOf(lane!);

const centreOfDot = (frame: Frame, dot: RecordedRemark): PlotPosition => ({
  along: frame.along(dot.fromUs),
  across: laneOf(frame, dot),
});

function drawBar(frame: Frame, bar: Phase & Interval, across: Range, look: ShapeAttributes): Shape {
  const [from, to] = frame.range(bar);
  const box = frame.boxOf({ along: [from, Math.max(to, from + minBarLength)], across });
  const paint = colour(ROLES[bar.role].line);
  return shape('rect', { ...rectOf(box), rx: 3, fill: paint, stroke: paint, 'fill-opacity': 0.1, ...look });
}

/** An operation that never ends is dashed. */
export const drawOperations = (frame: Frame): Shape[] =>
  ofKind(frame, 'bar').map((operation) => {
    const across = rangeAround(laneOf(frame, operation), operationWidth / 2);
    const look = operation.result ? { 'fill-opacity': 0.35 } : { 'stroke-dasharray': '3 3' };
    return drawBar(frame, operation, across, { ...look, class: 'operation' });
  });

export const drawPhases = (frame: Frame): Shape[] =>
  frame.excerpt.lifelines.flatMap((lifeline) => {
    const across = rangeAround(frame.laneOf(lifeline.id), phaseWidth / 2);
    const look = { 'fill-opacity': 0.14, class: 'phase' };
    return frame.phasesOf(lifeline).map((phase) => drawBar(frame, phase, across, look));
  });

/** A wide band through one or more dots. A line would be lost among the arrows that caused them. */
function drawJoin(frame: Frame, dots: readonly RecordedRemark[]): Shape {
  const centres = dots.map((dot) => centreOfDot(frame, dot)).sort((a, b) => a.across - b.across || a.along - b.along);
  const first = centres[0]!;
  const last = centres.at(-1)!;
  const d = frame.path({ ...first, across: first.across - joinOverhang }, ...centres, {
    ...last,
    across: last.across + joinOverhang,
  });

  const look = { opacity: 0.3, 'stroke-linejoin': 'round', 'stroke-linecap': 'round', class: 'join' };
  return stroke(d, ROLES[dots[0]!.role].line, 11, look);
}

function drawLineAcrossAll(frame: Frame, { kind, fromUs }: RecordedRemark): Shape {
  // At either end of the axis, half of the line would be clipped.
  const along = clamp(frame.along(fromUs), frame.start + 1, frame.end - 1);
  const d = frame.lineAcross(along, allLanes(frame));

  if (kind === 'alarm') return stroke(d, 'fail', 2.5, { class: 'violation' });
  return stroke(d, 'text', 1, { 'stroke-dasharray': '3 3' });
}

/** The bands that join the dots with the same key, and the lines across all lifelines. */
export function drawLinesAcross(frame: Frame): Shape[] {
  const keyed = ofKind(frame, 'dot').filter(({ key }) => key !== undefined);
  const joins = [...groupBy(keyed, ({ key }) => key).values()].map((dots) => drawJoin(frame, dots));
  return [...joins, ...acrossAll(frame).map((remark) => drawLineAcrossAll(frame, remark))];
}

export const drawDot = (frame: Frame, centre: PlotPosition, token: string): Shape =>
  circle(frame, centre, dotRadius, { fill: colour(token), class: 'dot' });

/** A strip only has the dots of the labels that found a place, and a protocol's own marks, which may have no text. */
export const drawDots = (frame: Frame): Shape[] =>
  ofKind(frame, 'dot')
    .filter(({ label }) => !frame.isStrip || label === 'custom-mark')
    .map((dot) => drawDot(frame, centreOfDot(frame, dot), ROLES[dot.role].line));

/** The dots, which labels must not cover. */
export const dotBoxes = (frame: Frame): Box[] =>
  ofKind(frame, 'dot').map((dot) => {
    const { along, across } = centreOfDot(frame, dot);
    return frame.boxOf({ along: rangeAround(along, dotRadius), across: rangeAround(across, dotRadius) });
  });
