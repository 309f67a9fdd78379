/** Finds a position for a label next to its subject. */
import type { Size } from '../chart-view.ts';
import { boxAround, gapBetween, grown, type Box } from './boxes.ts';
import { near } from './contours.ts';
import { costOf, isFree, type Ground, type Subject } from './costs.ts';
import { REACH } from './nearness.ts';
import { pullOn } from './reach.ts';

type Row = 'above' | 'below';
/** `far` is fully to the side; otherwise it overlaps the subject's width by half. */
type Column = 'left' | 'right' | 'far-left' | 'far-right';

export type Side = Row | 'left' | 'right' | `${Row}-${Column}` | 'centre';

/** The sides to try, starting with the preferred one. */
const SIDES: { readonly [side in 'above' | 'below' | 'left' | 'right' | 'centre']: readonly Side[] } = {
  above: rows('above', 'below'),
  below: rows('below', 'above'),
  left: ['left', 'above-far-left', 'below-far-left', 'above-left', 'below-left', 'above', 'below', 'right'],
  right: ['right', 'above-far-right', 'below-far-right', 'above-right', 'below-right', 'above', 'below', 'left'],
  centre: ['centre', ...rows('above', 'below')],
};

function rows(first: Row, last: Row): readonly Side[] {
  const row = (side: Row): Side[] => [side, `${side}-right`, `${side}-left`];
  const far = (side: Row): Side[] => [`${side}-far-right`, `${side}-far-left`];
  return [...row(first), 'right', 'left', ...far(first), ...row(last), ...far(last)];
}

/** A label to be placed. */
export interface Seeker extends Subject {
  readonly side: keyof typeof SIDES;
  /** It goes at its anchor, or at the side of the text that it replaces, or is dropped. */
  readonly fixed?: boolean;
}

/** Where a label stands in relation to its subject, which stays the same while they move. */
export interface Stand {
  readonly side: Side;
  /** Its shift from the usual place on that side, in px. */
  readonly across: number;
  readonly down: number;
  /** The cost of its faults. */
  readonly faults: number;
}

export interface Place extends Stand {
  readonly box: Box;
  /** The cost of its faults, and of its distance from the preferred place. */
  readonly cost: number;
}

/** The gap between a label and its subject, in px. */
const OFF = 3;
/** The usual length of a callout's line on a phone, in px. */
const LINE = 16;
/** The cost of a place that is on none of the subject's sides. */
const DETOUR = 50;

/** Steps away from the subject and along it, with their cost, cheapest first. */
const shiftsOf = (aways: readonly number[], alongs: readonly number[]) =>
  aways
    .flatMap((away) => alongs.map((along) => ({ away, along, cost: 2 * Math.abs(away) + 2.5 * Math.abs(along) })))
    .sort((a, b) => a.cost - b.cost);

const SHIFTS = {
  label: shiftsOf([0, -1, 1, -2, 2, 3], [0, -2, 2, -4, 4]),
  /** A name leaves its axis and its baseline only for a real fault. */
  name: shiftsOf([0, 1, 2, 3, 4, 5, 6, 7], [0, -1, 1, -2, 2, -4, 4]).map((shift) => ({
    ...shift,
    cost: shift.cost && shift.cost + 12,
  })),
  centre: shiftsOf([0, -1, 1, -2, 2, -3, 3], [0, -2, 2, -4, 4, -7, 7]),
  /** A callout has a line to its subject, so it can go further. */
  callout: shiftsOf([0, -1, -2, 2, 4, 6, 9, 12, 16, 21], [0, -3, 3, -7, 7]),
};

function boxOn(
  side: Side,
  { around, under = around, hasLine }: Seeker,
  { width, height }: Size,
  { stage, growth }: Ground,
): Box {
  const { left, right, top, bottom } = side.startsWith('below') ? under : around;
  const off = side === 'centre' ? 0 : hasLine ? LINE + 7 * growth : OFF + growth;
  const x = (left + right) / 2;
  const y = (top + bottom) / 2;
  // A wider font than the estimated one must not reach the subject.
  const reach = (right - left) / 2 + (off && off + 2) + 0.53 * width;
  const far = side.includes('far') || side === 'left' || side === 'right' ? reach : reach / 2;
  const across = side.endsWith('left') ? -far : side.endsWith('right') ? far : 0;
  // The edge that faces the subject is rounded, so that a name keeps that edge when its caption adds a line.
  const down = side.startsWith('above')
    ? Math.round(top - off) - height / 2
    : side.startsWith('below')
      ? Math.round(bottom + off) + height / 2
      : Math.round(y);
  // Above or below a subject at the edge of the stage, it slides inwards.
  const inside = Math.max(stage.left + width / 2 + 1, Math.min(stage.right - width / 2 - 1, x));
  const slides = (side === 'above' || side === 'below') && Math.abs(inside - x) < width / 2;
  return boxAround(Math.round(slides ? inside : x + across), down, width, height);
}

