/** Tiers from left to right. Each message has a line under its text, and may reuse a place that has become free. */
import { scaleOf } from '../../../../models/script/scale.ts';
import { clamp } from '../../../../scene/clamp.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { cardsOf } from '../cards/card.ts';
import type { Card, Sizes } from '../cards/card.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { areTogether, haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { boxAt, maxBy, middleOf, stack, sumBy, tallest, widest } from '../packing.ts';
import type { Pill } from '../pill.ts';
import { gathered, lengthOf } from '../polyline.ts';
import { frameAround, titleOf } from './frames.ts';
import {
  anchorOf,
  chasmWidth,
  endsOf,
  isOuter,
  labelOf,
  linksInto,
  opensChasm,
  reachOf,
  rim,
  runAlongside,
  touches,
} from './plan.ts';
import type { Cast, Plan, Route } from './plan.ts';

/** Between a card and a text, and the width in which arrows bend towards a card that is not straight ahead. */
const lead = 9;
const bendWidth = 34;
/** Between a text and its line, and from that line to the next text. */
const overLine = ({ message }: Link): number => (message?.fate || message?.head === 'cross' ? 9 : 4);
const underLine = 11;
const cardGap = edgeHeight + 9;
const shortestRuler = 290;
const textWidths = [44, 68, 82, 100, 120, 150, 190, 240];

/** A tier, with the channel before it. */
interface Column {
  readonly cards: readonly Card[];
  readonly links: readonly Link[];
  readonly left: number;
  readonly width: number;
  /** The part of the channel that has the texts. */
  readonly textLeft: number;
  readonly textWidth: number;
}

/** The least and the best width for the texts before a tier, and the widths that they need before and after them. */
function channelBefore(cast: Cast, at: number, sizes: Sizes, mostLines: number) {
  const links = linksInto(cast, at);
  const fits = (link: Link, room: number, lines: number): boolean => {
    const { width, text } = labelOf(link, room, sizes);
    // A long text would never fit otherwise.
    return width <= room && !text.isSplit && text.lines.length <= lines + (link.words.length > 40 ? 2 : 0);
  };
  const widthFor = (lines: number) => textWidths.find((room) => links.every((link) => fits(link, room, lines)));
  const earlier = cast.tiers[at - 1] ?? [];
  const tier = cast.tiers[at]!;
  const isLevel = (link: Link): boolean => {
    const [from, to] = endsOf(cast, link);
    return earlier.length === tier.length && earlier.indexOf(from) === tier.indexOf(to);
  };
  const bend = links.every(isLevel) ? 0 : bendWidth * Math.min(earlier.length, tier.length, 2);
  const bendsFirst = earlier.length <= tier.length;
  const before = (at && lead) + (cast.groups.some(({ last }) => last === at - 1) ? rim : 0) + (bendsFirst ? bend : 0);
  const after = (at && lead) + (cast.groups.some(({ first }) => first === at) ? rim : 0) + (bendsFirst ? 0 : bend);
  const least = links.length && (widthFor(mostLines) ?? Infinity);
  const hasCut = links.some(({ message }) => !message);
  return { links, before, after, least, best: links.length && Math.max(least, hasCut ? 230 : 110, widthFor(1) ?? 190) };
}

