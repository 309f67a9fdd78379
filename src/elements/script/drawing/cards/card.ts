/**
 * Measures the cards of one row. Each card is measured once, for everything that its participant will ever show, so
 * that nothing moves while the script plays. In px.
 *
 * A card has one of three forms. A ruler, if there is one, runs along the bottom in each of them.
 *
 *     side                 corner               top
 *     +----------------+   +----------------+   +----------+
 *     | body  heading  |   | body  heading  |   |   body   |
 *     |       values   |   | values         |   | heading  |
 *     +----------------+   +----------------+   |  values  |
 *                                               +----------+
 *
 * The outline is the card's plate. A body stands on it, and may rise above its back edge, which is the upper one.
 * Peers are cards of the row that hold a value of the same name. They are measured together, to be compared.
 */
import type { Size } from '../../../../scene/chart-view.ts';
import { clamp } from '../../../../scene/clamp.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Link } from '../links.ts';
import { maxBy, plus, roomFor, tallest } from '../packing.ts';
import type { Pill } from '../pill.ts';
import { belowFoot } from './body.ts';
import { headingOf } from './heading.ts';
import type { Heading } from './heading.ts';
import type { Profile } from './profile.ts';
import { rulerOf } from './ruler.ts';
import type { Ruler } from './ruler.ts';
import { arrangeValues, peerGroupsOf } from './value-area.ts';
import type { PlacedCell, ValueArea } from './value-area.ts';

/** The scale of the bodies, the font sizes, and the margin inside a card. */
export interface Sizes {
  readonly body: number;
  readonly value: number;
  readonly name: number;
  readonly message: number;
  readonly margin: number;
}

/** A participant, with everything that its card will show. */
export interface Member extends Profile {
  readonly participant: number;
  /** Its messages to itself. */
  readonly work: readonly Link[];
}

export type Form = 'side' | 'corner' | 'top';

/** Its places are measured from its top left corner. */
export interface Card extends Size {
  readonly member: Member;
  readonly form: Form;
  readonly sizes: Sizes;
  /** The point that the body stands on, and the body's scale. */
  readonly foot: Spot;
  readonly scale: number;
  /** How far the body rises above the plate's back edge. The height includes it. */
  readonly rise: number;
  readonly heading: Heading & Spot;
  /** One for each of the member's slots. */
  readonly cells: readonly PlacedCell[];
  /** One for each of the member's messages to itself. */
  readonly work: readonly (Pill & Spot)[];
  readonly ruler: (Ruler & Spot) | undefined;
  /** A word on it had to be split. */
  readonly isSplit: boolean;
}

const longestRuler = 440;
/** A card that must be narrower than this has the narrow margin, to leave more for its text. */
const narrowCard = 130;
const narrowMargin = 4;
/** The margin of any other card is at most its greatest width divided by this. */
const widthInMargins = 22;
/** The margins above the text and at the bottom, as shares of the one at the sides. */
const topMarginShare = 0.7;
const bottomMarginShare = 0.8;
const aboveRuler = 4;
/** Between a body on top and the heading under it. */
const underBody = 3;
/** At scale 1, this much of a body's height is always in front of the plate. The rest may rise above it. */
const bodyOnPlate = 44;
/** A body beside text takes at most this share of the width. */
const bodyShare = 0.4;

/** What all cards of a row have in common. */
interface Frame {
  readonly form: Form;
  readonly sizes: Sizes;
  readonly margin: number;
  /** The greatest width between the margins. */
  readonly room: number;
}

/** The heights to keep for the parts of a card. They may be those of a neighbour, so that the two line up. */
interface Heights {
  readonly body: number;
  readonly heading: number;
  readonly values: number;
}

/** The parts of a card, measured but not yet placed. */
interface Parts {
  readonly member: Member;
  readonly body: Size & { readonly scale: number };
  /** From the left margin to the heading. */
  readonly indent: number;
  readonly heading: Heading;
  readonly values: ValueArea;
}

function frameOf(form: Form, widthLimit: number, sizes: Sizes): Frame {
  const margin = widthLimit < narrowCard ? narrowMargin : Math.min(sizes.margin, widthLimit / widthInMargins);
  return { form, sizes, margin, room: widthLimit - 2 * margin };
}

function scaledBody({ body }: Member, { form, sizes, room }: Frame): Parts['body'] {
  const widthLimit = form === 'top' ? room : bodyShare * room;
  const scale = Math.min(sizes.body, widthLimit / body.width);
  return { scale, width: body.width * scale, height: body.height * scale };
}

/** Measures a group of peers. Their values get the same room, so that they wrap alike. */
function measureParts(peers: readonly Member[], frame: Frame): Parts[] {
  const { form, sizes, margin, room } = frame;
  const sideIndent = roomFor(peers.map((member) => scaledBody(member, frame))).width + margin;
  const arranged = arrangeValues(peers, {
    room: form === 'side' ? room - sideIndent : room,
    fontSize: sizes.value,
    lineGap: sizes.margin / 2 + 1,
    mayShareLines: form !== 'top',
  });

  return arranged.map(({ holder: member, values }) => {
    const body = scaledBody(member, frame);
    const indent = { side: sideIndent, corner: body.width + margin, top: 0 }[form];
    return { member, body, indent, values, heading: headingOf(member, room - indent, sizes.name) };
  });
}

