/** The time axis with its ticks, breaks and thumb, and the names of the lifelines. */
import { clamp } from '../../scene/clamp.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import { multiples, roundStep, thumb } from '../../story/plot/axis.ts';
import { group, label } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import { formatTime } from '../../story/text/format.ts';
import { fitName } from './fit-names.ts';
import type { Box, Frame } from './frame.ts';
import { drawBreaks, stroke } from './marks.ts';
import { intersects } from './place-labels.ts';
import { contains } from './recording.ts';
import type { Words } from './words.ts';

interface AxisLabel {
  readonly box: Box;
  readonly shape: Shape;
}

/** A figure needs the row under its axis for a key, so it has its times on the axis itself. */
const isInline = ({ excerpt, room }: Frame): boolean => excerpt.isInFigure && !room.vertical;

/** Small text centred on a point, but kept inside the drawing. */
function centred({ room }: Frame, x: number, y: number, text: string): AxisLabel {
  const width = textWidth(text, 12);
  const middle = clamp(x, width / 2, room.width - width / 2);
  return {
    box: { x: middle - width / 2, y: y - 7, width, height: 14 },
    shape: label(middle, y + 4, text, { anchor: 'middle' }),
  };
}

function withoutOverlaps(labels: readonly AxisLabel[], padding: number): readonly AxisLabel[] {
  const kept: AxisLabel[] = [];
  for (const each of labels) if (!kept.some(({ box }) => intersects(box, each.box, padding))) kept.push(each);
  return kept;
}

/** Ticks at round times. A segment between folds that is too short for the usual step gets one finer tick. */
function tickTimes(frame: Frame, spacing: number): number[] {
  const { fromUs, untilUs, time } = frame.excerpt;
  const stepUs = roundStep(Math.max(1, (spacing * time.hopUs) / frame.pxPerHop));
  const { folds } = frame;
  return [fromUs, ...folds.map((fold) => fold.untilUs)].flatMap((startUs, index) => {
    const marginUs = ((isInline(frame) ? 18 : 8) * time.hopUs) / frame.pxPerHop;
    const from = startUs + (index > 0 ? marginUs : 0);
    const to = (folds[index]?.fromUs ?? untilUs) - marginUs;
    const ticks = multiples(from, to, stepUs);
    return ticks.length > 0 ? ticks : multiples(from, to, stepUs / 2).slice(0, 1);
  });
}

export class Axis {
  /** The time that each fold skips. These are inside the plot, so other labels must avoid them. */
  readonly foldLabels: readonly AxisLabel[];
  /** Whether two times remain beside the thumb at a strip's ending. */
  readonly hasScale: boolean;
  readonly #frame: Frame;
  readonly #words: Words;
  #ticks: readonly AxisLabel[] = [];
  readonly #fixed: Shape;