/** Undefined if the cards or the texts do not fit the room without splitting words. */
function divideWidth(cast: Cast, room: number, sizes: Sizes, limit: number): Column[] | undefined {
  const { tiers, members } = cast;
  const hasRuler = (at: number): boolean => members[at]!.contents.some(({ value }) => scaleOf(value));
  const lone = tiers.flatMap((tier) => (tier.length === 1 && !hasRuler(tier[0]!) ? members[tier[0]!]! : []));
  // A body on top takes no width from the values, so it can stay large.
  const loneCards = cardsOf(lone, ['top'], limit, {
    ...sizes,
    body: Math.min(1.4, sizes.body * (sizes.value > 12 ? 1.4 : 1)),
  });
  const wishes = tiers.map((tier, at) => {
    const single = loneCards.find(({ member }) => member.participant === tier[0]);
    const sideLimit = Math.max(limit + 60 * sizes.body, tier.some(hasRuler) ? shortestRuler : 0);
    const own = tier.map((each) => members[each]!);
    const cards = single ? [single] : cardsOf(own, ['side', 'corner'], sideLimit, sizes);
    const width = Math.max(widest(cards) + 6, 76 * sizes.body);
    // Once the cards are narrow, the texts give way too.
    return { cards, width, ...channelBefore(cast, at, sizes, limit < 130 ? 3 : 2) };
  });
  const spare = room - 2 * rim - sumBy(wishes, ({ before, after, least, width }) => before + after + least + width);
  if (spare < 0 || wishes.some(({ cards }) => cards.some(({ isSplit }) => isSplit))) return undefined;
  const wanted = sumBy(wishes, ({ least, best }) => best - least);
  // The texts get the spare room first. What is left gives the cards room to say what a value was.
  const extra = Math.min(40, Math.max(0, spare - wanted) / (2 * tiers.length - 1));
  let x = 0;
  const columns = wishes.map(({ cards, links, before, after, least, best, width }, at) => {
    const textLeft = x + before;
    const textWidth = at && least + (best - least) * Math.min(1, spare / (wanted || 1)) + extra;
    const left = textLeft + textWidth + after;
    x = left + width + extra;
    return { cards, links, textLeft, textWidth, left, width: width + extra };
  });
  const middle = (columns[0]!.left + x) / 2;
  return columns.map((column) => ({ ...column, left: column.left - middle, textLeft: column.textLeft - middle }));
}

/** A link with its label, and the y of its line from the middle of the stack that it is in. */
interface Line {
  readonly link: Link;
  readonly label: Pill;
  readonly y: number;
}

function linesOf(links: readonly Link[], labels: readonly Pill[], meet: (one: Link, other: Link) => boolean) {
  const sizeOf = (at: number): number => labels[at]!.height + overLine(links[at]!) + underLine;
  const { offsets, extent } = stack(
    [...links.keys()],
    sizeOf,
    (a, b) => meet(links[a]!, links[b]!),
    (a, b) => links[a]!.track === links[b]!.track,
  );
  const lines = links.map((link, at): Line => {
    const label = labels[at]!;
    return {
      link,
      label,
      y: offsets[at]! + (link.message ? label.height + overLine(link) : label.height / 2) - extent / 2,
    };
  });
  return { lines, extent };
}

/** @param way - From left to right, with a corner at `middle`, which is under the middle of the text. */
function routeOf(cast: Cast, { link, label }: Line, way: Spot[], middle: Spot): Route {
  if (link.from !== endsOf(cast, link)[0]) way.reverse();
  const isCut = cast.links.some((other) => !other.message && haveSameEnds(other, link));
  // A text leaves a chasm in view by standing on its sender's side, as far as the straight part of its line allows.
  const before = way[way.indexOf(middle) - 1]!.x - middle.x;
  const shift =
    isCut && link.message && reachOf(cast, link) === 1
      ? Math.sign(before) * clamp(Math.abs(before) - lead - label.width / 2, 0, (label.width + chasmWidth) / 2)
      : 0;
  const y = middle.y - (link.message ? label.height + overLine(link) : label.height / 2);
  return {
    way,
    isDetour: reachOf(cast, link) !== 1,
    stop: lengthOf(way.slice(0, way.indexOf(middle) + 1)) + (isCut ? 0 : 0.3 * label.width),
    label: { ...label, x: middle.x + shift - label.width / 2, y },
  };
}

