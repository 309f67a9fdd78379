/** Puts each label in free space near what it describes. A label that has no such place is left out. */
import { clamp } from '../../scene/clamp.ts';
import { crosses, gapTo } from '../../scene/layout/nearness.ts';
import type { Box as Edges, Stroke } from '../../scene/layout/nearness.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import type { Annotation } from './annotations.ts';
import type { Box, Frame, Spot } from './frame.ts';
import { clearanceFor, doubtFor, edgesOf, reach, strokeOf, subjectsOf } from './label-rule.ts';

export interface PlacedLabel extends Annotation {
  readonly box: Box;
  readonly isInside?: boolean;
}

export const labelSizeIn = ({ excerpt }: Frame): number => (excerpt.isInFigure ? 12 : 13);
const lineHeight = 15;
/** Maximum distance from a label to its anchor, in px. */
const maxDistance = 30;

export const intersects = (a: Box, b: Box, padding = 0): boolean =>
  a.x < b.x + b.width + padding && b.x < a.x + a.width + padding && a.y < b.y + b.height && b.y < a.y + a.height;

interface Place {
  readonly box: Box;
  readonly cost: number;
}

/** Boxes for a label around an anchor, with a cost that grows with the distance. */
function candidates(frame: Frame, anchor: Spot, width: number, only?: number): Place[] {
  const places: Place[] = [];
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
    const count = Math.floor((length / 2 + maxDistance) / 5);
    for (let step = -count; step <= count; step += 1) {
      const along = clamp(anchor[0] + 5 * step, frame.start + length / 2, frame.end - length / 2);
      const offset = Math.abs(along - anchor[0]);
      const distance = Math.hypot(gapAcross, Math.max(0, offset - length / 2));
      if (distance > maxDistance) continue;
      const box = frame.box([along - length / 2, across - breadth / 2], [along + length / 2, across + breadth / 2]);
      // Prefer a label that is centred above its anchor.
      places.push({ box, cost: distance + offset / 20 + (across > anchor[1] ? 4 : 0) });
    }
  }
  return places;
}

/** The widest common fallback font, DejaVu Sans, exceeds the estimate. */
const widthOf = (frame: Frame, { text, token }: Pick<Annotation, 'text' | 'token'>): number =>
  (token === 'text' ? 1.16 : 1.06) * textWidth(text, labelSizeIn(frame));

const steps = (from: number, to: number, step: number): number[] =>
  Array.from({ length: (to - from) / step + 1 }, (_, at) => from + at * step);

const boxAt = (x: number, y: number, width: number): Box => ({ x, y: y - lineHeight / 2, width, height: lineHeight });

/** Where a label in this row may begin: on either side of an arrow's shaft, or on it. */
function byShaft({ from, to }: Stroke, y: number, width: number): number[] {
  const xAt = (by: number): number => from.x + (to.x - from.x) * clamp((y + by - from.y) / (to.y - from.y || 1), 0, 1);
  const xs = [xAt(-lineHeight / 2), xAt(lineHeight / 2)];
  const beside = [4, 11].flatMap((gap) => [Math.min(...xs) - width - gap, Math.max(...xs) + gap]);
  return [...beside, ...[-8, -4, 0, 4, 8].map((by) => xAt(0) - width / 2 + by)];
}

