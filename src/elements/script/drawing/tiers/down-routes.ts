/**
 * Routes the arrows between tiers that run downward, once the cards and the labels have their places. In px.
 *
 *     to the next tier        within a tier        past a tier
 *         [ A ]               [ A ]   [ B ]        ╭── [ A ]
 *           ╰───╮               │       ▲          │   [ B ]
 *               ▼               ╰───────╯          ╰─▶ [ C ]
 *     [ B ]   [ C ]
 *
 * Each line is built from its earlier participant to its later one, and is reversed if the later one sends.
 */
import type { Spot } from '../../../../scene/marks/point.ts';
import { belowFoot } from '../cards/body.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { lengthOf, lengthTo } from '../polyline.ts';
import { anchorOf, endsOf, isForward, isOutermost, tierDistance, touches } from './cast.ts';
import type { Cast } from './cast.ts';
import type { PlacedLabel } from './channel.ts';
import { passingDistance, passingInset } from './down-bands.ts';
import type { Band } from './down-bands.ts';
import { crackXOf } from './down-cracks.ts';
import type { Widths } from './down-widths.ts';
import type { CardLookup, Crack, Route } from './plan.ts';
import { channelOf } from './tracks.ts';
import type { Gutter } from './tracks.ts';

/** Everything that has been placed before the arrows. */
interface Placed {
  readonly cast: Cast;
  readonly widths: Widths;
  readonly bands: readonly Band[];
  readonly cardOf: CardLookup;
  readonly cracks: ReadonlyMap<Link, Crack>;
}

/** Between the end of an arrow and its card. */
const cardGap = 2;
/** A message that does not arrive stops this far before its receiver, or twice as far if it comes from a gutter. */
const stopDistance = 17;
/** This is more than any gutter's level. */
const aboveAllLevels = 9;

/** An arrow from above ends at the plate, or at the body where that rises above the plate. */
function pointAbove({ card, corner, plate }: PlacedCard, x: number): Spot {
  const { body } = card.member;
  const isOverBody = Math.abs(x - corner.x - card.foot.x) < (body.width * card.scale) / 2;
  const bodyTop = corner.y + card.foot.y - (body.height - belowFoot) * card.scale;
  const top = isOverBody ? Math.min(plate.top, bodyTop + cardGap) : plate.top;
  return { x, y: top - cardGap };
}

const pointBelow = ({ plate }: PlacedCard, x: number): Spot => ({ x, y: plate.bottom + edgeHeight });

const isUpperEnd = (cast: Cast, link: Link, participant: number): boolean => endsOf(cast, link)[0] === participant;

/**
 * From the side of a card that is next to the gutter. The card's lines are spread evenly over that side, in an order
 * in which none cross: those that lead up come first, and the inner ones are nearest to the corners.
 *
 *     level  1 0            rank
 *            │ │  ┌─────┐
 *            │ ╰──┤     │    -9
 *            ╰────┤     │    -8
 *            ╭────┤     │     8
 *            │ ╭──┤     │     9
 *            │ │  └─────┘
 */
function exitAtSide({ cast, widths, cardOf }: Placed, link: Link, gutter: Gutter, participant: number): Spot[] {
  const rankOf = (each: Link, { level }: Gutter): number =>
    isUpperEnd(cast, each, participant) ? aboveAllLevels - level : level - aboveAllLevels;
  const onThisSide = [...widths.gutters].filter(
    ([each, { side }]) => side === gutter.side && touches(each, participant),
  );
  const ranks = [...new Set(onThisSide.map(([each, own]) => rankOf(each, own)))].sort((a, b) => a - b);
  const place = ranks.indexOf(rankOf(link, gutter)) + 1;

  const { plate } = cardOf(participant);
  const y = plate.top + ((plate.bottom - plate.top) * place) / (ranks.length + 1);
  const atCard = { x: gutter.side < 0 ? plate.left - cardGap : plate.right + cardGap, y };
  return [atCard, { x: widths.xsOf(link)[0], y }];
}

/** From the bottom or the top of a card, and then along its row, past the cards between it and the gutter. */
function exitAlongRow(placed: Placed, link: Link, { side, level }: Gutter, participant: number): Spot[] {
  const { cast, widths, bands, cardOf } = placed;
  const card = cardOf(participant);
  const x = side < 0 ? card.plate.left + passingInset(level) : card.plate.right - passingInset(level);

  const leadsDown = isUpperEnd(cast, link, participant);
  const tierIndex = cast.tierIndexOf(participant);
  const distance = passingDistance(level) - 1;
  const y = leadsDown ? bands[tierIndex + 1]!.top + distance : bands[tierIndex]!.bottom - distance;

  const atCard = leadsDown ? pointBelow(card, x) : pointAbove(card, x);
  return [atCard, { x, y }, { x: widths.xsOf(link)[0], y }];
}

