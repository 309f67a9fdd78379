/**
 * A plan is the result of laying out the tiers in either direction: a place for every card, frame, arrow and crack
 * that any step will show. It is in px, with x = 0 in the middle.
 *
 * `fit.ts` chooses the direction, `across.ts` or `down.ts` makes the plan, and `draw.ts` draws a step into it. They
 * share these terms:
 *
 * - A card is a participant's body, name and values. It stands on a plate, which is the rectangle that arrows meet.
 * - A tier is a row or a column of cards, and a channel is the space between two tiers.
 * - A link is a message or a cut network. Messages that look alike share a track (`links.ts`).
 * - The anchor of a link is the end that it meets straight on (`cast.ts`).
 * - A detour is a link that does not join neighbouring tiers. If the tiers run downward, one within a tier is a U,
 *   and one that skips a tier runs in a gutter beside the cards.
 */
import type { Size } from '../../../../scene/chart-view.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Sizes } from '../cards/card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import type { Link } from '../links.ts';
import { pillOf } from '../pill.ts';
import type { Pill } from '../pill.ts';
import type { Lines } from '../typeset.ts';
import type { Group } from './cast.ts';

/** Where a link's line and its label go. */
export interface Route {
  /** From the sender to the receiver. */
  readonly points: readonly Spot[];
  /** How far along the line a message is lost or waits. */
  readonly stop: number;
  readonly label: Pill & Spot;
  /** It does not join neighbouring tiers. */
  readonly isDetour: boolean;
  /** Set if its label had no room between the other arrows, and lies over one. Dots at this x tie it to its own. */
  readonly tieX?: number;
}

/** The outline and the title of a `box`. */
export interface Frame {
  readonly group: Group;
  readonly box: Box;
  readonly title: Lines & Spot;
}

/** A crack that shows a cut network, given by its two ends. */
export type Crack = readonly [Spot, Spot];

/** Its height leaves out the front edge of the lowest plates, which reaches into the stage's margin. */
export interface Plan extends Size {
  /** The y at which it starts. */
  readonly top: number;
  readonly cards: readonly PlacedCard[];
  readonly frames: readonly Frame[];
  readonly routes: ReadonlyMap<Link, Route>;
  /** The cuts that open a crack between their cards. Any other cut has a route, and breaks only that line. */
  readonly cracks: ReadonlyMap<Link, Crack>;
}

export const crackWidth = 28;
/** Between a box's frame and its cards. */
export const framePadding = 6;
/** The label of a cut is this much wider than its word, to leave room for a small crack around it. */
const smallCrackRoom = 44;

/** Measures a link's label. The text of a message wraps to fit the room. */
export function labelOf({ words, badge, message }: Link, room: number, sizes: Sizes): Pill {
  if (message) return pillOf(words, room, sizes.message, badge);

  const pill = pillOf(words, Infinity);
  return { ...pill, width: pill.width + smallCrackRoom, height: crackWidth };
}

/** Finds the card of a participant that is in the picture. */
export type CardLookup = (participant: number) => PlacedCard;

export function lookupOf(cards: readonly PlacedCard[]): CardLookup {
  const byParticipant = new Map(cards.map((placed) => [placed.card.member.participant, placed]));
  return (participant) => byParticipant.get(participant)!;
}

/** Boxes that stand side by side mix their members in the tiers, but a plan lists its cards as the script does. */
export const inWrittenOrder = (cards: readonly PlacedCard[]): PlacedCard[] =>
  [...cards].sort((a, b) => a.card.member.participant - b.card.member.participant);
