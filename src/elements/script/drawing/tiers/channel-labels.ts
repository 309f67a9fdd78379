/**
 * Wraps the labels of one channel, and gives each its x. `channel.ts` then gives them their y. In px.
 *
 *      beside their lines              on their lines
 *      │           │                   │           │
 *      │ [Get]     │ [Miss]       [Get the user] [Miss]
 *      ▼           │                   ▼           │
 */
import { clamp } from '../../../../scene/clamp.ts';
import type { Sizes } from '../cards/card.ts';
import { areTogether } from '../links.ts';
import type { Link } from '../links.ts';
import type { Pill } from '../pill.ts';
import type { Side } from './cast.ts';
import { crackWidth, labelOf } from './plan.ts';
import type { TrackXs } from './tracks.ts';

/** The part of a link that is in a channel. */
export interface Crossing {
  readonly link: Link;
  readonly xs: TrackXs;
  /** Its sender is above the channel. */
  readonly entersAtTop: boolean;
  /** For a U, the x of a crack that its message may be lost in. */
  readonly crackX: number | undefined;
}

export interface WrappedLabel extends Pill {
  /** Its left edge. */
  readonly x: number;
  /** It lies over the line of another link. */
  readonly isCrowded: boolean;
  /** How hard it is to read, in lines of text. It is Infinity if the label does not fit. */
  readonly cost: number;
}

export interface LabelledCrossing extends Crossing {
  readonly label: WrappedLabel;
}

/** What one label must fit into. */
interface Surroundings {
  readonly crossing: Crossing;
  /** The x on the link's own line at which the label should be. */
  readonly x: number;
  /** The x of the other lines, which it should not cover. */
  readonly obstacles: readonly number[];
  /** The width of the picture. */
  readonly room: number;
  readonly sizes: Sizes;
}

/** Between a label and a line that it keeps clear of. */
const clearance = 5;
const besideGap = 2;
const narrowestWrap = 50;
/** A label that must cover other lines is tried at growing widths, until it has few lines for its width. */
const covering = { firstWidth: 90, widthStep: 40, mostLines: 3, widthPerLine: 25 };
/** A label stands at the right of its line, unless the left has this much more room. */
const rightBias = 30;
/** A label that is wider than this on its line may take one more line of text to stand beside it. */
const wideLabel = 110;
const mostLinesBeside = 6;

export const isU = ({ xs }: Crossing): boolean => xs.length > 1;

/** The distance between the legs of a U. A straight line counts as wider than any U. */
export const spanOf = ({ xs: [left, right] }: Crossing): number =>
  right === undefined ? Number.MAX_VALUE : right - left;

function isObstacle(other: Crossing, own: Crossing): boolean {
  if (other.link.track === own.link.track || !areTogether(own.link, other.link)) return false;

  // A narrower U turns nearer to the cards, so its legs end before they reach the label of a wider one.
  const endsBeforeLabel = isU(own) && spanOf(other) < spanOf(own);
  return !endsBeforeLabel;
}

/** The middle of the longest stretch between two x that no obstacle crosses. */
function middleOfWidestGap(from: number, to: number, obstacles: readonly number[]): number {
  const inside = obstacles.filter((x) => from < x && x < to).sort((a, b) => a - b);
  let best = { start: from, width: -Infinity };
  let start = from;
  for (const end of [...inside, to]) {
    if (end - start > best.width) best = { start, width: end - start };
    start = end;
  }
  return best.start + best.width / 2;
}

function surroundingsOf(crossing: Crossing, all: readonly Crossing[], room: number, sizes: Sizes): Surroundings {
  const obstacles = all.filter((other) => isObstacle(other, crossing)).flatMap(({ xs }) => xs);
  const [left, right = left] = crossing.xs;
  return { crossing, x: middleOfWidestGap(left, right, obstacles), obstacles, room, sizes };
}

/** Infinity if that side has no obstacle. One that coincides with the link's own line does not count. */
const distanceToObstacle = ({ x, obstacles }: Surroundings, side: Side): number =>
  Math.min(...obstacles.map((obstacle) => side * (obstacle - x)).filter((distance) => distance > 1));

const distanceToEdge = ({ x, room }: Surroundings, side: Side): number => room / 2 - side * x;

/** How far a label can extend to one side if it leaves half of the gap for the label of the next line. */
const halfGap = (around: Surroundings, side: Side): number =>
  Math.min(distanceToEdge(around, side), distanceToObstacle(around, side) / 2 - 1);

/** How far it can extend if it takes the whole gap. */
const wholeGap = (around: Surroundings, side: Side): number =>
  Math.min(distanceToEdge(around, side), distanceToObstacle(around, side) - clearance);

