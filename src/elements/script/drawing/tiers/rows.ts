/**
 * The widths of the cards when the tiers run downward, as rows. In px.
 *
 * Each participant first gets a column, which is its share of the row. Its card is measured to fit that column. The
 * plate under the card is then made as wide as the card and its arrows need, and placed within the column.
 *
 *     ├──────────── column ────────────┤ gap ├──── column ──
 *          ┌─────── plate ────────┐
 *          │      [ card ]        │
 *          └──┬────────────────┬──┘
 *             │     tracks     │
 */
import { clamp } from '../../../../scene/clamp.ts';
import { cardsOf } from '../cards/card.ts';
import type { Card, Sizes } from '../cards/card.ts';
import { maxBy, runsOf, widest } from '../packing.ts';
import { isCutWithinTier } from './cast.ts';
import type { Cast } from './cast.ts';
import { titleOf } from './frames.ts';
import { crackWidth, framePadding } from './plan.ts';
import type { Tier } from './tiers.ts';
import { trackMargin } from './tracks.ts';
import type { Column } from './tracks.ts';

/** The measured cards of one tier, and the width of each one's column. */
export interface CardRow {
  readonly tier: Tier;
  readonly cards: readonly Card[];
  readonly room: number;
}

/** The x of the tracks that end at a card. */
export interface CardTracks {
  /** Those that are spaced along this card, so its plate must reach them. */
  readonly fixed: readonly number[];
  /** Those that are spaced along another card, and can bend towards this one. */
  readonly bendable: readonly number[];
}

/** Where a plate would best have its middle, and how wide it must be there to reach its tracks. */
interface PlateNeeds {
  readonly centre: number;
  readonly forFixed: number;
  readonly forBendable: number;
  /** How many arrowheads must fit along its edge, even if their tracks bend. */
  readonly bendableCount: number;
}

/** A plate is enlarged to line up, or to reach its arrows, only if its card then still fills this share of it. */
export const leastFilled = 0.48;
/** A plate that takes more than this share of its column takes all of it. */
const nearlyFull = { inSharedRow: 0.7, alone: 0.88 };
/** What a plate adds to the width of its card or its tracks. */
const platePadding = 16;
/** It adds more if the card's values change, so that there is room to say what they were. */
const changingPlatePadding = 44;
const titlePadding = 5;
/** Arrowheads that meet a plate need this much of its edge each. */
const arrowheadPitch = 26;
/** The cracks between the cards of one row take no more than this together. */
const mostCrackRoom = 56;

/** One of `count` equal parts of a column, which have gaps between them. */
function partOf({ x, width }: Column, at: number, count: number, gap: number): Column {
  const pitch = (width + gap) / count;
  return { x: x + (at - (count - 1) / 2) * pitch, width: pitch - gap };
}

/** The gaps in a row. They are wider where a cut will open a crack. */
function gapsIn(cast: Cast, tier: Tier, rowWidth: number): { betweenBoxes: number; betweenCards: number } {
  const cuts = cast.links.filter((link) => isCutWithinTier(cast, link));
  // Boxes that stand side by side start in the same tier, and need the same gap in all of their tiers.
  const standsBesideOwnBox = (participant: number): boolean =>
    tier.some((own) => cast.groupOf(own)?.firstTier === cast.groupOf(participant)?.firstTier);
  const cutsBoxes = cuts.some(({ from, to }) => cast.groupOf(from) !== cast.groupOf(to) && standsBesideOwnBox(from));
  const cutsCards = cuts.some(({ from, to }) => cast.groupOf(from) === cast.groupOf(to) && tier.includes(from));

  const usual = rowWidth > 400 ? 14 : 6;
  return {
    betweenBoxes: cutsBoxes ? crackWidth : usual - 2,
    betweenCards: cutsCards ? Math.min(crackWidth, mostCrackRoom / (tier.length - 1)) : usual,
  };
}

/** Divides the width evenly among the boxes of each tier, and then among their cards. The result is by participant. */
export function columnsOf(cast: Cast, whole: Column): Column[] {
  const columns: Column[] = [];
  for (const tier of cast.tiers) {
    const { betweenBoxes, betweenCards } = gapsIn(cast, tier, whole.width);
    const boxes = runsOf(tier, cast.groupOf);
    const padding = tier.some(cast.groupOf) ? 2 * framePadding : 0;

    for (const [boxIndex, members] of boxes.entries()) {
      const { x, width } = partOf(whole, boxIndex, boxes.length, betweenBoxes);
      for (const [at, participant] of members.entries())
        columns[participant] = partOf({ x, width: width - padding }, at, members.length, betweenCards);
    }
  }
  return columns;
}

