/**
 * A band is all the height between two rows of cards, apart from the frames of boxes. This file divides it. In px.
 *
 *     top       ─────────────────────────────────────────────────────────────
 *                 arrows that pass other cards of the upper row, to a gutter
 *                 bends, unless the lower row has fewer cards
 *     labelTop  ─────────────────────────────────────────────────────────────
 *                 the channel, with its labels
 *               ─────────────────────────────────────────────────────────────
 *                 bends, if the lower row has fewer cards
 *                 arrows that pass other cards of the lower row, from a gutter
 *     bottom    ─────────────────────────────────────────────────────────────
 */
import type { Sizes } from '../cards/card.ts';
import type { Link } from '../links.ts';
import { maxBy } from '../packing.ts';
import { endsOf, isOutermost } from './cast.ts';
import type { Cast } from './cast.ts';
import type { Channel } from './channel.ts';
import type { Widths } from './down-widths.ts';

export interface Band {
  readonly channel: Channel;
  readonly top: number;
  readonly labelTop: number;
  readonly bottom: number;
  /** Between these two y, tracks bend towards a card that is not straight ahead. */
  readonly bendTop: number;
  readonly bendBottom: number;
}

/** Between the arrows that pass along a row to reach their gutters. */
const passingPitch = 8;
/** Between two rows that have no labels between them. */
const rowGap = 10;
/** The height for the bends grows by `slope` for each px that a track moves sideways, at a body scale of 1. */
const bendHeight = { least: 14, slope: 0.26, most: 52 };
/** An arrow is vertical for this length next to a card, so that its head is straight. */
const verticalEnd = 13;
/** A bend may use this much of the channel's margin. */
const bendOverlap = 6;

/** How far from its row an arrow passes the other cards, to reach a gutter of this level. */
export const passingDistance = (level: number): number => passingPitch * (level + 2);

/** How far from the corner of its card such an arrow starts or ends. */
export const passingInset = (level: number): number => 10 + passingPitch * level;

/**
 * The height for the arrows that must pass other cards of a tier to reach their gutters.
 *
 * @param endOf - Picks the upper or the lower participant of a link.
 */
function passingRoom(cast: Cast, { gutters }: Widths, tierIndex: number, endOf: (link: Link) => number): number {
  const passing = [...gutters].filter(
    ([link, { side }]) => cast.tierIndexOf(endOf(link)) === tierIndex && !isOutermost(cast, endOf(link), side),
  );
  return maxBy(passing, ([, { level }]) => passingDistance(level));
}

function bendRoom(channel: Channel, { farXs, xsOf }: Widths, sizes: Sizes): number {
  const sideways = maxBy([...channel.labels.keys()], (link) => {
    const [x] = xsOf(link);
    return Math.abs((farXs.get(link) ?? x) - x);
  });
  if (sideways === 0) return 0;
  return Math.min(bendHeight.most, bendHeight.least + sideways * bendHeight.slope * sizes.body);
}

/** @param index - That of the channel, which is also that of the tier below it. */
export function bandOf(cast: Cast, widths: Widths, channel: Channel, index: number, top: number, sizes: Sizes): Band {
  const cardsAbove = cast.tiers[index - 1]?.length ?? 0;
  const cardsBelow = cast.tiers[index]?.length ?? 0;
  // Tracks bend at the end that is not their anchor, so this must agree with `anchorOf`.
  const bendsAbove = cardsAbove <= cardsBelow;
  const bend = bendRoom(channel, widths, sizes);

  // Above the first tier, no line leads down to the labels, so they need less margin.
  const unusedMargin = cardsAbove === 0 && channel.labels.size > 0 ? rowGap : 0;
  const emptyHeight = cardsAbove > 0 && cardsBelow > 0 ? rowGap : 0;

  const start = top + passingRoom(cast, widths, index - 1, (link) => endsOf(cast, link)[0]);
  const labelTop = start + (bendsAbove ? bend : 0) - unusedMargin;
  const labelBottom = labelTop + (channel.height || emptyHeight);
  const end = labelBottom + (bendsAbove ? 0 : bend);
  const bottom = end + passingRoom(cast, widths, index, (link) => endsOf(cast, link)[1]);

  const bendTop = bendsAbove ? start + verticalEnd : labelBottom - bendOverlap;
  const bendBottom = bendsAbove ? labelTop + bendOverlap : end - verticalEnd;
  return { channel, top, labelTop, bottom, bendTop, bendBottom };
}
