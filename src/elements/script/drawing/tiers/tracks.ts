/**
 * A track is the line that equal messages share. This file gives each track its x when the tiers run downward. In px.
 *
 *           ┌───────────┐
 *     ╭─────┤     A     │    tier 0
 *     │     └──┬─────▲──┘
 *     │        │     │       channel 1, whose tracks are spaced along a card
 *     │     ┌──▼─────┴──┐
 *     │     │     B     │    tier 1
 *     │     └───────────┘
 *     │     ┌───────────┐
 *     ╰────▶│     C     │    tier 2
 *   gutter  └───────────┘
 *
 * A track that skips a tier runs in a gutter. One between two cards of a tier is a U, which has a leg at each card.
 */
import { groupBy } from '../../../../models/kernel/group-by.ts';
import { areTogether, haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { stack } from '../packing.ts';
import { anchorOf, isForward, otherEndOf, runAlongside, shortestFirst, tierDistance, touches } from './cast.ts';
import type { Cast, Side } from './cast.ts';

/** A range of x, given by its middle and its width. */
export interface Column {
  readonly x: number;
  readonly width: number;
}

/** The links of one track. They have the same ends, so the first can stand for all. */
type Track = readonly [Link, ...Link[]];

/** The x of a link's vertical line, or those of the two legs of a U. */
export type TrackXs = readonly [x: number] | readonly [left: number, right: number];

/** The place of a track that skips a tier: its side of the cards, and how many tracks run between it and them. */
export interface Gutter {
  readonly side: Side;
  readonly level: number;
}

/** More tracks on one side would take too much width from the cards, so further ones reuse the levels. */
const mostLevels = 3;
/** The two tracks of a card that is alone in its tier stay this close, and have their labels on the outside. */
const pairPitch = 38;
const widestPitch = 120;
const widestPitchOnEdge = 30;
/** Between the end of a plate and its outermost track. */
export const trackMargin = 10;
/** This is further than any card can be, so it sorts the legs of U's outside all other tracks. */
const farOutside = 1e4;

export const tracksOf = (links: readonly Link[]): Track[] =>
  [...groupBy(links, ({ track }) => track).values()] as [Link, ...Link[]][];

const showTogether = (track: Track, other: Track): boolean =>
  track.some((link) => other.some((otherLink) => areTogether(link, otherLink)));

/** The side of their tiers that a link's ends are nearer to. Undefined if they lean to neither. */
function nearerSideOf(cast: Cast, { from, to }: Link): Side | undefined {
  const offCentre = (participant: number): number => {
    const tier = cast.tierOf(participant);
    return tier.indexOf(participant) - (tier.length - 1) / 2;
  };
  const lean = offCentre(from) + offCentre(to);
  if (lean === 0) return undefined;
  return lean < 0 ? -1 : 1;
}

function firstFreeLevel(taken: readonly Gutter[], side: Side): number {
  let level = 0;
  while (taken.some((gutter) => gutter.side === side && gutter.level === level)) level++;
  return level;
}

/** A link that skips a tier goes round the side that is nearer to its ends, or else the freer side. */
export function guttersOf(cast: Cast): Map<Link, Gutter> {
  const skipping = cast.links.filter((link) => tierDistance(cast, link) > 1);

  // Shorter tracks choose first, so they are inside.
  const placed: (Gutter & { readonly track: Track })[] = [];
  for (const track of tracksOf(shortestFirst(cast, skipping))) {
    const taken = placed.filter(
      (other) => runAlongside(cast, track[0], other.track[0]) && showTogether(track, other.track),
    );
    const freerSide = firstFreeLevel(taken, -1) < firstFreeLevel(taken, 1) ? -1 : 1;
    const side = nearerSideOf(cast, track[0]) ?? freerSide;
    placed.push({ track, side, level: firstFreeLevel(taken, side) });
  }

  return new Map(
    placed.flatMap(({ track, side, level }) => track.map((link) => [link, { side, level: level % mostLevels }])),
  );
}

/** The channel that has a link's label, which is next to its sender. Channel n is the space above tier n. */
export function channelOf(cast: Cast, link: Link): number {
  const from = cast.tierIndexOf(link.from);
  const to = cast.tierIndexOf(link.to);
  const above = from;
  const below = from + 1;
  if (from !== to) return from < to ? below : above;

  // A U runs below its tier, except that the first tier has free space above it.
  if (from > 0) return below;
  if (cast.tiers.length > 1) return above;
  // A single tier has free space on both sides, so the first sender's U's run above it, and the others below.
  return link.from === cast.links[0]?.from ? above : below;
}

/**
 * Sorts the tracks of a card from left to right, so that they cross as little as possible. Straight ones are in the
 * order of their other ends. U's are outside them, and the narrowest is outermost. The direction breaks ties.
 *
 *     the other end is         in this tier     in the next tier     in this tier
 *     at this distance in x     -100  -200       -100   0   100       200   100
 *     and the key is           -9900 -9800       -100   0   100      9800  9900
 */
function sortKeyOf(cast: Cast, link: Link, participant: number, columnOf: (participant: number) => Column): number {
  const toOtherEnd = columnOf(otherEndOf(link, participant)).x - columnOf(participant).x;
  const tieBreak = isForward(cast, link) ? 0 : 1;
  if (tierDistance(cast, link) > 0) return toOtherEnd + tieBreak;
  return Math.sign(toOtherEnd) * (farOutside - tieBreak) - toOtherEnd;
}

/**
 * Tracks that never show together can share a place, but do so only where a card is short of room. With up to two
 * tracks, each direction keeps a place of its own. With up to four, each pair of participants does.
 */
function needSeparatePlaces(track: Track, other: Track, trackCount: number): boolean {
  const [link] = track;
  const [otherLink] = other;
  if (trackCount <= 2 && (link.from !== otherLink.from || link.to !== otherLink.to)) return true;
  if (trackCount <= 4 && !haveSameEnds(link, otherLink)) return true;
  return showTogether(track, other);
}

/** The distance between neighbouring places along a card. */
function pitchOf(places: number, width: number, isAloneInTier: boolean): number {
  if (places === 2 && isAloneInTier) return pairPitch;

  // Each place gets an equal share of the card and of the gap to the next card, but stays within the margins.
  const equalShare = (width + 6) / places;
  const withinMargins = (width - 2 * trackMargin) / Math.max(1, places - 1);
  return Math.min(widestPitch, equalShare, withinMargins);
}

/** Spaces the tracks of a channel: a straight one along its anchor's card, and a U along the cards at both ends. */
export function spaceTracks(
  cast: Cast,
  links: readonly Link[],
  columnOf: (participant: number) => Column,
): Map<Link, TrackXs> {
  const xs = new Map<Link, TrackXs>();
  for (const participant of cast.tiers.flat()) {
    const own = links.filter((link) =>
      tierDistance(cast, link) === 0 ? touches(link, participant) : anchorOf(cast, link) === participant,
    );
    const keyOf = ([link]: Track): number => sortKeyOf(cast, link, participant, columnOf);
    const tracks = tracksOf(own).sort((a, b) => keyOf(a) - keyOf(b));
    const { offsets, extent: places } = stack(
      tracks,
      () => 1,
      (a, b) => needSeparatePlaces(a, b, tracks.length),
    );

    const column = columnOf(participant);
    const pitch = pitchOf(places, column.width, cast.tierOf(participant).length === 1);
    for (const [at, track] of tracks.entries()) {
      const x = column.x + (offsets[at]! - (places - 1) / 2) * pitch;
      for (const link of track) {
        // A U comes here twice, first for its left card and then for its right one.
        const leftLeg = xs.get(link)?.[0];
        xs.set(link, leftLeg === undefined ? [x] : [leftLeg, x]);
      }
    }
  }
  return xs;
}

/**
 * Where a track meets the edge of a card, in either direction of the tiers. That is straight ahead if the edge is long
 * enough for all of its tracks. Otherwise they move closer together, and keep their order.
 *
 * @param tracks - The positions of all tracks that meet this edge, including `track`.
 * @param from - The start of the edge.
 * @param to - Its end.
 */
export function positionOnEdge(track: number, tracks: readonly number[], from: number, to: number): number {
  if (tracks.every((each) => from - 0.5 <= each && each <= to + 0.5)) return track;

  const inOrder = [...new Set(tracks)].sort((a, b) => a - b);
  const pitch = Math.min(widestPitchOnEdge, (to - from) / inOrder.length);
  let position = from - pitch / 2;
  for (const [at, each] of inOrder.entries()) {
    // Each stays a pitch after the one before it, and leaves room for those after it.
    const latest = to - pitch * (inOrder.length - at - 0.5);
    position = Math.min(Math.max(each, position + pitch), latest);
    if (each === track) break;
  }
  return position;
}
