/** Places the cracks of cuts when the tiers run downward: across a channel, or between two cards of a tier. In px. */
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { haveSameEnds } from '../links.ts';
import type { Link } from '../links.ts';
import { anchorOf, endsOf, isCutWithinTier, tierDistance } from './cast.ts';
import type { Cast, Side } from './cast.ts';
import type { Band } from './down-bands.ts';
import type { Widths } from './down-widths.ts';
import type { CardLookup, Crack, Frame } from './plan.ts';

/** How far a crack across a channel extends beyond its card, with and without a card or a gutter next to it. */
const overhang = { crowded: 4, free: 40 };
/** How far a crack between two cards extends above and below them. */
const overTop = 6;
const underBottom = 12;

/** The crack of a cut between two tiers, which runs along the card of its anchor. */
export function crackAcrossChannel(
  cast: Cast,
  cut: Link,
  band: Band,
  { gutters, edgeOf }: Widths,
  room: number,
): Crack {
  const anchor = anchorOf(cast, cut);
  const isCrowded = cast.tierOf(anchor).length > 1 || gutters.size > 0;
  const beyond = isCrowded ? overhang.crowded : overhang.free;

  const tipAt = (side: Side): Spot => ({
    x: side * Math.min(room / 2, side * edgeOf(anchor, side) + beyond),
    y: band.labelTop + band.channel.crackY,
  });
  return [tipAt(-1), tipAt(1)];
}

/** The crack between two cards of a tier, or between their boxes. */
export function crackWithinTier(
  cast: Cast,
  cut: Link,
  cardOf: CardLookup,
  frames: readonly Frame[],
  bands: readonly Band[],
): Crack {
  const isBetweenBoxes = cast.groupOf(cut.from) !== cast.groupOf(cut.to);
  const outlineOf = (participant: number): Box => {
    const frame = frames.find(({ group }) => group.members.includes(participant));
    return isBetweenBoxes && frame ? frame.box : cardOf(participant).plate;
  };
  const [leftEnd, rightEnd] = endsOf(cast, cut);
  const left = outlineOf(leftEnd);
  const x = (left.right + outlineOf(rightEnd).left) / 2;

  // It runs on through each channel that has only the arrows of this pair.
  const crossed = bands.filter(
    ({ channel: { labels } }) => labels.size > 0 && [...labels.keys()].every((link) => haveSameEnds(link, cut)),
  );
  return [
    { x, y: Math.min(left.top - overTop, ...crossed.map(({ top }) => top)) },
    { x, y: Math.max(left.bottom + underBottom, ...crossed.map(({ bottom }) => bottom)) },
  ];
}

/** The x of the crack under a U, if its message may be lost in it. */
export function crackXOf(cast: Cast, link: Link, { edgeOf }: Widths): number | undefined {
  const mayBeLost = link.message?.fate === 'lost' || link.message?.head === 'cross';
  if (!mayBeLost || tierDistance(cast, link) > 0) return undefined;
  if (!cast.links.some((cut) => isCutWithinTier(cast, cut) && haveSameEnds(cut, link))) return undefined;

  const [left, right] = endsOf(cast, link);
  return (edgeOf(left, 1) + edgeOf(right, -1)) / 2;
}
