/**
 * Divides the width among tiers that run from left to right, and measures their cards. In px.
 *
 *     ───────┐                                  ┌────────
 *      card  │  before  │   labels   │  after   │  card
 *     ───────┘          labelLeft               left
 *
 * The margins before and after the labels hold the frames of boxes, and the bends of the arrows.
 */
import { scaleOf } from '../../../../models/script/scale.ts';
import { cardsOf } from '../cards/card.ts';
import type { Card, Member, Sizes } from '../cards/card.ts';
import type { Link } from '../links.ts';
import { sumBy, widest } from '../packing.ts';
import { endsOf, linksInto } from './cast.ts';
import type { Cast } from './cast.ts';
import { framePadding, labelOf } from './plan.ts';

/** A tier, with the channel before it. */
export interface TierColumn {
  readonly cards: readonly Card[];
  readonly left: number;
  readonly width: number;
  /** The links in the channel, and the part of it that has their labels. */
  readonly links: readonly Link[];
  readonly labelLeft: number;
  readonly labelWidth: number;
}

/** The widths that the parts of a channel need. The labels have a least width and a best one. */
interface ChannelNeeds {
  readonly links: readonly Link[];
  readonly before: number;
  readonly after: number;
  readonly least: number;
  readonly best: number;
}

interface ColumnNeeds extends ChannelNeeds {
  readonly cards: readonly Card[];
  readonly width: number;
}

/** Between a card and a label. */
export const labelMargin = 9;
/** The width in which arrows bend towards a card that is not straight ahead. */
const bendWidth = 34;
const shortestRuler = 290;
/** The widths at which labels are tried. */
const labelWidths = [44, 68, 82, 100, 120, 150, 190, 240];
/** Labels get at least this width if there is room: in any channel, beside a crack, and if one of them must wrap. */
const comfortableWidth = { plain: 110, withCut: 230, wrapping: 190 };
/** A text with more characters may take two more lines, because it would never fit otherwise. */
const longText = 40;
/** Once the cards wrap at less than this width, the labels take a third line too. */
const narrowCard = 130;
/** The most that a card or a channel is widened, once the labels have their best width. */
const mostExtra = 40;
/** At a body scale of 1: the width that a body takes beside the values, and the least width of a card. */
const bodyWidth = 60;
const narrowestCard = 76;
const cardPadding = 6;
/** A card that is alone in its tier has its body enlarged by this factor, but to no more than this scale. */
const loneBodyScale = 1.4;

/** The narrowest width at which every label has at most this many lines, and no split word. */
function narrowestFit(links: readonly Link[], mostLines: number, sizes: Sizes): number | undefined {
  const fits = (link: Link, room: number): boolean => {
    const { width, text } = labelOf(link, room, sizes);
    const allowedLines = link.words.length > longText ? mostLines + 2 : mostLines;
    return width <= room && !text.isSplit && text.lines.length <= allowedLines;
  };
  return labelWidths.find((room) => links.every((link) => fits(link, room)));
}

/** The margins of the channel before a tier. Its arrows bend next to the tier that has fewer cards. */
function marginsOf(cast: Cast, tierIndex: number, links: readonly Link[]): { before: number; after: number } {
  const earlier = cast.tiers[tierIndex - 1] ?? [];
  const later = cast.tiers[tierIndex] ?? [];
  const isStraight = (link: Link): boolean => {
    const [from, to] = endsOf(cast, link);
    return earlier.length === later.length && earlier.indexOf(from) === later.indexOf(to);
  };
  const bend = links.every(isStraight) ? 0 : bendWidth * Math.min(earlier.length, later.length, 2);

  const margin = tierIndex === 0 ? 0 : labelMargin;
  const before = margin + (cast.groups.some(({ lastTier }) => lastTier === tierIndex - 1) ? framePadding : 0);
  const after = margin + (cast.groups.some(({ firstTier }) => firstTier === tierIndex) ? framePadding : 0);
  return earlier.length <= later.length ? { before: before + bend, after } : { before, after: after + bend };
}

