/** Chooses the direction of the tiers, and the largest sizes that fit. Neither changes who stands in which tier. */
import type { Script } from '../../../../models/script/script.ts';
import type { Sizes } from '../cards/card.ts';
import type { Profile } from '../cards/profile.ts';
import type { Link } from '../links.ts';
import { maxBy } from '../packing.ts';
import { planAcross } from './across.ts';
import { planDown } from './down.ts';
import { castOf } from './plan.ts';
import type { Cast, Plan } from './plan.ts';
import { logHoldersOf, tiersOf } from './tiers.ts';
import { tracksOf } from './tracks.ts';

export interface Subject {
  readonly script: Script;
  readonly profiles: readonly Profile[];
  /** The participants to show. */
  readonly cast: readonly number[];
  /** The links, if this many texts stay on a track. */
  linksAt(depth: number): readonly Link[];
}

/** One branch's plan, with the links that it has room for. */
export interface Fitted {
  readonly plan: Plan;
  readonly links: readonly Link[];
  /** How many texts stay on a track. */
  readonly depth: number;
  /** The number of participants on the branch, of which a low stage may show fewer. */
  readonly castSize: number;
}

const huge: Sizes = { body: 1.4, value: 17, name: 15, message: 13, margin: 11 };
const large: Sizes = { body: 1.15, value: 17, name: 14, message: 12, margin: 9 };
const medium: Sizes = { body: 0.95, value: 15, name: 13, message: 12, margin: 7 };
const small: Sizes = { body: 0.76, value: 14, name: 13, message: 12, margin: 5 };
const tiny: Sizes = { body: 0.62, value: 12, name: 12, message: 12, margin: 4 };

/** Up to this width, tiers run downward. */
export const phoneWidth = 480;
/** The widths at which a card's values wrap, to leave room for the tiers beside it. */
const cardLimits = [300, 215, 165, 125, 95];

/** Sizes, with the number of texts that stay on a track. */
type Style = readonly [sizes: Sizes, depth: number];

/** A request and its three retries fit on one track. */
const fullDepth = 4;

/** From the best to the most compact. Bodies and values shrink before an arrow is given up. */
const fullStyles = [huge, large, medium, small].map((sizes): Style => [sizes, fullDepth]);
const wideStyles: readonly Style[] = [...fullStyles, [small, 2]];
const phoneStyles: readonly Style[] = [...fullStyles, [tiny, fullDepth], [tiny, 3], [tiny, 2], [tiny, 1]];

type Direction = (cast: Cast, room: number, sizes: Sizes) => Plan | undefined;

const across: Direction = (cast, room, sizes) => {
  const { tiers } = cast;
  if (maxBy(tiers, ({ length }) => length) > tiers.length + 1 || tiers.length * 110 * sizes.body > room)
    return undefined;
  for (const limit of tiers.length > 0 ? cardLimits.filter((each) => each >= 125 * sizes.body) : []) {
    const plan = planAcross(cast, room, sizes, limit);
    if (plan) return plan;
  }
  return undefined;
};

/** Undefined if the tiers do not fit the width. */
function planIn(
  { script, profiles, cast, linksAt }: Subject,
  room: number,
  [sizes, depth]: Style,
  direction: Direction,
): Fitted | undefined {
  const links = linksAt(depth).filter(({ from, to }) => cast.includes(from) && cast.includes(to));
  const members = profiles.map((profile, participant) => ({
    ...profile,
    participant,
    work: links.filter(({ from, to }) => from === participant && to === participant),
  }));
  const plan = direction(castOf(script, tiersOf(script, cast), members, links), room, sizes);
  return plan && { plan, links, depth, castSize: cast.length };
}

const isCramped = ({ plan: { cards, routes } }: Fitted): boolean =>
  cards.some(({ card }) => card.isSplit) || [...routes.values()].some(({ tieX }) => tieX !== undefined);

/** Keeping fewer texts on a track changes nothing if no track has that many. */
function distinctStyles(all: readonly Style[], subjects: readonly Subject[]): Style[] {
  const repeats = maxBy(subjects, ({ linksAt }) => maxBy(tracksOf(linksAt(fullDepth)), ({ length }) => length));
  return all.filter(([sizes, depth], at) => depth < repeats || all.findIndex(([first]) => first === sizes) === at);
}

/** The directions and styles to try, with the best first. */
function attemptsFor(subjects: readonly Subject[], room: number) {
  const { script, cast } = subjects[0]!;
  const mayRunAcross = room > phoneWidth && logHoldersOf(script).size === 0;
  // A very large script gets one style, because planning it many times would block the page.
  const only: readonly Style[] | false = (cast.length > 12 || script.rows.length > 150) && [[small, 2]];
  const downward = only || distinctStyles(room > phoneWidth ? wideStyles : phoneStyles, subjects);
  return [
    ...(mayRunAcross ? (only || fullStyles).map((style) => ({ style, direction: across })) : []),
    ...downward.map((style) => ({ style, direction: planDown })),
  ];
}

export const tallestPlan = (branches: readonly Fitted[]): number => maxBy(branches, ({ plan }) => plan.height);

/**
 * Plans branches that have the same cast, in one direction and one style, so that they can be compared.
 *
 * @param height - The height to stay within if possible.
 */
export function fitTiers(subjects: readonly Subject[], room: number, height: number): Fitted[] {
  const { cast } = subjects[0]!;
  let lowest: Fitted[] | undefined;
  // A picture rarely shrinks faster than its bodies, so one that is too tall tells which sizes to skip.
  const largestBodies = new Map<Direction, number>();
  for (const { style, direction } of attemptsFor(subjects, room)) {
    const { body } = style[0];
    const isEnlarged = body > small.body;
    // A card needs about this area with its arrows, so larger sizes are not worth planning.
    if (isEnlarged && cast.length * (150 * body) ** 2 > room * height) continue;
    if (isEnlarged && body > (largestBodies.get(direction) ?? body)) continue;
    const branches = subjects.flatMap((subject) => planIn(subject, room, style, direction) ?? []);
    largestBodies.set(direction, (body * height) / tallestPlan(branches));
    if (branches.length < subjects.length || (isEnlarged && branches.some(isCramped))) continue;
    if (tallestPlan(branches) <= height) return branches;
    // If nothing fits, a later style must save a good part of the height to be worth what it gives up.
    if (!isEnlarged && (!lowest || tallestPlan(branches) < 0.85 * tallestPlan(lowest))) lowest = branches;
  }
  return lowest!;
}

/** For a stage of a fixed height, on which either direction is better than leaving a participant out. */
export function squeezeTiers(subject: Subject, room: number, height: number): Fitted {
  const tried: Fitted[] = [];
  for (const style of [
    [medium, fullDepth],
    [small, 2],
    [tiny, 1],
    [tiny, 0],
  ] as const)
    for (const direction of room > phoneWidth ? [across, planDown] : [planDown, across]) {
      const fitted = planIn(subject, room, style, direction);
      if (fitted && fitted.plan.height <= height) return fitted;
      if (fitted) tried.push(fitted);
    }
  return tried.sort((a, b) => a.plan.height - b.plan.height)[0]!;
}
