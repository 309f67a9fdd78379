/** Draws what a model reports besides messages: events on a lifeline, operations and violations. */
import { groupBy } from '../../models/kernel/group-by.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Phase } from '../../story/notation.ts';
import { colour, shape } from '../../story/plot/shapes.ts';
import type { Shape, ShapeAttributes } from '../../story/plot/shapes.ts';
import { phaseWidth } from './frame.ts';
import type { Box, Frame, Spot } from './frame.ts';
import { stroke } from './marks.ts';
import type { Interval, RecordedRemark } from './recording.ts';

const dotRadius = 3.6;
const barWidth = 9;

export const ofKind = ({ excerpt }: Frame, kind: RecordedRemark['kind']): RecordedRemark[] =>
  excerpt.remarks.filter((remark) => remark.kind === kind);

/** Violations, and the marks of captions that name no node. */
export const acrossAll = ({ excerpt }: Frame): RecordedRemark[] => excerpt.remarks.filter(({ lane }) => !lane);

const spotOf = (frame: Frame, { fromUs, lane }: RecordedRemark): Spot => [frame.along(fromUs), frame.lanes.get(lane!)!];

function outlined(frame: Frame, bar: Phase & Interval, lane: string, width: number, look: ShapeAttributes): Shape {
  const [from, to] = frame.range(bar);
  const across = frame.lanes.get(lane)!;
  const box = frame.box([from, across - width / 2], [Math.max(to, from + 3), across + width / 2]);
  const paint = colour(ROLES[bar.role].line);
  return shape('rect', { ...box, rx: 3, fill: paint, stroke: paint, 'fill-opacity': 0.1, ...look });
}

/** A bar that never ends is dashed. */
export const drawBars = (frame: Frame): Shape[] =>
  ofKind(frame, 'bar').map((bar) => {
    const look = bar.result ? { 'fill-opacity': 0.35 } : { 'stroke-dasharray': '3 3' };
    return outlined(frame, bar, bar.lane!, barWidth, { ...look, class: 'operation' });
  });

export const drawPhases = (frame: Frame): Shape[] =>
  frame.excerpt.lifelines.flatMap((lifeline) =>
    frame
      .phasesOf(lifeline)
      .map((phase) => outlined(frame, phase, lifeline.id, phaseWidth, { 'fill-opacity': 0.14, class: 'phase' })),
  );

/** The lines that join dots, and those across all lifelines. */
export function drawLinesAcross(frame: Frame): Shape[] {
  const lanes = [...frame.lanes.values()];
  const dots = ofKind(frame, 'dot').filter(({ key }) => key !== undefined);
  const joins = [...groupBy(dots, ({ key }) => key).values()].map((joined) => {
    const spots = joined.map((dot) => spotOf(frame, dot)).sort((a, b) => a[1] - b[1] || a[0] - b[0]);
    const first = spots[0]!;
    const last = spots.at(-1)!;
    const d = frame.path([first[0], first[1] - 10], ...spots, [last[0], last[1] + 10]);
    // A wide band, because a line would be lost among the arrows that caused the dots.
    const look = { opacity: 0.3, 'stroke-linejoin': 'round', 'stroke-linecap': 'round', class: 'join' };
    return stroke(d, ROLES[joined[0]!.role].line, 11, look);
  });
  const alarms = acrossAll(frame).map(({ kind, fromUs }) => {
    const along = Math.max(frame.start + 1, Math.min(frame.end - 1, frame.along(fromUs)));
    const d = frame.path([along, lanes[0]! - 8], [along, lanes.at(-1)! + 8]);
    if (kind === 'alarm') return stroke(d, 'fail', 2.5, { class: 'violation' });
    return stroke(d, 'text', 1, { 'stroke-dasharray': '3 3' });
  });
  return [...joins, ...alarms];
}

export function drawDot(frame: Frame, spot: Spot, token: string): Shape {
  const [cx, cy] = frame.point(spot);
  return shape('circle', { cx, cy, r: dotRadius, fill: colour(token), class: 'dot' });
}

/** In a strip, a dot comes with its label. The author of a protocol may want one without any. */
export const drawDots = (frame: Frame): Shape[] =>
  ofKind(frame, 'dot')
    .filter(({ label }) => !frame.isStrip || label === 'custom-mark')
    .map((dot) => drawDot(frame, spotOf(frame, dot), ROLES[dot.role].line));

/** The dots, which labels must not cover. */
export const dotBoxes = (frame: Frame): Box[] =>
  ofKind(frame, 'dot').map((dot) => {
    const [along, across] = spotOf(frame, dot);
    return frame.box([along - dotRadius, across - dotRadius], [along + dotRadius, across + dotRadius]);
  });
