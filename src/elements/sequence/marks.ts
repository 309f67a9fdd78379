/** Draws lifelines, timeouts, partitions and messages. */
import { groupBy } from '../../models/kernel/group-by.ts';
import type { Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Lane, Networked } from '../../story/notation.ts';
import { colour, shape } from '../../story/plot/shapes.ts';
import type { Shape, ShapeAttributes } from '../../story/plot/shapes.ts';
import type { Frame, Spot } from './frame.ts';
import type { OldFuture } from './counterfactual.ts';
import { contains, hasExpired, isStopped, overlaps } from './recording.ts';
import type { Interval, Lifeline, RecordedMessage, Span } from './recording.ts';

export const stroke = (d: string, token: string, width: number, more?: ShapeAttributes): Shape =>
  shape('path', { d, fill: 'none', stroke: colour(token), 'stroke-width': width, ...more });

const area = (d: string, token: string, opacity?: number): Shape => shape('path', { d, fill: colour(token), opacity });

/** A thick line in the role's body colour. Forced colours blank that colour, so the class lets CSS restore it. */
export function bar(d: string, role: Role, width: number): Shape {
  return stroke(d, ROLES[role].body, width, { class: 'bar' });
}

function stretch(frame: Frame, interval: Interval, across: number): string {
  const [from, to] = frame.range(interval);
  return frame.path([from, across], [to, across]);
}

function drawSpan(frame: Frame, span: Span, lifeline: Lifeline): Shape {
  const { role, thick } = span;
  // The bar of a phase takes the place of the line.
  const bars = frame.phasesOf(lifeline).map((phase) => frame.range(phase));
  const d = frame.lineWithGaps(frame.range(span), frame.lanes.get(lifeline.id)!, bars);
  if (isStopped(span)) return stroke(d, 'idle', 1.5, { 'stroke-dasharray': role === 'crashed' ? '4 5' : '1.5 3' });
  if (thick && !(frame.isStrip && lifeline.phases.length > 0)) return bar(d, role, Math.min(7, frame.gap / 4.5));
  return stroke(d, ROLES[role].line, ROLES[role].wears === 'crown' && !frame.isStrip ? 3 : 1.5);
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
    const { spans } = lifelines.find(({ id }) => id === call.to)!;
    const role = spans.find((span) => contains(span, working.fromUs))?.role ?? 'idle';
    return bar(stretch(frame, working, frame.lanes.get(call.to)!), role, 7);
  });
}

function drawTimeouts(frame: Frame): Shape[] {
  const { timeouts, fromUs, untilUs } = frame.excerpt;
  const longestUs = Math.max(
    ...timeouts.map((timeout) => timeout.deadlineUs - Math.max(timeout.fromUs, frame.isStrip ? fromUs : 0)),
  );
  const pxPerUs = Math.min(frame.isStrip ? 7 : 11, frame.gap / 4) / longestUs;
  const foldsUs = frame.folds.flatMap((fold) => [fold.fromUs, fold.untilUs]);
  return timeouts.map((timeout) => {
    const across = frame.lanes.get(timeout.lane)!;
    const times = [
      Math.max(fromUs, timeout.fromUs),
      ...foldsUs.filter((timeUs) => contains(timeout, timeUs)),
      Math.min(untilUs, timeout.untilUs),
    ];
    const edge = (side: number): Spot[] =>
      times.map((timeUs) => [frame.along(timeUs), across + side * (timeout.deadlineUs - timeUs) * pxPerUs]);
    return area(frame.path(...edge(-1), ...edge(1).reverse()), 'follower', hasExpired(timeout) ? 0.5 : 0.2);
  });
}

/** A jagged line between the sides of each partition. */
function drawWalls(frame: Frame): Shape[] {
  return frame.excerpt.partitions.flatMap((partition) => {
    const [from, to] = frame.range(partition);
    const teeth = Math.max(1, Math.round((to - from) / 7));
    const zigzag = (across: number): string =>
      frame.path(
        ...Array.from({ length: teeth + 1 }, (_, index): Spot => [
          from + ((to - from) * index) / teeth,
          across + (index % 2 ? 1.5 : -1.5),
        ]),
      );
    return frame.walls(partition).map((across) => stroke(zigzag(across), 'fail', 1.3, { opacity: 0.8 }));
  });
}

/** Two slashes for each fold, on the lines at these positions. */
export function drawBreaks(frame: Frame, lines: readonly number[], arm: number): Shape[] {
  const slashes = (along: number) => lines.map((at) => frame.path([along - 2, at + arm], [along + 2, at - arm]));
  return frame.folds.map((fold) =>
    stroke([-2, 2].flatMap((by) => slashes(frame.along((fold.fromUs + fold.untilUs) / 2) + by)).join(''), 'muted', 1.2),
  );
}

/** A tinted band for as long as the network is cut, or a node is crashed or frozen. */
export function drawOutages(frame: Frame): Shape[] {
  const { lifelines, partitions } = frame.excerpt;
  const first = Math.min(...frame.lanes.values());
  const last = Math.max(...frame.lanes.values());
  const band = (interval: Interval, across: number, width: number, token: string, opacity: number): Shape[] =>
    overlaps(interval, frame.excerpt) ? [stroke(stretch(frame, interval, across), token, width, { opacity })] : [];
  return [
    ...partitions.flatMap((each) => band(each, (first + last) / 2, last - first + 18, 'fail', 0.1)),
    ...lifelines.flatMap(({ id, spans }) =>
      spans
        .filter(isStopped)
        .flatMap((span) => band(span, frame.lanes.get(id)!, 15, span.role === 'crashed' ? 'fail' : 'idle', 0.2)),
    ),
  ];
}

