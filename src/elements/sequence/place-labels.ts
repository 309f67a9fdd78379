/** Puts each label in free space near what it describes. A label that has no such place is left out. */
import { textWidth } from '../../scene/layout/widths.ts';
import type { Annotation } from './annotations.ts';
import { clamp } from './frame.ts';
import type { Box, Frame, Spot } from './frame.ts';
import type { RecordedMessage } from './recording.ts';

export interface PlacedLabel extends Annotation {
  readonly box: Box;
}

type Point = readonly [x: number, y: number];

export const labelSizeIn = ({ excerpt }: Frame): number => (excerpt.isInFigure ? 12 : 13);
const lineHeight = 15;
/** Maximum distance from a label to its anchor, in px. */
const maxDistance = 30;

const grown = ({ x, y, width, height }: Box, dx: number, dy: number): Box => ({
  x: x - dx,
  y: y - dy,
  width: width + 2 * dx,
  height: height + 2 * dy,
});

export const intersects = (a: Box, b: Box, padding = 0): boolean =>
  a.x < b.x + b.width + padding && b.x < a.x + a.width + padding && a.y < b.y + b.height && b.y < a.y + a.height;

/** Whether a line segment passes through a box. */
function crosses({ x, y, width, height }: Box, [x1, y1]: Point, [x2, y2]: Point): boolean {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const offsetX = x + width / 2 - (x1 + x2) / 2;
  const offsetY = y + height / 2 - (y1 + y2) / 2;
  // They are apart if the x axis, the y axis or the segment's normal separates them.
  return (
    2 * Math.abs(offsetX) < width + Math.abs(dx) &&
    2 * Math.abs(offsetY) < height + Math.abs(dy) &&
    2 * Math.abs(dx * offsetY - dy * offsetX) < width * Math.abs(dy) + height * Math.abs(dx)
  );
}

/** Boxes for a label around an anchor, with a cost that grows with the distance. */
function* candidates(frame: Frame, anchor: Spot, width: number, only?: number): Generator<{ box: Box; cost: number }> {
  const [length, breadth] = frame.point([width, lineHeight]);
  const clearance = frame.room.vertical ? breadth / 2 + 7 : Math.min(frame.excerpt.isInFigure ? 12 : 15, frame.gap / 2);
  const lanes = [...frame.lanes.values()];
  // Above the first lifeline there is room to clear a crossbar.
  const before = (lane: number): number =>
    lane === lanes[0] ? Math.max(clearance, frame.excerpt.isInFigure ? 15 : 19) : clearance;
  const rows = (only === undefined ? lanes : [only]).flatMap((lane) => [lane - before(lane), lane + clearance]);
  for (const across of rows) {
    const gapAcross = Math.max(0, Math.abs(across - anchor[1]) - breadth / 2);
    if (gapAcross > maxDistance || across - breadth / 2 < frame.near || across + breadth / 2 > frame.far) continue;
    // A story may open on a message, whose only free place is then above the first name.
    const overhang = frame.excerpt.isInFigure && across < lanes[0]! && frame.names[0]?.length === 1 ? 28 : 0;
    const steps = Math.floor((length / 2 + maxDistance) / 5);
    for (let step = -steps; step <= steps; step += 1) {
      const along = clamp(anchor[0] + 5 * step, frame.start - overhang + length / 2, frame.end - length / 2);
      const offset = Math.abs(along - anchor[0]);
      const distance = Math.hypot(gapAcross, Math.max(0, offset - length / 2));
      if (distance > maxDistance) continue;
      const box = frame.box([along - length / 2, across - breadth / 2], [along + length / 2, across + breadth / 2]);
      // Prefer a label that is centred above its anchor.
      yield { box, cost: distance + offset / 20 + (across > anchor[1] ? 4 : 0) };
    }
  }
}

/** The widest common fallback font, DejaVu Sans, exceeds the estimate. */
const widthOf = (frame: Frame, { text, token }: Pick<Annotation, 'text' | 'token'>): number =>
  (token === 'text' ? 1.16 : 1.06) * textWidth(text, labelSizeIn(frame));