const tallestParts = (cards: readonly Parts[]): Heights => ({
  body: maxBy(cards, ({ body }) => body.height),
  heading: maxBy(cards, ({ heading }) => heading.height),
  values: maxBy(cards, ({ values }) => values.height),
});

/**
 * Each part is as tall as the tallest among the card's peers. Unless the form is `side`, the cards also line up with
 * the rest of the row: all bodies stand on one level, and all values start under the tallest heading that has values.
 */
function heightsFor(card: Parts, peers: readonly Parts[], row: readonly Parts[], form: Form): Heights {
  const ofPeers = tallestParts(peers);
  if (form === 'side') return ofPeers;

  const { body } = tallestParts(row);
  if (card.values.height === 0) return { ...ofPeers, body };

  // A card with only messages to itself has no slots, so its own heading may be taller still.
  const { heading } = tallestParts(row.filter(({ member }) => member.slots.length > 0));
  return { body, heading: Math.max(card.heading.height, heading), values: ofPeers.values };
}

/** The y of the plate's back edge, of the heading and of the values. */
function levelsOf({ body, heading, values }: Heights, { form, sizes, margin }: Frame) {
  const greatestRise = Math.max(0, body - bodyOnPlate * sizes.body);
  const gap = values > 0 ? margin / 3 : 0;
  if (form === 'top') {
    const headingY = body + underBody;
    return { rise: greatestRise, headingY, valuesY: headingY + heading + gap };
  }

  // The body rises only as far as it is taller than the text beside it, which then costs no height.
  const topMargin = topMarginShare * margin;
  const textHeight = form === 'side' ? heading + gap + values : heading;
  const rise = clamp(body - textHeight - topMargin, 0, greatestRise);

  // Text that is shorter than the body is centred beside it.
  const headingY = rise + Math.max(topMargin, (body + margin - rise - textHeight) / 2);
  const aboveValues = form === 'side' ? headingY + heading : Math.max(headingY + heading, body);
  return { rise, headingY, valuesY: aboveValues + gap };
}

function placeParts({ member, body, indent, heading, values }: Parts, heights: Heights, frame: Frame): Card {
  const { form, sizes, margin, room } = frame;
  const ruler = rulerOf(member.contents, Math.min(room, longestRuler));
  const valuesIndent = form === 'side' ? indent : 0;
  const contentWidth = Math.max(indent + heading.width, valuesIndent + values.width, body.width, ruler?.width ?? 0);
  const width = 2 * margin + contentWidth;

  // Under a body on top, everything is centred.
  const centred = (part: Size): number => (width - part.width) / 2;
  const leftOf = (part: Size, left: number): number => (form === 'top' ? centred(part) : left);

  const { rise, headingY, valuesY } = levelsOf(heights, frame);
  const valuesCorner = { x: leftOf(values, margin + valuesIndent), y: valuesY };
  const bottom = Math.max(valuesY + values.height, heights.body);

  return {
    member,
    form,
    sizes,
    rise,
    width,
    height: bottom + (ruler ? ruler.height + aboveRuler : 0) + bottomMarginShare * margin,
    scale: body.scale,
    foot: { x: leftOf(body, margin - 1) + body.width / 2, y: heights.body - belowFoot * body.scale },
    heading: { ...heading, x: leftOf(heading, margin + indent), y: headingY },
    cells: values.cells.map((cell) => ({ ...cell, ...plus(cell, valuesCorner) })),
    work: values.work.map((pill) => ({ ...pill, x: leftOf(pill, valuesCorner.x + pill.x), y: valuesY + pill.y })),
    ruler: ruler && { ...ruler, x: centred(ruler), y: bottom + aboveRuler },
    isSplit: heading.isSplit || values.isSplit,
  };
}

function cardsInFrame(groups: readonly (readonly Member[])[], frame: Frame): Card[] {
  const measured = groups.map((peers) => measureParts(peers, frame));
  const row = measured.flat();
  return measured.flatMap((peers) =>
    peers.map((parts) => placeParts(parts, heightsFor(parts, peers, row, frame.form), frame)),
  );
}

const splitsWord = (cards: readonly Card[]): boolean => cards.some(({ isSplit }) => isSplit);
const wrapsIn = (cards: readonly Card[]): number => maxBy(cards, ({ cells }) => maxBy(cells, ({ wraps }) => wraps));

/** A split word is worse than a value that wraps, which is worse than a taller card. */
const bestFirst = (a: readonly Card[], b: readonly Card[]): number =>
  Number(splitsWord(a)) - Number(splitsWord(b)) || wrapsIn(a) - wrapsIn(b) || tallest(a) - tallest(b);

/** The members' cards, in the first of these forms in which nothing wraps, or else in the one that wraps least. */
export function cardsOf(members: readonly Member[], forms: readonly Form[], widthLimit: number, sizes: Sizes): Card[] {
  const groups = peerGroupsOf(members);
  const positionOf = (card: Card): number =>
    members.findIndex(({ participant }) => participant === card.member.participant);

  const attempts: Card[][] = [];
  for (const form of forms) {
    const cards = cardsInFrame(groups, frameOf(form, widthLimit, sizes));
    cards.sort((a, b) => positionOf(a) - positionOf(b));
    if (!splitsWord(cards) && wrapsIn(cards) === 0) return cards;
    attempts.push(cards);
  }
  return attempts.sort(bestFirst)[0] ?? [];
}
