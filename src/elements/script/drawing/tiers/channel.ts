/** Places the texts in the channel between two tiers that run downward. In px, from the channel's top. */
import { clamp } from '../../../../scene/clamp.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Sizes } from '../cards/card.ts';
import { areTogether } from '../links.ts';
import type { Link } from '../links.ts';
import { maxBy, stack } from '../packing.ts';
import type { Pill } from '../pill.ts';
import { chasmWidth, labelOf } from './plan.ts';

/** A link's vertical lines in a channel: one, or the two legs of a U. */
export interface Crossing {
  readonly link: Link;
  readonly xs: readonly number[];
  /** It enters the channel at the top. */
  readonly isDownward: boolean;
  /** For a U, the x of a chasm that it may fall into. */
  readonly fallX: number | undefined;
}

export interface PlacedLabel extends Pill, Spot {
  /** It lies over the line of another link. */
  readonly isCrowded: boolean;
  /** Where its own line turns, if that is a U. */
  readonly lineY: number;
}

export interface Channel {
  readonly height: number;
  readonly labels: ReadonlyMap<Link, PlacedLabel>;
  readonly chasmY: number;
}

const clearance = 5;
const rowGap = 3;
const bendRoom = 9;
/** The length of line that shows before and after a text that lies on it. */
const lead = 14;
/** More room after the text, for the cross of a lost message or the envelope of a delayed one. */
const stopRoom = 20;

const spanOf = ({ xs }: Crossing): number => (xs.length > 1 ? xs[1]! - xs[0]! : Number.MAX_VALUE);

/** Narrower U's are placed first, so their legs end before the texts of the wider ones around them. */
const turnsBefore = (one: Crossing, other: Crossing): boolean => other.xs.length > 1 && spanOf(one) < spanOf(other);

/** The middle of the longest stretch that none of the lines crosses. */
function freestBetween(from: number, to: number, lines: readonly number[]): number {
  const ends = [from, ...lines.filter((line) => from < line && line < to).sort((a, b) => a - b), to];
  const lengths = ends.slice(1).map((end, at) => end - ends[at]!);
  const longest = lengths.indexOf(Math.max(...lengths));
  return ends[longest]! + lengths[longest]! / 2;
}

/** The places that a text could have: beside its line, and on it. */
function placesFor(own: Crossing, all: readonly Crossing[], room: number, sizes: Sizes) {
  const { link, xs, fallX } = own;
  const lines = all.flatMap((other) =>
    other.link.track !== link.track && areTogether(link, other.link) && !turnsBefore(other, own) ? other.xs : [],
  );
  const x = freestBetween(xs[0]!, xs.at(-1)!, lines);
  const [toLeftLine, toRightLine] = [-1, 1].map((side) =>
    Math.min(...lines.map((line) => side * (line - x)).filter((away) => away > 1)),
  );
  /** How far the text may reach to one side: to the picture's edge, or a share of the way to the next line. */
  const reach = (side: number, share: number): number =>
    Math.min(room / 2 - side * x, (side < 0 ? toLeftLine : toRightLine)! * share - (share < 1 ? 1 : clearance));
  const within = (left: number, right: number) => {
    const pill = labelOf(link, Math.max(50, right - left), sizes);
    const fits = pill.width <= right - left && !pill.text.isBroken;
    // A word that is split at its punctuation counts as a line more.
    const rows = fits ? pill.text.lines.length + Number(pill.text.isSplit) : Infinity;
    const start = clamp(x - pill.width / 2, left, right - pill.width);
    const isCrowded = lines.some((line) => start < line && line < start + pill.width);
    return { ...pill, x: start, isCrowded, rows };
  };
  const onLine = () => {
    if (fallX !== undefined) {
      const near =
        link.from < link.to ? within(-room / 2, fallX - chasmWidth / 2) : within(fallX + chasmWidth / 2, room / 2);
      if (near.rows < Infinity) return near;
    }
    // On a U, the corners should stay in view.
    const inside = spanOf(own) / 2 - clearance;
    const shared = within(x - Math.min(inside, reach(-1, 0.5)), x + Math.min(inside, reach(1, 0.5)));
    if (shared.rows <= 2) return shared;
    let label = within(x - reach(-1, 1), x + reach(1, 1));
    for (let width = 90; label.rows > Math.max(3, label.width / 25) && width < room + 40; width += 40) {
      const left = clamp(x - width / 2, -room / 2, Math.max(-room / 2, room / 2 - width));
      label = within(left, left + Math.min(width, room));
    }
    return label;
  };
  const on = onLine();
  const toRight = reach(1, 0.5) >= reach(-1, 0.5) - 30;
  const beside = toRight ? within(x + clearance + 2, x + reach(1, 0.5)) : within(x - reach(-1, 0.5), x - clearance - 2);
  const fitsBeside = xs.length === 1 && link.message && beside.rows <= Math.min(on.rows + Number(on.width > 110), 6);
  return { on, beside: fitsBeside ? beside : undefined };
}

