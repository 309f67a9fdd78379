/** The room for one name. It fits everything that the name will hold, so that nothing moves when it changes. */
import { boxAround } from '../../layout/boxes.ts';
import { fitValue } from '../fit-value.ts';
import type { Sketch, Spot } from '../sketch.ts';
import { roundedBox } from '../sketch.ts';
import { cardForm } from './card.ts';
import { nameStyle, tagHeight, tagWidth, widest, widthOf } from './content.ts';
import type { Change, Content } from './content.ts';
import { countForm } from './count.ts';
import { listForm } from './list.ts';

export interface Slot {
  readonly width: number;
  readonly height: number;
  /** The most items that a list in it leaves out. A short `was` that is cut off counts as one. */
  readonly hidden: number;
  /** @param top - The middle of its top edge. */
  draw(sketch: Sketch, id: string, top: Spot, content: Content, change: Change): void;
  /** A name that will be set. Without it, the ground would look hollow until then. */
  drawUnset(sketch: Sketch, id: string, top: Spot, name: string): void;
}

export interface SlotSpec {
  /** What this place will show, and the texts that it may show as `was`. */
  readonly own: readonly Content[];
  readonly pasts: readonly string[];
  /** What other places show under the same name. All get one size, so that they can be compared. */
  readonly others: readonly Content[];
}

const forms = { card: cardForm, list: listForm, count: countForm };
const formOf = ({ items, count }: Content): keyof typeof forms => (items ? 'list' : count ? 'count' : 'card');

/** A tag and `was` share a line up to this width. */
const longestLine = 112;
const wasHeight = 18;

/** @param most - The whole width to keep to, if the texts allow it. */
export function slotOf({ own, pasts, others }: SlotSpec, most: number): Slot {
  const measured = new Map(
    [...new Set(own.map(formOf))].map((form) => {
      const alike = [...own, ...others].filter((each) => formOf(each) === form);
      return [form, forms[form](alike, most, own)];
    }),
  );
  const all = [...measured.values()];
  const wide = Math.max(...all.map(({ width }) => width));
  const high = Math.max(...all.map(({ height }) => height));
  const tags = Math.max(...own.map(({ tag }) => tagWidth(tag)));
  const past = Math.min(widest(pasts, 12), Math.max(wide, most));
  const isOneLine = tags + past + 4 <= Math.max(wide, Math.min(most, longestLine));
  const width = Math.ceil(Math.max(wide, tags, past, isOneLine ? tags + past + 4 : 0));
  const below = (tags && tagHeight) + (past && (tags && isOneLine ? 0 : wasHeight));
  return {
    width,
    height: high + 6 + below,
    hidden: Math.max(...all.map(({ hidden = 0 }) => hidden), Number(widest(pasts, 12) > width && width < longestLine)),
    drawUnset(sketch, id, { x, y }, name) {
      const points = roundedBox(boxAround(x, y + high / 2, wide, high), 6).map(sketch.floor);
      sketch.picture.paint({ id: `${id}/place`, form: 'area', points, tone: 'plate-edge', opacity: 0.3 });
      sketch.write(`${id}/unset`, name, { x, y: y + 9.5 }, { ...nameStyle, weight: 400 });
    },
    draw(sketch, id, { x, y }, content, change) {
      const used = measured.get(formOf(content))!.draw(sketch, id, { x, y }, content, change);
      const text = past > 0 ? fitValue(change.past, { width, size: 12, weight: 600 }) : '';
      const tag = tagWidth(content.tag);
      const top = y + used + 4;
      // A list starts at the left, and may be short.
      const centre = content.items
        ? x - (width - Math.max(isOneLine ? tag + widthOf(text, 12) + 4 : tag, widthOf(text, 12))) / 2
        : x;
      const beside = isOneLine && tag && text ? { tag: widthOf(text, 12) / 2 + 2, was: tag / 2 + 2 } : undefined;
      sketch.plaque(
        `${id}/tag`,
        content.tag,
        { x: centre - (beside?.tag ?? 0), y: top + tagHeight / 2 },
        12,
        content.tagTone,
      );
      const line = beside ? tagHeight / 2 : (tag && tagHeight) + wasHeight / 2;
      const style = { size: 12, weight: 500, tone: change.isNew ? 'text' : 'muted' };
      sketch.write(`${id}/was`, text, { x: centre + (beside?.was ?? 0), y: top + line }, style);
    },
  };
}