  constructor(frame: Frame, words: Words) {
    const { axis, room, folds } = frame;
    const isOnAxis = isInline(frame);
    this.#frame = frame;
    this.#words = words;
    // Where folds are many, longer labels would displace those of the messages.
    const isRoomy = !room.vertical && room.width >= 300 * folds.length;
    const foldLabels = folds.map((fold) => {
      const [along] = frame.range(fold);
      const time = words.duration(fold.untilUs - fold.fromUs);
      const text = isRoomy ? words.term({ label: 'skipped', values: { time } }) : `+${time}`;
      return room.vertical
        ? centred(frame, Math.max(...frame.lanes.values()) - frame.gap / 2, along + 2, text)
        : centred(frame, along + 3, axis - 18, text);
    });
    this.foldLabels = isOnAxis ? [] : withoutOverlaps(foldLabels, 5);
    const tickAt = (timeUs: number, index: number): AxisLabel => {
      const along = frame.along(timeUs);
      const text = words.tick(timeUs, index === 0 && !room.vertical && !isOnAxis);
      const { box, shape } = room.vertical
        ? centred(frame, axis - 9 - textWidth(text, 12) / 2, along, text)
        : centred(frame, along, axis + (isOnAxis ? 0 : 19), text);
      const [from, to] = isOnAxis ? [-7, -11] : [0, room.vertical ? -6 : 6];
      const mark = stroke(frame.path([along, axis + from], [along, axis + to]), 'muted', 1, { opacity: 0.6 });
      return { box, shape: group([mark, shape]) };
    };
    this.hasScale = [isOnAxis ? 44 : 58, 22, 11].some((spacing) => {
      this.#ticks = withoutOverlaps(tickTimes(frame, spacing).map(tickAt), isOnAxis ? 20 : 8);
      return !isOnAxis || (this.#ticks[1]?.box.x ?? Infinity) < frame.end - 95;
    });
    this.#fixed = group([
      ...drawBreaks(frame, [axis], 6),
      ...this.foldLabels.map(({ shape }) => shape),
      ...(room.vertical ? [label(axis - 9, 16, words.unit, { anchor: 'end' })] : []),
      ...this.#names(),
    ]);
  }

  #names(): Shape[] {
    const { lanes, room, start, gap } = this.#frame;
    const style = { size: 13, weight: 600, token: 'text', anchor: room.vertical ? 'middle' : 'end' } as const;
    const names = [...lanes.keys()].map((id) => this.#words.name(id));
    const isCrowded = names.some((name) => textWidth(name, 13, 600) > gap - 8);
    return [...lanes.values()].flatMap((across, index) => {
      if (!room.vertical)
        return this.#frame.names[index]!.map((line, at, { length }) =>
          label(start - 9, across + 11 + 13 * (at - length / 2), fitName(line, names, (start - 9) / 1.1), style),
        );
      // Long names alternate between two rows.
      const y = isCrowded ? 11 + 13 * (index % 2) : 16;
      const width = 2 * Math.min(gap, across - 44, room.width - across);
      return label(across, y, fitName(names[index]!, names, width / 1.1), style);
    });
  }

  /** The axis line up to a position, with a gap at each fold and for each time on it. */
  #track(until: number, ticks: readonly AxisLabel[]): string {
    const frame = this.#frame;
    const times = isInline(frame) ? ticks.map(({ box }) => [box.x - 4, box.x + box.width + 4] as const) : [];
    const gaps = [...frame.folds.map((fold) => frame.range(fold)), ...times].sort(([a], [b]) => a - b);
    return frame.lineWithGaps([frame.start, until], frame.axis, gaps);
  }

  /** A playhead outside the window is clamped to the nearer end, with an arrow pointing towards it. */
  draw(nowUs: number): Shape {
    const frame = this.#frame;
    const { room, excerpt } = frame;
    const along = clamp(frame.along(nowUs), frame.start, frame.end);
    const [earlier, later] = room.vertical ? '↑↓' : '←→';
    const time = contains(excerpt, nowUs) ? this.#words.time(nowUs) : formatTime(nowUs / 1000, this.#words.text.tag);
    const text = nowUs < excerpt.fromUs ? `${earlier} ${time}` : nowUs > excerpt.untilUs ? `${time} ${later}` : time;
    const [x, y] = room.vertical ? [0, along] : [along, frame.axis];
    const covered = { ...centred(frame, x, y, text).box, y: y - 12, height: 26 };
    const ticks = this.#ticks.filter(({ box }) => !intersects(box, covered, isInline(frame) ? 22 : 0));
    return group([
      stroke(this.#track(frame.end, ticks), 'link', 3, { opacity: 0.45 }),
      this.#fixed,
      stroke(this.#track(along, ticks), 'muted', 3),
      ...this.#ticks.map((tick) => group([tick.shape], { visibility: ticks.includes(tick) ? undefined : 'hidden' })),
      thumb(x, y, text, room.width),
    ]);
  }
}
