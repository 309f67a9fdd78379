/**
 * Lays out one value of `scale` as a ruler, with a place for every pin that can stand on it. In px from its left end.
 *
 *          (age 70 s)            Pins are the participant's numbers.
 *              |
 *     [ fresh ][  stale  ][]     Spans are the blocks between the ticks.
 *     |        |         | |
 *    0 s      60 s    90 s ...   Labels name the ticks, and the spans that are too short for their names.
 *
 * The author writes ticks and names in one list, as in `scale = [0 s, fresh, 60 s, stale, 90 s]`. A tick's `item` is
 * its position in that list, and the items between two ticks name the span between them.
 */
import { numbersOn } from '../../../../models/script/scale.ts';
import type { Scale } from '../../../../models/script/scale.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import { clamp } from '../../../../scene/clamp.ts';
import { maxBy, stack, sumBy } from '../packing.ts';
import { pillOf } from '../pill.ts';
import { plainTone } from '../tones.ts';
import { smallestSize, typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import type { Content, Item } from './contents.ts';
import { lid } from './tile.ts';

/** A span as the author wrote it. Those before the first tick and after the last lack one end. */
interface WrittenSpan {
  readonly from: number | undefined;
  readonly to: number | undefined;
  /** In the unit of the ticks. */
  readonly length: number;
  readonly words: string;
  readonly tone: string;
}

export interface Span extends WrittenSpan {
  readonly left: number;
  readonly width: number;
  readonly text: Lines;
  /** Its name fits on its block. */
  readonly fits: boolean;
}

/** Something that points at `x`, and is centred on it as far as the ends of the ruler allow. */
interface Anchored extends Size {
  readonly x: number;
  readonly left: number;
}

/** The offset is the distance from the row that is nearest to the spans. */
type Stacked<Thing> = Thing & { readonly offset: number };

export interface Label extends Anchored {
  readonly text: Lines;
  /** The colour of the span that it names. A tick's label has none. */
  readonly tone: string | undefined;
}

/** One number of a value. */
export interface Pin {
  readonly key: string;
  readonly name: string;
  /** In its list, or 0 for a single value. */
  readonly position: number;
  readonly item: Item;
  readonly words: string;
  readonly amount: number;
}

export interface RulerLayout {
  readonly spans: readonly Span[];
  readonly spanHeight: number;
  readonly pins: readonly Stacked<Pin & Anchored>[];
  readonly pinsHeight: number;
  readonly labels: readonly Stacked<Label>[];
  readonly labelsHeight: number;
  /** The pins that a value has on this ruler. */
  pinsOf(content: Content): Pin[];
}

/** From each end of the ruler to its spans. */
const inset = 6;
/** Spans are in proportion, but a minute beside a day still gets this share of the ruler, or it could not be seen. */
const leastShare = 0.04;
/** A block is this much larger than its text. */
const padding = 8;
const leastTextHeight = 15;
export const pinGap = 3;
const tickLabelGap = 8;

const withTag = ({ text, tag }: Item): string => (tag ? `${text} (${tag})` : text);

/** The names of spans, by their positions in the list. There, `(ok)` and `(pending)` only choose the colour. */
function spanNamesOf({ value, items = [] }: Content): string[] {
  const written = value.kind === 'list' ? value.items : [];
  return items.map((item, at) => (/^(?:ok|pending)$/i.test(written[at]?.tag ?? '') ? item.text : withTag(item)));
}

/** There is a span before the first tick and one after the last. Each has the mean length if it is named, or else none. */
function readSpans(content: Content, { ticks }: Scale): WrittenSpan[] {
  const allNames = spanNamesOf(content);
  const amounts = ticks.map(({ amount }) => amount);
  const meanLength = (Math.max(...amounts) - Math.min(...amounts)) / (ticks.length - 1);

  return [undefined, ...ticks].map((from, at) => {
    const to = ticks[at];
    const firstItem = from ? from.item + 1 : 0;
    const names = allNames.slice(firstItem, to?.item);
    const outerLength = names.length > 0 ? meanLength : 0;

    // The first name's tag gives the colour. Names without a coloured tag alternate between two. No name means idle.
    const tagTone = content.items?.slice(firstItem, to?.item)[0]?.tagTone ?? 'idle';
    const alternating = at % 2 === 1 ? 'term-2' : 'term-4';
    return {
      from: from?.amount,
      to: to?.amount,
      length: from && to ? to.amount - from.amount : outerLength,
      words: names.join(', '),
      tone: tagTone === plainTone ? alternating : tagTone,
    };
  });
}

function placeSpans(spans: readonly WrittenSpan[], room: number): Span[] {
  const leastLength = leastShare * sumBy(spans, ({ length }) => length);
  const drawnLength = ({ length }: WrittenSpan): number => (length > 0 ? Math.max(length, leastLength) : 0);
  const pxPerAmount = (room - 2 * inset) / sumBy(spans, drawnLength);

  return spans.map((span, at) => {
    const left = inset + pxPerAmount * sumBy(spans.slice(0, at), drawnLength);
    const width = pxPerAmount * drawnLength(span);
    const text = typeset(span.words, width - 4, smallestSize, 700);
    const fits = !text.isSplit && text.lines.length <= 3 && text.width <= width;
    return { ...span, left, width, text, fits };
  });
}

/** The x of an amount that lies between the first tick and the last. */
function xOf(amount: number, spans: readonly Span[]): number {
  for (const { from, to, left, width, length } of spans)
    if (from !== undefined && to !== undefined && amount <= to) return left + (width * (amount - from)) / length;
  return inset;
}

const anchoredAt = (x: number, { width, height }: Size, room: number): Anchored => ({
  x,
  left: clamp(x - width / 2, 0, room - width),
  width,
  height,
});

const touch = (one: Anchored, other: Anchored): boolean =>
  one.left < other.left + other.width + pinGap && other.left < one.left + one.width + pinGap;

/** @param isOnlyList - The pins of a ruler's only list have a look of their own, so only the first needs the name. */
function pinsOn(scale: Scale, content: Content, isOnlyList: boolean): Pin[] {
  const { name } = content;
  return (numbersOn(scale, content.value) ?? []).map((amount, position) => {
    const item = content.items?.[position] ?? content;
    const words = position > 0 && isOnlyList ? withTag(item) : `${name} ${withTag(item)}`;
    return { key: `${name}\n${position}\n${words}`, name, position, item, words, amount };
  });
}

/** Gives a place to every pin that will ever stand on the ruler. The pins of lists are nearest to the spans. */
function placePins(scale: Scale, contents: readonly Content[], spans: readonly Span[], room: number) {
  const lists = contents.filter(({ items, value }) => items && numbersOn(scale, value)?.length);
  const listNames = new Set(lists.map(({ name }) => name));
  const pinsOf = (content: Content): Pin[] => pinsOn(scale, content, listNames.size === 1);

  const distinct = new Map(contents.flatMap(pinsOf).map((pin) => [pin.key, pin]));
  const pins = [...distinct.values()]
    .sort((a, b) => Number(listNames.has(b.name)) - Number(listNames.has(a.name)))
    .map((pin) => ({ ...pin, ...anchoredAt(xOf(pin.amount, spans), pillOf(pin.words, room), room) }));

  // The values that one name has in turn are never shown together, so they may overlap.
  const takeTurns = (a: Pin, b: Pin): boolean => a.name === b.name && a.position === b.position;
  const { offsets, extent } = stack(
    pins,
    ({ height }) => height + pinGap,
    (a, b) => !takeTurns(a, b) && touch(a, b),
  );
  return { pinsOf, pins: withOffsets(pins, offsets), pinsHeight: extent };
}

const withOffsets = <Thing>(things: readonly Thing[], offsets: readonly number[]): Stacked<Thing>[] =>
  things.map((thing, at) => ({ ...thing, offset: offsets[at] ?? 0 }));

/** With a colour, the label is on a block. */
function labelAt(x: number, words: string, room: number, tone?: string): Label {
  const text = typeset(words, room - padding, smallestSize, 600);
  const size = tone ? { width: text.width + padding, height: text.height + padding } : text;
  return { text, tone, ...anchoredAt(x, size, room) };
}

/** The label of a tick that is close to either end steps aside for that end's label. A line still leads to its place. */
function clearOfEnds(tickLabels: readonly Label[], room: number): Label[] {
  const overlapOf = (one: Label, next: Label): number => Math.max(0, one.left + one.width + tickLabelGap - next.left);
  const labels = [...tickLabels];

  const [first, second] = labels;
  if (first && second && labels.length > 2)
    labels[1] = { ...second, left: Math.min(room - second.width, second.left + overlapOf(first, second)) };

  const [beforeLast, last] = labels.slice(-2);
  if (beforeLast && last)
    labels[labels.length - 2] = { ...beforeLast, left: Math.max(0, beforeLast.left - overlapOf(beforeLast, last)) };

  return labels;
}

function placeLabels({ items = [], tag }: Content, { ticks }: Scale, spans: readonly Span[], room: number) {
  const ofTicks = ticks.map(({ item, amount }) => labelAt(xOf(amount, spans), withTag(items[item]!), room));
  const ofShortSpans = spans
    .filter(({ fits }) => !fits)
    .map(({ left, width, words, tone }) => labelAt(left + width / 2, words, room, tone));
  const ofWholeScale = tag ? [labelAt(room / 2, tag, room)] : [];

  const labels = [...clearOfEnds(ofTicks, room), ...ofShortSpans, ...ofWholeScale];
  const { offsets, extent } = stack(labels, ({ height }) => height, touch);
  return { labels: withOffsets(labels, offsets), labelsHeight: extent };
}

/**
 * @param content - The value that `scale` was read from.
 * @param contents - Everything that the participant will hold.
 */
export function layOutRuler(content: Content, scale: Scale, contents: readonly Content[], room: number): RulerLayout {
  const spans = placeSpans(readSpans(content, scale), room);
  const textHeight = maxBy(spans, ({ text, fits }) => (fits ? text.height : 0));
  return {
    spans,
    spanHeight: Math.ceil(Math.max(leastTextHeight, textHeight) + padding + lid),
    ...placePins(scale, contents, spans, room),
    ...placeLabels(content, scale, spans, room),
  };
}
