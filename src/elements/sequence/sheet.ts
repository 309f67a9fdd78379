/** One laid-out window of a sequence diagram. Only the playhead is redrawn as time passes. */
import { clamp } from '../../scene/clamp.ts';
import { gapTo } from '../../scene/layout/nearness.ts';
import { fitted } from '../../scene/layout/widths.ts';
import { futureOpacity } from '../../story/plot/axis.ts';
import { group, label, shape } from '../../story/plot/shapes.ts';
import type { Drawing, Shape } from '../../story/plot/shapes.ts';
import type { Translate } from '../../story/text/strings.ts';
import { annotationsOf } from './annotations.ts';
import type { HandlerMark } from './annotations.ts';
import { Axis } from './axis.ts';
import { excerptOf } from './excerpt.ts';
import type { Excerpt, ExcerptOptions } from './excerpt.ts';
import { capacityOf, Frame, phoneWidth } from './frame.ts';
import type { Box, Room } from './frame.ts';
import { edgesOf, strokeOf } from './label-rule.ts';
import {
  crossesOf,
  drawArrow,
  drawBreaks,
  drawCrosses,
  drawHairlines,
  drawHandler,
  drawInFlight,
  drawLifelines,
  drawOldFuture,
  drawOutages,
  stroke,
} from './marks.ts';
import type { OldFuture } from './counterfactual.ts';
import { drawOverview } from './overview.ts';
import type { Overview } from './overview.ts';
import { labelSizeIn, placeLabels } from './place-labels.ts';
import type { PlacedLabel } from './place-labels.ts';
import { contains } from './recording.ts';
import type { RecordedMessage } from './recording.ts';
import { dotBoxes, drawBars, drawDot, drawDots, drawLinesAcross, drawPhases } from './remarks.ts';
import type { Replay } from './replay.ts';
import { foldMargins } from './story-window.ts';
import { Words } from './words.ts';

export interface SheetOptions extends ExcerptOptions {
  readonly room: Room;
  readonly endUs: number;
  readonly text: Translate;
  readonly oldFuture?: OldFuture;
  /** Nothing beyond the playhead is drawn. */
  readonly hidesFuture?: boolean;
  /** Without a legend below it, the drawing itself notes what was omitted. */
  readonly hasKey: boolean;
}

/** A dot or a cross at either end of the axis is drawn whole. */
const overhang = 5;

const outline = ({ x, y, width, height }: Box): string =>
  `M${x.toFixed(1)},${y.toFixed(1)}h${width.toFixed(1)}v${height.toFixed(1)}h${(-width).toFixed(1)}z`;

/** A clip path for the first box, with a hole for each further one. */
const clipPath = (name: string, ...boxes: readonly Box[]): Shape =>
  shape('clipPath', { id: `sequence-${name}` }, [
    shape('path', { d: boxes.map(outline).join(''), 'clip-rule': 'evenodd' }),
  ]);

const clipped = (name: string, content: readonly Shape[], opacity?: number): Shape =>
  group(content, { 'clip-path': `url(#sequence-${name})`, opacity });

/** A label such as “3 votes” is true once the last of its messages has been sent. */
const lastTimeOf = ({ timeUs, messages = [] }: PlacedLabel): number =>
  Math.max(timeUs, ...messages.map(({ fromUs }) => fromUs));

function finish<Result>(work: Generator<undefined, Result>): Result {
  for (let step = work.next(); ; step = work.next()) if (step.done) return step.value;
}

export class Sheet {
  readonly replay: Replay;
  readonly options: SheetOptions;
  readonly excerpt: Excerpt;
  readonly frame: Frame;
  readonly words: Words;
  /** Absent if the window is the whole run, or a figure's story. */
  readonly overview: Overview | undefined;
  readonly #axis: Axis;
  readonly #handler: HandlerMark | undefined;
  #labels: readonly PlacedLabel[] | undefined;
  #fixed: readonly Shape[] | undefined;
  #labelShapes: readonly Shape[] | undefined;

