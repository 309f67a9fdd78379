/** Tiers from top to bottom. The widths come first, because they decide how tall each card and each channel is. */
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Card, Sizes } from '../cards/card.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { boxAt, maxBy, tallest, widest } from '../packing.ts';
import { gathered } from '../polyline.ts';
import { planChannel } from './channel.ts';
import type { Crossing } from './channel.ts';
import { chasmBeside, detourPitch, routesDown } from './down-routes.ts';
import type { Band } from './down-routes.ts';
import { frameAround, titleOf } from './frames.ts';
import { anchorOf, endsOf, isOuter, linksInto, opensChasm, reachOf, rim, touches } from './plan.ts';
import type { Cast, Group, Plan } from './plan.ts';
import { columnsOf, partsNeighbours, leastFilled, platesOf, portMargin, rowsOf } from './rows.ts';
import { channelOf, guttersOf, portsOf } from './tracks.ts';

/** From the cards to the innermost line that passes them, and from one such line to the next. */
const gutterGap = 16;
const gutterPitch = 9;
const tierGap = 10;

/** Everything that has only an x: the columns, the cards' widths and the tracks. */
function planWidths(cast: Cast, room: number, sizes: Sizes) {
  const { tiers } = cast;
  const gutters = guttersOf(cast);
  const [left, right] = [-1, 1].map((side) =>
    maxBy([...gutters.values()], (gutter) => (gutter.side === side ? gutterGap + gutterPitch * gutter.level + 8 : 0)),
  ) as [number, number];
  const width = Math.min(room - 4 - left - right, Math.max(540, 230 * maxBy(tiers, ({ length }) => length)));
  const columns = columnsOf(cast, { x: (left - right) / 2, width });
  const rows = rowsOf(cast, columns, sizes);
  const channels = Array.from({ length: tiers.length + 1 }, (_, at) => {
    const near = linksInto(cast, at);
    const cuts = near.filter((link) => opensChasm(cast, link, near));
    const links = cast.links.filter(
      (link) => channelOf(cast, link) === at && !cuts.includes(link) && !partsNeighbours(cast, link),
    );
    return {
      cuts,
      links,
      ports: portsOf(
        cast,
        links.filter((link) => !gutters.has(link)),
        columns,
      ),
    };
  });
  const tracksAt = (participant: number, some = channels) => {
    const own: number[] = [];
    const others: number[] = [];
    for (const { ports } of some)
      for (const [link, xs] of ports) {
        if (!touches(link, participant)) continue;
        if (xs.length > 1) own.push(xs[endsOf(cast, link).indexOf(participant)]!);
        else (anchorOf(cast, link) === participant ? own : others).push(xs[0]!);
      }
    return { own, others };
  };
  const plates = platesOf(cast, rows, columns, tracksAt);
  const edgeOf = (participant: number, side: number): number =>
    plates[participant]!.x + (side * plates[participant]!.width) / 2;
  const outermost = (side: number): number =>
    maxBy(tiers.flat(), (each) => side * edgeOf(each, side) + (cast.groupOf(each) ? rim : 0));
  const xs = new Map(channels.flatMap(({ ports }) => [...ports]));
  for (const [link, { side, level }] of gutters)
    xs.set(link, [side * (outermost(side) + gutterGap + gutterPitch * level)]);
  /** For a link between neighbouring tiers, where it meets the card that its track is not spaced along. */
  const farXs = new Map<Link, number>();
  for (const channel of channels)
    for (const link of channel.links.filter((each) => reachOf(cast, each) === 1)) {
      const far = link.from + link.to - anchorOf(cast, link);
      const gather = gathered(
        tracksAt(far, [channel]).others,
        edgeOf(far, -1) + portMargin,
        edgeOf(far, 1) - portMargin,
      );
      farXs.set(link, gather(xs.get(link)![0]!));
    }
  return { gutters, rows, channels, xs, farXs, edgeOf };
}

/** The cards of a tier get equal plates, unless one would be mostly empty, and their contents start at the same place. */
function placeRow(
  cards: readonly Card[],
  top: number,
  edgeOf: (participant: number, side: number) => number,
): PlacedCard[] {
  const height = maxBy(cards, (card) => card.height - card.rise);
  const rise = Math.max(0, tallest(cards) - height);
  return cards.map((card) => {
    const left = edgeOf(card.member.participant, -1);
    const width = edgeOf(card.member.participant, 1) - left;
    const own = card.height - Math.min(rise, card.rise);
    const plate = boxAt(
      { x: left, y: top + rise },
      { width, height: own < (card.cells.length > 0 ? leastFilled : 0.66) * height ? own : height },
    );
    const isCentred = card.form === 'top' || card.ruler || cards.every(({ cells }) => cells.length === 0);
    const x = left + (isCentred ? (width - card.width) / 2 : Math.min(3, (width - widest(cards)) / 2));
    return { card, plate, corner: { x, y: Math.max(top, plate.top - card.rise) } };
  });
}