/** A strip has little room, so it tries more rows. A message's label stays on the side of its sender. */
function* placesInStrip(frame: Frame, annotation: Annotation, width: number): Generator<Place> {
  const { anchors, lane, messages } = annotation;
  const lanes = [...frame.lanes.values()];
  const rows = lane === undefined ? steps(8, frame.axis - 19, 2) : [-16, -13, 0, 13, 16].map((by) => lane + by);
  const isByShaft = messages !== undefined && lane === undefined;
  for (const subject of subjectsOf(frame, annotation).slice(0, 4))
    for (const y of rows.filter((row) => Math.abs(row - subject.from.y) < Math.min(frame.gap, isByShaft ? 40 : 20))) {
      if (lanes.some((each) => each !== lane && Math.abs(each - y) < 10)) continue;
      const isClearOfNames = lanes.every((each, at) => Math.abs(each - y) >= 8 + 8 * frame.names[at]!.length);
      const left = Math.max(0, frame.start - (isClearOfNames ? (messages ? 60 : 36) : 0));
      // Messages need the room between the lifelines.
      const extra = (y < lanes[0]! || y > lanes.at(-1)!) === isByShaft && frame.excerpt.arrows.size > 0 ? 8 : 0;
      const xs = isByShaft
        ? byShaft(subject, y, width)
        : steps(subject.from.x - width - reach, subject.to.x + reach, 3);
      for (const x of new Set(xs.map((each) => clamp(each, left, frame.room.width - width)))) {
        const offset = Math.min(...anchors.map(([along, across]) => Math.hypot(x + width / 2 - along, y - across)));
        yield { box: boxAt(x, y, width), cost: extra + (offset + (messages ? Math.max(0, frame.start - x) : 0)) / 8 };
      }
    }
}

function cheapest(places: Place[], penaltyOf: (box: Box) => number): Box | undefined {
  let best: { box?: Box; cost: number } = { cost: Infinity };
  for (const { box, cost } of places.sort((a, b) => a.cost - b.cost)) {
    if (cost >= best.cost) break;
    const total = cost + penaltyOf(box);
    if (total < best.cost) best = { box, cost: total };
  }
  return best.box;
}