function insideBand(frame: Frame, { band, token }: Annotation): Box[] {
  if (!band || frame.room.vertical) return [];
  const [from, across] = band.from;
  const width = widthOf(frame, { text: band.text, token });
  const length = Math.max(0, Math.floor((band.to - from - width) / 4));
  return Array.from({ length }, (_, at) => ({ x: from + 4 * (at + 1), y: across - 8, width, height: lineHeight }));
}

export function placeLabels(
  frame: Frame,
  annotations: readonly Annotation[],
  obstacles: readonly Box[],
  max: number,
): readonly PlacedLabel[] {
  const lineOf = (message: RecordedMessage): Point[] => frame.route(message).map((spot) => frame.point(spot));
  const arrows = [...frame.excerpt.arrows].map(lineOf);
  const lifelines = [...frame.lanes.values()].map((across) =>
    frame.box([frame.start, across - 1], [frame.end, across + 1]),
  );
  const placed: PlacedLabel[] = [];
  const isFree = (box: Box, isTight: boolean): boolean =>
    !placed.some((label) => intersects(box, isTight ? grown(label.box, 2, 0) : grown(label.box, 8, 4))) &&
    !obstacles.some((obstacle) => intersects(box, obstacle, isTight ? 0 : 3)) &&
    (isTight || !arrows.some(([from, to]) => crosses(grown(box, 3, 0), from!, to!)));

  for (const annotation of annotations.slice(0, 8 * max)) {
    if (placed.length === max) break;
    if (annotation.messages && placed.some(({ text }) => text === annotation.text)) continue;
    const inside = insideBand(frame, annotation).find((box) => isFree(box, false));
    if (inside) {
      placed.push({ ...annotation, text: annotation.band!.text, box: inside });
      continue;
    }
    const width = widthOf(frame, annotation);
    if (width > frame.room.width - frame.start) continue;
    const { messages } = annotation;
    const isCrowded = frame.excerpt.isInFigure && messages !== undefined && !annotation.isEssential;
    const others = messages
      ? [...frame.excerpt.arrows].filter((message) => !messages.includes(message)).map(lineOf)
      : [];
    // A label next to another arrow could be misread. One across a lifeline, as vertical drawings may need, hides part
    // of it.
    const penaltyOf = (box: Box): number =>
      (others.some(([from, to]) => crosses(grown(box, 14, 8), from!, to!)) ? 12 : 0) +
      (lifelines.some((lifeline) => intersects(box, lifeline)) ? 40 : 0);
    // A figure has little room, so a label may interrupt the shaft of its own arrow.
    const hidesTooMuch = (box: Box): boolean =>
      others.some(([from, to]) => crosses(box, from!, to!)) ||
      arrows.flat().some(([x, y]) => intersects(grown(box, 8, 12), { x, y, width: 0, height: 0 }));
    const bestNear = (anchors: readonly Spot[] = [], isTight = false): Box | undefined => {
      let best: { box?: Box; cost: number } = { cost: Infinity };
      for (const anchor of anchors.filter(([along]) => along >= frame.start && along <= frame.end))
        for (const { box, cost } of candidates(frame, anchor, width, annotation.lane)) {
          const total = cost < best.cost ? cost + penaltyOf(box) : cost;
          // Far from its dot, a label could be taken for that of the next one.
          if (annotation.lane !== undefined && !isTight && cost > 16) continue;
          if (isCrowded && (cost > 22 || (isTight && hidesTooMuch(box)))) continue;
          if (total < best.cost && isFree(box, isTight)) best = { box, cost: total };
        }
      return best.box;
    };
    const box =
      bestNear(annotation.anchors) ??
      bestNear(annotation.fallbacks?.slice(0, 1)) ??
      bestNear(annotation.fallbacks) ??
      ((annotation.isEssential || (isCrowded && !annotation.isMinor)) && bestNear(annotation.anchors, true));
    if (box) placed.push({ ...annotation, box });
  }
  return placed;
}
