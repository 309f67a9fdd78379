/**
 * Values on solids: in an ink colour on a face, and in the text colour inside an outline. A value shrinks with its
 * object, and goes on a tag if the object is too small even for the smallest text.
 */
import { drawnAs } from '../bodies/prop.ts';
import type { Camera } from '../camera.ts';
import type { SolidMark } from '../picture.ts';
import { solidTextAt, toneOf } from '../solid-shapes.ts';
import { boxAround, grown, overlaps } from './boxes.ts';
import { SMALLEST, SMALLEST_FIXED, valueSizes } from './names.ts';
import { isThere, write, type LaidText } from './text.ts';
import { textWidth } from './widths.ts';

/** The px that a tag reaches beyond each end of its text. */
const TAG_PAD = 3;

/** The largest size at which a solid's text fits, or else the smallest. */
function sizeOf(camera: Camera, solid: SolidMark): number {
  const { text = '' } = solid;
  const room = solidTextAt(solid)!.width * camera.scale;
  // A word is more likely than a number to be wider than estimated.
  const margin = text.length > 3 ? 0.15 * room : 2;
  // Small text may reach the edge, which is better than shrinking further.
  const fits = (size: number): boolean => textWidth(text, size, 600) <= room - (size > SMALLEST ? margin : 0);
  return valueSizes(camera, solid.height).find(fits) ?? SMALLEST_FIXED;
}

function solidText(camera: Camera, solid: SolidMark, size: number): LaidText {
  const { id, node, role, text = '', finish, body } = solid;
  const onPaper = body && drawnAs(solid).body.parts.some(({ material }) => material === 'paper');
  const tone = onPaper ? 'paper-ink' : body === 'missing' || finish === 'outline' ? 'text' : 'ink';
  return write(camera, solidTextAt(solid)!, {
    key: `solid/${id}`,
    id: node ?? id,
    kind: 'digit',
    text,
    role,
    size,
    tone,
    on: { tone: toneOf(solid), isTop: !body, opacity: solid.opacity },
  });
}

/** The places for a value's tag: on its object, then above and below. Without a tag, ink would vanish on a dark ground. */
function tagsFor(value: LaidText): LaidText[] {
  const { x, left, right, size } = value;
  const height = size + 2;
  return [value.y, value.y - height, value.y + height].map((y) => ({
    ...value,
    ...boxAround(x, y, right - left, height),
    y,
    tone: 'text',
    ground: 'pill',
  }));
}

/** The entries of one log share a size. */
const rowOf = ({ id, entry }: SolidMark): string => (entry ? id.split('/')[0]! : id);

/** A value is left out only if it would cover an earlier one, as in a stack of cards, or one of the texts in `before`. */
export function solidTexts(camera: Camera, solids: readonly SolidMark[], before: readonly LaidText[]): LaidText[] {
  const written = solids.filter((solid) => solid.text && isThere(solid) && solidTextAt(solid));
  const sizes = new Map<string, number>();
  for (const solid of written)
    sizes.set(rowOf(solid), Math.min(sizeOf(camera, solid), sizes.get(rowOf(solid)) ?? Infinity));

  const texts = [...before];
  const isFree = (text: LaidText): boolean =>
    !texts.some((other) => overlaps(grown(text, text.ground ? TAG_PAD : 0, 0), other, -1));
  for (const solid of written) {
    const value = solidText(camera, solid, sizes.get(rowOf(solid))!);
    const overhangs = value.size === SMALLEST_FIXED && value.right - value.left > solid.width * camera.scale;
    const text = (overhangs ? tagsFor(value) : [value]).find(isFree);
    if (text) texts.push(text);
  }
  return texts.slice(before.length);
}
