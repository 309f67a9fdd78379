/** A tile is a block that stands on a card, with a value on its front. This also writes the texts beside one. In px. */
import { defineBody } from '../../../../scene/bodies/body.ts';
import { at, box as cuboid, layers, rect } from '../../../../scene/bodies/parts.ts';
import { FORESHORTENING } from '../../../../scene/chart-view.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import { pxPerHeight, pxPerUnit } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { centreOf, grown } from '../../../../scene/layout/boxes.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { boxAt } from '../packing.ts';
import { writeIn, writeOn } from '../pill.ts';
import { smallestSize, typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import type { Item } from './contents.ts';

/** The camera looks down, so this much of a block's box is taken by its top face. */
export const lid = 4;
/** The front of a tile is this much larger than its text. */
const paddingX = 10;
const paddingY = 4;

export interface BlockLook {
  /** Its front is white, inside a frame of its colour. */
  readonly isFramed?: boolean;
  /** It passes in front of the other bodies. */
  readonly isTravelling?: boolean;
}

/** The part of a block's box that is its front face. */
export const frontOf = (box: Box): Box => ({ ...box, top: box.top + lid });

export const movedBy = ({ left, top, right, bottom }: Box, { x, y }: Spot): Box => ({
  left: left + x,
  top: top + y,
  right: right + x,
  bottom: bottom + y,
});

/** Measures a tile. A text that is too long for one line gets smaller before it wraps. */
export function tileOf(words: string, room: number, fontSize: number): Size & { readonly text: Lines } {
  const usual = typeset(words, room - paddingX, fontSize, 700);
  const text = usual.lines.length > 1 ? typeset(words, room - paddingX, smallestSize, 700) : usual;

  // A tile with one letter, or with none, is about square.
  const leastWidth = fontSize + 11;
  const leastTextHeight = 1.2 * fontSize;
  return {
    text,
    width: Math.ceil(Math.max(leastWidth, text.width + paddingX)),
    height: Math.ceil(Math.max(leastTextHeight, text.height) + paddingY + lid),
  };
}

/** Stands a block so that it is seen to fill the box. */
export function drawBlock(sketch: Sketch, id: string, box: Box, tone: string, look: BlockLook = {}): void {
  // Bodies are measured in the scene's units. Whole pixels let blocks of about the same size share one shape.
  const width = Math.round(box.right - box.left) / pxPerUnit;
  const height = Math.round(box.bottom - box.top - lid) / pxPerHeight;
  const depth = lid / pxPerUnit / FORESHORTENING;

  const body = defineBody(`${look.isFramed ? 'framed' : 'plain'}-tile-${width}-${height.toFixed(2)}`, () => [
    cuboid('tone', width, height, depth),
    look.isFramed ? at(0, height / 2, depth / 2, layers(rect('paper', width - 0.11, height - 0.12))) : [],
  ]);
  const foot = { x: centreOf(box).x, y: box.bottom - lid / 2 };
  sketch.stand(id, foot, { body, tone }, look.isTravelling);
}

/** An item without text is drawn as an empty place. */
export function drawTile(
  sketch: Sketch,
  id: string,
  box: Box,
  { text, tone }: Item,
  fontSize: number,
  look: BlockLook,
): void {
  if (text === '') {
    sketch.outline(`${id}/empty`, grown(frontOf(box), -1), 4, tone === 'fail' ? 'fail' : 'link', true);
    return;
  }

  // The extra width keeps a rounding error from wrapping a text that just fits.
  const lines = tileOf(text, box.right - box.left + 0.01, fontSize).text;
  drawBlock(sketch, `${id}/tile`, box, tone, look);
  if (look.isFramed) writeIn(sketch, `${id}/value`, lines, frontOf(box), 'paper-ink');
  else writeOn(sketch, `${id}/value`, lines, frontOf(box), tone);
}

export const markChange = (sketch: Sketch, id: string, box: Box): void =>
  sketch.outline(`${id}/changed`, grown(box, 1.5), 5, 'accent');

export const typesetValueName = (name: string, room: number): Lines => typeset(name, room, smallestSize, 500);

/** The corner at which something of this size stands level with a tile's text. */
export const beside = (tile: Box, x: number, { height }: Size): Spot => ({
  x,
  y: Math.max(tile.top, centreOf(tile).y + (lid - height) / 2),
});

/** Says what a value was, if that fits between `left` and `right`. It gets no room of its own. */
export function writePast(sketch: Sketch, id: string, past: string, tile: Box, left: number, right: number): void {
  const lines = typeset(past, Infinity, smallestSize);
  if (left + lines.width > right) return;
  writeIn(sketch, `${id}/was`, lines, boxAt(beside(tile, left, lines), lines), 'muted');
}
