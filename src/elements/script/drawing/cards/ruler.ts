/** A participant's scale: a block for each span, the ticks below, and its numeric values as pins above. In px. */
import { numbersOn, scaleOf } from '../../../../models/script/scale.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { clamp } from '../../../../scene/clamp.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { addedPositions } from '../list-changes.ts';
import { boxAt, maxBy, plus, stack, sumBy } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import { plainTone } from '../tones.ts';
import { typeset } from '../typeset.ts';
import { textsOf } from './contents.ts';
import type { Content, Item, Shown } from './contents.ts';
import { drawBlock, lid } from './tile.ts';

export interface Ruler extends Size {
  draw(sketch: Sketch, id: string, corner: Spot, held: readonly Shown[]): void;
}

const inset = 6;
const stemHeight = 9;
const tickLength = 5;
/** Spans are in proportion, but a minute beside a day still gets this share of the ruler, or it could not be seen. */
const leastShare = 0.04;

const withTag = ({ text, tag }: Item): string => (tag ? `${text} (${tag})` : text);

/** In a span, `(ok)` and `(pending)` only choose the colour. */
const spanName = (item: Item, written: string): string =>
  /^(?:ok|pending)$/i.test(written) ? item.text : withTag(item);

/** Something that stands as near to its x as the ruler's width allows. */
interface Mark extends Size {
  readonly left: number;
}

const markAt = (x: number, { width, height }: Size, room: number): Mark => ({
  left: clamp(x - width / 2, 0, room - width),
  width,
  height,
});

const touch = (one: Mark, other: Mark): boolean =>
  one.left < other.left + other.width + 3 && other.left < one.left + one.width + 3;

/** The spans, with one before the first tick and one after the last, which are empty unless a name stands there. */
function spansOf({ value, items = [] }: Content, room: number) {
  const { ticks } = scaleOf(value)!;
  const written = value.kind === 'list' ? value.items : [];
  const mean = (ticks.at(-1)!.amount - ticks[0]!.amount) / (ticks.length - 1);
  const spans = [undefined, ...ticks].map((from, at) => {
    const to = ticks[at];
    const names = [...items.keys()].slice(from ? from.item + 1 : 0, to?.item);
    const tone = items[names[0] ?? -1]?.tagTone ?? 'idle';
    return {
      words: names.map((each) => spanName(items[each]!, written[each]!.tag)).join(', '),
      tone: tone === plainTone ? (at % 2 ? 'term-2' : 'term-4') : tone,
      length: from && to ? to.amount - from.amount : names.length && mean,
    };
  });
  const shortest = leastShare * sumBy(spans, ({ length }) => length);
  const weightOf = ({ length }: { readonly length: number }): number => length && Math.max(length, shortest);
  const unit = (room - 2 * inset) / sumBy(spans, weightOf);
  return spans.map((span, at) => {
    const width = unit * weightOf(span);
    const text = typeset(span.words, width - 4, 12, 700);
    const fits = !text.isSplit && text.lines.length <= 3 && text.width <= width;
    return { ...span, left: inset + unit * sumBy(spans.slice(0, at), weightOf), width, text, fits };
  });
}

/** Lays out one value of `scale`, with a place for every pin that can stand on it. */
function layOut(content: Content, all: readonly Content[], room: number) {
  const scale = scaleOf(content.value)!;
  const { ticks } = scale;
  const spans = spansOf(content, room);
  const xOf = (amount: number): number => {
    const at = Math.max(
      1,
      ticks.findIndex((tick) => amount <= tick.amount),
    );
    const { left, width, length } = spans[at]!;
    return left + (width * (amount - ticks[at - 1]!.amount)) / length;
  };
  const lists = new Set(
    all.filter(({ items, value }) => items && numbersOn(scale, value)?.length).map(({ name }) => name),
  );
  const pinsOf = (each: Content) =>
    (numbersOn(scale, each.value) ?? []).map((amount, at) => {
      const item = each.items?.[at] ?? each;
      // The pins of a ruler's only list have a look of their own, so one name is enough for them.
      const words = at > 0 && lists.size === 1 ? withTag(item) : `${each.name} ${withTag(item)}`;
      return { key: `${each.name}\n${at}\n${words}`, name: each.name, at, item, words, x: xOf(amount) };
    });
  const pins = [...new Map(all.flatMap(pinsOf).map((pin) => [pin.key, pin])).values()]
    .sort((a, b) => Number(lists.has(b.name)) - Number(lists.has(a.name)))
    .map((pin) => ({ ...pin, ...markAt(pin.x, pillOf(pin.words, room), room) }));
  // The values that one name has in turn never meet.
  const above = stack(
    pins,
    ({ height }) => height + 3,
    (a, b) => (a.name !== b.name || a.at !== b.at) && touch(a, b),
  );
  const captionOf = (words: string, x: number, tone?: string) => {
    const text = typeset(words, room - 8, 12, 600);
    return { text, x, tone, ...markAt(x, tone ? { width: text.width + 8, height: text.height + 8 } : text, room) };
  };
  // The name of a span that is too short for it stands below, on a block in the span's colour.
  const captions = [
    ...ticks.map(({ item, amount }) => captionOf(withTag(content.items![item]!), xOf(amount))),
    ...spans.flatMap(({ fits, words, left, width, tone }) => (fits ? [] : captionOf(words, left + width / 2, tone))),
    ...(content.tag ? [captionOf(content.tag, room / 2)] : []),
  ];
  // A tick that is close to either end steps aside for that end's number, and a line leads to its place.
  for (let at = 1; at < ticks.length; at++) {
    const [before, own] = captions.slice(at - 1) as [(typeof captions)[number], (typeof captions)[number]];
    const overlap = before.left + before.width + 8 - own.left;
    if (overlap <= 0) continue;
    if (at === ticks.length - 1) before.left = Math.max(0, before.left - overlap);
    else if (at === 1) own.left = Math.min(room - own.width, own.left + overlap);
  }
  const below = stack(captions, ({ height }) => height, touch);
  const band = Math.ceil(
    Math.max(
      15,
      maxBy(spans, ({ text, fits }) => (fits ? text.height : 0)),
    ) +
      8 +
      lid,
  );
  return { spans, pinsOf, pins, above, captions, below, band };
}

