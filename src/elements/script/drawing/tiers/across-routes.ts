/**
 * Routes the arrows between tiers that run from left to right. Each has a level line under its label. In px.
 *
 *                   [Get]
 *                 ╭─────────▶ ┌───┐     An arrow between neighbouring tiers meets its anchor (B or C) straight on,
 *     ┌───┐ ──────╯           │ B │     and bends towards the other card.
 *     │ A │         [Put]     └───┘
 *     └───┘ ────────────────▶ ┌───┐     ┌───┐
 *       │                     │ C │     │ D │
 *       │           [Log]     └───┘     └─▲─┘
 *       ╰─────────────────────────────────╯     One that skips a tier takes a detour below or above the cards.
 */
import { groupBy } from '../../../../models/kernel/group-by.ts';
import { clamp } from '../../../../scene/clamp.ts';
import { centreOf } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Sizes } from '../cards/card.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { areTogether, haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { stack } from '../packing.ts';
import type { Pill } from '../pill.ts';
import { lengthTo } from '../polyline.ts';
import { labelMargin } from './across-columns.ts';
import type { TierColumn } from './across-columns.ts';
import { anchorOf, endsOf, isForward, opensCrack, runAlongside, tierDistance, touches } from './cast.ts';
import type { Cast, Side } from './cast.ts';
import { crackWidth, labelOf } from './plan.ts';
import type { CardLookup, Route } from './plan.ts';
import { positionOnEdge } from './tracks.ts';

interface Labelled {
  readonly link: Link;
  readonly label: Pill;
}

/** The level part of a link's line. */
interface Line extends Labelled {
  readonly y: number;
}

/** Lines under each other, with y = 0 in their middle. */
interface LineStack {
  readonly lines: readonly Line[];
  readonly height: number;
}

/** The lines of a channel that have the same anchor. They will be centred on its card. */
export interface Bundle extends LineStack {
  readonly anchor: number;
}

/** From a line to the label under it. */
const gapUnderLine = 11;
/** Between the end of an arrow and its card, and between a bend and the labels. */
const smallGap = 2;
/** A bundle's middle is this far above that of its anchor's plate. */
const bundleLift = 2;
/** Arrows meet the side of a plate from this far above its top, to this far above its bottom. */
const sideLift = { top: 1, bottom: 4 };
/** A detour from above ends this far below the top of a body that rises over its plate. */
const bodyOverlap = 12;
/** An arrow is level for this length next to a card, so that its head is straight. */
const levelEnd = 14;
/** A message that is lost or delayed stops this share of its label's width after the label's middle. */
const stopShare = 0.3;
/** The detours at one end of a card spread over this share of its width. */
const detourSpread = 0.42;
/** Between the cards and the first row of detours, and what the detours add to the height besides their rows. */
const detourGap = { below: 8, above: 12, total: 4 };

/** From a label to its line. A cross or a waiting envelope needs more room there. */
const gapOverLine = ({ message }: Link): number => (message?.fate || message?.head === 'cross' ? 9 : 4);

/** From the top of a label to its line. The label of a cut lies on the line. */
const dropToLine = ({ link, label }: Labelled): number =>
  link.message ? label.height + gapOverLine(link) : label.height / 2;

/** Links that do not collide may share a place. Those of one track keep their order. */
function stackLines(items: readonly Labelled[], collide: (one: Link, other: Link) => boolean): LineStack {
  const { offsets, extent } = stack(
    items,
    ({ link, label }) => label.height + gapOverLine(link) + gapUnderLine,
    (a, b) => collide(a.link, b.link),
    (a, b) => a.link.track === b.link.track,
  );
  const lines = items.map((item, at) => ({ ...item, y: offsets[at]! + dropToLine(item) - extent / 2 }));
  return { lines, height: extent };
}

export function bundlesOf(cast: Cast, { links, labelWidth }: TierColumn, sizes: Sizes): Bundle[] {
  return [...groupBy(links, (link) => anchorOf(cast, link))].map(([anchor, anchored]) => {
    // The lines are in the order of their other ends, so that they do not cross. The anchor adds the same to each sum.
    const items = anchored
      .filter((link) => !opensCrack(cast, link, links))
      .sort((a, b) => a.from + a.to - (b.from + b.to))
      .map((link) => ({ link, label: labelOf(link, labelWidth, sizes) }));
    return { anchor, ...stackLines(items, (a, b) => areTogether(a, b) || !haveSameEnds(a, b)) };
  });
}

/** A label leaves a crack in view by moving towards its sender, as far as the level part of its line allows. */
function shiftFromCrack(label: Pill, points: readonly Spot[], middle: Spot): number {
  const toPreviousCorner = points[points.indexOf(middle) - 1]!.x - middle.x;
  const possible = Math.abs(toPreviousCorner) - labelMargin - label.width / 2;
  return Math.sign(toPreviousCorner) * clamp(possible, 0, (label.width + crackWidth) / 2);
}

