/**
 * Chooses the direction of the tiers and the largest sizes that fit a stage, by planning one candidate after another.
 * Neither choice changes who stands in which tier.
 *
 * A candidate is a direction and a style. A style has the sizes of the cards, and a depth, which is how many labels
 * stay on a track (the line that a repeated message uses again). Smaller sizes and a lower depth both save height.
 */
import type { Script } from '../../../../models/script/script.ts';
import type { Sizes } from '../cards/card.ts';
import type { Profile } from '../cards/profile.ts';
import type { Link } from '../links.ts';
import { maxBy } from '../packing.ts';
import { planAcross } from './across.ts';
import { castOf } from './cast.ts';
import type { Cast } from './cast.ts';
import { planDown } from './down.ts';
import type { Plan } from './plan.ts';
import { logHoldersOf, tiersOf } from './tiers.ts';
import { tracksOf } from './tracks.ts';

/** What one branch of a script has to show. */
export interface BranchContents {
  readonly script: Script;
  readonly profiles: readonly Profile[];
  /** The indices of the participants to show. `castOf` adds their tiers and links for a planner. */
  readonly cast: readonly number[];
  /** The links, if `depth` labels stay on a track. */
  linksAt(depth: number): readonly Link[];
}

/** One branch's plan, with the links that it has room for. */
export interface Fitted {
  readonly plan: Plan;
  readonly links: readonly Link[];
  /** How many labels stay on a track. */
  readonly depth: number;
  /** The number of participants on the branch, of which a low stage may show fewer. */
  readonly castSize: number;
}

interface Style {
  readonly sizes: Sizes;
  /** How many labels stay on a track. */
  readonly depth: number;
}

/** Plans the tiers in one direction. It returns undefined if they do not fit the width, which `planDown` never does. */
type Planner = (cast: Cast, room: number, sizes: Sizes) => Plan | undefined;

interface Candidate extends Style {
  readonly planner: Planner;
}

const huge: Sizes = { body: 1.4, value: 17, name: 15, message: 13, margin: 11 };
const large: Sizes = { body: 1.15, value: 17, name: 14, message: 12, margin: 9 };
const medium: Sizes = { body: 0.95, value: 15, name: 13, message: 12, margin: 7 };
const small: Sizes = { body: 0.76, value: 14, name: 13, message: 12, margin: 5 };
const tiny: Sizes = { body: 0.62, value: 12, name: 12, message: 12, margin: 4 };

/** Up to this width, tiers run downward. */
export const phoneWidth = 480;
/** A request and its three retries fit on one track. */
const fullDepth = 4;
/** At a body scale of 1, a card with its arrows needs about a square with this side. In px. */
const cardSquare = 150;
/** If nothing fits, a more compact style is chosen only if it has less than this share of the height. */
const worthwhileShare = 0.85;

/** Each list goes from the best style to the most compact. Bodies and values shrink before an arrow is given up. */
const fullStyles: readonly Style[] = [huge, large, medium, small].map((sizes) => ({ sizes, depth: fullDepth }));
const compactStyle: Style = { sizes: small, depth: 2 };
const wideStyles = [...fullStyles, compactStyle];
const phoneStyles = [...fullStyles, ...[fullDepth, 3, 2, 1].map((depth) => ({ sizes: tiny, depth }))];
const squeezedStyles: readonly Style[] = [
  { sizes: medium, depth: fullDepth },
  compactStyle,
  { sizes: tiny, depth: 1 },
  { sizes: tiny, depth: 0 },
];

export const tallestPlan = (fitted: readonly Fitted[]): number => maxBy(fitted, ({ plan }) => plan.height);

/** Undefined if the tiers do not fit the width. */
function planBranch(branch: BranchContents, room: number, { planner, sizes, depth }: Candidate): Fitted | undefined {
  const { script, profiles, cast, linksAt } = branch;
  const links = linksAt(depth).filter(({ from, to }) => cast.includes(from) && cast.includes(to));
  const members = profiles.map((profile, participant) => ({
    ...profile,
    participant,
    work: links.filter(({ from, to }) => from === participant && to === participant),
  }));

  const plan = planner(castOf(script, tiersOf(script, cast), members, links), room, sizes);
  return plan && { plan, links, depth, castSize: cast.length };
}

/** Whether a card splits a word, or a label lies over another arrow. */
const isCramped = ({ plan: { cards, routes } }: Fitted): boolean =>
  cards.some(({ card }) => card.isSplit) || [...routes.values()].some(({ tieX }) => tieX !== undefined);

