/** Text on solids: in an ink colour on a face, and in the text colour inside an outline. */
import { drawnAs } from '../bodies/prop.ts';
import type { Camera } from '../camera.ts';
import type { SolidMark } from '../picture.ts';
import { solidTextAt } from '../solid-shapes.ts';
import { overlaps } from './boxes.ts';
import { SMALLEST, valueSizes } from './names.ts';
import { write, type LaidText } from './text.ts';
import { textWidth } from './widths.ts';

/** Returns an empty list if the text does not fit. */
function solidText(camera: Camera, solid: SolidMark): LaidText[] {
  const { id, node, role, text = '', finish, body } = solid;
  const at = text !== '' && (solid.tween?.presence ?? 1) >= 0.5 && solidTextAt(solid);
  if (!at) return [];
  const room = at.width * camera.scale;
  // A word is more likely than a number to be wider than estimated.
  const margin = text.length > 3 ? 0.15 * room : 2;
  // The smallest size may reach the edge, which is better than a blank record.
  const size = valueSizes(camera).find((each) => textWidth(text, each, 600) <= room - (each > SMALLEST ? margin : 0));
  if (size === undefined) return [];
  const onPaper = body && drawnAs(solid).body.parts.some(({ material }) => material === 'paper');
  const tone = onPaper ? 'paper-ink' : body === 'missing' || finish === 'outline' ? 'text' : 'ink';
  return [write(camera, at, { key: `solid/${id}`, id: node ?? id, kind: 'digit', text, role, size, tone })];
}

/** Drops any text that would overlap an earlier one, or one of the texts in `before`. */
export function solidTexts(camera: Camera, solids: readonly SolidMark[], before: readonly LaidText[]): LaidText[] {
  const texts = [...before];
  for (const solid of solids)
    for (const text of solidText(camera, solid))
      if (!texts.some((other) => overlaps(text, other, -1))) texts.push(text);
  return texts.slice(before.length);
}
