/** Floor rings with equal segments, such as one for each failed probe. */
import type { Floor, PictureBuilder } from '../picture.ts';

/** The gap between segments, in turns. */
const GAP = 0.02;

export interface PartRingSpec extends Floor {
  readonly id: string;
  /** Whether each segment is filled, clockwise from the back. */
  readonly parts: readonly boolean[];
  /** The colour token of filled segments. */
  readonly tone: string;
  /** The radius of the ring's centre line. Defaults to 0.735. */
  readonly radius?: number;
  /** Defaults to 0.11. */
  readonly width?: number;
}

/** Draws a segmented ring. Unfilled segments are faint. */
export function partRing(
  picture: PictureBuilder,
  { id, x, z, parts, tone, radius = 0.735, width = 0.11 }: PartRingSpec,
): void {
  const count = parts.length;
  for (const [i, filled] of parts.entries()) {
    const from = i / count + (count > 1 ? GAP / 2 : 0),
      to = (i + 1) / count - (count > 1 ? GAP / 2 : 0);
    picture.paint({
      form: 'ring',
      id: `${id}/part-${i}`,
      tone: filled ? tone : 'link',
      opacity: filled ? 1 : 0.45,
      at: { x, z },
      radius,
      width,
      from,
      to,
    });
  }
}
