/** Draws the lifelines, with their roles, calls, timeouts and outages, and the partitions between them. In px. */
import { groupBy } from '../../models/kernel/group-by.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Lane } from '../../story/notation.ts';
import { colour } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import type { OldFuture } from './counterfactual.ts';
import type { Frame } from './frame.ts';
import { rangeAround } from './geometry.ts';
import type { PlotPosition, Range } from './geometry.ts';
import { area, bar, circle, stroke } from './marks.ts';
import { contains, hasExpired, isStopped, overlaps } from './recording.ts';
import type { Interval, Lifeline, Span } from './recording.ts';
import { wallsOf } from './routes.ts';

const barWidth = 7;
/** How far a crossbar, or the band of a partition, reaches past a lifeline. */
const overhang = 9;
/** The length of one tooth of a wall, and how far it sticks out. */
const tooth = { length: 7, height: 1.5 };

/** SVG path data for a line that lasts for an interval. */
const lineDuring = (frame: Frame, interval: Interval, across: number): string =>
  frame.lineAlong(frame.range(interval), across);

const shownSpans = ({ excerpt }: Frame, spans: readonly Span[]): Span[] =>
  spans.filter((span) => overlaps(span, excerpt));

/** The part of a lifeline in which its node has one role. */
function drawSpan(frame: Frame, span: Span, lifeline: Lifeline): Shape {
  const { role } = span;
  // The bar of a phase takes the place of the line.
  const phases = frame.phasesOf(lifeline).map((phase) => frame.range(phase));
  const d = frame.lineWithGaps(frame.range(span), frame.laneOf(lifeline.id), phases);

  if (isStopped(span)) return stroke(d, 'idle', 1.5, { 'stroke-dasharray': role === 'crashed' ? '4 5' : '1.5 3' });

  const showsPhases = frame.isStrip && lifeline.phases.length > 0;
  if (span.thick && !showsPhases) return bar(d, role, Math.min(barWidth, frame.gap / 4.5));

  const isBold = ROLES[role].wears === 'crown' && !frame.isStrip;
  return stroke(d, ROLES[role].line, isBold ? 3 : 1.5);
}

/** A short line across a lifeline where its node crashes. A strip also has one where a node freezes. */
function drawCrossbars(frame: Frame, { id, spans }: Lifeline): Shape[] {
  const across = rangeAround(frame.laneOf(id), overhang);
  return shownSpans(frame, spans)
    .filter((span) => (frame.isStrip ? isStopped(span) : span.role === 'crashed'))
    .filter(({ fromUs }) => fromUs >= frame.excerpt.fromUs)
    .map(({ fromUs }) => stroke(frame.lineAcross(frame.along(fromUs), across), 'text', 2.5));
}

/** Thick lines from the arrival of each call until its response is sent. */
function drawCalls(frame: Frame): Shape[] {
  const { messages, lifelines } = frame.excerpt;
  const calls = groupBy(
    messages.filter(({ style }) => style.call !== undefined),
    ({ style }) => style.call,
  );

  return [...calls.values()].flatMap(([call, response]) => {
    if (!call || !response) return [];

    const working = { fromUs: call.untilUs, untilUs: response.fromUs };
    const callee = lifelines.find(({ id }) => id === call.to);
    const role = callee?.spans.find((span) => contains(span, working.fromUs))?.role ?? 'idle';
    return bar(lineDuring(frame, working, frame.laneOf(call.to)), role, barWidth);
  });
}