export function drawLifelines(frame: Frame): Shape[] {
  const { excerpt, lanes } = frame;
  const spans = excerpt.lifelines.flatMap((lifeline) =>
    lifeline.spans
      .filter((span) => overlaps(span, excerpt))
      .map((span) => ({ span, across: lanes.get(lifeline.id)!, lifeline })),
  );
  const crossbars = spans
    .filter(({ span }) => (frame.isStrip ? isStopped(span) : span.role === 'crashed') && span.fromUs >= excerpt.fromUs)
    .map(({ span, across }) =>
      frame.path([frame.along(span.fromUs), across - 9], [frame.along(span.fromUs), across + 9]),
    );
  return [
    ...drawWalls(frame),
    ...drawTimeouts(frame),
    ...spans.map(({ span, lifeline }) => drawSpan(frame, span, lifeline)),
    ...drawCalls(frame),
    ...crossbars.map((d) => stroke(d, 'text', 2.5)),
  ];
}

/** The roles that nodes would have had without the reader's action, as faint lines beside their lifelines. */
export function drawOldFuture(frame: Frame, oldFuture: OldFuture): Shape[] {
  return [...frame.lanes].flatMap(([id, across]) =>
    (oldFuture.get(id) ?? [])
      .filter((span) => overlaps(span, frame.excerpt))
      .map((span) =>
        stroke(stretch(frame, span, across + 7), ROLES[span.role].line, span.thick ? 3 : 1, {
          opacity: 0.55,
          class: 'old-future',
        }),
      ),
  );
}

export function drawHairlines(frame: Frame): Shape[] {
  const { messages, arrows } = frame.excerpt;
  const quiet = messages.filter((message) => !arrows.has(message));
  // Dense traffic would otherwise add up to a solid block.
  const opacity = 0.45 * Math.min(1, Math.sqrt((frame.end - frame.start) / (12 * quiet.length)));
  const byColour = groupBy(quiet, ({ style }) => (style.label === 'ack' ? 'idle' : ROLES[style.role].line));
  return [...byColour].map(([token, group]) =>
    stroke(group.map((message) => frame.path(...frame.route(message))).join(''), token, 1, { opacity }),
  );
}

export function drawArrow(
  frame: Frame,
  message: RecordedMessage,
  token = ROLES[message.style.role].line,
  width = 1.6,
): Shape[] {
  const [from, to] = frame.route(message);
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]) || 1;
  const along = (to[0] - from[0]) / length;
  const across = (to[1] - from[1]) / length;
  const beforeEnd = (back: number, aside = 0): Spot => [
    to[0] - along * back - across * aside,
    to[1] - across * back + along * aside,
  ];
  const shaft = stroke(frame.path(from, beforeEnd(Math.min(7, length))), token, width, { 'data-message': message.id });
  const wing = width + 1.9;
  return message.loss
    ? [shaft]
    : [shaft, area(frame.path(beforeEnd(1.5), beforeEnd(10, wing), beforeEnd(10, -wing)), token)];
}

/** Where messages are lost. Crosses that would touch are merged, and arrows take precedence over hairlines. */
export function crossesOf(frame: Frame): readonly Spot[] {
  const { excerpt } = frame;
  const crosses: Spot[] = [];
  for (const message of new Set([...excerpt.arrows, ...excerpt.messages])) {
    if (!message.loss || !contains(excerpt, message.untilUs)) continue;
    const [, end] = frame.route(message);
    const spacing = excerpt.arrows.has(message) ? 14 : 22;
    if (crosses.every(([along, across]) => Math.hypot(along - end[0], across - end[1]) > spacing)) crosses.push(end);
  }
  return crosses;
}

export function drawCrosses(frame: Frame, crosses: readonly Spot[]): Shape[] {
  const arm = crosses.length > 12 ? 2.8 : 4;
  const diagonal = ([along, across]: Spot, side: number): string =>
    frame.path([along - arm, across - side * arm], [along + arm, across + side * arm]);
  return crosses.map((spot) =>
    stroke(diagonal(spot, 1) + diagonal(spot, -1), 'fail', arm * 0.45, { 'stroke-linecap': 'round', class: 'loss' }),
  );
}

/** A ring where a handler runs, in the colour that its node has after it. */
export function drawHandler(frame: Frame, { id, role }: Lane, nowUs: number): Shape {
  const [cx, cy] = frame.point([frame.along(nowUs), frame.lanes.get(id)!]);
  return shape('circle', {
    cx,
    cy,
    r: 7.5,
    fill: 'none',
    stroke: colour(ROLES[role].line),
    'stroke-width': 3,
    class: 'handler',
  });
}

/**
 * A dot on the playhead for each message in flight.
 *
 * @param state - Decides which they are in the middle of an instant.
 */
export function drawInFlight(frame: Frame, nowUs: number, state?: Networked): Shape[] {
  const { messages, arrows } = frame.excerpt;
  return messages
    .filter(({ id, fromUs, untilUs }) =>
      state ? state.network.inFlight.has(id) && nowUs <= untilUs : fromUs <= nowUs && nowUs < untilUs,
    )
    .map((message) => {
      const [[, from], [, to]] = frame.route(message);
      const share = (nowUs - message.fromUs) / (message.untilUs - message.fromUs);
      const [cx, cy] = frame.point([frame.along(nowUs), from + (to - from) * share]);
      const r = arrows.has(message) ? 4.8 : 3;
      return shape('circle', { cx, cy, r, fill: colour(ROLES[message.style.role].line), stroke: colour('page') });
    });
}
