/** A count against a limit: a token in each slot, or for a large limit, ten cells. The excess piles up in red. */
import { defineBody } from '../../bodies/body.ts';
import { at, box, disc, layers, leaning } from '../../bodies/parts.ts';
import { boxAround } from '../../layout/boxes.ts';
import { pxPerUnit } from '../sketch.ts';
import { nameStyle, nameWidth, widest, widthOf } from './content.ts';
import type { Content, Form } from './content.ts';

const mostSlots = 8;
const line = 26;

const token = defineBody('token', () =>
  leaning(at(0, 0.34, 0, [disc('tone', 0.34, 0.12), at(0, 0, 0.06, layers(disc('window', 0.2)))])),
);
const cell = defineBody('count-cell', () => box('tone', 0.28, 0.34, 0.28));

/** One row is the limit. It is empty only at 0, and full only at the limit. The pile has a few rows at most. */
export function filledPlaces(count: number, limit: number): { readonly places: number; readonly filled: number } {
  const places = Math.min(limit, 10);
  const filled = Math.min(Math.ceil((places * count) / limit), count < limit ? places - 1 : Infinity);
  return { places, filled: Math.min(filled, places * (limit > mostSlots ? 5 : 2)) };
}

export function countForm(contents: readonly Content[], most: number): Form {
  const counts = contents.map(({ count }) => count!);
  const pitchOf = (limit: number): number => (limit > mostSlots ? 13 : Math.min(28, Math.max(17, (most - 8) / limit)));
  const sizes = counts.map(([count, limit]) => {
    const { places, filled } = filledPlaces(count, limit);
    return { width: places * pitchOf(limit), height: Math.max(1, Math.ceil(filled / places)) * pitchOf(limit) * 0.92 };
  });
  const values = widest(
    contents.map(({ text }) => text),
    14,
  );
  const name = nameWidth(contents);
  const isSplit = name + values + 18 > Math.max(most, 150);
  const tray = 10 + Math.ceil(Math.max(...sizes.map(({ height }) => height))) + (isSplit ? 15 : 0);
  return {
    width: Math.max(...sizes.map(({ width }) => width + 8), isSplit ? Math.max(name, values + 10) : name + values + 18),
    height: tray + line,
    draw(sketch, id, { x, y: top }, content, { isNew }) {
      const [count, limit] = content.count!;
      const { places, filled } = filledPlaces(count, limit);
      const pitch = pitchOf(limit);
      const y = top + tray;
      const length = Math.round(places * pitch + 8);
      const body = defineBody(`count-tray-${length}`, () => box('tone', length / pxPerUnit, 0.12, 0.5));
      // Slightly behind what it carries, so that the 2D view paints it first.
      sketch.stand(`${id}/tray`, { x, y: y - 0.5 }, { body, tone: 'slate' });
      for (let place = 0; place < Math.max(places, filled); place++) {
        const foot = { x: x + ((place % places) + 0.5 - places / 2) * pitch, y };
        const lift = 0.12 + (Math.floor(place / places) * pitch * 1.08) / pxPerUnit;
        const isFull = place < filled;
        const tone = place >= places ? 'fail' : !isFull ? 'key' : limit > mostSlots ? 'client' : 'leader';
        const ring = boxAround(foot.x, y - 4 - 0.4 * pitch, 0.78 * pitch, 0.78 * pitch);
        if (limit > mostSlots) sketch.stand(`${id}/${place}`, foot, { body: cell, tone, y: lift });
        else if (isFull) sketch.stand(`${id}/${place}`, foot, { body: token, tone, y: lift, size: pitch / 31 });
        else sketch.outline(`${id}/${place}/empty`, ring, 12, 'link', true);
      }
      const wide = widthOf(content.text, 14);
      const value = { x: isSplit ? x : x + widthOf(content.name, 12) / 2 + 4, y: y + 4 + line / 2 };
      const tone = content.tone === 'fail' ? 'fail-text' : 'text';
      sketch.write(
        `${id}/name`,
        content.name,
        isSplit ? { x, y: top + 7 } : { x: x - wide / 2 - 6, y: value.y },
        nameStyle,
      );
      sketch.write(`${id}/value`, content.text, value, { size: 14, weight: 700, tone });
      if (isNew) sketch.outline(`${id}/changed`, boxAround(value.x, value.y, wide + 8, 20), 5, 'accent');
      return tray + line;
    },
  };
}