  /** A strip folds its silences only as far as that makes room for more labels. Yields after each short piece of work. */
  static *choosing(replay: Replay, options: SheetOptions): Generator<undefined, Sheet> {
    if (!options.figure || options.room.vertical) return new Sheet(replay, options);
    const unfolded = new Sheet(replay, { ...options, foldMargin: Infinity });
    let best = { sheet: unfolded, cost: Infinity };
    for (const foldMargin of [Infinity, ...(unfolded.frame.isStrip ? foldMargins : [undefined])]) {
      if (best.cost <= 1) break;
      const sheet = foldMargin === Infinity ? unfolded : new Sheet(replay, { ...options, foldMargin });
      const axisCost = sheet.frame.folds.length + (sheet.#axis.hasScale ? 0 : 20);
      yield;
      // Placing the labels takes most of the time, so it is skipped for a sheet that cannot win.
      if (axisCost >= best.cost || (sheet !== unfolded && sheet.excerpt.time.folds.length === 0)) continue;
      const { labels, loss } = yield* sheet.#placing();
      sheet.#labels = labels;
      if (axisCost + loss < best.cost) best = { sheet, cost: axisCost + loss };
    }
    // The first drawing makes the shapes that all later ones reuse.
    best.sheet.draw(options.nowUs);
    yield;
    return best.sheet;
  }

  static of(replay: Replay, options: SheetOptions): Sheet {
    return finish(Sheet.choosing(replay, options));
  }

  constructor(replay: Replay, options: SheetOptions) {
    const { room, endUs, text, handler, nowUs } = options;
    const length = (room.vertical ? room.height : room.width) - 32;
    const excerpt = excerptOf(replay, options, length, capacityOf(room, !!options.figure));
    const words = new Words(text, replay.names, excerpt);
    const note = options.hasKey ? '' : words.omissions(excerpt, 'short');
    const hasOverview = !excerpt.isInFigure && (note !== '' || excerpt.fromUs > 0 || excerpt.untilUs < endUs);
    const names = excerpt.lifelines.map(({ id }) => words.name(id));
    const frame = new Frame(excerpt, room, names, hasOverview);
    this.replay = replay;
    this.options = options;
    this.excerpt = excerpt;
    this.words = words;
    this.frame = frame;
    this.overview = hasOverview ? drawOverview(frame, replay.recording, endUs, words, note) : undefined;
    this.#axis = new Axis(frame, words);

    const lane = handler && replay.notation.lanes(handler.state, nowUs).find(({ id }) => id === handler.node);
    this.#handler = lane && frame.lanes.has(lane.id) && contains(excerpt, nowUs) ? { lane, timeUs: nowUs } : undefined;
  }

  get labels(): readonly PlacedLabel[] {
    return (this.#labels ??= finish(this.#placing()).labels);
  }

  #placing(): ReturnType<typeof placeLabels> {
    const { frame, words, replay } = this;
    const { room, excerpt } = frame;
    const obstacles = [
      ...crossesOf(frame).map(([along, across]) => frame.box([along - 6, across - 5], [along + 6, across + 5])),
      ...this.#axis.foldLabels.map(({ box }) => box),
      ...dotBoxes(frame),
    ];
    const usual = excerpt.isInFigure ? 14 : room.width < phoneWidth && !room.vertical ? 4 : 7;
    const annotations = annotationsOf(frame, words, this.#handler);
    return placeLabels(frame, annotations, obstacles, replay.notation.maxLabels ?? usual);
  }

  #drawMarks(): Shape[] {
    const { frame, excerpt, options } = this;
    const arrows = [...excerpt.arrows].flatMap((message) => drawArrow(frame, message));
    const faint = options.oldFuture && !excerpt.isInFigure ? drawOldFuture(frame, options.oldFuture) : [];
    return [
      ...drawOutages(frame),
      ...drawPhases(frame),
      clipped('labels', [
        clipped('folds', [...drawHairlines(frame), ...faint, ...drawLifelines(frame), ...drawBars(frame)]),
        clipped('folds', arrows),
        ...(frame.isStrip ? drawBreaks(frame, [...frame.lanes.values()], 4) : []),
        ...drawLinesAcross(frame),
      ]),
      ...this.labels.flatMap(({ isMoment, anchors, token }) => (isMoment ? drawDot(frame, anchors[0]!, token) : [])),
      ...drawDots(frame),
      ...drawCrosses(frame, crossesOf(frame)),
    ];
  }

  /** In a figure: what is left out, and the symbols that no label names. */
  #drawKey(): Shape {
    const { frame, words, labels } = this;
    const note = this.options.hasKey ? '' : words.omissions(this.excerpt, 'short');
    const lost = words.term({ label: 'lost' });
    const cross = crossesOf(frame).length > 0 && labels.every(({ text }) => text !== lost) && `× ${lost}`;
    const key = [note, cross, frame.folds.length > 0 && words.term({ label: 'short-folds' })].filter(Boolean);
    return label(0, frame.room.height - 3, fitted(key.join(' · '), 12, 400, frame.room.width));
  }

