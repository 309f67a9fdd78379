/**
 * Rates a place for a label by whether a reader can tell what the label describes. Distances are in px.
 *
 * What a label describes is its subject: some arrows, a bar or a dot. A rival is the subject of another label that a
 * reader could take this one to describe. A label must be within reach of its subject, and clearly nearer to it than
 * to any rival.
 *
 *          ╲                                   ╲
 *           ╲            ┌──────┐               ╲
 *            ╲◀─────────▶│ vote │◀─────────────▶ ╲
 *             ╲ toSubject└──────┘    toRival      ╲
 *              ▼                                   ▼
 *           subject                              rival
 */
import { grown } from '../../../scene/layout/boxes.ts';
import { centreOf, crosses, gapTo, isNearest } from '../../../scene/layout/nearness.ts';
import type { Box, Stroke } from '../../../scene/layout/nearness.ts';
import type { Frame } from '../frame.ts';
import type { PlotPosition } from '../geometry.ts';
import { routeOf, strokeOf } from '../routes.ts';
import type { Annotation } from './annotation.ts';

/** How far a label may be from its subject. */
export const reach = 12;
/** A rival that is further away than this does not matter. */
const rivalReach = 2 * reach;
/** Arrows look alike, so a label must be nearer to its own by this much more than the common rule asks. */
const arrowLead = 2;

/** What the places of one label are rated against, on the screen. */
export interface Surroundings {
  readonly subject: readonly Stroke[];
  readonly rivals: readonly Stroke[];
}

/** A point as a stroke without length, so that it is measured in the same way as a line. */
export const pointStroke = (frame: Frame, position: PlotPosition): Stroke =>
  strokeOf(frame, { from: position, to: position });

/** The middle line of the bar, band or wedge that belongs to an annotation, if there is one. */
export function barOf(frame: Frame, { extent, lane }: Annotation): Stroke | undefined {
  if (!extent || lane === undefined) return undefined;

  const [from, to] = extent;
  return strokeOf(frame, { from: { along: from, across: lane }, to: { along: to, across: lane } });
}

/** Whether a label names the whole of a bar, and not only the event at its start. */
const namesBar = ({ extent, namesStart }: Annotation): boolean => extent !== undefined && !namesStart;

/** The arrows, the bar or the points that an annotation describes. */
export function subjectOf(frame: Frame, annotation: Annotation): Stroke[] {
  const { messages, isMoment, anchors, fallbacks = [] } = annotation;
  if (messages && !isMoment) return messages.map((message) => strokeOf(frame, routeOf(frame, message)));

  const bar = namesBar(annotation) && barOf(frame, annotation);
  if (bar) return [bar];

  // The first fallback is part of the subject too, such as the lower end of a violation's line.
  return [...anchors, ...fallbacks.slice(0, 1)].map((position) => pointStroke(frame, position));
}

/** Whether a reader could take the label `own` for the name of what `other` describes. */
function isRival(own: Annotation, other: Annotation): boolean {
  // Labels with the same text cannot be confused.
  if (own.text === other.text) return false;

  // The name of a message could belong to any arrow or dot.
  if (own.messages) return other.messages !== undefined || other.isMoment === true;

  // The name of a dot could belong to an arrow, unless that arrow starts or ends at the time of the dot.
  if (own.isMoment && other.messages)
    return other.messages.every(({ fromUs, untilUs }) => fromUs !== own.timeUs && untilUs !== own.timeUs);

  // The start of a fault has a crossbar and a band, which set it apart.
  if (other.namesStart) return false;

  // On lifelines, the name of an instant reads as an event, and that of a bar as a state. Only two of a kind compete.
  const areOnLifelines = own.lane !== undefined && other.lane !== undefined;
  return areOnLifelines && namesBar(own) === namesBar(other);
}

export const surroundingsOf = (frame: Frame, own: Annotation, all: readonly Annotation[]): Surroundings => ({
  subject: subjectOf(frame, own),
  rivals: all.filter((other) => isRival(own, other)).flatMap((other) => subjectOf(frame, other)),
});

/** The distance to the nearest stroke, or `limit` if all are further away. */
function gapToNearest(box: Box, strokes: readonly Stroke[], limit: number): number {
  // Most strokes miss this area, which is quicker to test than their distance.
  const nearby = grown(box, limit);

  let gap = limit;
  for (const stroke of strokes) if (crosses(stroke, nearby)) gap = Math.min(gap, gapTo(box, stroke));
  return gap;
}

const middleThirdOf = (box: Box): Box => grown(box, -(box.right - box.left) / 3, 0);

/** A lifeline separates the label of one of its dots from the rivals on its other side, so those do not count. */
function rivalsInSight(box: Box, { isMoment, lane }: Annotation, rivals: readonly Stroke[]): readonly Stroke[] {
  if (!isMoment || lane === undefined) return rivals;

  const labelOffset = centreOf(box).y - lane;
  return rivals.filter(({ from, to }) => {
    const rivalOffset = (from.y + to.y) / 2 - lane;
    return rivalOffset * labelOffset >= 0;
  });
}

/** The cost of a label in this box: low if it is near its subject and far from rivals, and Infinity if it misleads. */
export function ambiguityCost(box: Box, label: Annotation, { subject, rivals }: Surroundings): number {
  // A name may be longer than its bar, and a reader then goes by its middle.
  const measured = namesBar(label) ? middleThirdOf(box) : box;

  const toSubject = gapToNearest(measured, subject, reach + 1);
  if (toSubject > reach) return Infinity;

  const toRival = gapToNearest(measured, rivalsInSight(box, label, rivals), rivalReach);
  if (!label.messages) return isNearest(toSubject, toRival) ? toSubject : Infinity;

  // The label of a message needs a larger lead, and also pays for a rival that is merely close.
  if (!isNearest(toSubject + arrowLead, toRival)) return Infinity;
  return toSubject + (rivalReach - toRival) / 2;
}