/**
 * Drops the styles that would repeat an earlier plan. If no track has more than two messages, for example, the depths
 * 4, 3 and 2 all show the same labels, so only the first is tried for each set of sizes.
 */
function withoutRepeats(styles: readonly Style[], branches: readonly BranchContents[]): Style[] {
  const tracks = branches.flatMap(({ linksAt }) => tracksOf(linksAt(fullDepth)));
  const fullestTrack = maxBy(tracks, ({ length }) => length);
  const isFirstOfItsSizes = (style: Style): boolean => styles.find(({ sizes }) => sizes === style.sizes) === style;
  return styles.filter((style) => isFirstOfItsSizes(style) || style.depth < fullestTrack);
}

const isVeryLarge = ({ script, cast }: BranchContents): boolean => cast.length > 12 || script.rows.length > 150;

/** The directions and styles to try, with the best first. */
function candidatesFor(branches: readonly BranchContents[], room: number): Candidate[] {
  const isWide = room > phoneWidth;
  // Logs line up only if their tiers are under each other.
  const mayRunAcross = isWide && branches.every(({ script }) => logHoldersOf(script).size === 0);
  const candidatesOf = (across: readonly Style[], down: readonly Style[]): Candidate[] => [
    ...(mayRunAcross ? across.map((style) => ({ ...style, planner: planAcross })) : []),
    ...down.map((style) => ({ ...style, planner: planDown })),
  ];

  // Planning a very large script many times would block the page.
  if (branches.some(isVeryLarge)) return candidatesOf([compactStyle], [compactStyle]);
  return candidatesOf(fullStyles, withoutRepeats(isWide ? wideStyles : phoneStyles, branches));
}

/**
 * Plans branches that have the same cast, in one direction and one style, so that they can be compared.
 *
 * The first candidate that fits wins. Sizes above `small` are a luxury: they are planned only if an estimate says that
 * they may fit, are refused if they crowd anything, and never serve as the fallback.
 *
 * @param height - The height to stay within. If no candidate does, the result is compact, but too tall.
 */
export function fitTiers(branches: readonly BranchContents[], room: number, height: number): Fitted[] {
  const castSize = maxBy(branches, ({ cast }) => cast.length);
  // A picture rarely shrinks faster than its bodies, so one that is too tall tells which body scales to skip.
  const bodyLimits = new Map<Planner, number>();
  const mayFit = ({ planner, sizes: { body } }: Candidate): boolean =>
    castSize * (cardSquare * body) ** 2 <= room * height && body <= (bodyLimits.get(planner) ?? Infinity);

  let fallback: Fitted[] = [];
  for (const candidate of candidatesFor(branches, room)) {
    const isEnlarged = candidate.sizes.body > small.body;
    if (isEnlarged && !mayFit(candidate)) continue;

    const fitted = branches.flatMap((branch) => planBranch(branch, room, candidate) ?? []);
    const tallest = tallestPlan(fitted);
    // If every branch was too wide, `tallest` is 0, and the limit is Infinity.
    bodyLimits.set(candidate.planner, (candidate.sizes.body * height) / tallest);

    const isTooWide = fitted.length < branches.length;
    if (isTooWide || (isEnlarged && fitted.some(isCramped))) continue;
    if (tallest <= height) return fitted;

    const isBetterFallback = fallback.length === 0 || tallest < worthwhileShare * tallestPlan(fallback);
    if (!isEnlarged && isBetterFallback) fallback = fitted;
  }
  return fallback;
}

/**
 * Plans for a stage of a fixed height, on which either direction is better than leaving a participant out. The result
 * is the first plan that fits, or else the lowest.
 */
export function squeezeTiers(branch: BranchContents, room: number, height: number): Fitted {
  const planners: Planner[] = room > phoneWidth ? [planAcross, planDown] : [planDown, planAcross];
  const candidates = squeezedStyles.flatMap((style) => planners.map((planner) => ({ ...style, planner })));

  const tooTall: Fitted[] = [];
  for (const candidate of candidates) {
    const fitted = planBranch(branch, room, candidate);
    if (!fitted) continue;
    if (fitted.plan.height <= height) return fitted;
    tooTall.push(fitted);
  }
  return tooTall.reduce((lowest, each) => (each.plan.height < lowest.plan.height ? each : lowest));
}
