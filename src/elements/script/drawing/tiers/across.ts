/**
 * Plans tiers that run from left to right, as columns of cards. In px, with the cards centred on x = 0 and y = 0.
 *
 * The widths come first (`across-columns.ts`), because they decide how the labels wrap. The labels then decide how
 * tall the cards must be, and the arrows are routed last (`across-routes.ts`).
 */
import type { Card, Sizes } from '../cards/card.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import type { Link } from '../links.ts';
import { boxAt, maxBy, sumBy } from '../packing.ts';
import { divideWidth } from './across-columns.ts';
import type { TierColumn } from './across-columns.ts';
import { bundlesOf, channelRoutes, detourRoutes } from './across-routes.ts';
import type { Bundle } from './across-routes.ts';
import { anchorOf, isOutermost, opensCrack, shortestFirst, tierDistance, touches } from './cast.ts';
import type { Cast, Group, Side } from './cast.ts';
import { frameAround, titleOf } from './frames.ts';
import type { TitledGroup } from './frames.ts';
import { framePadding, inWrittenOrder, lookupOf } from './plan.ts';
import type { CardLookup, Crack, Frame, Plan } from './plan.ts';

/** The widths at which a card's values may wrap, to leave room for the tiers beside it. The widest is tried first. */
const wrapWidths = [300, 215, 165, 125, 95];
/** At a body scale of 1, the least width for a card's values, and the least for a tier with its channel. */
const narrowestWrap = 125;
const narrowestTier = 110;
const cardGap = edgeHeight + 9;
/** A plate is made as tall as those of other tiers only if it needs more than this share of their height. */
const leastShareOfRow = 0.66;
/** How far a bundle of lines or a crack may stick out beyond a plate. */
const overhang = 4;

/** The side on which a link can pass the tiers between its ends without crossing a card. Below is preferred. */
function detourSideOf(cast: Cast, { from, to }: Link): Side | undefined {
  const sides: Side[] = [1, -1];
  return sides.find((side) => isOutermost(cast, from, side) && isOutermost(cast, to, side));
}

function withTitle(group: Group, columns: readonly TierColumn[]): TitledGroup {
  const spanned = columns.slice(group.firstTier, group.lastTier + 1);
  const left = Math.min(...spanned.map((column) => column.left));
  const right = Math.max(...spanned.map((column) => column.left + column.width));
  return { group, title: titleOf(group, right - left), isTitleBelow: false };
}

/** The height of the part of a card that is on its plate. */
const heightOnPlate = (card: Card): number => card.height - card.rise;

/** A plate must hold its card, and be tall enough for the bundles of lines that should meet it straight on. */
function leastPlateHeight(cast: Cast, card: Card, bundles: readonly Bundle[]): number {
  const { participant } = card.member;
  // Lines are level at their anchor, and can be level at the other end only if its tier has as many cards.
  const straight = bundles.filter(
    ({ anchor, lines }) =>
      cast.tierOf(anchor).length === cast.tierOf(participant).length &&
      lines.some(({ link }) => touches(link, participant)),
  );
  return Math.max(heightOnPlate(card), maxBy(straight, ({ height }) => height) - overhang);
}

/**
 * Stands the cards of a tier under each other, in rows of equal height around y = 0. A plate fills its row, unless the
 * tier's cards are so low that it would look empty. It then has the height that they need, in the middle of the row.
 *
 *      this tier      a tier with taller cards
 *                     ┌───────┐  ┬
 *      ┌───────┐      │       │  │  rowHeight
 *      └───────┘      │       │  │
 *                     └───────┘  ┴
 *                                   the gap, with room for a body to rise above the next plate
 *
 * @param titleHeight - The room for a title, where one box ends and another starts.
 */
