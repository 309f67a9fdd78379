/** A block that stands on a card, with a value on its front. In px. */
import { defineBody } from '../../../../scene/bodies/body.ts';
import { at, box as cuboid, layers, rect } from '../../../../scene/bodies/parts.ts';
import { FORESHORTENING } from '../../../../scene/chart-view.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import { pxPerHeight, pxPerUnit } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { boxAt, grown, middleOf } from '../packing.ts';
import { writeIn } from '../pill.ts';
import { typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import type { Item } from './contents.ts';

/** The height at which a block's top is seen. */
export const lid = 4;
const padding = 10;

/** A text that is too long for one line gets smaller before it wraps. */
export function tileOf(words: string, room: number, size: number): Size & { readonly text: Lines } {
  const usual = typeset(words, room - padding, size, 700);
  const text = usual.lines.length > 1 ? typeset(words, room - padding, 12, 700) : usual;
  return {
    text,
    width: Math.ceil(Math.max(size + 11, text.width + padding)),
    height: Math.ceil(Math.max(1.2 * size, text.height) + 4 + lid),
  };
}

export interface BlockLook {
  /** Its front is white, inside a frame of its colour. */
  readonly isFramed?: boolean;
  /** It passes in front of the other bodies. */
  readonly isTravelling?: boolean;
}

export function drawBlock(sketch: Sketch, id: string, box: Box, tone: string, look: BlockLook = {}): void {
  const width = Math.round(box.right - box.left) / pxPerUnit;
  const height = Math.round(box.bottom - box.top - lid) / pxPerHeight;
  const depth = lid / pxPerUnit / FORESHORTENING;
  const body = defineBody(`${look.isFramed ? 'framed' : 'plain'}-tile-${width}-${height.toFixed(2)}`, () => [
    cuboid('tone', width, height, depth),
    look.isFramed ? at(0, height / 2, depth / 2, layers(rect('paper', width - 0.11, height - 0.12))) : [],
  ]);
  sketch.stand(id, { x: middleOf(box).x, y: box.bottom - lid / 2 }, { body, tone }, look.isTravelling);
}

export function drawTile(
  sketch: Sketch,
  id: string,
  box: Box,
  { text, tone }: Item,
  size: number,
  look: BlockLook,
): void {
  if (text === '')
    return sketch.outline(
      `${id}/empty`,
      grown({ ...box, top: box.top + lid }, -1),
      4,
      tone === 'fail' ? tone : 'link',
      true,
    );
  drawBlock(sketch, `${id}/tile`, box, tone, look);
  const lines = tileOf(text, box.right - box.left + 0.01, size).text;
  writeIn(sketch, `${id}/value`, lines, { ...box, top: box.top + lid }, look.isFramed ? 'paper-ink' : 'ink');
}

export const markChange = (sketch: Sketch, id: string, box: Box): void =>
  sketch.outline(`${id}/changed`, grown(box, 1.5), 5, 'accent');

export const nameOf = (name: string, room: number): Lines => typeset(name, room, 12, 500);

/** The corner at which something of this size stands level with a tile's text. */
export const beside = (tile: Box, x: number, { height }: Size): Spot => ({
  x,
  y: Math.max(tile.top, middleOf(tile).y + (lid - height) / 2),
});

/** Says what a value was, if that fits between the two x. It gets no room of its own. */
export function writePast(sketch: Sketch, id: string, past: string, tile: Box, from: number, to: number): void {
  const lines = typeset(past, Infinity, 12);
  if (from + lines.width <= to) writeIn(sketch, `${id}/was`, lines, boxAt(beside(tile, from, lines), lines), 'muted');
}
