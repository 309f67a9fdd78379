/** What the two directions of tiers start from, and what they produce. In px, with x = 0 in the middle. */
import type { Script } from '../../../../models/script/script.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Member, Sizes } from '../cards/card.ts';
import type { PlacedCard } from '../cards/draw-card.ts';
import { haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { runsOf } from '../packing.ts';
import { pillOf } from '../pill.ts';
import type { Pill } from '../pill.ts';
import type { Lines } from '../typeset.ts';
import type { Tier } from './tiers.ts';

/** A `box` of the script, with its members and the tiers that they stand in. */
export interface Group {
  readonly box: number;
  readonly title: string;
  readonly members: Tier;
  readonly first: number;
  readonly last: number;
}

export interface Cast {
  readonly tiers: readonly Tier[];
  readonly groups: readonly Group[];
  /** By participant. */
  readonly members: readonly Member[];
  /** Those between two participants. */
  readonly links: readonly Link[];
  tierOf(participant: number): number;
  groupOf(participant: number): Group | undefined;
}

export interface Route {
  /** From the sender to the receiver. */
  readonly way: readonly Spot[];
  /** The length of the way after which a message is lost or waits. */
  readonly stop: number;
  readonly label: Pill & Spot;
  /** It does not join neighbouring tiers. */
  readonly isDetour: boolean;
  /** Set if its text had no room between the other arrows, and lies over one. Dots at this x tie it to its own. */
  readonly tieX?: number;
}

export interface Frame {
  readonly group: Group;
  readonly box: Box;
  readonly title: Lines & Spot;
}

export interface Plan extends Size {
  /** The y at which it starts. */
  readonly top: number;
  readonly cards: readonly PlacedCard[];
  readonly frames: readonly Frame[];
  readonly routes: ReadonlyMap<Link, Route>;
  /** The two ends of the chasm that a cut opens between its cards. Any other cut has a route, and breaks only that. */
  readonly chasms: ReadonlyMap<Link, readonly [Spot, Spot]>;
}

export const chasmWidth = 28;
/** Between a box's frame and its cards. */
export const rim = 6;

export function castOf(
  script: Script,
  tiers: readonly Tier[],
  members: readonly Member[],
  links: readonly Link[],
): Cast {
  const indices = members.map((_, at) => tiers.findIndex((tier) => tier.includes(at)));
  const tierOf = (participant: number): number => indices[participant]!;
  const inOrder = tiers.flat().sort((a, b) => a - b);
  const groups = runsOf(inOrder, (at) => script.participants[at]!.box).flatMap((run) => {
    const { box = -1 } = script.participants[run[0]!]!;
    const title = script.boxes[box]?.title;
    return title === undefined ? [] : { box, title, members: run, first: tierOf(run[0]!), last: tierOf(run.at(-1)!) };
  });
  return {
    tiers,
    groups,
    members,
    links: links.filter(({ from, to }) => from !== to),
    tierOf,
    groupOf: (participant) => groups.find((group) => group.members.includes(participant)),
  };
}

/** A link's participants, with the one in the earlier tier first. */
export const endsOf = ({ tierOf }: Cast, { from, to }: Link): readonly [number, number] =>
  (tierOf(from) - tierOf(to) || from - to) < 0 ? [from, to] : [to, from];

/** 0 within a tier, 1 between neighbouring tiers, and more for a link that skips a tier. */
export const reachOf = ({ tierOf }: Cast, { from, to }: Link): number => Math.abs(tierOf(from) - tierOf(to));

export const touches = ({ from, to }: Link, participant: number): boolean => from === participant || to === participant;

/** The links between a tier and the one before it. */
export const linksInto = (cast: Cast, tier: number): Link[] =>
  cast.links.filter((link) => reachOf(cast, link) === 1 && cast.tierOf(endsOf(cast, link)[1]) === tier);

/** The end of a link between neighbouring tiers that is in the fuller one. Its track is spaced along that card. */
export function anchorOf(cast: Cast, link: Link): number {
  const [earlier, later] = endsOf(cast, link);
  return cast.tiers[cast.tierOf(earlier)]!.length > cast.tiers[cast.tierOf(later)]!.length ? earlier : later;
}

/** Whether a cut between neighbouring tiers can run along its whole card, without crossing another pair's tracks. */
export const opensChasm = (cast: Cast, link: Link, neighbours: readonly Link[]): boolean =>
  !link.message &&
  neighbours.every((other) => anchorOf(cast, other) !== anchorOf(cast, link) || haveSameEnds(other, link));

/** Whether a participant is at this end of its tier: -1 for the start, and 1 for the end. */
export const isOuter = ({ tiers, tierOf }: Cast, participant: number, side: number): boolean =>
  tiers[tierOf(participant)]!.at(side < 0 ? 0 : -1) === participant;

/** Whether two links that skip tiers pass the same channel. */
export function runAlongside(cast: Cast, one: Link, other: Link): boolean {
  const [from, to] = endsOf(cast, one).map(cast.tierOf);
  const [otherFrom, otherTo] = endsOf(cast, other).map(cast.tierOf);
  return from! < otherTo! && otherFrom! < to!;
}

/** A cut's label keeps room for a small chasm around its word. */
export function labelOf({ words, badge, message }: Link, room: number, sizes: Sizes): Pill {
  if (message) return pillOf(words, room, sizes.message, badge);
  const pill = pillOf(words, Infinity);
  return { ...pill, width: pill.width + 44, height: chasmWidth };
}