/** Whether the step has changed a single value, or added this item to a list. */
function isNewPin({ isNew, value, before }: Shown, at: number): boolean {
  if (!isNew) return false;
  return !before?.items || addedPositions(textsOf(value), textsOf(before.value)).includes(at);
}

/** Undefined for a participant without a scale. */
export function rulerOf(all: readonly Content[], width: number): Ruler | undefined {
  const scales = all.filter(({ value }) => scaleOf(value));
  if (scales.length === 0) return undefined;
  const layouts = scales.map((each) => layOut(each, all, width));
  const top = maxBy(layouts, ({ above }) => above.extent && above.extent + stemHeight - 3);
  const band = maxBy(layouts, (each) => each.band);
  return {
    width,
    height: top + band + tickLength + maxBy(layouts, ({ below }) => below.extent),
    draw(sketch, id, corner, held) {
      const now = held.find(({ value }) => scaleOf(value));
      const layout =
        layouts[scales.findIndex(({ value }) => value.text === now?.value.text && value.tag === now.value.tag)];
      if (!layout) return;
      const at = (x: number, y: number): Spot => plus(corner, { x, y });
      for (const [index, span] of layout.spans.entries()) {
        if (span.width < 3) continue;
        const box = boxAt(at(span.left + 1, top), { width: span.width - 2, height: band });
        drawBlock(sketch, `${id}/span-${index}`, box, span.tone);
        if (span.fits) writeIn(sketch, `${id}/span-${index}`, span.text, { ...box, top: box.top + lid }, 'ink');
      }
      for (const [index, caption] of layout.captions.entries()) {
        const { text, left, x, tone } = caption;
        const key = `${id}/tick-${index}`;
        const box = boxAt(at(left, top + band + tickLength + layout.below.offsets[index]!), caption);
        const end = at(clamp(x, left + 4, left + caption.width - 4), top + band + tickLength);
        if (tone) drawBlock(sketch, key, box, tone);
        else sketch.line(key, [at(x, top + band), end], 'text', 1.6);
        writeIn(sketch, key, text, { ...box, top: box.top + (tone ? lid : 0) }, tone ? 'ink' : 'text');
      }
      const pins = held.flatMap((shown) =>
        layout.pinsOf(shown).map(({ key, item }) => {
          const index = layout.pins.findIndex((pin) => pin.key === key);
          const pin = layout.pins[index]!;
          const isNew = isNewPin(shown, pin.at);
          const tone = item.tagTone === plainTone && isNew ? 'client' : item.tagTone;
          const bottom = top - stemHeight - layout.above.offsets[index]!;
          return { ...pin, id: `${id}/pin-${index}`, bottom, tone, isQuiet: shown.items !== undefined };
        }),
      );
      // All stems come first, so that they pass behind the lower pins.
      for (const { id: pin, x, bottom, tone } of pins) {
        sketch.line(`${pin}/stem`, [at(x, bottom - 2), at(x, top)], `${tone}-text`, 2.4, { over: true });
        sketch.area(`${pin}/tip`, [at(x - 5, top - 3), at(x + 5, top - 3), at(x, top + 6)], `${tone}-text`, {
          over: true,
          edge: 'pill',
        });
      }
      for (const pin of pins)
        drawPill(sketch, pin.id, pillOf(pin.words, width), at(pin.left, pin.bottom - pin.height), pin);
    },
  };
}