function channelNeedsOf(cast: Cast, tierIndex: number, sizes: Sizes, mostLines: number): ChannelNeeds {
  const links = linksInto(cast, tierIndex);
  const margins = marginsOf(cast, tierIndex, links);
  if (links.length === 0) return { links, ...margins, least: 0, best: 0 };

  const least = narrowestFit(links, mostLines, sizes) ?? Infinity;
  const onOneLine = narrowestFit(links, 1, sizes) ?? comfortableWidth.wrapping;
  const hasCut = links.some(({ message }) => !message);
  const best = Math.max(least, onOneLine, hasCut ? comfortableWidth.withCut : comfortableWidth.plain);
  return { links, ...margins, least, best };
}

const hasRuler = ({ contents }: Member): boolean => contents.some(({ value }) => scaleOf(value));

/** The cards of each tier. One that is alone has its body on top, and the others have theirs at the left. */
function measureCards(cast: Cast, sizes: Sizes, wrapWidth: number): Card[][] {
  const tiers = cast.tiers.map((tier) => tier.map(cast.memberOf));

  // A body on top takes no width from the values, so it can be larger, except at the smallest sizes.
  const loneMembers = tiers.filter((members) => members.length === 1 && !members.some(hasRuler)).flat();
  const loneBody = Math.min(loneBodyScale, sizes.value > 12 ? sizes.body * loneBodyScale : sizes.body);
  const loneCards = cardsOf(loneMembers, ['top'], wrapWidth, { ...sizes, body: loneBody });

  return tiers.map((members) => {
    const lone = loneCards.find(({ member }) => member.participant === members[0]?.participant);
    if (lone) return [lone];

    const room = Math.max(wrapWidth + bodyWidth * sizes.body, members.some(hasRuler) ? shortestRuler : 0);
    return cardsOf(members, ['side', 'corner'], room, sizes);
  });
}

/** Sets the columns side by side around x = 0, and shares out the width that is left over. */
function placeColumns(needs: readonly ColumnNeeds[], spare: number): TierColumn[] {
  // The labels get the spare width first. The rest widens the channels, and gives cards room to say what a value was.
  const wanted = sumBy(needs, ({ least, best }) => best - least);
  const grantedShare = wanted > 0 ? Math.min(1, spare / wanted) : 0;
  const cardsAndChannels = 2 * needs.length - 1;
  const extra = Math.min(mostExtra, Math.max(0, spare - wanted) / cardsAndChannels);

  const columns: TierColumn[] = [];
  let right = 0;
  for (const [at, { cards, links, before, after, least, best, width }] of needs.entries()) {
    const labelLeft = right + before;
    const labelWidth = at === 0 ? 0 : least + (best - least) * grantedShare + extra;
    const left = labelLeft + labelWidth + after;
    columns.push({ cards, links, labelLeft, labelWidth, left, width: width + extra });
    right = left + width + extra;
  }

  const middle = (Math.min(...columns.map(({ left }) => left)) + right) / 2;
  return columns.map((column) => ({ ...column, left: column.left - middle, labelLeft: column.labelLeft - middle }));
}

/**
 * Undefined if the cards or the labels do not fit the room without splitting words.
 *
 * @param wrapWidth - The width at which a card's values wrap.
 */
export function divideWidth(cast: Cast, room: number, sizes: Sizes, wrapWidth: number): TierColumn[] | undefined {
  const mostLines = wrapWidth < narrowCard ? 3 : 2;
  const needs = measureCards(cast, sizes, wrapWidth).map((cards, tierIndex) => ({
    cards,
    width: Math.max(widest(cards) + cardPadding, narrowestCard * sizes.body),
    ...channelNeedsOf(cast, tierIndex, sizes, mostLines),
  }));

  const leastWidth = sumBy(needs, ({ before, after, least, width }) => before + after + least + width);
  const spare = room - 2 * framePadding - leastWidth;
  const splitsWord = needs.some(({ cards }) => cards.some(({ isSplit }) => isSplit));
  return spare < 0 || splitsWord ? undefined : placeColumns(needs, spare);
}