/** A card has its body at the left if the values fit beside it, and otherwise on top. */
export function measureRow(cast: Cast, tier: Tier, columnOf: (participant: number) => Column, sizes: Sizes): CardRow {
  const room = columnOf(tier[0]!).width;
  const cards = cardsOf(tier.map(cast.memberOf), room < 130 ? ['top'] : ['side', 'corner', 'top'], room, sizes);
  return { tier, cards, room };
}

/** A card that is alone in its row, outside any box and without fixed tracks moves aside to stand over its arrows. */
function plateNeedsOf(cast: Cast, participant: number, column: Column, { fixed, bendable }: CardTracks): PlateNeeds {
  const canMove = cast.tierOf(participant).length === 1 && !cast.groupOf(participant) && fixed.length === 0;
  const centre = canMove && bendable.length > 0 ? (Math.min(...bendable) + Math.max(...bendable)) / 2 : column.x;
  const widthToReach = (x: number): number => 2 * (Math.abs(x - centre) + trackMargin) + platePadding;

  return {
    centre,
    forFixed: maxBy(fixed, widthToReach),
    forBendable: maxBy(bendable, widthToReach),
    bendableCount: new Set(bendable).size,
  };
}

/** The width that the plates of a row would have if there were no other rows to line up with. */
function plateWidthOf(
  cast: Cast,
  { tier, cards, room }: CardRow,
  tierIndex: number,
  needs: readonly PlateNeeds[],
): number {
  const hasChangingValue = cards.some(({ member }) => member.slots.some(({ own }) => own.length > 1));
  const startingBoxes = cast.groups.filter(({ firstTier }) => firstTier === tierIndex);
  // The plate must hold its card, reach its fixed tracks, and have room for its arrowheads and its box's title.
  const least = Math.max(
    widest(cards) + (hasChangingValue ? changingPlatePadding : platePadding),
    maxBy(needs, ({ forFixed }) => forFixed),
    maxBy(needs, ({ bendableCount }) => bendableCount * arrowheadPitch),
    maxBy(startingBoxes, (group) => titleOf(group, room).width + titlePadding),
  );

  // It also reaches the other tracks, unless it would then be far too wide for its column or its card.
  const withoutBends = maxBy(needs, ({ forBendable }) => forBendable);
  const canAvoidBends = withoutBends <= room + platePadding && least >= leastFilled * withoutBends;
  const width = canAvoidBends ? Math.max(least, withoutBends) : least;

  const fullShare = tier.length > 1 ? nearlyFull.inSharedRow : nearlyFull.alone;
  return width > fullShare * room ? room : width;
}

/** A plate stays as near to the middle of its column as its arrows allow, and never leaves the column. */
function plateIn(column: Column, width: number, { centre, forBendable }: PlateNeeds): Column {
  // Each play is how far the plate can move to either side: while it still reaches its tracks, or within its column.
  const playOverTracks = Math.max(0, width - forBendable) / 2;
  const playInColumn = (column.width - width) / 2;

  const overTracks = clamp(column.x, centre - playOverTracks, centre + playOverTracks);
  return { width, x: clamp(overTracks, column.x - playInColumn, column.x + playInColumn) };
}

/** The place and the width of each plate, by participant. */
export function platesOf(
  cast: Cast,
  rows: readonly CardRow[],
  columnOf: (participant: number) => Column,
  tracksAt: (participant: number) => CardTracks,
): Column[] {
  const sizedRows = rows.map((row, tierIndex) => {
    const needs = row.tier.map((participant) => ({
      participant,
      ...plateNeedsOf(cast, participant, columnOf(participant), tracksAt(participant)),
    }));
    return { cards: row.cards, needs, ownWidth: plateWidthOf(cast, row, tierIndex, needs) };
  });

  const plates: Column[] = [];
  for (const { cards, needs, ownWidth } of sizedRows) {
    // Rows with the same number of cards get the same width, so that they line up.
    const alike = sizedRows.filter((other) => other.cards.length === cards.length);
    const commonWidth = maxBy(alike, (other) => other.ownWidth);
    const linesUp = widest(cards) >= leastFilled * commonWidth;

    for (const need of needs) {
      const column = columnOf(need.participant);
      plates[need.participant] = plateIn(column, linesUp ? Math.min(commonWidth, column.width) : ownWidth, need);
    }
  }
  return plates;
}
