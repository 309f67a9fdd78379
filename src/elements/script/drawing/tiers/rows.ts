/** The width and the form of each card when the tiers run downward. */
import { clamp } from '../../../../scene/clamp.ts';
import { cardsOf } from '../cards/card.ts';
import type { Card, Sizes } from '../cards/card.ts';
import type { Link } from '../links.ts';
import { maxBy, runsOf, widest } from '../packing.ts';
import { titleOf } from './frames.ts';
import { chasmWidth, reachOf, rim } from './plan.ts';
import type { Cast } from './plan.ts';
import type { Tier } from './tiers.ts';
import type { Column } from './tracks.ts';

/** A card is widened to line up, or to reach its arrows, only if it then still fills this share of its plate. */
export const leastFilled = 0.48;
/** Between the end of a plate and its outermost track. */
export const portMargin = 10;
/** Arrowheads that meet a plate need this much of its edge each. */
const portPitch = 26;

/** A cut between two cards that stand next to each other, which opens a chasm between them. */
export function partsNeighbours(cast: Cast, link: Link): boolean {
  const tier = cast.tiers[cast.tierOf(link.from)]!;
  return !link.message && reachOf(cast, link) === 0 && Math.abs(tier.indexOf(link.from) - tier.indexOf(link.to)) === 1;
}

function divided({ x, width }: Column, count: number, gap: number): Column[] {
  const pitch = (width + gap) / count;
  return Array.from({ length: count }, (_, at) => ({ x: x + (at - (count - 1) / 2) * pitch, width: pitch - gap }));
}

/** Divides the width evenly among the boxes of each tier, and then among their cards. The result is by participant. */
export function columnsOf(cast: Cast, whole: Column): Column[] {
  const cuts = cast.links.filter((link) => partsNeighbours(cast, link));
  const gap = whole.width > 400 ? 14 : 6;
  const columns: Column[] = [];
  for (const [at, tier] of cast.tiers.entries()) {
    const runs = runsOf(tier, cast.groupOf);
    const group = cast.groupOf(tier[0]!);
    const partsBoxes = cuts.some(
      ({ from, to }) => cast.groupOf(from) !== cast.groupOf(to) && cast.groupOf(from)!.first === group?.first,
    );
    const partsCards = cuts.some(({ from, to }) => cast.groupOf(from) === cast.groupOf(to) && cast.tierOf(from) === at);
    const cardGap = partsCards ? Math.min(chasmWidth, 56 / (tier.length - 1)) : gap;
    for (const [index, { x, width }] of divided(whole, runs.length, partsBoxes ? chasmWidth : gap - 2).entries())
      for (const [place, column] of divided(
        { x, width: width - (group ? 2 * rim : 0) },
        runs[index]!.length,
        cardGap,
      ).entries())
        columns[runs[index]![place]!] = column;
  }
  return columns;
}

/** The body is at the left if the values fit beside it, and otherwise on top. */
export function rowsOf({ tiers, members }: Cast, columns: readonly Column[], sizes: Sizes): Card[][] {
  return tiers.map((tier) => {
    const own = tier.map((at) => members[at]!);
    const { width } = columns[tier[0]!]!;
    return cardsOf(own, width < 130 ? ['top'] : ['side', 'corner', 'top'], width, sizes);
  });
}

/** The x of the tracks that a card must reach, and of those that could bend towards it. */
interface Tracks {
  readonly own: readonly number[];
  readonly others: readonly number[];
}

/** The place and the width of each participant's plate. A lone card moves aside to stand over its arrows. */
export function platesOf(
  cast: Cast,
  rows: readonly (readonly Card[])[],
  columns: readonly Column[],
  tracksAt: (participant: number) => Tracks,
): Column[] {
  const tracks = columns.map((_, participant) => tracksAt(participant));
  const centres = columns.map(({ x }, participant) => {
    const { own, others } = tracks[participant]!;
    const isFree = cast.tiers[cast.tierOf(participant)]!.length === 1 && !cast.groupOf(participant) && own.length === 0;
    return isFree && others.length > 0 ? (Math.min(...others) + Math.max(...others)) / 2 : x;
  });
  const reaching = (tier: Tier, which: keyof Tracks): number =>
    maxBy(tier, (each) => maxBy(tracks[each]![which], (x) => 2 * (Math.abs(x - centres[each]!) + portMargin) + 16));
  const widths = cast.tiers.map((tier, at) => {
    const room = columns[tier[0]!]!.width;
    const title = maxBy(cast.groups, (group) => (group.first === at ? titleOf(group, room).width + 5 : 0));
    // A card whose values change gets some room to say what they were.
    const changes = rows[at]!.some(({ member }) => member.slots.some(({ own }) => own.length > 1));
    const ports = maxBy(tier, (each) => new Set(tracks[each]!.others).size);
    const least = Math.max(widest(rows[at]!) + (changes ? 44 : 16), reaching(tier, 'own'), ports * portPitch, title);
    const straight = reaching(tier, 'others');
    const width = straight <= room + 16 && least >= leastFilled * straight ? Math.max(least, straight) : least;
    return width > (tier.length > 1 ? 0.7 : 0.88) * room ? room : width;
  });
  return columns.map((column, participant) => {
    const at = cast.tierOf(participant);
    const common = maxBy(widths, (other, each) => (cast.tiers[each]!.length === cast.tiers[at]!.length ? other : 0));
    const width = widest(rows[at]!) >= leastFilled * common ? Math.min(common, column.width) : widths[at]!;
    const slack = Math.max(0, width - reaching([participant], 'others')) / 2;
    const spare = (column.width - width) / 2;
    const x = clamp(column.x, centres[participant]! - slack, centres[participant]! + slack);
    return { width, x: clamp(x, column.x - spare, column.x + spare) };
  });
}
