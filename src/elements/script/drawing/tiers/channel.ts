/**
 * A channel is the space between two tiers that run downward. It is given the x of its links' lines, and this file
 * finds a place for each label, and so the channel's height. In px, with y = 0 at the channel's top.
 *
 *     ┌───────────┐   ┌───────────┐
 *     │     A     │   │     B     │    a tier
 *     └──┬─────┬──┘   └─────▲─────┘
 *        │     │            │          the top margin
 *        │     └───[Ping]───┘          a U, which joins two cards of one tier
 *     [Write]                          a label on a straight line
 *        │                             the bottom margin
 *     ┌──▼────────────────────────┐
 *     │             C             │    the next tier
 *     └───────────────────────────┘
 *
 * Labels that would overlap are stacked. A U turns at the height of its label, and one between two cards of the lower
 * tier is upside down.
 */
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Sizes } from '../cards/card.ts';
import { areTogether } from '../links.ts';
import type { Link } from '../links.ts';
import { stack } from '../packing.ts';
import { isU, spanOf, wrapLabels } from './channel-labels.ts';
import type { Crossing, LabelledCrossing, WrappedLabel } from './channel-labels.ts';
import { crackWidth } from './plan.ts';

export interface PlacedLabel extends WrappedLabel, Spot {
  /** The y at which its own line turns, if that is a U. */
  readonly lineY: number;
}

export interface Channel {
  readonly height: number;
  readonly labels: ReadonlyMap<Link, PlacedLabel>;
  /** The middle of its crack, if it has one. */
  readonly crackY: number;
}

/** A label with what the stacking needs to know about it. */
interface Item extends LabelledCrossing {
  /** The range of x that the label and its lines take together. */
  readonly left: number;
  readonly right: number;
  /** The label would hide a corner of its U, so it stands just outside the U instead of on it. */
  readonly isOutsideU: boolean;
}

const rowGap = 3;
/** A label without a text still needs the height of its number. */
const leastRowHeight = 19;
/** A label hides a corner of its U if it comes nearer to it than this. */
const cornerRoom = 4;
/** For a label outside its U: the height that its row gains, and the gap between the line and the label. */
const turnRoom = 9;
const turnGap = 3;
/** The length of line that shows before and after a label that lies on it. */
const visibleLine = 14;
/** A margin grows by this much for the cross of a lost message or the envelope of a delayed one. */
const stopRoom = { onLine: 20, beside: 6 };
/** Between a crack and the labels at either side of it. */
const crackGap = 2;

function itemOf(crossing: LabelledCrossing): Item {
  const { link, label, xs } = crossing;
  const [leftLeg, rightLeg = leftLeg] = xs;
  const labelRight = label.x + label.width;
  const hidesCorner = label.x < leftLeg + cornerRoom || labelRight > rightLeg - cornerRoom;

  return {
    ...crossing,
    left: Math.min(label.x, ...xs),
    right: Math.max(labelRight, ...xs),
    isOutsideU: link.message !== undefined && isU(crossing) && hidesCorner,
  };
}

/** Whether two items need different rows, because they share a range of x and can be shown together. */
const collide = (a: Item, b: Item): boolean =>
  a !== b && a.left < b.right + 1 && b.left < a.right + 1 && areTogether(a.link, b.link);

const turnRoomOf = ({ isOutsideU }: Item): number => (isOutsideU ? turnRoom : 0);

const rowHeightOf = (item: Item): number => Math.max(leastRowHeight, item.label.height) + turnRoomOf(item) + rowGap;

/** A U turns behind the middle of its label, or else between the label and the cards. */
function lineYOf({ label, isOutsideU }: Item, labelY: number, areCardsBelow: boolean): number {
  const middle = labelY + label.height / 2;
  if (!isOutsideU) return middle;

  const toLine = label.height / 2 + turnGap;
  return areCardsBelow ? middle + toLine : middle - toLine;
}

/** Stacks labels in rows that start at `top`. The labels of one track keep their order. */
function stackLabels(items: readonly Item[], top: number): { labels: Map<Link, PlacedLabel>; bottom: number } {
  const labels = new Map<Link, PlacedLabel>();
  if (items.length === 0) return { labels, bottom: top };

  const { offsets, extent } = stack(items, rowHeightOf, collide, (a, b) => a.link.track === b.link.track);
  const height = extent - rowGap;
  // If all are U's of the lower tier, the rows count from the bottom, so that the first is still nearest to its cards.
  const areCardsBelow = items.every((item) => isU(item) && !item.entersAtTop);

  const offsetOf = (item: Item, at: number): number => {
    const lowestOffset = height - item.label.height;
    // A label on a straight line that has the whole height to itself is centred in it.
    const isAlone = !isU(item) && !items.some((other) => collide(item, other));
    if (isAlone) return lowestOffset / 2;

    // The room for a U to turn is at the start of its row, which is the side of its cards.
    const fromCards = offsets[at]! + turnRoomOf(item);
    return areCardsBelow ? lowestOffset - fromCards : fromCards;
  };

  for (const [at, item] of items.entries()) {
    const y = top + offsetOf(item, at);
    labels.set(item.link, { ...item.label, y, lineY: lineYOf(item, y, areCardsBelow) });
  }
  return { labels, bottom: top + height };
}

/** A straight line ends at the far side of the channel, whereas a U comes back to the side that it entered at. */
const endsAtTop = (item: Item): boolean => (isU(item) ? item.entersAtTop : !item.entersAtTop);

/** A message that is lost or delayed stops in the margin before its receiver, which needs more room for that. */
function channelWithoutCrack(items: readonly Item[], margin: number, roomToStop: number): Channel {
  if (items.length === 0) return { labels: new Map(), crackY: 0, height: 0 };

  const stopping = items.filter(({ link }) => link.message?.fate);
  const topMargin = margin + (stopping.some(endsAtTop) ? roomToStop : 0);
  const bottomMargin = margin + (stopping.some((item) => !endsAtTop(item)) ? roomToStop : 0);

  const { labels, bottom } = stackLabels(items, topMargin);
  return { labels, crackY: 0, height: bottom + bottomMargin };
}

/** The crack runs across the channel, and each label stands on its sender's side of it. */
function channelWithCrack(items: readonly Item[], margin: number): Channel {
  const fromAbove = items.filter(({ entersAtTop }) => entersAtTop);
  const fromBelow = items.filter(({ entersAtTop }) => !entersAtTop);

  const upper = stackLabels(fromAbove, margin);
  const crackY = upper.bottom + crackWidth / 2 + crackGap;
  const lower = stackLabels(fromBelow, crackY + crackWidth / 2 + crackGap);
  return { labels: new Map([...upper.labels, ...lower.labels]), crackY, height: lower.bottom + margin };
}

/**
 * @param crossings - The links whose labels are in this channel.
 * @param passing - Those that only pass through it.
 * @param hasCrack - A cut can open a crack across it.
 * @param room - The width of the picture.
 */
export function planChannel(
  crossings: readonly Crossing[],
  passing: readonly Crossing[],
  hasCrack: boolean,
  room: number,
  sizes: Sizes,
): Channel {
  const { labelled, areBeside } = wrapLabels(crossings, passing, room, sizes);
  // The narrowest U gets the first row, so that wider ones go around it.
  const items = labelled.map(itemOf).sort((a, b) => spanOf(a) - spanOf(b));

  const margin = areBeside ? sizes.margin : visibleLine;
  if (hasCrack) return channelWithCrack(items, margin);
  return channelWithoutCrack(items, margin, areBeside ? stopRoom.beside : stopRoom.onLine);
}