/** Stands the cards of each tier under each other, around y = 0. */
function placeCards(
  cast: Cast,
  columns: readonly Column[],
  titleHeight: number,
  tracksAt: (participant: number) => number,
) {
  const placed: PlacedCard[] = [];
  for (const [at, { cards, left, width }] of columns.entries()) {
    const tier = cast.tiers[at]!;
    // Tiers of one size get equal rows, so that their arrows are straight.
    const alike = columns.flatMap((column) => (column.cards.length === cards.length ? column.cards : []));
    const rise = maxBy(alike, (card) => card.rise);
    const needOf = (card: Card): number => Math.max(card.height - card.rise, tracksAt(card.member.participant) - 4);
    const row = maxBy(alike, needOf);
    const own = maxBy(cards, needOf);
    const height = own > 0.66 * row ? row : own;
    const gaps = tier.map(
      (each, index) =>
        index && cardGap + rise + (cast.groupOf(each) === cast.groupOf(tier[index - 1]!) ? 0 : titleHeight + 2 * rim),
    );
    let y = -(row * tier.length + sumBy(gaps, (gap) => gap)) / 2;
    for (const [index, card] of cards.entries()) {
      y += gaps[index]!;
      const plate = boxAt({ x: left, y: y + (row - height) / 2 }, { width, height });
      const content =
        card.form === 'top' && height === row
          ? maxBy(alike, (each) => each.height - each.rise)
          : card.height - card.rise;
      const x = left + (card.form === 'top' ? (width - card.width) / 2 : 0);
      placed[tier[index]!] = { card, plate, corner: { x, y: plate.top - card.rise + (height - content) / 2 } };
      y += row;
    }
  }
  return placed;
}

/** Arrows that skip a tier pass above (side -1) or below (side 1) the cards, and the shorter ones are inside. */
function routeAround(
  cast: Cast,
  links: readonly Link[],
  side: number,
  placed: readonly PlacedCard[],
  edge: number,
  sizes: Sizes,
) {
  // For each card, the arrows that leave towards later tiers, and those that come from earlier ones.
  const fans = placed.map((_, participant) =>
    [0, 1].map((end) => {
      const own = links.filter((link) => endsOf(cast, link)[end] === participant);
      return { own, ...stack(own, () => 1, areTogether) };
    }),
  );
  const portOf = (link: Link, participant: number, end: number): Spot => {
    const { plate, corner } = placed[participant]!;
    const { own, offsets, extent } = fans[participant]![end]!;
    const inset = (0.42 * (plate.right - plate.left) * (offsets[own.indexOf(link)]! + 0.7)) / (extent + 0.4);
    return {
      x: end === 0 ? plate.right - inset : plate.left + inset,
      y: side < 0 ? Math.min(plate.top, corner.y + 12) - 2 : plate.bottom + edgeHeight,
    };
  };
  const gapOf = (link: Link) => {
    const [from, to] = endsOf(cast, link);
    return { left: placed[from]!.plate.right, right: placed[to]!.plate.left, top: 0, bottom: 0 };
  };
  const labels = links.map((link) => labelOf(link, gapOf(link).right - gapOf(link).left, sizes));
  const { lines, extent } = linesOf(links, labels, (a, b) => areTogether(a, b) && runAlongside(cast, a, b));
  const routes = lines.map((line): [Link, Route] => {
    const { link, label } = line;
    const out = line.y + extent / 2;
    const y = side > 0 ? edge + 8 + out : edge - 12 - out + (link.message ? label.height : 0);
    const [start, end] = endsOf(cast, link).map((each, at) => portOf(link, each, at)) as [Spot, Spot];
    const middle = { x: middleOf(gapOf(link)).x, y };
    return [link, routeOf(cast, line, [start, { x: start.x, y }, middle, { x: end.x, y }, end], middle)];
  });
  return { routes, edge: edge + side * (extent && extent + 4) };
}

