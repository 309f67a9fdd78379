/** A lone log stands at a slight angle, which shows the depth of its shelves. It is laid out straight. */
import { moved } from '../../../scene/crop.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Floor } from '../../../scene/picture.ts';

/** The angle in degrees. */
export const SLANT = 9;
const SLOPE = Math.tan((SLANT * Math.PI) / 180);

/** An outline that is a rectangle once it is slanted. */
export const shelf = (left: number, right: number, z: number, depth: number): Floor[] =>
  [
    [left + SLOPE * depth, -1],
    [right, -1],
    [right + SLOPE * depth, 1],
    [left + 2 * SLOPE * depth, 1],
  ].map(([x, side]) => ({ x: x! - SLOPE * depth, z: z + (side! * depth) / 2 }));

/** Moves marks back in proportion to x, so that a result stays straight below its record. */
export function drawSlanted(picture: PictureBuilder, draw: (straight: PictureBuilder) => void): void {
  const straight = new PictureBuilder();
  draw(straight);
  const marks = moved(straight.picture(), (at) => ({ ...at, z: at.z - SLOPE * at.x }));
  picture.plate(marks.plate);
  marks.islands.forEach((mark) => picture.island(mark));
  marks.links.forEach((mark) => picture.link(mark));
  marks.nodes.forEach((mark) => picture.node(mark));
  marks.packets.forEach((mark) => picture.packet(mark));
  marks.labels.forEach((mark) => picture.label(mark));
  marks.solids.forEach((mark) => picture.solid(mark));
  marks.paints.forEach((mark) => picture.paint(mark));
}
