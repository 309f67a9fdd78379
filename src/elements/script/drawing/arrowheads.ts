/** The arrowheads of Mermaid's messages, for the picture and the sequence diagram alike. */
import type { Message } from '../../../models/script/script.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import { STROKE } from '../../../scene/shapes.ts';
import { distance } from './polyline.ts';

/** The length of an arrowhead in the picture. */
export const headSize = STROKE.headPx;
/** How far each barb stands off the line, as a share of the head's length. */
const barbSpread = 0.45;

export interface Stroke {
  readonly points: readonly Spot[];
  readonly isFilled: boolean;
}

/**
 * The head at the first of the points. Its corners are given by how far they are back from the tip, and to which side.
 *
 *     (1, 1)  ╲
 *     ─(1, 0)──▶ tip
 *     (1, -1) ╱
 */
function headAt(points: readonly Spot[], { head }: Message, size: number): Stroke[] {
  const [tip, second] = points;
  if (head === 'none' || !tip || !second) return [];

  // The head follows the line over its own length, so that it sits straight on a curve.
  const behind = points.find((point) => distance(tip, point) >= size) ?? second;
  const length = distance(tip, behind) || 1;
  const dx = (tip.x - behind.x) / length;
  const dy = (tip.y - behind.y) / length;

  // Side 1 is the upper one, whether the arrow points left or right.
  const spread = dx < 0 ? -barbSpread : barbSpread;
  const cornerAt = (back: number, side: number): Spot => ({
    x: tip.x + size * (dy * spread * side - dx * back),
    y: tip.y - size * (dx * spread * side + dy * back),
  });

  if (head === 'cross')
    return [1, -1].map((side) => ({ points: [cornerAt(0.1, side), cornerAt(1, -side)], isFilled: false }));

  // A half arrowhead has only its top or its bottom barb.
  const upper = cornerAt(1, head.endsWith('bottom') ? 0 : 1);
  const lower = cornerAt(1, head.endsWith('top') ? 0 : -1);
  return [{ points: [upper, tip, lower], isFilled: head.startsWith('filled') }];
}

/** The heads of a message that is drawn along these points, from its sender to its receiver. */
export function arrowheads(points: readonly Spot[], message: Message, size: number): Stroke[] {
  const atReceiver = headAt([...points].reverse(), message, size);
  return message.isTwoWay ? [...atReceiver, ...headAt(points, message, size)] : atReceiver;
}