function shifted({ left, right, top, bottom }: Box, across: number, down: number): Box {
  return { left: left + across, right: right + across, top: top + down, bottom: bottom + down };
}

/** The place that a label had, if it is still allowed and its faults cost at most `tolerance` more than they did. */
export function keepPlace(seeker: Seeker, size: Size, ground: Ground, last: Stand, tolerance: number): Place | null {
  const { side, across, down } = last;
  const box = shifted(boxOn(side, seeker, size, ground), across, down);
  const faults = costOf(box, seeker, ground);
  return faults < last.faults + tolerance ? { side, across, down, faults: last.faults, box, cost: 0 } : null;
}

const UNMOVED = { x: 0, y: 0 };

/** The cheapest place on one side, if any costs less than `limit`. The side itself costs `base`. */
function placeOn(side: Side, seeker: Seeker, size: Size, ground: Ground, base: number, limit: number): Place | null {
  const usual = boxOn(side, seeker, size, ground);
  // An anchor is in world units, so on a large stage it may lie well clear of its mark.
  const pull = !seeker.hasLine && pullOn(usual, seeker.marks, REACH / 2 + ground.growth);
  const step = 4 + ground.growth / 2;
  const isBeside = side === 'left' || side === 'right';
  const outwards = side === 'left' || side.startsWith('above') ? -step : step;
  const kind =
    side === 'centre' ? side : seeker.hasLine ? 'callout' : seeker.under && side === 'below' ? 'name' : 'label';
  let best = null as Place | null;
  for (const { x, y } of pull ? [pull, UNMOVED] : [UNMOVED]) {
    // A place that is taken well within its edges is not worth searching.
    if (!seeker.isAstray && !isFree(grown(shifted(usual, x, y), -size.width / 4, -size.height / 3), ground)) continue;
    for (const { away, along, cost } of SHIFTS[kind]) {
      if (base + cost >= (best?.cost ?? limit)) break;
      // The anchor of a label has a margin to move into, whereas a name would touch its body.
      if (away < 0 && seeker.under) continue;
      const across = Math.round(x + (isBeside ? away * outwards : along * step));
      const down = Math.round(y + (isBeside ? along * step : away * outwards));
      const box = shifted(usual, across, down);
      const faults = costOf(box, seeker, ground);
      const total = base + cost + faults;
      if (total < (best?.cost ?? limit)) best = { side, across, down, faults, box, cost: total };
    }
  }
  return best;
}

/** The cheapest place on any side, or on the given one. */
export function findPlace(seeker: Seeker, size: Size, whole: Ground, only?: Side): Place | null {
  const { around, under = around } = seeker;
  const reach = grown(under, size.width + 100, size.height + 100 + under.bottom - around.top);
  const ground = { ...whole, contours: near(whole.contours, reach) };
  let best = null as Place | null;
  for (const [at, side] of (only ? [only] : seeker.fixed ? (['centre'] as const) : SIDES[seeker.side]).entries()) {
    // Readers expect names below and callouts above, and a corner points at little.
    const base = at && at + (seeker.under || seeker.hasLine ? 34 : 10) + (side.includes('far') ? 10 : 0);
    const limit = best?.cost ?? Infinity;
    if (base < limit) best = placeOn(side, seeker, size, ground, base, limit) ?? best;
    if (side !== 'below' || under === around) continue;
    // A name that would hang closer to a neighbour moves up to its own body.
    const close = placeOn(side, { ...seeker, under: around }, size, ground, base + 16, best?.cost ?? Infinity);
    const usual = boxOn(side, seeker, size, ground);
    if (close) best = { ...close, across: close.box.left - usual.left, down: close.box.top - usual.top };
  }
  return best;
}

/** The cheapest place on the whole stage, for a label that has a line to its subject. */
export function placeAnywhere(seeker: Seeker, size: Size, ground: Ground, longestLine = Infinity): Place | null {
  const { stage } = ground;
  const usual = boxOn('above', seeker, size, ground);
  let best = findPlace(seeker, size, ground);
  if (best && best.cost < DETOUR) return best;
  for (let y = stage.top + size.height / 2; y < stage.bottom; y += 8)
    for (let x = stage.left + size.width / 2 + 2; x < stage.right; x += 16) {
      const box = boxAround(Math.round(x), Math.round(y), size.width, size.height);
      const away = gapBetween(box, seeker.around);
      if (away < 8 || away > longestLine || DETOUR + away >= (best?.cost ?? Infinity)) continue;
      const faults = costOf(box, seeker, ground);
      const cost = DETOUR + away + faults;
      if (cost < (best?.cost ?? Infinity))
        best = { side: 'above', across: box.left - usual.left, down: box.top - usual.top, faults, box, cost };
    }
  return best;
}