function placeCards(
  cast: Cast,
  { cards, left, width }: TierColumn,
  columns: readonly TierColumn[],
  bundles: readonly Bundle[],
  titleHeight: number,
): PlacedCard[] {
  // Tiers with the same number of cards get the same rows, so that the arrows between them are straight.
  const alike = columns.filter((column) => column.cards.length === cards.length).flatMap((column) => column.cards);
  const rise = maxBy(alike, (card) => card.rise);
  const rowHeight = maxBy(alike, (card) => leastPlateHeight(cast, card, bundles));
  const ownHeight = maxBy(cards, (card) => leastPlateHeight(cast, card, bundles));
  const plateHeight = ownHeight > leastShareOfRow * rowHeight ? rowHeight : ownHeight;

  const gapBefore = (card: Card, at: number): number => {
    const previous = cards[at - 1];
    if (!previous) return 0;
    const isSameBox = cast.groupOf(card.member.participant) === cast.groupOf(previous.member.participant);
    return cardGap + rise + (isSameBox ? 0 : titleHeight + 2 * framePadding);
  };

  const placeInRow = (card: Card, rowTop: number): PlacedCard => {
    const plate = boxAt({ x: left, y: rowTop + (rowHeight - plateHeight) / 2 }, { width, height: plateHeight });
    const hasBodyOnTop = card.form === 'top';
    // Bodies on top of equal plates line up, so their cards are centred as if each were the tallest.
    const contentHeight = hasBodyOnTop && plateHeight === rowHeight ? maxBy(alike, heightOnPlate) : heightOnPlate(card);
    const x = hasBodyOnTop ? left + (width - card.width) / 2 : left;
    return { card, plate, corner: { x, y: plate.top - card.rise + (plateHeight - contentHeight) / 2 } };
  };

  const placed: PlacedCard[] = [];
  let y = -(rowHeight * cards.length + sumBy(cards, gapBefore)) / 2;
  for (const [at, card] of cards.entries()) {
    y += gapBefore(card, at);
    placed.push(placeInRow(card, y));
    y += rowHeight;
  }
  return placed;
}

/** A crack runs down the middle of its channel, along the card of its anchor. */
function cracksIn(cast: Cast, { links, labelLeft, labelWidth }: TierColumn, cardOf: CardLookup): [Link, Crack][] {
  const x = labelLeft + labelWidth / 2;
  const cuts = links.filter((link) => opensCrack(cast, link, links));

  return cuts.map((cut) => {
    const { plate, corner } = cardOf(anchorOf(cast, cut));
    const top = { x, y: Math.min(corner.y, plate.top) - overhang };
    const bottom = { x, y: plate.bottom + 2 * edgeHeight };
    return [cut, [top, bottom]];
  });
}

function verticalExtentOf(cards: readonly PlacedCard[], frames: readonly Frame[]): { top: number; bottom: number } {
  const cardTops = cards.map(({ plate, corner }) => Math.min(corner.y, plate.top - overhang));
  const cardBottoms = cards.map(({ plate }) => plate.bottom + edgeHeight);
  return {
    top: Math.min(...cardTops, ...frames.map(({ box }) => box.top)),
    bottom: Math.max(...cardBottoms, ...frames.map(({ box }) => box.bottom)),
  };
}

function planColumns(
  cast: Cast,
  columns: readonly TierColumn[],
  detours: readonly Link[],
  room: number,
  sizes: Sizes,
): Plan {
  const channels = columns.map((column) => ({ column, bundles: bundlesOf(cast, column, sizes) }));
  const allBundles = channels.flatMap(({ bundles }) => bundles);
  const groups = cast.groups.map((group) => withTitle(group, columns));
  const titleHeight = maxBy(groups, ({ title }) => title.height);

  const cards = inWrittenOrder(columns.flatMap((column) => placeCards(cast, column, columns, allBundles, titleHeight)));
  const cardOf = lookupOf(cards);
  const frames = groups.map((group) => frameAround(group, cards));
  const cracks = new Map(columns.flatMap((column) => cracksIn(cast, column, cardOf)));

  const { top, bottom } = verticalExtentOf(cards, frames);
  const detoursOn = (side: Side): Link[] => detours.filter((link) => detourSideOf(cast, link) === side);
  const above = detourRoutes(cast, detoursOn(-1), -1, top, cardOf, sizes);
  const below = detourRoutes(cast, detoursOn(1), 1, bottom, cardOf, sizes);
  const direct = channels.flatMap(({ column, bundles }) => channelRoutes(cast, column, bundles, cardOf));
  const routes = new Map([...direct, ...above.routes, ...below.routes]);

  return { width: room, top: above.edge, height: below.edge - above.edge - edgeHeight, cards, frames, routes, cracks };
}

/** Undefined if the tiers do not fit, or if an arrow would have to run within a tier or pass a card of its own tier. */
export function planAcross(cast: Cast, room: number, sizes: Sizes): Plan | undefined {
  const { tiers, links } = cast;
  const isMuchTallerThanWide = tiers.some((tier) => tier.length > tiers.length + 1);
  const hasTooManyTiers = tiers.length * narrowestTier * sizes.body > room;
  if (tiers.length === 0 || isMuchTallerThanWide || hasTooManyTiers) return undefined;

  const detours = links.filter((link) => tierDistance(cast, link) !== 1);
  if (detours.some((link) => detourSideOf(cast, link) === undefined)) return undefined;

  for (const wrapWidth of wrapWidths.filter((width) => width >= narrowestWrap * sizes.body)) {
    const columns = divideWidth(cast, room, sizes, wrapWidth);
    if (columns) return planColumns(cast, columns, shortestFirst(cast, detours), room, sizes);
  }
  return undefined;
}
