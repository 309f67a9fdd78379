/** The first half of planning tiers that run downward: everything that has an x or a width, but no y yet. In px. */
import type { Sizes } from '../cards/card.ts';
import type { Link } from '../links.ts';
import { maxBy } from '../packing.ts';
import { anchorOf, endsOf, isCutWithinTier, linksInto, opensCrack, otherEndOf, tierDistance, touches } from './cast.ts';
import type { Cast, Side } from './cast.ts';
import { framePadding } from './plan.ts';
import { columnsOf, measureRow, platesOf } from './rows.ts';
import type { CardRow, CardTracks } from './rows.ts';
import { channelOf, guttersOf, positionOnEdge, spaceTracks, trackMargin } from './tracks.ts';
import type { Column, Gutter, TrackXs } from './tracks.ts';

/** What is in one channel. */
export interface ChannelContents {
  /** The cuts that open a crack across it. */
  readonly cuts: readonly Link[];
  /** The links that have their labels in it. */
  readonly links: readonly Link[];
  /** The x of those links that do not run in a gutter. */
  readonly xs: ReadonlyMap<Link, TrackXs>;
}

export interface Widths {
  readonly rows: readonly CardRow[];
  /** One above each tier, and one below the last. */
  readonly channels: readonly ChannelContents[];
  readonly gutters: ReadonlyMap<Link, Gutter>;
  /** For each link between neighbouring tiers, the x at which it meets the card that is not its anchor. */
  readonly farXs: ReadonlyMap<Link, number>;
  xsOf(link: Link): TrackXs;
  /** The x of one edge of a participant's plate. */
  edgeOf(participant: number, side: Side): number;
}

type EdgeOf = Widths['edgeOf'];

/** From the cards to the innermost gutter, from one gutter to the next, and from the last to the picture's edge. */
const gutterGap = 16;
const gutterPitch = 9;
const gutterMargin = 8;
const pictureMargin = 2;
/** On a wide stage, the rows take this width, or this much for each card if that is more. */
const usualRowWidth = 540;
const widthPerCard = 230;

/** The range of x that the gutters leave for the cards. */
function roomForCards({ tiers }: Cast, gutters: ReadonlyMap<Link, Gutter>, room: number): Column {
  const gutterWidthOn = (side: Side): number => {
    const onSide = [...gutters.values()].filter((gutter) => gutter.side === side);
    return maxBy(onSide, ({ level }) => gutterGap + gutterPitch * level + gutterMargin);
  };
  const left = gutterWidthOn(-1);
  const right = gutterWidthOn(1);

  const mostWidth = Math.max(usualRowWidth, widthPerCard * maxBy(tiers, ({ length }) => length));
  return { x: (left - right) / 2, width: Math.min(room - 2 * pictureMargin - left - right, mostWidth) };
}

function contentsOf(cast: Cast, channel: number, columnOf: (participant: number) => Column): ChannelContents {
  const betweenTiers = linksInto(cast, channel);
  const cuts = betweenTiers.filter((link) => opensCrack(cast, link, betweenTiers));
  // A cut that is drawn as a crack has neither a line nor a label.
  const links = cast.links.filter(
    (link) => channelOf(cast, link) === channel && !cuts.includes(link) && !isCutWithinTier(cast, link),
  );

  const outsideGutters = links.filter((link) => tierDistance(cast, link) <= 1);
  return { cuts, links, xs: spaceTracks(cast, outsideGutters, columnOf) };
}

/** The tracks of these channels that end at a participant's card. */
function tracksAt(cast: Cast, participant: number, channels: readonly ChannelContents[]): CardTracks {
  const fixed: number[] = [];
  const bendable: number[] = [];
  for (const { xs } of channels)
    for (const [link, [x, rightLeg]] of xs) {
      if (!touches(link, participant)) continue;

      if (rightLeg !== undefined) fixed.push(endsOf(cast, link)[0] === participant ? x : rightLeg);
      else if (anchorOf(cast, link) === participant) fixed.push(x);
      else bendable.push(x);
    }
  return { fixed, bendable };
}

/** The gutters run outside the outermost plate or frame of all tiers. */
function gutterXsOf(cast: Cast, gutters: ReadonlyMap<Link, Gutter>, edgeOf: EdgeOf): [Link, TrackXs][] {
  const extentTo = (side: Side): number =>
    maxBy(cast.tiers.flat(), (each) => side * edgeOf(each, side) + (cast.groupOf(each) ? framePadding : 0));
  return [...gutters].map(([link, { side, level }]) => [
    link,
    [side * (extentTo(side) + gutterGap + gutterPitch * level)],
  ]);
}

function farXsIn(cast: Cast, channel: ChannelContents, edgeOf: EdgeOf): [Link, number][] {
  const betweenTiers = [...channel.xs].filter(([link]) => tierDistance(cast, link) === 1);

  return betweenTiers.map(([link, [x]]) => {
    const farEnd = otherEndOf(link, anchorOf(cast, link));
    const { bendable } = tracksAt(cast, farEnd, [channel]);
    return [link, positionOnEdge(x, bendable, edgeOf(farEnd, -1) + trackMargin, edgeOf(farEnd, 1) - trackMargin)];
  });
}

export function planWidths(cast: Cast, room: number, sizes: Sizes): Widths {
  const gutters = guttersOf(cast);
  const columns = columnsOf(cast, roomForCards(cast, gutters, room));
  const columnOf = (participant: number): Column => columns[participant]!;

  const rows = cast.tiers.map((tier) => measureRow(cast, tier, columnOf, sizes));
  const channels = Array.from({ length: rows.length + 1 }, (_, channel) => contentsOf(cast, channel, columnOf));

  const plates = platesOf(cast, rows, columnOf, (participant) => tracksAt(cast, participant, channels));
  const edgeOf: EdgeOf = (participant, side) => {
    const { x, width } = plates[participant]!;
    return x + (side * width) / 2;
  };

  const xs = new Map([...channels.flatMap((channel) => [...channel.xs]), ...gutterXsOf(cast, gutters, edgeOf)]);
  const farXs = new Map(channels.flatMap((channel) => farXsIn(cast, channel, edgeOf)));
  return { rows, channels, gutters, farXs, xsOf: (link) => xs.get(link)!, edgeOf };
}
