/** One laid-out window of a sequence diagram. Only the playhead is redrawn as time passes. */
import { futureOpacity } from '../../story/plot/axis.ts';
import { group, label, shape } from '../../story/plot/shapes.ts';
import type { Drawing, Shape } from '../../story/plot/shapes.ts';
import type { Translate } from '../../story/text/strings.ts';
import { annotationsOf } from './annotations.ts';
import type { HandlerMark } from './annotations.ts';
import { Axis } from './axis.ts';
import { excerptOf } from './excerpt.ts';
import type { Excerpt, ExcerptOptions } from './excerpt.ts';
import { capacityOf, clamp, Frame, phoneWidth } from './frame.ts';
import type { Box, Room } from './frame.ts';
import {
  crossesOf,
  drawArrow,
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
import { dotBoxes, drawBars, drawDots, drawLinesAcross } from './remarks.ts';
import type { Replay } from './replay.ts';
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

export class Sheet {
  readonly replay: Replay;
  readonly options: SheetOptions;
  readonly excerpt: Excerpt;
  readonly frame: Frame;
  readonly words: Words;
  readonly labels: readonly PlacedLabel[];
  /** Absent if the window is the whole run, or a figure's story. */
  readonly overview: Overview | undefined;
  readonly #axis: Axis;
  readonly #handler: HandlerMark | undefined;
  readonly #fixed: Shape;
  readonly #labelShapes: readonly Shape[];

  constructor(replay: Replay, options: SheetOptions) {
    const { room, endUs, text, oldFuture } = options;
    const excerpt = excerptOf(
      replay,
      options,
      (room.vertical ? room.height : room.width) - 32,
      capacityOf(room, !!options.figure),
    );
    const { isInFigure } = excerpt;
    const words = new Words(text, replay.names, excerpt);
    const note = options.hasKey ? '' : words.omissions(excerpt, 'short');
    const hasOverview = !isInFigure && (note !== '' || excerpt.fromUs > 0 || excerpt.untilUs < endUs);
    const frame = new Frame(
      excerpt,
      room,
      excerpt.lifelines.map(({ id }) => words.name(id)),
      hasOverview,
    );
    this.replay = replay;
    this.options = options;
    this.excerpt = excerpt;
    this.words = words;
    this.frame = frame;
    this.overview = hasOverview ? drawOverview(frame, replay.recording, endUs, words, note) : undefined;
    this.#axis = new Axis(frame, words, isInFigure ? note : '');

    const { handler, nowUs } = options;
    const lane = handler && replay.notation.lanes(handler.state, nowUs).find(({ id }) => id === handler.node);
    this.#handler = lane && frame.lanes.has(lane.id) && contains(excerpt, nowUs) ? { lane, timeUs: nowUs } : undefined;

    const crosses = crossesOf(frame);
    const obstacles = [
      ...crosses.map(([along, across]) => frame.box([along - 6, across - 5], [along + 6, across + 5])),
      ...this.#axis.foldLabels.map(({ box }) => box),
      ...dotBoxes(frame),
    ];
    this.labels = placeLabels(
      frame,
      annotationsOf(frame, words, this.#handler),
      obstacles,
      replay.notation.maxLabels ?? (isInFigure ? 9 : room.width < phoneWidth && !room.vertical ? 4 : 7),
    );
    this.#labelShapes = this.labels.map(({ box, text: content, token }) =>
      label(box.x + box.width / 2, box.y + 12, content, {
        size: labelSizeIn(frame),
        weight: token === 'text' ? 600 : token === 'muted' ? 400 : 500,
        anchor: 'middle',
        token,
      }),
    );
    const faint = oldFuture && !isInFigure ? drawOldFuture(frame, oldFuture) : [];
    this.#fixed = this.#compose([
      ...drawOutages(frame),
      clipped('labels', [
        clipped('folds', [...drawHairlines(frame), ...faint, ...drawLifelines(frame), ...drawBars(frame)]),
        clipped(
          'folds',
          [...excerpt.arrows].flatMap((message) => drawArrow(frame, message)),
        ),
        ...drawLinesAcross(frame),
      ]),
      ...drawDots(frame),
      ...drawCrosses(frame, crosses),
    ]);
  }

  /** Lines are clipped around labels instead of being painted over, because the page's background colour is unknown. */
  #compose(marks: readonly Shape[]): Shape {
    const { frame, labels } = this;
    const everything = { x: 0, y: 0, width: frame.room.width, height: frame.room.height };
    return group([
      clipPath('labels', everything, ...[...labels, ...this.#axis.foldLabels].map(({ box }) => box)),
      clipPath(
        'folds',
        this.#slice(frame.start, frame.end),
        ...frame.folds.map((fold) => this.#slice(...frame.range(fold))),
      ),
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
    const shapes = [
      clipPath('past', this.#slice(frame.start - overhang, now < frame.end ? now : now + overhang)),
      clipPath('future', this.#slice(now, frame.end)),
      this.#fixed,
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
    const [along, across] = this.frame.point([x, y]);
    let nearest: { message?: RecordedMessage; distance: number } = { distance: 14 };
    for (const message of this.excerpt.messages) {
      const [from, to] = this.frame.route(message);
      const dx = to[0] - from[0];
      const dy = to[1] - from[1];
      const share = clamp(((along - from[0]) * dx + (across - from[1]) * dy) / (dx * dx + dy * dy || 1), 0, 1);
      const distance =
        Math.hypot(from[0] + share * dx - along, from[1] + share * dy - across) +
        (this.excerpt.arrows.has(message) ? 0 : 3);
      if (distance < nearest.distance) nearest = { message, distance };
    }
    return nearest.message;
  }
}
