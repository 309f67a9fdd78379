/** The way of each arrow between tiers that run downward: straight, as a U within a tier, or round the side. */
import type { Spot } from '../../../../scene/marks/point.ts';
import { belowFoot } from '../cards/body.ts';
import { edgeHeight } from '../cards/draw-card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { middleOf } from '../packing.ts';
import { lengthOf } from '../polyline.ts';
import type { Channel } from './channel.ts';
import { anchorOf, endsOf, isOuter, reachOf, touches } from './plan.ts';
import type { Cast, Frame, Route } from './plan.ts';
import { channelOf } from './tracks.ts';
import type { Gutter } from './tracks.ts';

/** A channel in its place. */
export interface Band {
  readonly channel: Channel;
  readonly top: number;
  readonly bottom: number;
  readonly textTop: number;
  /** The two y between which tracks bend towards a card that is not straight ahead. */
  readonly bend: readonly [number, number];
}

interface Ground {
  /** By participant. */
  readonly placed: readonly PlacedCard[];
  readonly bands: readonly Band[];
  readonly gutters: ReadonlyMap<Link, Gutter>;
  readonly xs: ReadonlyMap<Link, readonly number[]>;
  readonly farXs: ReadonlyMap<Link, number>;
  readonly chasms: ReadonlyMap<Link, readonly [Spot, Spot]>;
  fallXOf(link: Link): number | undefined;
}

export const detourPitch = 8;
/** A message that does not arrive stops this far before its receiver. */
const shortOfEnd = 17;

/** An arrow from above ends at the plate, or at the body where that rises above the plate. */
function upperPort({ card, corner, plate }: PlacedCard, x: number): Spot {
  const isOverBody = Math.abs(x - corner.x - card.foot.x) < (card.member.body.width * card.scale) / 2;
  const bodyTop = corner.y + card.foot.y - (card.member.body.height - belowFoot) * card.scale;
  return { x, y: (isOverBody ? Math.min(plate.top, bodyTop + 2) : plate.top) - 2 };
}

const lowerPort = ({ plate }: PlacedCard, x: number): Spot => ({ x, y: plate.bottom + edgeHeight });

/** From a card to the gutter: out of its side, or past the other cards of its tier. */
function wayToGutter(cast: Cast, link: Link, end: number, { placed, bands, gutters, xs }: Ground): Spot[] {
  const { side, level } = gutters.get(link)!;
  const x = xs.get(link)![0]!;
  const { plate } = placed[end]!;
  const edge = side < 0 ? plate.left : plate.right;
  const leadsDown = (each: Link): boolean => endsOf(cast, each)[0] === end;
  if (isOuter(cast, end, side)) {
    // Inner lines turn first, so that they do not cross the outer ones.
    const rankOf = (each: Link): number => (leadsDown(each) ? 1 : -1) * (9 - gutters.get(each)!.level);
    const own = [...gutters].flatMap(([each, gutter]) =>
      gutter.side === side && touches(each, end) ? rankOf(each) : [],
    );
    const ranks = [...new Set(own)].sort((a, b) => a - b);
    const y = plate.top + ((plate.bottom - plate.top) * (ranks.indexOf(rankOf(link)) + 1)) / (ranks.length + 1);
    return [
      { x: edge + 2 * side, y },
      { x, y },
    ];
  }
  const port = (leadsDown(link) ? lowerPort : upperPort)(placed[end]!, edge - side * (10 + detourPitch * level));
  const out = detourPitch * (level + 2) - 1;
  const tier = cast.tierOf(end);
  const y = leadsDown(link) ? bands[tier + 1]!.top + out : bands[tier]!.bottom - out;
  return [port, { x: port.x, y }, { x, y }];
}

/** From the earlier participant to the later one. @param middle - A point of the track that the way must have. */
function wayOf(cast: Cast, link: Link, middle: Spot, ground: Ground): Spot[] {
  const { placed, bands, xs, farXs } = ground;
  const [first, second] = endsOf(cast, link);
  const [x, otherX] = xs.get(link) as [number, number];
  const channel = channelOf(cast, link);
  if (reachOf(cast, link) > 1)
    return [...wayToGutter(cast, link, first, ground), middle, ...wayToGutter(cast, link, second, ground).reverse()];
  if (reachOf(cast, link) === 0) {
    const portOf = channel > cast.tierOf(first) ? lowerPort : upperPort;
    return [
      portOf(placed[first]!, x),
      { x, y: middle.y },
      middle,
      { x: otherX, y: middle.y },
      portOf(placed[second]!, otherX),
    ];
  }
  const far = farXs.get(link)!;
  const bendsFirst = anchorOf(cast, link) === second;
  const [start, end] = bendsFirst ? [far, x] : [x, far];
  const [from, to] = bands[channel]!.bend;
  const bend =
    far === x
      ? []
      : [
          { x: start, y: from },
          { x: end, y: to },
        ];
  return [
    lowerPort(placed[first]!, start),
    ...(bendsFirst ? [...bend, middle] : [middle, ...bend]),
    upperPort(placed[second]!, end),
  ];
}

export function routesDown(cast: Cast, ground: Ground): Map<Link, Route> {
  const routes = new Map<Link, Route>();
  for (const { channel, textTop } of ground.bands)
    for (const [link, own] of channel.labels) {
      const label = { ...own, y: textTop + own.y };
      const fallX = ground.fallXOf(link);
      const crossesChasm =
        reachOf(cast, link) === 1 && [...ground.chasms.keys()].some((cut) => haveSameEnds(cut, link));
      const falls = crossesChasm || fallX !== undefined;
      const middle = {
        x: fallX ?? ground.xs.get(link)![0]!,
        y: textTop + (crossesChasm ? channel.chasmY : own.lineY),
      };
      const way = wayOf(cast, link, middle, ground);
      if (link.from !== endsOf(cast, link)[0]) way.reverse();
      const stop = falls
        ? lengthOf(way.slice(0, way.indexOf(middle) + 1))
        : lengthOf(way) - (reachOf(cast, link) > 1 ? 2 : 1) * shortOfEnd;
      routes.set(link, {
        way: way.filter((spot) => spot !== middle),
        stop,
        label,
        isDetour: reachOf(cast, link) !== 1,
        ...(own.isCrowded && reachOf(cast, link) > 0 && { tieX: middle.x }),
      });
    }
  return routes;
}

/** The chasm between two cards of a tier, or between their boxes. It runs on across their arrows if there are no others. */
export function chasmBeside(
  cast: Cast,
  cut: Link,
  placed: readonly PlacedCard[],
  frames: readonly Frame[],
  bands: readonly Band[],
): readonly [Spot, Spot] {
  const partsBoxes = cast.groupOf(cut.from) !== cast.groupOf(cut.to);
  const [one, other] = endsOf(cast, cut).map((end) =>
    partsBoxes ? frames.find(({ group }) => group === cast.groupOf(end))!.box : placed[end]!.plate,
  );
  const { x } = middleOf({ ...one!, left: one!.right, right: other!.left });
  const crossed = bands.filter(
    ({ channel: { labels } }) => labels.size > 0 && [...labels.keys()].every((link) => haveSameEnds(link, cut)),
  );
  return [
    { x, y: Math.min(one!.top - 6, ...crossed.map(({ top }) => top)) },
    { x, y: Math.max(one!.bottom + 12, ...crossed.map(({ bottom }) => bottom)) },
  ];
}
