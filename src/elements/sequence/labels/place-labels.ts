/** Turns annotations into labels, each in free space near what it describes. One that has no such place is left out. */
import type { Box } from '../../../scene/layout/nearness.ts';
import { textWidth } from '../../../scene/layout/widths.ts';
import type { Frame } from '../frame.ts';
import type { Annotation, PlacedLabel } from './annotation.ts';
import { boxInRow, placeInsideBar, placeInStrip } from './in-strip.ts';
import { LabelSpace } from './label-space.ts';
import { placeNearAnchor } from './near-anchor.ts';

export interface Placement {
  readonly labels: readonly PlacedLabel[];
  /** How much the reader misses, through labels that are left out or are not in their best kind of place. */
  readonly loss: number;
}

/** How many annotations are tried for each label that may be placed, which bounds the work. */
const triesPerLabel = 8;
/** What each kind of shortcoming adds to the loss. */
const losses = { missingEssential: 6, missing: 5, missingKey: 3, displaced: 2 };

export const labelSizeIn = ({ excerpt }: Frame): number => (excerpt.isInFigure ? 12 : 13);

/** The widest common fallback font, DejaVu Sans, exceeds the estimate, most of all in the bold of the token `text`. */
const widthOf = (frame: Frame, { text, token }: Annotation): number =>
  (token === 'text' ? 1.16 : 1.06) * textWidth(text, labelSizeIn(frame));

/** Whether it names a kind of message or symbol, for which one label is enough. */
const namesKind = ({ messages, isKey }: Annotation): boolean => messages !== undefined || isKey === true;

/** In a strip, the same message with another outcome is a new step of the story, and so another kind. */
function kindOf({ isStrip }: Frame, { text, messages }: Annotation): string {
  const message = messages?.[0];
  return isStrip && message?.style.weight === 'story' ? `${text} ${message.loss}` : text;
}

/** Whether its kind has a label already, so that no place is sought for it. */
const isRedundant = ({ frame, placed }: LabelSpace, annotation: Annotation): boolean =>
  namesKind(annotation) && placed.some((label) => kindOf(frame, label) === kindOf(frame, annotation));

/** Whether the reader misses it. This is more lenient than `isRedundant`: any label with the text of a kind will do. */
function isMissing({ placed }: LabelSpace, annotation: Annotation): boolean {
  if (namesKind(annotation)) return placed.every(({ text }) => text !== annotation.text);

  // Any other annotation needs its own label, which is a copy of it and so has the very same list of anchors.
  return placed.every(({ anchors }) => anchors !== annotation.anchors);
}

/** Places the labels that fit inside their bars, and returns the other annotations. */
function placeInsideBars(space: LabelSpace): Annotation[] {
  const others: Annotation[] = [];
  for (const annotation of space.annotations) {
    const box = placeInsideBar(space, annotation, widthOf(space.frame, annotation));
    if (box) space.placed.push({ ...annotation, box, isInside: true });
    else others.push(annotation);
  }
  return others;
}

/** Places labels beside their subjects. Those inside bars take no free space, so they do not count towards `max`. */
function* placeBesideSubjects(space: LabelSpace, annotations: readonly Annotation[], max: number) {
  const { frame, placed } = space;
  const place = frame.isStrip ? placeInStrip : placeNearAnchor;
  const limit = placed.length + max;

  for (const annotation of annotations) {
    if (placed.length >= limit) return;

    const width = widthOf(frame, annotation);
    if (isRedundant(space, annotation) || width > frame.room.width - frame.start) continue;

    const box = place(space, annotation, width);
    if (box) placed.push({ ...annotation, box });
    yield;
  }
}

/** Names each message that found no room along its arrow at a dot where it is sent, up to `max` labels of any kind. */
function* placeAtSenders(space: LabelSpace, annotations: readonly Annotation[], max: number) {
  const { frame, placed } = space;

  for (const annotation of annotations) {
    if (placed.length >= max) return;

    const message = annotation.messages?.[0];
    if (!message || !isMissing(space, annotation) || annotation.timeUs < frame.excerpt.fromUs) continue;

    const along = frame.along(annotation.timeUs);
    const lane = frame.laneOf(message.from);
    const atSender: Annotation = { ...annotation, lane, anchors: [{ along, across: lane }], isMoment: true };
    // The dot is tested 1 px off the lane, because a label in the very same row would ask for a wide gap.
    const hasRoomForDot = space.isBarelyFree(boxInRow(along, lane + 1, 0));
    const box = hasRoomForDot && placeInStrip(space, atSender, widthOf(frame, annotation));
    if (box) placed.push({ ...atSender, box });
    yield;
  }
}

function lossIfMissing({ isEssential, isKey }: Annotation): number {
  if (isEssential) return losses.missingEssential;
  return isKey ? losses.missingKey : losses.missing;
}

/** A message that is named at its sender, or a bar whose name stands outside it. */
const isDisplaced = ({ messages, isMoment, mayBeInside, isInside }: PlacedLabel) =>
  messages ? isMoment : mayBeInside && !isInside;

function lossOf(space: LabelSpace): number {
  // Each missing text counts once, however often it is missing.
  const missing = space.annotations.filter((annotation) => !annotation.isMinor && isMissing(space, annotation));
  const lossByText = new Map(missing.map((annotation) => [annotation.text, lossIfMissing(annotation)]));
  const ofMissing = [...lossByText.values()].reduce((sum, loss) => sum + loss, 0);

  return ofMissing + losses.displaced * space.placed.filter(isDisplaced).length;
}

/**
 * Yields after each search for a place, so that the caller can spread the work over several frames.
 *
 * @param annotations - The most important come first.
 * @param obstacles - What labels must not cover.
 * @param max - How many labels may stand outside bars.
 */
export function* placeLabels(
  frame: Frame,
  annotations: readonly Annotation[],
  obstacles: readonly Box[],
  max: number,
): Generator<undefined, Placement> {
  const space = new LabelSpace(frame, annotations.slice(0, triesPerLabel * max), obstacles);

  const others = placeInsideBars(space);
  yield* placeBesideSubjects(space, others, max);
  if (frame.isStrip) yield* placeAtSenders(space, others, max);

  return { labels: space.placed, loss: lossOf(space) };
}
