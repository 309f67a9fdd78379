/** A recessed area, such as the background of a table. */
import type { PaintPoint, PictureBuilder } from '../picture.ts';
import { roundedRectangle } from '../shapes.ts';

export interface TraySpec {
  readonly id: string;
  /** The centre. */
  readonly x: number;
  readonly z: number;
  readonly width: number;
  readonly depth: number;
  /** The corner radius. Defaults to 0.1. */
  readonly corner?: number;
  /** The colour token of the hairline. Defaults to `grid`. */
  readonly edge?: string;
}

/** The outline of a rounded rectangle centred on a point. */
function cornersAt(x: number, z: number, width: number, depth: number, corner: number): PaintPoint[] {
  return roundedRectangle(width, depth, corner, 6).map((p) => ({ x: p.x + x, z: p.z + z }));
}

/** Draws a recessed area in the lane colour, with a hairline. */
export function tray(
  picture: PictureBuilder,
  { id, x, z, width, depth, corner = 0.1, edge = 'plate-edge' }: TraySpec,
): void {
  picture.paint({ form: 'area', id, tone: 'lane', edge, points: cornersAt(x, z, width, depth, corner) });
}
