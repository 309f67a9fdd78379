/** A participant's ruler. It has room for every scale that the participant will hold, and draws the present one. In px. */
import { memoized } from '../../../../models/kernel/memoized.ts';
import { scaleOf } from '../../../../models/script/scale.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import { clamp } from '../../../../scene/clamp.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { addedPositions } from '../list-changes.ts';
import { boxAt, maxBy, plus } from '../packing.ts';
import { drawPill, pillOf, writeIn, writeOn } from '../pill.ts';
import { sharedBy } from '../shared-by.ts';
import { plainTone } from '../tones.ts';
import { textsOf } from './contents.ts';
import type { Content, Shown } from './contents.ts';
import { layOutRuler, pinGap } from './ruler-layout.ts';
import type { Pin, RulerLayout } from './ruler-layout.ts';
import { drawBlock, frontOf } from './tile.ts';

export interface Ruler extends Size {
  /** @param held - Everything that the participant holds at this step. */
  draw(sketch: Sketch, id: string, corner: Spot, held: readonly Shown[]): void;
}

const stemHeight = 9;
const tickLength = 5;
/** A span that is narrower than this gets no block. */
const leastSpanWidth = 3;
/** A tick's line ends at least this far inside its label. */
const tickInset = 4;
/** The triangle at the foot of a pin, from the point at which it meets the spans. */
const pinTip: readonly Spot[] = [
  { x: -5, y: -3 },
  { x: 5, y: -3 },
  { x: 0, y: 6 },
];

/** @param origin - The top left corner of the row of spans. */
function drawSpans(sketch: Sketch, id: string, origin: Spot, { spans }: RulerLayout, height: number): void {
  for (const [at, { left, width, tone, text, fits }] of spans.entries()) {
    if (width < leastSpanWidth) continue;

    // Each block leaves 1 px free at either side.
    const box = boxAt(plus(origin, { x: left + 1, y: 0 }), { width: width - 2, height });
    drawBlock(sketch, `${id}/span-${at}`, box, tone);
    if (fits) writeOn(sketch, `${id}/span-${at}`, text, frontOf(box), tone);
  }
}

/** @param origin - The bottom left corner of the row of spans. */
function drawLabels(sketch: Sketch, rulerId: string, origin: Spot, { labels }: RulerLayout): void {
  for (const [at, label] of labels.entries()) {
    const { x, left, width, offset, text, tone } = label;
    const id = `${rulerId}/tick-${at}`;
    const box = boxAt(plus(origin, { x: left, y: tickLength + offset }), label);

    if (tone) {
      drawBlock(sketch, id, box, tone);
      writeOn(sketch, id, text, frontOf(box), tone);
    } else {
      const end = { x: clamp(x, left + tickInset, left + width - tickInset), y: tickLength };
      sketch.line(id, [plus(origin, { x, y: 0 }), plus(origin, end)], 'text', 1.6);
      writeIn(sketch, id, text, box, 'text');
    }
  }
}

/** A pin without a colour of its own is highlighted if the step has changed its value, or added it to its list. */
function pinToneOf({ item, position }: Pin, { isNew, value, before }: Shown): string {
  if (item.tagTone !== plainTone || !isNew) return item.tagTone;

  const isAdded = !before?.items || addedPositions(textsOf(value), textsOf(before.value)).includes(position);
  return isAdded ? 'client' : plainTone;
}

/** @param origin - The top left corner of the row of spans. */
function drawPins(
  sketch: Sketch,
  rulerId: string,
  origin: Spot,
  layout: RulerLayout,
  held: readonly Shown[],
  room: number,
): void {
  const pins = held.flatMap((shown) =>
    layout.pinsOf(shown).flatMap((pin) => {
      const at = layout.pins.findIndex(({ key }) => key === pin.key);
      const place = layout.pins[at];
      if (!place) return [];

      const look = { tone: pinToneOf(pin, shown), isQuiet: shown.items !== undefined };
      return { ...place, id: `${rulerId}/pin-${at}`, bottom: -stemHeight - place.offset, look };
    }),
  );

  // All stems come first, so that they pass behind the lower pins.
  for (const { id, x, bottom, look } of pins) {
    const foot = plus(origin, { x, y: 0 });
    const tip = pinTip.map((spot) => plus(foot, spot));
    const tone = `${look.tone}-text`;
    sketch.line(`${id}/stem`, [plus(foot, { x: 0, y: bottom - 2 }), foot], tone, 2.4, { over: true });
    sketch.area(`${id}/tip`, tip, tone, { over: true, edge: 'pill' });
  }

  for (const { id, words, left, bottom, height, look } of pins)
    drawPill(sketch, id, pillOf(words, room), plus(origin, { x: left, y: bottom - height }), look);
}

function measureRuler(contents: readonly Content[], width: number): Ruler | undefined {
  const layouts = contents.flatMap((content) => {
    const scale = scaleOf(content.value);
    return scale ? { value: content.value, ...layOutRuler(content, scale, contents, width) } : [];
  });
  if (layouts.length === 0) return undefined;

  // All scales have their spans in the same place, so that nothing moves when one replaces another.
  const spansTop = maxBy(layouts, ({ pinsHeight }) => (pinsHeight > 0 ? pinsHeight + stemHeight - pinGap : 0));
  const spanHeight = maxBy(layouts, (layout) => layout.spanHeight);
  const labelsHeight = maxBy(layouts, (layout) => layout.labelsHeight);

  return {
    width,
    height: spansTop + spanHeight + tickLength + labelsHeight,
    draw(sketch, id, corner, held) {
      const present = held.find(({ value }) => scaleOf(value))?.value;
      const layout = layouts.find(({ value }) => value.text === present?.text && value.tag === present.tag);
      if (!layout) return;

      const origin = plus(corner, { x: 0, y: spansTop });
      drawSpans(sketch, id, origin, layout, spanHeight);
      drawLabels(sketch, id, plus(origin, { x: 0, y: spanHeight }), layout);
      drawPins(sketch, id, origin, layout, held, width);
    },
  };
}

/** The layout tries each card in several forms and sizes, which often leave its ruler the same width. */
const measurerOf = memoized((contents: readonly Content[]) =>
  sharedBy((width: number) => measureRuler(contents, width), 4),
);

/** Undefined for a participant that never holds a scale. */
export const rulerOf = (contents: readonly Content[], width: number): Ruler | undefined => measurerOf(contents)(width);