/** @param middle - The one of the points that is under the middle of the label, which is also where a crack opens. */
function routeAlong(cast: Cast, line: Labelled, leftToRight: readonly Spot[], middle: Spot): Route {
  const { link, label } = line;
  const points = isForward(cast, link) ? leftToRight : [...leftToRight].reverse();
  const isDetour = tierDistance(cast, link) !== 1;
  const isCut = cast.links.some((other) => !other.message && haveSameEnds(other, link));
  const shift = isCut && link.message && !isDetour ? shiftFromCrack(label, points, middle) : 0;

  return {
    points,
    isDetour,
    stop: lengthTo(points, middle) + (isCut ? 0 : stopShare * label.width),
    label: { ...label, x: middle.x + shift - label.width / 2, y: middle.y - dropToLine(line) },
  };
}

/** The routes through the channel before a column. */
export function channelRoutes(
  cast: Cast,
  { labelLeft, labelWidth }: TierColumn,
  bundles: readonly Bundle[],
  cardOf: CardLookup,
): [Link, Route][] {
  const lines = bundles.flatMap((bundle) => {
    const anchorY = centreOf(cardOf(bundle.anchor).plate).y;
    return bundle.lines.map((line) => ({ ...line, y: line.y + anchorY - bundleLift }));
  });

  const yAtCard = (participant: number, lineY: number): number => {
    const { top, bottom } = cardOf(participant).plate;
    const arriving = lines.filter(({ link }) => touches(link, participant)).map(({ y }) => y);
    return positionOnEdge(lineY, arriving, top - sideLift.top, bottom - sideLift.bottom);
  };

  return lines.map((line) => {
    const { link, y } = line;
    const [earlier, later] = endsOf(cast, link);
    const start = { x: cardOf(earlier).plate.right + smallGap, y: yAtCard(earlier, y) };
    const middle = { x: labelLeft + labelWidth / 2, y };
    const end = { x: cardOf(later).plate.left - smallGap, y: yAtCard(later, y) };

    const points = [start];
    if (start.y !== y) points.push({ x: start.x + levelEnd, y: start.y }, { x: labelLeft - smallGap, y });
    points.push(middle);
    if (end.y !== y) points.push({ x: labelLeft + labelWidth + smallGap, y }, { x: end.x - levelEnd, y: end.y });
    points.push(end);
    return [link, routeAlong(cast, line, points, middle)];
  });
}

/**
 * For the detours that share one end of a card, how far from the card's corner each meets it. The first is nearest.
 *
 * @param endOf - The participant at the end in question.
 */
function insetsOf(links: readonly Link[], endOf: (link: Link) => number, cardOf: CardLookup): Map<Link, number> {
  const insets = new Map<Link, number>();
  for (const [participant, own] of groupBy(links, endOf)) {
    const { left, right } = cardOf(participant).plate;
    const { offsets, extent } = stack(own, () => 1, areTogether);
    // The fractions keep the first detour off the rounded corner, and the last one inside the spread.
    for (const [at, link] of own.entries())
      insets.set(link, (detourSpread * (right - left) * (offsets[at]! + 0.7)) / (extent + 0.4));
  }
  return insets;
}

/** The y at which a detour meets a card. */
const detourEndY = ({ plate, corner }: PlacedCard, side: Side): number =>
  side < 0 ? Math.min(plate.top, corner.y + bodyOverlap) - smallGap : plate.bottom + edgeHeight;

/**
 * Routes the links that pass above (side -1) or below (side 1) the cards. The first of them are innermost.
 *
 * @param cardsEdge - The y at which the cards and frames end on that side.
 * @returns The routes, and the y at which they end on that side.
 */
export function detourRoutes(
  cast: Cast,
  links: readonly Link[],
  side: Side,
  cardsEdge: number,
  cardOf: CardLookup,
  sizes: Sizes,
): { routes: [Link, Route][]; edge: number } {
  if (links.length === 0) return { routes: [], edge: cardsEdge };

  const startOf = (link: Link): number => endsOf(cast, link)[0];
  const endOf = (link: Link): number => endsOf(cast, link)[1];
  // A label has the gap between the two cards.
  const gapLeftOf = (link: Link): number => cardOf(startOf(link)).plate.right;
  const gapRightOf = (link: Link): number => cardOf(endOf(link)).plate.left;
  const startInsets = insetsOf(links, startOf, cardOf);
  const endInsets = insetsOf(links, endOf, cardOf);

  const items = links.map((link) => ({ link, label: labelOf(link, gapRightOf(link) - gapLeftOf(link), sizes) }));
  const { lines, height } = stackLines(items, (a, b) => areTogether(a, b) && runAlongside(cast, a, b));

  const routes = lines.map((line): [Link, Route] => {
    const { link, label } = line;
    // This is the line's distance from the start of the stack, which is the end nearest to the cards.
    const outward = line.y + height / 2;
    // Mirroring the stack above the cards would put each label under its line, so the line moves down past it.
    const labelHeight = link.message ? label.height : 0;
    const y = side > 0 ? cardsEdge + detourGap.below + outward : cardsEdge - detourGap.above - outward + labelHeight;

    const start = { x: gapLeftOf(link) - startInsets.get(link)!, y: detourEndY(cardOf(startOf(link)), side) };
    const middle = { x: (gapLeftOf(link) + gapRightOf(link)) / 2, y };
    const end = { x: gapRightOf(link) + endInsets.get(link)!, y: detourEndY(cardOf(endOf(link)), side) };
    return [link, routeAlong(cast, line, [start, { x: start.x, y }, middle, { x: end.x, y }, end], middle)];
  });
  return { routes, edge: cardsEdge + side * (height + detourGap.total) };
}