export function planDown(cast: Cast, room: number, sizes: Sizes): Plan {
  const { tiers, groups, tierOf } = cast;
  const { gutters, rows, channels, xs, farXs, edgeOf } = planWidths(cast, room, sizes);
  const titles = groups.map((group) => {
    const edges = group.members.flatMap((each) => [edgeOf(each, -1), edgeOf(each, 1)]);
    return titleOf(group, Math.max(...edges) - Math.min(...edges));
  });
  // No arrow from another tier crosses the lower edge of the last box.
  const isTitleBelow = ({ first, last }: Group): boolean => first > 0 && last === tiers.length - 1;
  /** The room that frames take above (end 0) or below (end 1) a tier. */
  const frameRoom = (tier: number, end: number): number =>
    maxBy(groups, (group, at) =>
      (end ? group.last : group.first) === tier
        ? rim + (Number(isTitleBelow(group)) === end ? titles[at]!.height : 0)
        : 0,
    );
  /** The same for the arrows that must pass other cards of the tier on their way to a gutter. */
  const detourRoom = (tier: number, end: number): number =>
    maxBy([...gutters], ([link, { side, level }]) => {
      const participant = endsOf(cast, link)[1 - end]!;
      return tierOf(participant) === tier && !isOuter(cast, participant, side) ? detourPitch * (level + 2) : 0;
    });
  const sideCuts = cast.links.filter((link) => partsNeighbours(cast, link));
  const fallXOf = (link: Link): number | undefined => {
    const [left, right] = endsOf(cast, link);
    const mayFall = link.message?.fate === 'lost' || link.message?.head === 'cross';
    return mayFall && sideCuts.some((cut) => haveSameEnds(cut, link))
      ? (edgeOf(left, 1) + edgeOf(right, -1)) / 2
      : undefined;
  };
  const placed: PlacedCard[] = [];
  const chasms = new Map<Link, readonly [Spot, Spot]>();
  let y = 0;
  const bands = channels.map(({ links, cuts }, at): Band => {
    const crossingOf = (link: Link): Crossing => ({
      link,
      xs: xs.get(link)!,
      isDownward: tierOf(link.from) < at,
      fallX: fallXOf(link),
    });
    const passing = [...gutters.keys()].filter(
      (link) => !links.includes(link) && tierOf(link.from) < at !== tierOf(link.to) < at,
    );
    const channel = planChannel(links.map(crossingOf), passing.map(crossingOf), cuts.length > 0, room, sizes);
    const sideways = maxBy(links, (link) => (farXs.has(link) ? Math.abs(farXs.get(link)! - xs.get(link)![0]!) : 0));
    const bend = sideways && Math.min(52, 14 + sideways * 0.26 * sizes.body);
    const bendsFirst = (tiers[at - 1]?.length ?? 0) <= (tiers[at]?.length ?? 0);
    const top = y + frameRoom(at - 1, 1);
    const start = top + detourRoom(at - 1, 1);
    // Above the first tier, no line leads to the texts.
    const textTop = start + (bendsFirst ? bend : 0) - (at === 0 && links.length > 0 ? tierGap : 0);
    const textBottom = textTop + (channel.height || (at > 0 && at < tiers.length ? tierGap : 0));
    const end = textBottom + (bendsFirst ? 0 : bend);
    const bottom = end + detourRoom(at, 0);
    y = bottom + frameRoom(at, 0);
    for (const cut of cuts) {
      const overhang = tiers[tierOf(anchorOf(cast, cut))]!.length > 1 ? 4 : 40;
      const tip = (side: number): Spot => ({
        x: side * Math.min(room / 2, side * edgeOf(anchorOf(cast, cut), side) + (gutters.size > 0 ? 4 : overhang)),
        y: textTop + channel.chasmY,
      });
      chasms.set(cut, [tip(-1), tip(1)]);
    }
    for (const each of placeRow(rows[at] ?? [], y, edgeOf)) {
      placed[each.card.member.participant] = each;
      y = Math.max(y, each.plate.bottom + edgeHeight);
    }
    return { channel, top, bottom, textTop, bend: bendsFirst ? [start + 13, textTop + 6] : [textBottom - 6, end - 13] };
  });
  const frames = groups.map((group, at) => frameAround(group, placed, titles[at]!, isTitleBelow(group)));
  for (const cut of sideCuts) chasms.set(cut, chasmBeside(cast, cut, placed, frames, bands));
  const routes = routesDown(cast, { placed, bands, gutters, xs, farXs, chasms, fallXOf });
  const height = Math.max(0, y - edgeHeight - (channels.at(-1)!.links.length > 0 ? 6 : 0));
  return { width: room, top: 0, height, cards: placed.filter(Boolean), frames, routes, chasms };
}
