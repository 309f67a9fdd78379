/** Text on solids: in an ink colour on a face, and in the text colour inside an outline. */
import { drawnAs } from '../bodies/prop.ts';
import type { Camera } from '../camera.ts';
import type { SolidMark } from '../picture.ts';
import { solidTextAt } from '../solid-shapes.ts';
import { overlaps } from './boxes.ts';
import { SMALLEST, valueSizes } from './names.ts';
import { isThere, write, type LaidText } from './text.ts';
import { textWidth } from './widths.ts';

/** The largest size at which a solid's text fits, if any. */
function sizeOf(camera: Camera, solid: SolidMark): number | undefined {
  const { text = '' } = solid;
  const at = text !== '' && isThere(solid) && solidTextAt(solid);
  if (!at) return undefined;
  const room = at.width * camera.scale;
  // A word is more likely than a number to be wider than estimated.
  const margin = text.length > 3 ? 0.15 * room : 2;
  // The smallest size may reach the edge, which is better than a blank record.
  return valueSizes(camera, solid.height).find(
    (each) => textWidth(text, each, 600) <= room - (each > SMALLEST ? margin : 0),
  );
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
  });
}

/** The entries of one log share a size. */
const rowOf = ({ id, entry }: SolidMark): string => (entry ? id.split('/')[0]! : id);

/** Drops any text that would overlap an earlier one, or one of the texts in `before`. */
export function solidTexts(camera: Camera, solids: readonly SolidMark[], before: readonly LaidText[]): LaidText[] {
  const texts = [...before];
  const sizes = new Map<string, number>();
  const written = solids.filter((solid) => {
    const size = sizeOf(camera, solid);
    return size && sizes.set(rowOf(solid), Math.min(size, sizes.get(rowOf(solid)) ?? size));
  });
  for (const solid of written) {
    const text = solidText(camera, solid, sizes.get(rowOf(solid))!);
    if (!texts.some((other) => overlaps(text, other, -1))) texts.push(text);
  }
  return texts.slice(before.length);
}
