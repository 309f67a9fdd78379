/** The input of a plan: the participants in their tiers and boxes, the links between them, and questions about both. */
import type { Script } from '../../../../models/script/script.ts';
import type { Member } from '../cards/card.ts';
import { haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { runsOf } from '../packing.ts';
import { boxOf } from './tiers.ts';
import type { Tier } from './tiers.ts';

/** The left or the top (-1), or the right or the bottom (1). A distance times a side points towards that side. */
export type Side = -1 | 1;

/** A `box` of the script. */
export interface Group {
  /** Its index among the script's boxes. */
  readonly box: number;
  readonly title: string;
  readonly members: readonly number[];
  readonly firstTier: number;
  readonly lastTier: number;
}

/** A participant is known by its index in the script. */
export interface Cast {
  readonly tiers: readonly Tier[];
  readonly groups: readonly Group[];
  /** The links between two participants. A participant's messages to itself are on its card. */
  readonly links: readonly Link[];
  memberOf(participant: number): Member;
  tierOf(participant: number): Tier;
  tierIndexOf(participant: number): number;
  groupOf(participant: number): Group | undefined;
}

/** Splits the participants, in written order, wherever the box changes, and keeps the parts that are in a box. */
function groupsIn(script: Script, tiers: readonly Tier[], tierIndexOf: (participant: number) => number): Group[] {
  const participants = tiers.flat().sort((a, b) => a - b);

  return runsOf(participants, (each) => boxOf(script, each)).flatMap((members) => {
    const first = Math.min(...members);
    const last = Math.max(...members);
    const box = boxOf(script, first) ?? -1;
    const title = script.boxes[box]?.title;
    if (title === undefined) return [];
    return { box, title, members, firstTier: tierIndexOf(first), lastTier: tierIndexOf(last) };
  });
}

/** @param members - By participant. */
export function castOf(
  script: Script,
  tiers: readonly Tier[],
  members: readonly Member[],
  links: readonly Link[],
): Cast {
  const tierIndices = members.map((_, participant) => tiers.findIndex((tier) => tier.includes(participant)));
  const tierIndexOf = (participant: number): number => tierIndices[participant]!;
  const groups = groupsIn(script, tiers, tierIndexOf);

  return {
    tiers,
    groups,
    links: links.filter(({ from, to }) => from !== to),
    memberOf: (participant) => members[participant]!,
    tierOf: (participant) => tiers[tierIndexOf(participant)]!,
    tierIndexOf,
    groupOf: (participant) => groups.find((group) => group.members.includes(participant)),
  };
}

/** Whether a participant is the outermost of its tier on this side. */
export const isOutermost = ({ tierOf }: Cast, participant: number, side: Side): boolean =>
  tierOf(participant).at(side < 0 ? 0 : -1) === participant;

export const touches = ({ from, to }: Link, participant: number): boolean => from === participant || to === participant;

export const otherEndOf = ({ from, to }: Link, participant: number): number => (from === participant ? to : from);

/** Whether a link points to a later tier, or within a tier to a later participant. */
export function isForward({ tierIndexOf }: Cast, { from, to }: Link): boolean {
  if (tierIndexOf(from) === tierIndexOf(to)) return from < to;
  return tierIndexOf(from) < tierIndexOf(to);
}

/** A link's participants in the order in which they stand, whichever of them sends. */
export const endsOf = (cast: Cast, link: Link): readonly [earlier: number, later: number] =>
  isForward(cast, link) ? [link.from, link.to] : [link.to, link.from];

/** 0 within a tier, 1 between neighbouring tiers, and more for a link that skips a tier. */
export const tierDistance = ({ tierIndexOf }: Cast, { from, to }: Link): number =>
  Math.abs(tierIndexOf(from) - tierIndexOf(to));

export const shortestFirst = (cast: Cast, links: readonly Link[]): Link[] =>
  [...links].sort((a, b) => tierDistance(cast, a) - tierDistance(cast, b));

/** The links between a tier and the one before it. */
export const linksInto = (cast: Cast, tierIndex: number): Link[] =>
  cast.links.filter((link) => tierDistance(cast, link) === 1 && cast.tierIndexOf(endsOf(cast, link)[1]) === tierIndex);

/**
 * The anchor of a link between neighbouring tiers is its end in the tier that has more cards, or else in the later
 * one. The link meets its anchor's card straight on, and bends towards the other card if it must.
 */
export function anchorOf(cast: Cast, link: Link): number {
  const [earlier, later] = endsOf(cast, link);
  return cast.tierOf(earlier).length > cast.tierOf(later).length ? earlier : later;
}

/**
 * Whether a link is a cut that can be drawn as a crack along its anchor's whole card. It cannot if the crack would
 * also cross the links of another pair.
 *
 * @param neighbours - All links between the same two tiers.
 */
export const opensCrack = (cast: Cast, link: Link, neighbours: readonly Link[]): boolean =>
  !link.message &&
  neighbours.every((other) => anchorOf(cast, other) !== anchorOf(cast, link) || haveSameEnds(other, link));

/** Whether a link is a cut between two cards that stand next to each other in a tier. */
export function isCutWithinTier(cast: Cast, link: Link): boolean {
  if (link.message || tierDistance(cast, link) > 0) return false;

  const tier = cast.tierOf(link.from);
  return Math.abs(tier.indexOf(link.from) - tier.indexOf(link.to)) === 1;
}

/** Whether two links that skip tiers pass the same channel. */
export function runAlongside(cast: Cast, one: Link, other: Link): boolean {
  const startOf = (link: Link): number => cast.tierIndexOf(endsOf(cast, link)[0]);
  const endOf = (link: Link): number => cast.tierIndexOf(endsOf(cast, link)[1]);
  return startOf(one) < endOf(other) && startOf(other) < endOf(one);
}
