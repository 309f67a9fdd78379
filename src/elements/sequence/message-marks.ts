/** Draws messages: arrows for those that stand out, hairlines for the others, and crosses for losses. In px. */
import { groupBy } from '../../models/kernel/group-by.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Networked } from '../../story/notation.ts';
import { colour } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import type { Frame } from './frame.ts';
import type { PlotPosition } from './geometry.ts';
import { area, circle, stroke } from './marks.ts';
import type { RecordedMessage } from './recording.ts';
import { routeOf } from './routes.ts';

/** How far before the end of its route an arrow has the tip of its head, the end of its shaft, and the head's base. */
const beforeEndOf = { tip: 1.5, shaft: 7, base: 10 };

export function drawHairlines(frame: Frame): Shape[] {
  const { messages, arrows } = frame.excerpt;
  const hairlines = messages.filter((message) => !arrows.has(message));

  // Dense traffic would otherwise add up to a solid block.
  const opacity = 0.45 * Math.min(1, Math.sqrt((frame.end - frame.start) / (12 * hairlines.length)));

  const byColour = groupBy(hairlines, ({ style }) => (style.label === 'ack' ? 'idle' : ROLES[style.role].line));
  return [...byColour].map(([token, alike]) => {
    const routes = alike.map((message) => routeOf(frame, message));
    return stroke(routes.map(({ from, to }) => frame.path(from, to)).join(''), token, 1, { opacity });
  });
}

/** A shaft with a head. A lost message has no head, because it ends in a cross. */
export function drawArrow(
  frame: Frame,
  message: RecordedMessage,
  token = ROLES[message.style.role].line,
  width = 1.6,
): Shape[] {
  const { from, to } = routeOf(frame, message);
  const length = Math.hypot(to.along - from.along, to.across - from.across) || 1;
  const direction = { along: (to.along - from.along) / length, across: (to.across - from.across) / length };
  const beforeEnd = (back: number, aside = 0): PlotPosition => ({
    along: to.along - direction.along * back - direction.across * aside,
    across: to.across - direction.across * back + direction.along * aside,
  });

  const shaftEnd = beforeEnd(Math.min(beforeEndOf.shaft, length));
  const shaft = stroke(frame.path(from, shaftEnd), token, width, { 'data-message': message.id });
  if (message.loss) return [shaft];

  const wing = width + 1.9;
  const { tip, base } = beforeEndOf;
  return [shaft, area(frame.path(beforeEnd(tip), beforeEnd(base, wing), beforeEnd(base, -wing)), token)];
}

export function drawCrosses(frame: Frame, crosses: readonly PlotPosition[]): Shape[] {
  // Many crosses are drawn smaller, so that they do not hide the messages.
  const arm = crosses.length > 12 ? 2.8 : 4;
  const diagonal = ({ along, across }: PlotPosition, slope: 1 | -1): string =>
    frame.path(
      { along: along - arm, across: across - slope * arm },
      { along: along + arm, across: across + slope * arm },
    );

  const look = { 'stroke-linecap': 'round', class: 'loss' };
  return crosses.map((centre) => stroke(diagonal(centre, 1) + diagonal(centre, -1), 'fail', arm * 0.45, look));
}

/**
 * A dot on the playhead for each message in flight.
 *
 * @param state - Decides which they are in the middle of an instant.
 */
export function drawInFlight(frame: Frame, nowUs: number, state?: Networked): Shape[] {
  const { messages, arrows } = frame.excerpt;
  const isInFlight = ({ id, fromUs, untilUs }: RecordedMessage): boolean =>
    state ? state.network.inFlight.has(id) && nowUs <= untilUs : fromUs <= nowUs && nowUs < untilUs;

  return messages.filter(isInFlight).map((message) => {
    const { from, to } = routeOf(frame, message);
    // A message that is dropped as it is sent takes no time.
    const share = (nowUs - message.fromUs) / (message.untilUs - message.fromUs || 1);
    const centre = { along: frame.along(nowUs), across: from.across + (to.across - from.across) * share };
    const look = { fill: colour(ROLES[message.style.role].line), stroke: colour('page') };
    return circle(frame, centre, arrows.has(message) ? 4.8 : 3, look);
  });
}
