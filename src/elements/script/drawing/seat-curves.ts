/** The curve of a message through the aisle between two seats, and the place of its envelope on that curve. In px. */
import type { Spot } from '../../../scene/marks/point.ts';
import { headSize } from './arrowheads.ts';
import { lengthOf, upTo } from './polyline.ts';
import type { Arrangement, Seat } from './seat-arrangements.ts';

/** Half the size of an envelope. */
export const envelope = { x: 12, y: 9 };
/** The number of straight pieces in a curve. */
const pieces = 24;
/** An envelope would hide most of a straight arrow that is shorter than this. */
const shortArrow = 70;

/** A point near a seat's port: `out` into the aisle, and `along` it to the right or downwards. */
const nearPort = ({ port, facing }: Seat, out: number, along: number): Spot => ({
  x: port.x + facing.x * out + Math.abs(facing.y) * along,
  y: port.y + facing.y * out + Math.abs(facing.x) * along,
});

/** The point at `t`, from 0 to 1, on a cubic Bézier curve. */
function onBezier([a, b, c, d]: readonly [Spot, Spot, Spot, Spot], t: number): Spot {
  const u = 1 - t;
  const blend = (axis: 'x' | 'y'): number =>
    a[axis] * (u * u * u) + b[axis] * (3 * u * u * t) + c[axis] * (3 * u * t * t) + d[axis] * (t * t * t);
  return { x: blend('x'), y: blend('y') };
}

/** The points of a curve that leaves one participant's port straight into the aisle, and enters the other's. */
export function curveBetween({ seats, swing }: Arrangement, from: number, to: number): Spot[] {
  const start = seats.get(from)!;
  const end = seats.get(to)!;
  const isSameSide = start.facing.x === end.facing.x && start.facing.y === end.facing.y;
  const out = isSameSide ? swing : 0.8 * swing;

  // A message to itself is a loop, which leaves and returns on either side of the port.
  const spread = from === to ? 10 : 0;
  const controls = [
    nearPort(start, 0, -spread),
    nearPort(start, out, -2.4 * spread),
    nearPort(end, out, 2.4 * spread),
    nearPort(end, 0, spread),
  ] as const;

  return Array.from({ length: pieces + 1 }, (_, index) => onBezier(controls, index / pieces));
}

/** The centre of a message's envelope, `share` of the way through its journey. It keeps off the arrowheads. */
export function envelopeOn(curve: readonly Spot[], share: number): Spot {
  const length = lengthOf(curve);
  const travelling = (from: number, to: number): Spot => upTo(curve, from + (to - from) * share).at(-1)!;

  // The envelope travels beside a short arrow that is horizontal or vertical, as far as its middle.
  const start = curve[0]!;
  const end = curve.at(-1)!;
  const dx = Math.abs(end.x - start.x);
  const dy = Math.abs(end.y - start.y);
  const isStraight = Math.min(dx, dy) < 1 && length < dx + dy + 1;
  if (isStraight && length < shortArrow) {
    const { x, y } = travelling(envelope.x, length / 2);
    return dy > dx ? { x: x + (envelope.x + 6), y } : { x, y: y - (envelope.y + 6) };
  }

  // It travels on any other arrow, and comes to rest a little past the middle.
  const clearOfHead = Math.min(length / 2, headSize + envelope.x + 12);
  return travelling(Math.min(clearOfHead, length / 4), Math.min(0.62 * length, length - clearOfHead));
}