/**
 * @param labelled - The links whose text is in this channel.
 * @param passing - Those that only pass through it.
 * @param hasChasm - A cut can open in it. The texts then stand on their senders' sides.
 */
export function planChannel(
  labelled: readonly Crossing[],
  passing: readonly Crossing[],
  hasChasm: boolean,
  room: number,
  sizes: Sizes,
): Channel {
  const all = [...labelled, ...passing];
  const options = labelled.map((each) => placesFor(each, all, room, sizes));
  // Texts stand beside their lines only if all can, so that none seems to belong to a neighbour's line.
  const areBeside = options.every(({ beside }) => beside);
  const texts = labelled
    .map((crossing, at) => {
      const label = areBeside ? options[at]!.beside! : options[at]!.on;
      const { xs } = crossing;
      // A text that would hide a corner of its U stands just outside it.
      const bend =
        crossing.link.message && xs.length > 1 && (label.x < xs[0]! + 4 || label.x + label.width > xs[1]! - 4)
          ? bendRoom
          : 0;
      return {
        ...crossing,
        label,
        bend,
        left: Math.min(label.x, ...xs),
        right: Math.max(label.x + label.width, ...xs),
      };
    })
    .sort((a, b) => spanOf(a) - spanOf(b));
  type Text = (typeof texts)[number];
  const meet = (a: Text, b: Text): boolean =>
    a !== b && a.left < b.right + 1 && b.left < a.right + 1 && areTogether(a.link, b.link);
  const marginFor = (isDownward: boolean): number => {
    const stops =
      !hasChasm &&
      texts.some(
        (text) => text.link.message?.fate && text.isDownward === (text.xs.length > 1 ? !isDownward : isDownward),
      );
    return areBeside ? sizes.margin + (stops ? 6 : 0) : lead + (stops ? stopRoom : 0);
  };
  const labels = new Map<Link, PlacedLabel>();
  const place = (some: readonly Text[], top: number): number => {
    const { offsets, extent } = stack(
      some,
      ({ label, bend }) => Math.max(19, label.height) + bend + rowGap,
      meet,
      (a, b) => a.link.track === b.link.track,
    );
    const hangsUp = some.every(({ xs, isDownward }) => xs.length > 1 && !isDownward);
    for (const [at, text] of some.entries()) {
      const spare = extent - rowGap - text.label.height;
      const isAlone = text.xs.length === 1 && !some.some((other) => meet(text, other));
      const offset = offsets[at]! + text.bend;
      const y = top + (isAlone ? spare / 2 : hangsUp ? spare - offset : offset);
      const toLine = text.bend && (hangsUp ? 1 : -1) * (text.label.height / 2 + 3);
      labels.set(text.link, { ...text.label, y, lineY: y + text.label.height / 2 + toLine });
    }
    return top + maxBy(some, () => extent - rowGap);
  };
  if (!hasChasm) return { labels, chasmY: 0, height: texts.length && place(texts, marginFor(false)) + marginFor(true) };
  const chasmY =
    place(
      texts.filter(({ isDownward }) => isDownward),
      marginFor(false),
    ) +
    chasmWidth / 2 +
    2;
  return {
    labels,
    chasmY,
    height:
      place(
        texts.filter(({ isDownward }) => !isDownward),
        chasmY + chasmWidth / 2 + 2,
      ) + marginFor(true),
  };
}
