/** The arrowheads of Mermaid's messages, for the picture and the sequence diagram alike. */
import type { Message } from '../../../models/script/script.ts';
import type { Spot } from '../../../scene/marks/point.ts';

/** The length of an arrowhead in the picture. */
export const headSize = 12;

export interface Stroke {
  readonly points: readonly Spot[];
  readonly isFilled: boolean;
}

/** The head at the first of the points. It follows the line over its own length, so that it sits straight on a curve. */
function headAt(way: readonly Spot[], { head }: Message, size: number): Stroke[] {
  const tip = way[0]!;
  const behind = way.find(({ x, y }) => Math.hypot(tip.x - x, tip.y - y) >= size) ?? way[1]!;
  const length = Math.hypot(tip.x - behind.x, tip.y - behind.y) || 1;
  const dx = (tip.x - behind.x) / length;
  const dy = (tip.y - behind.y) / length;
  const up = dx < 0 ? -0.45 : 0.45;
  const at = (back: number, side: number): Spot => ({
    x: tip.x + size * (dy * up * side - dx * back),
    y: tip.y - size * (dx * up * side + dy * back),
  });
  if (head === 'none') return [];
  if (head === 'cross') return [1, -1].map((side) => ({ points: [at(0.1, side), at(1, -side)], isFilled: false }));
  const points = [at(1, head.endsWith('bottom') ? 0 : 1), tip, at(1, head.endsWith('top') ? 0 : -1)];
  return [{ points, isFilled: head.startsWith('filled') }];
}

/** The heads of a message that is drawn along these points. */
export const arrowheads = (way: readonly Spot[], message: Message, size: number): Stroke[] => [
  ...headAt([...way].reverse(), message, size),
  ...(message.isTwoWay ? headAt(way, message, size) : []),
];