/** Undefined if the tiers do not fit, or if an arrow would have to run within a tier or pass a card of its own tier. */
export function planAcross(cast: Cast, room: number, sizes: Sizes, limit: number): Plan | undefined {
  const skips = cast.links
    .filter((link) => reachOf(cast, link) !== 1)
    .sort((a, b) => reachOf(cast, a) - reachOf(cast, b));
  const sideOf = ({ from, to }: Link) => [1, -1].find((side) => isOuter(cast, from, side) && isOuter(cast, to, side));
  const columns = skips.every(sideOf) && divideWidth(cast, room, sizes, limit);
  if (!columns) return undefined;
  const stacks = columns.flatMap((column) =>
    [...new Set(column.links.map((link) => anchorOf(cast, link)))].map((anchor) => {
      const links = column.links
        .filter((link) => anchorOf(cast, link) === anchor && !opensChasm(cast, link, column.links))
        .sort((a, b) => a.from + a.to - b.from - b.to);
      const labels = links.map((link) => labelOf(link, column.textWidth, sizes));
      return { column, anchor, ...linesOf(links, labels, (a, b) => areTogether(a, b) || !haveSameEnds(a, b)) };
    }),
  );
  const titles = cast.groups.map((group) =>
    titleOf(group, columns[group.last]!.left + columns[group.last]!.width - columns[group.first]!.left),
  );
  const sizeOfTier = (participant: number): number => cast.tiers[cast.tierOf(participant)]!.length;
  const placed = placeCards(cast, columns, tallest(titles), (participant) =>
    maxBy(stacks, ({ anchor, lines, extent }) =>
      sizeOfTier(anchor) === sizeOfTier(participant) && lines.some(({ link }) => touches(link, participant))
        ? extent
        : 0,
    ),
  );
  const routes = new Map<Link, Route>();
  const chasms = new Map<Link, readonly [Spot, Spot]>();
  for (const column of columns) {
    const { links, textLeft, textWidth } = column;
    const x = textLeft + textWidth / 2;
    const lines = stacks.flatMap((each) =>
      each.column === column
        ? each.lines.map((line) => ({ ...line, y: line.y + middleOf(placed[each.anchor]!.plate).y - 2 }))
        : [],
    );
    const portOf = (end: number, y: number): number => {
      const { top, bottom } = placed[end]!.plate;
      return gathered(
        lines.flatMap((line) => (touches(line.link, end) ? line.y : [])),
        top - 1,
        bottom - 4,
      )(y);
    };
    for (const line of lines) {
      const { link, y } = line;
      const [from, to] = endsOf(cast, link);
      const start = { x: placed[from]!.plate.right + 2, y: portOf(from, y) };
      const end = { x: placed[to]!.plate.left - 2, y: portOf(to, y) };
      const middle = { x, y };
      const opening =
        start.y === y
          ? []
          : [
              { x: start.x + 14, y: start.y },
              { x: textLeft - 2, y },
            ];
      const closing =
        end.y === y
          ? []
          : [
              { x: textLeft + textWidth + 2, y },
              { x: end.x - 14, y: end.y },
            ];
      routes.set(link, routeOf(cast, line, [start, ...opening, middle, ...closing, end], middle));
    }
    for (const link of links.filter((each) => opensChasm(cast, each, links))) {
      const { plate, corner } = placed[anchorOf(cast, link)]!;
      chasms.set(link, [
        { x, y: Math.min(corner.y, plate.top) - 4 },
        { x, y: plate.bottom + 2 * edgeHeight },
      ]);
    }
  }
  const cards = placed.filter(Boolean);
  const frames = cast.groups.map((group, at) => frameAround(group, placed, titles[at]!, false));
  const boxes = [
    ...frames.map(({ box }) => box),
    ...cards.map(({ plate, corner }) => ({
      top: Math.min(corner.y, plate.top - 4),
      bottom: plate.bottom + edgeHeight,
    })),
  ];
  const [above, below] = [-1, 1].map((side) => {
    const edge = side * maxBy(boxes, ({ top, bottom }) => (side < 0 ? -top : bottom));
    const around = routeAround(
      cast,
      skips.filter((link) => sideOf(link) === side),
      side,
      placed,
      edge,
      sizes,
    );
    for (const [link, route] of around.routes) routes.set(link, route);
    return around.edge;
  });
  return { width: room, top: above!, height: below! - above! - edgeHeight, cards, frames, routes, chasms };
}
