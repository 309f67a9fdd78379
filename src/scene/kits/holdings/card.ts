/** A value on an upright card, under its name. */
import { defineBody } from '../../bodies/body.ts';
import { at, layers, leaning, rect } from '../../bodies/parts.ts';
import { boxAround } from '../../layout/boxes.ts';
import { pxPerUnit } from '../sketch.ts';
import { nameStyle, nameWidth, widest } from './content.ts';
import type { Content, Form } from './content.ts';

const height = 44;
const head = 17;

function bodyOf(width: number) {
  // Leaning towards the camera, a card is seen at 0.96 of its height.
  const wide = width / pxPerUnit;
  const high = height / pxPerUnit / 0.96;
  const band = head / pxPerUnit;
  const paper = at(0, 0.035 - band / 2, 0.05, layers(rect('paper', wide - 0.14, high - band - 0.07)));
  return defineBody(`named-card-${width}`, () => leaning(at(0, high / 2, 0, [rect('tone', wide, high, 0.1), paper])));
}

export function cardForm(contents: readonly Content[], most: number): Form {
  const texts = contents.map(({ text }) => text);
  const size = widest(texts, 17) <= 80 ? 17 : widest(texts, 14) + 18 <= most ? 14 : 12;
  const width = 2 * Math.ceil(Math.max(52, nameWidth(contents) + 14, widest(texts, size) + 16) / 2);
  return {
    width,
    height,
    draw(sketch, id, { x, y }, { name, text, tone }, { isNew }) {
      const around = (margin: number) => boxAround(x, y + height / 2, width + 2 * margin, height + 2 * margin);
      if (text === '') sketch.outline(`${id}/empty`, around(-1), 3, tone === 'fail' ? tone : 'link', true);
      // Its text is there at once, so the card must not drop in.
      else sketch.stand(`${id}/card`, { x, y: y + height }, { body: bodyOf(width), tone, moves: true });
      sketch.write(`${id}/name`, name, { x, y: y + 9.5 }, { ...nameStyle, ...(text && { tone: 'ink' }) });
      sketch.write(`${id}/value`, text, { x, y: y + 30 }, { size, weight: 700, tone: 'paper-ink' });
      if (isNew) sketch.outline(`${id}/changed`, around(3), 5, 'accent');
      return height;
    },
  };
}