function pointsPastTier(placed: Placed, link: Link, gutter: Gutter, middle: Spot): Spot[] {
  const toGutterFrom = (participant: number): Spot[] =>
    isOutermost(placed.cast, participant, gutter.side)
      ? exitAtSide(placed, link, gutter, participant)
      : exitAlongRow(placed, link, gutter, participant);

  const [upper, lower] = endsOf(placed.cast, link);
  return [...toGutterFrom(upper), middle, ...toGutterFrom(lower).reverse()];
}

function pointsWithinTier({ cast, widths, cardOf }: Placed, link: Link, middle: Spot): Spot[] {
  const [left, right] = endsOf(cast, link);
  const [leftX, rightX = leftX] = widths.xsOf(link);
  const pointAt = channelOf(cast, link) > cast.tierIndexOf(left) ? pointBelow : pointAbove;

  const { y } = middle;
  return [pointAt(cardOf(left), leftX), { x: leftX, y }, middle, { x: rightX, y }, pointAt(cardOf(right), rightX)];
}

/** The line is vertical from its anchor to its label, and bends between the label and the other card. */
function pointsToNextTier({ cast, widths, cardOf }: Placed, link: Link, band: Band, middle: Spot): Spot[] {
  const [upper, lower] = endsOf(cast, link);
  const [x] = widths.xsOf(link);
  const farX = widths.farXs.get(link) ?? x;
  const bendsAbove = anchorOf(cast, link) === lower;
  const [upperX, lowerX] = bendsAbove ? [farX, x] : [x, farX];

  const start = pointBelow(cardOf(upper), upperX);
  const end = pointAbove(cardOf(lower), lowerX);
  if (farX === x) return [start, middle, end];

  const bend = [
    { x: upperX, y: band.bendTop },
    { x: lowerX, y: band.bendBottom },
  ];
  return bendsAbove ? [start, ...bend, middle, end] : [start, middle, ...bend, end];
}

/** The points from the sender to the receiver, of which `middle` is one. */
function pointsOf(placed: Placed, link: Link, band: Band, middle: Spot): Spot[] {
  const { cast, widths } = placed;
  const fromSender = (points: Spot[]): Spot[] => (isForward(cast, link) ? points : points.reverse());

  const gutter = widths.gutters.get(link);
  if (gutter) return fromSender(pointsPastTier(placed, link, gutter, middle));
  if (tierDistance(cast, link) === 0) return fromSender(pointsWithinTier(placed, link, middle));
  return fromSender(pointsToNextTier(placed, link, band, middle));
}

function routeOf(placed: Placed, link: Link, label: PlacedLabel, band: Band): Route {
  const { cast, widths, cracks } = placed;
  const distance = tierDistance(cast, link);

  // The middle is where the line meets its crack, or else its label. It gives a U its y, and is among the points so
  // that the length to a crack can be measured. It is not a corner, so the finished route leaves it out.
  const crackX = crackXOf(cast, link, widths);
  const hasCrackAcross = distance === 1 && [...cracks.keys()].some((cut) => haveSameEnds(cut, link));
  const middle = {
    x: crackX ?? widths.xsOf(link)[0],
    y: band.labelTop + (hasCrackAcross ? band.channel.crackY : label.lineY),
  };
  const points = pointsOf(placed, link, band, middle);

  const stopsInCrack = hasCrackAcross || crackX !== undefined;
  const beforeReceiver = distance > 1 ? 2 * stopDistance : stopDistance;
  const needsTie = label.isCrowded && distance > 0;
  return {
    points: points.filter((point) => point !== middle),
    stop: stopsInCrack ? lengthTo(points, middle) : lengthOf(points) - beforeReceiver,
    label: { ...label, y: band.labelTop + label.y },
    isDetour: distance !== 1,
    ...(needsTie && { tieX: middle.x }),
  };
}

export function routesDown(placed: Placed): Map<Link, Route> {
  const routes = new Map<Link, Route>();
  for (const band of placed.bands)
    for (const [link, label] of band.channel.labels) routes.set(link, routeOf(placed, link, label, band));
  return routes;
}