/** A wedge for each timeout. Its thickness is the time that remains, so it comes to a point when it expires. */
function drawTimeouts(frame: Frame): Shape[] {
  const { timeouts, fromUs, untilUs } = frame.excerpt;

  // All wedges share one scale. A strip fits it to the parts that are in view.
  const earliestUs = frame.isStrip ? fromUs : 0;
  const longestUs = Math.max(...timeouts.map((timeout) => timeout.deadlineUs - Math.max(timeout.fromUs, earliestUs)));
  const pxPerUs = Math.min(frame.isStrip ? 7 : 11, frame.gap / 4) / longestUs;

  // Time runs faster inside a fold, so a wedge has a corner at each end of one.
  const foldEndsUs = frame.folds.flatMap((fold) => [fold.fromUs, fold.untilUs]);

  return timeouts.map((timeout) => {
    const lane = frame.laneOf(timeout.lane);
    const cornersUs = [
      Math.max(fromUs, timeout.fromUs),
      ...foldEndsUs.filter((timeUs) => contains(timeout, timeUs)),
      Math.min(untilUs, timeout.untilUs),
    ];
    const edge = (side: 1 | -1): PlotPosition[] =>
      cornersUs.map((timeUs) => ({
        along: frame.along(timeUs),
        across: lane + side * (timeout.deadlineUs - timeUs) * pxPerUs,
      }));
    return area(frame.path(...edge(-1), ...edge(1).reverse()), 'follower', hasExpired(timeout) ? 0.5 : 0.2);
  });
}

function zigzag([from, to]: Range, across: number): PlotPosition[] {
  const teeth = Math.max(1, Math.round((to - from) / tooth.length));
  return Array.from({ length: teeth + 1 }, (_, index) => ({
    along: from + ((to - from) * index) / teeth,
    across: across + (index % 2 ? tooth.height : -tooth.height),
  }));
}

/** A jagged line between the sides of each partition. */
const drawWalls = (frame: Frame): Shape[] =>
  frame.excerpt.partitions.flatMap((partition) =>
    wallsOf(frame, partition).map((wall) =>
      stroke(frame.path(...zigzag(frame.range(partition), wall)), 'fail', 1.3, { opacity: 0.8 }),
    ),
  );

export function drawLifelines(frame: Frame): Shape[] {
  const { lifelines } = frame.excerpt;
  const spans = lifelines.flatMap((lifeline) =>
    shownSpans(frame, lifeline.spans).map((span) => drawSpan(frame, span, lifeline)),
  );
  const crossbars = lifelines.flatMap((lifeline) => drawCrossbars(frame, lifeline));
  return [...drawWalls(frame), ...drawTimeouts(frame), ...spans, ...drawCalls(frame), ...crossbars];
}

/** A tinted band for as long as the network is cut, or a node is crashed or frozen. */
export function drawOutages(frame: Frame): Shape[] {
  const { excerpt, firstLane, lastLane } = frame;

  const overAllLanes = excerpt.partitions.map((partition) => {
    const d = lineDuring(frame, partition, (firstLane + lastLane) / 2);
    return stroke(d, 'fail', lastLane - firstLane + 2 * overhang, { opacity: 0.1 });
  });

  const overOneLane = excerpt.lifelines.flatMap(({ id, spans }) =>
    shownSpans(frame, spans.filter(isStopped)).map((span) => {
      const d = lineDuring(frame, span, frame.laneOf(id));
      return stroke(d, span.role === 'crashed' ? 'fail' : 'idle', 15, { opacity: 0.2 });
    }),
  );

  return [...overAllLanes, ...overOneLane];
}

/** The roles that nodes would have had without the reader's action, as faint lines beside their lifelines. */
export const drawOldFuture = (frame: Frame, oldFuture: OldFuture): Shape[] =>
  frame.excerpt.lifelines.flatMap(({ id }) =>
    shownSpans(frame, oldFuture.get(id) ?? []).map((span) => {
      const d = lineDuring(frame, span, frame.laneOf(id) + barWidth);
      return stroke(d, ROLES[span.role].line, span.thick ? 3 : 1, { opacity: 0.55, class: 'old-future' });
    }),
  );

/** A ring where a handler runs, in the colour that its node has after it. */
export function drawHandler(frame: Frame, { id, role }: Lane, nowUs: number): Shape {
  const look = { fill: 'none', stroke: colour(ROLES[role].line), 'stroke-width': 3, class: 'handler' };
  return circle(frame, { along: frame.along(nowUs), across: frame.laneOf(id) }, 7.5, look);
}
