/** The x of each vertical track when the tiers run downward. Channel n is the space above tier n. */
import { groupBy } from '../../../../models/kernel/group-by.ts';
import { areTogether, haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { stack } from '../packing.ts';
import { anchorOf, endsOf, reachOf, runAlongside, touches } from './plan.ts';
import type { Cast } from './plan.ts';

/** The part of the width that a card may fill. */
export interface Column {
  readonly x: number;
  readonly width: number;
}

/** The place of an arrow that skips a tier: at the left (-1) or the right (1), and how many lines run inside it. */
export interface Gutter {
  readonly side: number;
  readonly level: number;
}

/** More lines would take too much width from the cards. */
const mostLevels = 3;

export const tracksOf = (links: readonly Link[]): Link[][] => [...groupBy(links, ({ track }) => track).values()];

const meet = (some: readonly Link[], others: readonly Link[]): boolean =>
  some.some((one) => others.some((other) => areTogether(one, other)));

/** An arrow goes round the side that is nearer to its ends, or else the freer side. Shorter ones are inside. */
export function guttersOf(cast: Cast): Map<Link, Gutter> {
  const skips = cast.links
    .filter((link) => reachOf(cast, link) > 1)
    .sort((a, b) => reachOf(cast, a) - reachOf(cast, b));
  const offCentre = (participant: number): number => {
    const tier = cast.tiers[cast.tierOf(participant)]!;
    return tier.indexOf(participant) - (tier.length - 1) / 2;
  };
  const taken: (Gutter & { readonly track: readonly Link[] })[] = [];
  for (const track of tracksOf(skips)) {
    const link = track[0]!;
    const rivals = taken.filter((other) => runAlongside(cast, link, other.track[0]!) && meet(track, other.track));
    const freeOn = (side: number): number => {
      let level = 0;
      while (rivals.some((rival) => rival.side === side && rival.level === level)) level++;
      return level;
    };
    const side = Math.sign(offCentre(link.from) + offCentre(link.to)) || (freeOn(-1) < freeOn(1) ? -1 : 1);
    taken.push({ track, side, level: freeOn(side) });
  }
  return new Map(
    taken.flatMap(({ track, side, level }) => track.map((link) => [link, { side, level: level % mostLevels }])),
  );
}

/** The channel that has a link's text. For an arrow that skips a tier, it is the one next to the sender. */
export function channelOf(cast: Cast, link: Link): number {
  const from = cast.tierOf(link.from);
  const to = cast.tierOf(link.to);
  if (from !== to) return from < to ? from + 1 : from;
  // A U keeps out of the channels between tiers where it can. Around a single tier, only the first sender's run above.
  return from === 0 && (cast.tiers.length > 1 || link.from === cast.links[0]!.from) ? 0 : from + 1;
}

/**
 * Spaces the tracks of a channel along their cards. A link between two tiers gets one x, and a U one for each end.
 * Where a card has more than two tracks, those that never show together share a place.
 */
export function portsOf(cast: Cast, links: readonly Link[], columns: readonly Column[]): Map<Link, number[]> {
  const ports = new Map(links.map((link) => [link, [] as number[]]));
  for (const participant of cast.tiers.flat()) {
    const { x, width } = columns[participant]!;
    const own = links.filter((link) =>
      reachOf(cast, link) === 0 ? touches(link, participant) : anchorOf(cast, link) === participant,
    );
    // Tracks stand in the order of their other ends, and U's outside them, so that they cross as little as possible.
    const rankOf = (link: Link): number => {
      const away = columns[link.from + link.to - participant]!.x - x;
      const back = Number(link.from !== endsOf(cast, link)[0]);
      return reachOf(cast, link) === 0 ? Math.sign(away) * (1e4 - back) - away : away + back;
    };
    const tracks = tracksOf(own).sort((a, b) => rankOf(a[0]!) - rankOf(b[0]!));
    const staysApart = ([one]: Link[], [other]: Link[]): boolean =>
      tracks.length <= 4 &&
      (tracks.length <= 2 ? one!.from !== other!.from || one!.to !== other!.to : !haveSameEnds(one!, other!));
    const { offsets, extent } = stack(
      tracks,
      () => 1,
      (a, b) => staysApart(a, b) || meet(a, b),
    );
    // The two tracks of a lone card stay close, and have their texts on the outside.
    const isPair = extent === 2 && cast.tiers[cast.tierOf(participant)]!.length === 1;
    const pitch = isPair ? 38 : Math.min(120, (width + 6) / extent, (width - 20) / Math.max(1, extent - 1));
    for (const [at, track] of tracks.entries())
      for (const link of track) ports.get(link)!.push(x + (offsets[at]! - (extent - 1) / 2) * pitch);
  }
  return ports;
}
