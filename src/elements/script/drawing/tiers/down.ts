/**
 * Plans tiers that run from top to bottom, as rows of cards with a channel above and below each. In px, from y = 0.
 *
 * The widths come first (`down-widths.ts`), because they decide how tall each card and each channel is. The channels
 * and the rows are then stacked in turn, and the cracks and the arrows are placed last.
 */
import type { Card, Sizes } from '../cards/card.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import type { Link } from '../links.ts';
import { boxAt, maxBy, tallest, widest } from '../packing.ts';
import { isCutWithinTier } from './cast.ts';
import type { Cast, Group } from './cast.ts';
import type { Crossing } from './channel-labels.ts';
import { planChannel } from './channel.ts';
import type { Channel } from './channel.ts';
import { bandOf } from './down-bands.ts';
import type { Band } from './down-bands.ts';
import { crackAcrossChannel, crackWithinTier, crackXOf } from './down-cracks.ts';
import { routesDown } from './down-routes.ts';
import { planWidths } from './down-widths.ts';
import type { ChannelContents, Widths } from './down-widths.ts';
import { frameAround, titleOf } from './frames.ts';
import type { TitledGroup } from './frames.ts';
import { framePadding, inWrittenOrder, lookupOf } from './plan.ts';
import type { Crack, Plan } from './plan.ts';
import { leastFilled } from './rows.ts';

/** A card without values gets the row's height only if it fills this share of it. */
const leastFilledWithoutValues = 0.66;
/** How far a card that is not centred stands from the left edge of its plate, if there is room. */
const cardIndent = 3;
/** Below the last tier, no line leads on from the labels, so they need this much less margin. */
const unusedLastMargin = 6;

function withTitle(cast: Cast, group: Group, { edgeOf }: Widths): TitledGroup {
  const left = Math.min(...group.members.map((member) => edgeOf(member, -1)));
  const right = Math.max(...group.members.map((member) => edgeOf(member, 1)));
  // No arrow from another tier crosses the lower edge of the last box, so its title is best there.
  const isTitleBelow = group.firstTier > 0 && group.lastTier === cast.tiers.length - 1;
  return { group, title: titleOf(group, right - left), isTitleBelow };
}

/** The height that frames and their titles take above a tier. */
function frameRoomAbove(groups: readonly TitledGroup[], tierIndex: number): number {
  const starting = groups.filter(({ group }) => group.firstTier === tierIndex);
  return maxBy(starting, ({ title, isTitleBelow }) => framePadding + (isTitleBelow ? 0 : title.height));
}

function frameRoomBelow(groups: readonly TitledGroup[], tierIndex: number): number {
  const ending = groups.filter(({ group }) => group.lastTier === tierIndex);
  return maxBy(ending, ({ title, isTitleBelow }) => framePadding + (isTitleBelow ? title.height : 0));
}

/** Places the labels of the channel above the tier with this index. */
function channelAt(
  cast: Cast,
  widths: Widths,
  { links, cuts }: ChannelContents,
  index: number,
  room: number,
  sizes: Sizes,
): Channel {
  const isAbove = (participant: number): boolean => cast.tierIndexOf(participant) < index;
  const crossingOf = (link: Link): Crossing => ({
    link,
    xs: widths.xsOf(link),
    entersAtTop: isAbove(link.from),
    crackX: crackXOf(cast, link, widths),
  });

  const inGutters = [...widths.gutters.keys()];
  const passing = inGutters.filter((link) => !links.includes(link) && isAbove(link.from) !== isAbove(link.to));
  return planChannel(links.map(crossingOf), passing.map(crossingOf), cuts.length > 0, room, sizes);
}

/** The plates of a row start at the same y. They also have the same height, unless one would be mostly empty. */
function placeRow(cards: readonly Card[], top: number, { edgeOf }: Widths): PlacedCard[] {
  const rowHeight = maxBy(cards, (card) => card.height - card.rise);
  // The bodies rise this far above the plates.
  const rise = Math.max(0, tallest(cards) - rowHeight);
  const rowHasValues = cards.some(({ cells }) => cells.length > 0);

  return cards.map((card) => {
    const left = edgeOf(card.member.participant, -1);
    const width = edgeOf(card.member.participant, 1) - left;
    const ownHeight = card.height - Math.min(rise, card.rise);
    const leastShare = card.cells.length > 0 ? leastFilled : leastFilledWithoutValues;
    const height = ownHeight < leastShare * rowHeight ? ownHeight : rowHeight;
    const plate = boxAt({ x: left, y: top + rise }, { width, height });

    // Cards that are not centred all have the same indent, so that their values start at the same place.
    const isCentred = card.form === 'top' || card.ruler !== undefined || !rowHasValues;
    const indent = isCentred ? (width - card.width) / 2 : Math.min(cardIndent, (width - widest(cards)) / 2);
    return { card, plate, corner: { x: left + indent, y: Math.max(top, plate.top - card.rise) } };
  });
}

/** Goes down the picture, and places each channel and then the row under it. */
function stackRows(cast: Cast, widths: Widths, groups: readonly TitledGroup[], room: number, sizes: Sizes) {
  const bands: Band[] = [];
  const cards: PlacedCard[] = [];
  const cracks = new Map<Link, Crack>();
  let y = 0;

  for (const [index, contents] of widths.channels.entries()) {
    const channel = channelAt(cast, widths, contents, index, room, sizes);
    const band = bandOf(cast, widths, channel, index, y + frameRoomBelow(groups, index - 1), sizes);
    bands.push(band);
    for (const cut of contents.cuts) cracks.set(cut, crackAcrossChannel(cast, cut, band, widths, room));

    const rowTop = band.bottom + frameRoomAbove(groups, index);
    const row = placeRow(widths.rows[index]?.cards ?? [], rowTop, widths);
    cards.push(...row);
    y = Math.max(rowTop, ...row.map(({ plate }) => plate.bottom + edgeHeight));
  }
  return { bands, cards: inWrittenOrder(cards), cracks, bottom: y };
}

export function planDown(cast: Cast, room: number, sizes: Sizes): Plan {
  const widths = planWidths(cast, room, sizes);
  const groups = cast.groups.map((group) => withTitle(cast, group, widths));
  const { bands, cards, cracks, bottom } = stackRows(cast, widths, groups, room, sizes);

  const cardOf = lookupOf(cards);
  const frames = groups.map((group) => frameAround(group, cards));
  for (const cut of cast.links.filter((link) => isCutWithinTier(cast, link)))
    cracks.set(cut, crackWithinTier(cast, cut, cardOf, frames, bands));
  const routes = routesDown({ cast, widths, bands, cardOf, cracks });

  const endsWithLabels = Boolean(widths.channels.at(-1)?.links.length);
  const height = Math.max(0, bottom - edgeHeight - (endsWithLabels ? unusedLastMargin : 0));
  return { width: room, top: 0, height, cards, frames, routes, cracks };
}
