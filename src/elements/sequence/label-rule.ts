/** Applies the rule for all labels to a sequence: where a label can stand without being taken for something else. */
import { crosses, gapTo, isNearest } from '../../scene/layout/nearness.ts';
import type { Box as Edges, Stroke } from '../../scene/layout/nearness.ts';
import type { Annotation } from './annotations.ts';
import type { Box, Frame, Spot } from './frame.ts';
import { acrossAll } from './remarks.ts';

/** In px: how far a label may be from its subject, and how much further from it other arrows must be. */
export const reach = 12;
const arrowLead = 2;

export const edgesOf = ({ x, y, width, height }: Box, dx = 0, dy = 0): Edges => ({
  left: x - dx,
  right: x + width + dx,
  top: y - dy,
  bottom: y + height + dy,
});

export function strokeOf(frame: Frame, [from, to = from]: readonly Spot[]): Stroke {
  const [x, y] = frame.point(from!);
  const [toX, toY] = frame.point(to!);
  return { from: { x, y }, to: { x: toX, y: toY } };
}

export function subjectsOf(frame: Frame, annotation: Annotation, isWhole = !annotation.namesStart): Stroke[] {
  const { messages, extent, lane, anchors, fallbacks = [] } = annotation;
  if (messages && !annotation.isMoment) return messages.map((message) => strokeOf(frame, frame.route(message)));
  const ends = extent?.map((along): Spot => [along, lane!]);
  if (ends && isWhole) return [strokeOf(frame, ends)];
  return [...anchors, ...fallbacks.slice(0, 1)].map((spot) => strokeOf(frame, [spot]));
}

const namesBar = ({ extent, namesStart }: Annotation): boolean => extent !== undefined && !namesStart;

/** Whether a reader could take one label for the name of what another describes. */
function isRival(own: Annotation, other: Annotation): boolean {
  if (own.text === other.text) return false;
  if (own.messages) return other.messages !== undefined || other.isMoment === true;
  if (own.isMoment && other.messages)
    return !other.messages.some((each) => [each.fromUs, each.untilUs].includes(own.timeUs));
  if (other.namesStart) return false;
  // A label that names an instant reads as an event, and one that names a bar reads as a state.
  return own.lane !== undefined && other.lane !== undefined && namesBar(own) === namesBar(other);
}

/** The distance to the nearest stroke, up to a limit. Most strokes are ruled out without being measured. */
function gapToNearest(box: Edges, strokes: readonly Stroke[], limit: number): number {
  const around = { left: box.left - limit, right: box.right + limit, top: box.top - limit, bottom: box.bottom + limit };
  return strokes.reduce((gap, each) => (crosses(each, around) ? Math.min(gap, gapTo(box, each)) : gap), limit);
}

/** Returns a function that rates a box: low if it is near the subject and far from rivals, and Infinity if it misleads. */
export function doubtFor(frame: Frame, own: Annotation, all: readonly Annotation[]): (box: Box) => number {
  const subjects = subjectsOf(frame, own);
  const rivals = all.filter((other) => isRival(own, other)).flatMap((other) => subjectsOf(frame, other));
  return (box) => {
    // A name may be longer than its bar, and a reader then goes by its middle.
    const edges = edgesOf(box, namesBar(own) ? -box.width / 3 : 0);
    const distance = gapToNearest(edges, subjects, reach + 1);
    if (distance > reach) return Infinity;
    // A lifeline separates the label of its dot from the arrows on its other side.
    const side = own.isMoment ? box.y + box.height / 2 - own.lane! : 0;
    const onSide = side ? rivals.filter(({ from, to }) => ((from.y + to.y) / 2 - own.lane!) * side >= 0) : rivals;
    const toRival = gapToNearest(edges, onSide, 2 * reach);
    if (!isNearest(distance + (own.messages ? arrowLead : 0), toRival)) return Infinity;
    return distance + (own.messages ? Math.max(0, reach - toRival / 2) : 0);
  };
}

/** Returns a function that tells whether a box in a strip is clear of the lines and bars, except the label's own. */
export function clearanceFor(frame: Frame, own: Annotation, all: readonly Annotation[]): (box: Box) => boolean {
  const lanes = [...frame.lanes.values()];
  const ends = (along: number): Spot[] => [lanes[0]! - 8, lanes.at(-1)! + 8].map((across) => [along, across]);
  const lines = acrossAll(frame).map(({ fromUs }) => strokeOf(frame, ends(frame.along(fromUs))));
  const solids = all.flatMap((other) => {
    const radius = other.extent && lanes.includes(other.lane!) ? 7 : 4;
    return other.extent || other.isMoment ? { line: subjectsOf(frame, other, true)[0]!, radius } : [];
  });
  return (box) => {
    const away = (lane: number): number => Math.abs(box.y + box.height / 2 - lane);
    // The label of a loss at a partition's wall may interrupt that wall.
    const isOnWall = (y: number): boolean => own.lane === undefined && !lanes.includes(y) && away(y) <= 1;
    const nearest = Math.max(9, own.lane !== undefined && lanes.includes(own.lane) ? away(own.lane) : 0);
    return (
      lanes.every((lane) => lane === own.lane || isNearest(nearest, away(lane))) &&
      solids.every(({ line, radius }) => isOnWall(line.from.y) || !crosses(line, edgesOf(box, 5, radius))) &&
      !lines.some((line) => crosses(line, edgesOf(box, 3)))
    );
  };
}