/** Wraps the label to fit between two x, and centres it on its line as far as they allow. */
function wrapBetween({ crossing, x, obstacles, sizes }: Surroundings, left: number, right: number): WrappedLabel {
  const pill = labelOf(crossing.link, Math.max(narrowestWrap, right - left), sizes);
  const start = clamp(x - pill.width / 2, left, right - pill.width);
  const isCrowded = obstacles.some((obstacle) => start < obstacle && obstacle < start + pill.width);

  const fits = pill.width <= right - left && !pill.text.isBroken;
  // A word that is split at its punctuation counts as one more line.
  const lines = pill.text.lines.length + (pill.text.isSplit ? 1 : 0);
  return { ...pill, x: start, isCrowded, cost: fits ? lines : Infinity };
}

/** A message that is lost in a crack has no line beyond it, so its label belongs on the sender's side. */
function labelBeforeCrack(around: Surroundings, crackX: number): WrappedLabel {
  const { crossing, room } = around;
  const isSenderLeft = crossing.link.from < crossing.link.to;
  if (isSenderLeft) return wrapBetween(around, -room / 2, crackX - crackWidth / 2);
  return wrapBetween(around, crackX + crackWidth / 2, room / 2);
}

/** Takes the whole gap to the next lines. If the label is still too tall for its width, it grows over them. */
function wideLabelOnLine(around: Surroundings): WrappedLabel {
  const { x, room } = around;
  const { firstWidth, widthStep, mostLines, widthPerLine } = covering;
  const isTooTall = ({ cost, width }: WrappedLabel): boolean => cost > Math.max(mostLines, width / widthPerLine);

  let label = wrapBetween(around, x - wholeGap(around, -1), x + wholeGap(around, 1));
  for (let width = firstWidth; isTooTall(label) && width < room + widthStep; width += widthStep) {
    const left = clamp(x - width / 2, -room / 2, room / 2 - width);
    label = wrapBetween(around, left, left + Math.min(width, room));
  }
  return label;
}

function labelOnLine(around: Surroundings): WrappedLabel {
  const { crossing, x } = around;
  if (crossing.crackX !== undefined) {
    const beforeCrack = labelBeforeCrack(around, crossing.crackX);
    if (beforeCrack.cost < Infinity) return beforeCrack;
  }

  // The best label leaves room for its neighbours, keeps the corners of its U in view, and has one or two lines.
  const toCorner = spanOf(crossing) / 2 - clearance;
  const extentTo = (side: Side): number => Math.min(toCorner, halfGap(around, side));
  const narrow = wrapBetween(around, x - extentTo(-1), x + extentTo(1));
  return narrow.cost <= 2 ? narrow : wideLabelOnLine(around);
}

/** Undefined for a U, for a cut, and for a label that would read much worse than it does on its line. */
function labelBesideLine(around: Surroundings, onLine: WrappedLabel): WrappedLabel | undefined {
  const { crossing, x } = around;
  if (isU(crossing) || !crossing.link.message) return undefined;

  const roomAtLeft = halfGap(around, -1);
  const roomAtRight = halfGap(around, 1);
  const label =
    roomAtRight >= roomAtLeft - rightBias
      ? wrapBetween(around, x + clearance + besideGap, x + roomAtRight)
      : wrapBetween(around, x - roomAtLeft, x - clearance - besideGap);

  const acceptableCost = Math.min(onLine.cost + (onLine.width > wideLabel ? 1 : 0), mostLinesBeside);
  return label.cost <= acceptableCost ? label : undefined;
}

/**
 * Labels stand beside their lines only if all of them can, so that none seems to belong to a neighbour's line.
 *
 * @param passing - The links that pass through the channel, but have their labels in another.
 */
export function wrapLabels(
  crossings: readonly Crossing[],
  passing: readonly Crossing[],
  room: number,
  sizes: Sizes,
): { readonly labelled: LabelledCrossing[]; readonly areBeside: boolean } {
  const all = [...crossings, ...passing];
  const onLines: LabelledCrossing[] = [];
  const besideLines: LabelledCrossing[] = [];
  for (const crossing of crossings) {
    const around = surroundingsOf(crossing, all, room, sizes);
    const onLine = labelOnLine(around);
    const beside = labelBesideLine(around, onLine);
    onLines.push({ ...crossing, label: onLine });
    if (beside) besideLines.push({ ...crossing, label: beside });
  }

  const areBeside = besideLines.length === crossings.length;
  return { labelled: areBeside ? besideLines : onLines, areBeside };
}
