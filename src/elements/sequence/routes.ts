/**
 * Where messages run in the plot, and where they are lost. In px.
 *
 *     A ───●────────●────────●─────────
 *           ╲        ╲        ╲
 *            ╲        ×   ∿∿∿∿∿×∿∿∿∿∿     the wall of a partition
 *             ▼
 *     B ───────────────────────────────
 *          arrives   lost     cut
 */
import { clamp } from '../../scene/clamp.ts';
import type { Stroke } from '../../scene/layout/nearness.ts';
import type { Frame } from './frame.ts';
import type { PlotPosition } from './geometry.ts';
import { contains } from './recording.ts';
import type { Partition, RecordedMessage } from './recording.ts';
import { phaseWidth } from './room.ts';

/** A straight line in the plot. */
export interface Route {
  readonly from: PlotPosition;
  readonly to: PlotPosition;
}

/** How far from its lifeline a node's message to itself runs. */
const selfOffset = 7;
/** The least distance between two crosses. Hairlines are many, so theirs are further apart. */
const crossSpacing = { arrow: 14, hairline: 22 };

/** Where a route is on the screen. */
export const strokeOf = (frame: Frame, { from, to }: Route): Stroke => ({
  from: frame.spotOf(from),
  to: frame.spotOf(to),
});

const isBetween = (value: number, a: number, b: number): boolean => (value - a) * (value - b) < 0;

/** Where a partition separates neighbouring lifelines, across the plot. */
export function wallsOf(frame: Frame, { sides }: Partition): readonly number[] {
  const ids = frame.excerpt.lifelines.map(({ id }) => id).filter((id) => sides.has(id));
  return ids
    .filter((id, index) => index > 0 && sides.get(id) !== sides.get(ids[index - 1]!))
    .map((id) => frame.laneOf(id) - frame.gap / 2);
}

/** Where an arrow meets a lifeline. It stops at the edge of a phase's bar, which keeps the inside free for the name. */
function contactWith(frame: Frame, id: string, timeUs: number, otherId: string): number {
  const lane = frame.laneOf(id);
  const lifeline = frame.isStrip && frame.excerpt.lifelines.find((each) => each.id === id);
  if (!lifeline || !frame.phasesOf(lifeline).some((phase) => contains(phase, timeUs))) return lane;

  return lane + (Math.sign(frame.laneOf(otherId) - lane) * phaseWidth) / 2;
}

/** How far across the plot a lost message gets on its way between two lifelines. */
function lostAt(frame: Frame, { fromUs, untilUs, dueUs, loss }: RecordedMessage, from: number, to: number): number {
  const partition = loss === 'cut' && frame.excerpt.partitions.find((each) => contains(each, untilUs));
  const wall = partition && wallsOf(frame, partition).find((across) => isBetween(across, from, to));
  if (wall) return wall;

  // The cross stands as far as the message has travelled, but clear of the sender and the receiver.
  const distance = Math.abs(to - from);
  const direction = Math.sign(to - from);
  const travelled = (distance * (untilUs - fromUs)) / (dueUs - fromUs);
  const least = Math.min(14, distance / 2);
  const most = distance - (frame.isStrip ? 13 : 8);
  const across = from + direction * clamp(travelled, least, most);

  // It also moves past a lifeline between them, which had no part in the loss.
  const bystander = frame.lanes.find((lane) => isBetween(lane, from, to) && Math.abs(lane - across) < 0.3 * frame.gap);
  return bystander === undefined ? across : bystander + (direction * frame.gap) / 2;
}

/** A message's line: from where it is sent to where it arrives or is lost. */
export function routeOf(frame: Frame, message: RecordedMessage): Route {
  const sender = contactWith(frame, message.from, message.fromUs, message.to);
  const receiver = contactWith(frame, message.to, message.untilUs, message.from);
  const from = { along: frame.along(message.fromUs), across: sender };
  const to = { along: frame.along(message.untilUs), across: receiver };

  if (sender === receiver) {
    const across = sender - selfOffset;
    return { from: { ...from, across }, to: { ...to, across } };
  }
  if (message.loss) return { from, to: { ...to, across: lostAt(frame, message, sender, receiver) } };
  return { from, to };
}

/** Where messages are lost. Crosses that would touch are merged, and arrows take precedence over hairlines. */
export function crossesOf(frame: Frame): readonly PlotPosition[] {
  const { excerpt } = frame;
  const crosses: PlotPosition[] = [];
  for (const message of new Set([...excerpt.arrows, ...excerpt.messages])) {
    if (!message.loss || !contains(excerpt, message.untilUs)) continue;

    const { to } = routeOf(frame, message);
    const spacing = excerpt.arrows.has(message) ? crossSpacing.arrow : crossSpacing.hairline;
    const isApart = crosses.every(({ along, across }) => Math.hypot(along - to.along, across - to.across) > spacing);
    if (isApart) crosses.push(to);
  }
  return crosses;
}
