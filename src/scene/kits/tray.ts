/** Recessed trays that hold tiles. */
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
export function cornersAt(x: number, z: number, width: number, depth: number, corner: number): PaintPoint[] {
  return roundedRectangle(width, depth, corner, 6).map((p) => ({ x: p.x + x, z: p.z + z }));
}

/** Draws a recessed area in the lane colour, with a hairline. */
export function tray(picture: PictureBuilder, { id, x, z, width, depth, corner = 0.1, edge = 'grid' }: TraySpec): void {
  picture.paint({ form: 'area', id, tone: 'lane', edge, points: cornersAt(x, z, width, depth, corner) });
}

export const OFFSET = {
  pitch: 0.47,
  width: 0.405,
  depth: 0.5,
  high: 0.2,
  low: 0.1,
  newest: 0.3,
  tray: 0.66,
  pin: 0.15,
  thirds: { round: -0.165, square: 0, diamond: 0.165 },
} as const;