  /** Lines are clipped around labels instead of being painted over, because the page's background colour is unknown. */
  #compose(marks: readonly Shape[]): Shape {
    const { frame, labels } = this;
    const folds = frame.folds.map((fold) => this.#slice(...frame.range(fold)));
    const everything = { x: 0, y: 0, width: frame.room.width, height: frame.room.height };
    return group([
      clipPath('labels', everything, ...[...labels, ...this.#axis.foldLabels].map(({ box }) => box)),
      clipPath('folds', this.#slice(frame.start, frame.end), ...folds),
      clipped('past', [group(marks, { id: 'sequence-marks' })]),
      ...(this.options.hidesFuture
        ? []
        : [clipped('future', [shape('use', { href: '#sequence-marks' })], futureOpacity)]),
    ]);
  }

  #slice(from: number, to: number): Box {
    return this.frame.box([from, this.frame.near], [to, this.frame.far]);
  }

  draw(nowUs: number, highlighted?: RecordedMessage): Drawing {
    const { frame } = this;
    const { width, height, vertical } = frame.room;
    const now = clamp(frame.along(nowUs), frame.start, frame.end);
    const { isInFigure, untilUs } = this.excerpt;
    // A figure names each event when it happens, as its captions do.
    const horizonUs = this.options.hidesFuture || isInFigure ? nowUs : Infinity;
    const { handler } = this.options;
    const bold = highlighted ?? this.excerpt.messages.find(({ id }) => id === handler?.arrived);
    // At a figure's ending, it would look like one more event.
    const opacity = isInFigure && nowUs === untilUs ? 0 : undefined;
    const playhead = stroke(frame.path([now, vertical ? width : 16], [now, frame.axis]), 'text', 1.3, { opacity });
    this.#fixed ??= [this.#compose(this.#drawMarks()), ...(isInFigure ? [this.#drawKey()] : [])];
    const size = labelSizeIn(frame);
    this.#labelShapes ??= this.labels.map(({ box, text, token }) => {
      const weight = token === 'text' ? 600 : token === 'muted' ? 400 : 500;
      return label(box.x + box.width / 2, box.y + 12, text, { size, weight, anchor: 'middle', token });
    });
    const shapes = [
      clipPath('past', this.#slice(frame.start - overhang, now < frame.end ? now : now + overhang)),
      clipPath('future', this.#slice(now, frame.end)),
      ...this.#fixed,
      group(this.#labelShapes.filter((_, at) => lastTimeOf(this.labels[at]!) <= horizonUs)),
      ...(this.overview ? [this.overview.draw(horizonUs)] : []),
      clipped('folds', bold ? [clipped('labels', drawArrow(frame, bold, 'text', 2.6))] : []),
      clipped('labels', contains(this.excerpt, nowUs) ? [playhead, ...drawInFlight(frame, nowUs, handler?.state)] : []),
      ...(this.#handler ? [drawHandler(frame, this.#handler.lane, nowUs)] : []),
      this.#axis.draw(nowUs),
    ];
    return { width, height, shapes };
  }

  /**
   * The message nearest to a point, within touch distance. An arrow wins over a hairline that is only slightly nearer.
   */
  messageAt(x: number, y: number): RecordedMessage | undefined {
    const point = edgesOf({ x, y, width: 0, height: 0 });
    let nearest: { message?: RecordedMessage; distance: number } = { distance: 14 };
    for (const message of this.excerpt.messages) {
      const line = strokeOf(this.frame, this.frame.route(message));
      const distance = gapTo(point, line) + (this.excerpt.arrows.has(message) ? 0 : 3);
      if (distance < nearest.distance) nearest = { message, distance };
    }
    return nearest.message;
  }
}