/** Yields after each label. `loss` weighs the labels that are left out, or are not in their best kind of place. */
export function* placeLabels(frame: Frame, all: readonly Annotation[], obstacles: readonly Box[], max: number) {
  const annotations = all.slice(0, 8 * max);
  const arrows = [...frame.excerpt.arrows].map((message) => ({ message, ...strokeOf(frame, frame.route(message)) }));
  const lifelines = [...frame.lanes.values()].map((across) =>
    frame.box([frame.start, across - 1], [frame.end, across + 1]),
  );
  const placed: PlacedLabel[] = [];
  const isCrossed = (edges: Edges): boolean => arrows.some((arrow) => crosses(arrow, edges));
  /** The edge of a bar already separates the label inside it from one beside it. */
  const isFree = (box: Box, isTight = false): boolean =>
    placed.every((label) =>
      isTight || label.isInside
        ? !intersects(box, label.box, frame.isStrip && box.y === label.box.y ? 24 : 2)
        : Math.abs(box.y - label.box.y) > 2 * lineHeight ||
          gapTo(edgesOf(box, frame.isStrip ? 8 : 4), edgesOf(label.box)) >= 4,
    ) && !obstacles.some((obstacle) => intersects(box, obstacle, isTight ? 0 : 3));

  function insideBar(own: Annotation, width: number): Box | undefined {
    const { mayBeInside, extent, lane, namesStart } = own;
    if (!mayBeInside || !extent) return undefined;
    const onLane = annotations.filter((other) => other.lane === lane);
    const stops = [
      ...frame.folds.flatMap((fold) => frame.range(fold).map((at, side) => at + (side ? 4 : -4))),
      ...onLane.flatMap((other) =>
        other.isMoment ? [-5, 5].map((by) => other.anchors[0]![0] + by) : (other.extent ?? []),
      ),
    ];
    const xs = steps(extent[0] + 4, Math.min(extent[1] - width, namesStart ? extent[0] + 16 : Infinity), 1);
    // The start of a wall is left for the name of its first cross.
    return ([...frame.lanes.values()].includes(lane!) ? xs : xs.reverse())
      .filter((x) => stops.every((at) => at <= x - 3 || at >= x + width))
      .map((x) => boxAt(x, lane!, width))
      .find((box) => isFree(box, true) && !isCrossed(edgesOf(box, 3)));
  }

  function inStrip(annotation: Annotation, width: number): Box | undefined {
    const doubtOf = doubtFor(frame, annotation, annotations);
    const isClear = clearanceFor(frame, annotation, annotations);
    return cheapest([...placesInStrip(frame, annotation, width)], (box) => {
      const edges = edgesOf(box, 3);
      const y = box.y + lineHeight / 2;
      // As a last resort, a label interrupts the shaft of its own arrow, if both ends stay visible.
      const hidden = arrows.filter((arrow) => crosses(arrow, edges));
      const mayHide = hidden.every(
        ({ message, from, to }) =>
          annotation.messages?.includes(message) && Math.abs(y - from.y) > 13 && Math.abs(y - to.y) > 16,
      );
      return mayHide && isFree(box) && isClear(box) ? (hidden.length > 0 ? 18 : 0) + doubtOf(box) : Infinity;
    });
  }

  function nearAnchor(annotation: Annotation, width: number): Box | undefined {
    const { anchors, fallbacks = [], lane, messages, isEssential } = annotation;
    const doubtOf = messages && doubtFor(frame, annotation, annotations);
    const near = (spots: readonly Spot[], isTight = false): Box | undefined => {
      const places = spots
        .filter(([along]) => along >= frame.start && along <= frame.end)
        .flatMap((spot) => candidates(frame, spot, width, lane))
        // Far from its dot, a label could be taken for that of the next one.
        .filter(({ cost }) => lane === undefined || isTight || cost <= 16);
      return cheapest(places, (box) => {
        if ((!isTight && isCrossed(edgesOf(box, 3))) || !isFree(box, isTight)) return Infinity;
        // A vertical drawing may need a label across a lifeline.
        return Math.min(30, doubtOf?.(box) ?? 0) + (lifelines.some((line) => intersects(box, line)) ? 60 : 0);
      });
    };
    const box = near(anchors) ?? near(fallbacks.slice(0, 1)) ?? near(fallbacks.slice(1));
    return box ?? (isEssential ? near(anchors, true) : undefined);
  }

  const outside = annotations.filter((annotation) => {
    const box = insideBar(annotation, widthOf(frame, annotation));
    if (box) placed.push({ ...annotation, box, isInside: true });
    return !box;
  });
  // In a strip, the same message with another outcome is a new step of the story.
  const nameOf = ({ text, messages }: Annotation): string =>
    frame.isStrip && messages?.[0]!.style.weight === 'story' ? `${text} ${messages[0]!.loss}` : text;
  const isNamed = (own: Annotation) =>
    (own.messages || own.isKey) && placed.some((label) => nameOf(label) === nameOf(own));
  for (const annotation of outside) {
    const width = widthOf(frame, annotation);
    const isFull = placed.filter(({ isInside }) => !isInside).length >= max;
    if (isFull || isNamed(annotation) || width > frame.room.width - frame.start) continue;
    const box = (frame.isStrip ? inStrip : nearAnchor)(annotation, width);
    if (box) placed.push({ ...annotation, box });
    yield;
  }
  const isMissing = (own: Annotation): boolean =>
    !placed.some((label) => (own.messages || own.isKey ? label.text === own.text : label.anchors === own.anchors));
  // A message without room along its arrow is named at a dot where it is sent.
  for (const own of frame.isStrip ? outside : []) {
    if (!own.messages || !isMissing(own) || placed.length >= max || own.timeUs < frame.excerpt.fromUs) continue;
    const along = frame.along(own.timeUs);
    const lane = frame.lanes.get(own.messages[0]!.from)!;
    const atSender: Annotation = { ...own, lane, anchors: [[along, lane]], isMoment: true };
    const box = isFree(boxAt(along, lane + 1, 0), true) && inStrip(atSender, widthOf(frame, own));
    if (box) placed.push({ ...atSender, box });
    yield;
  }
  const missing = outside.filter((own) => !own.isMinor && isMissing(own));
  const weights = new Map(missing.map(({ text, isEssential, isKey }) => [text, isEssential ? 6 : isKey ? 3 : 5]));
  const displaced = placed.filter((each) => (each.messages ? each.isMoment : each.mayBeInside && !each.isInside));
  return { labels: placed, loss: [...weights.values()].reduce((sum, weight) => sum + weight, 2 * displaced.length) };
}
