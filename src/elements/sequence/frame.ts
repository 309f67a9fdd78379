/**
 * Lays out the lifelines and the time axis of an excerpt in a room, and converts times and plot positions to the
 * screen. In px. The position of a lifeline across the plot is called its lane.
 *
 *              start                  end
 *     near       ┊                     ┊
 *     firstLane  A ─────────────────────   ┬
 *                                          │ gap
 *     lastLane   B ─────────────────────   ┴
 *     far
 *     axis       ━━━━━━━━━━━━━━━━━━━━━━━
 *
 * The window is the part of the run that the axis shows, and a fold is a silence in it that is drawn as a short break.
 *
 * A drawing in a figure (`excerpt.isInFigure`) shows the figure's whole story, and has no legend. It is usually a strip
 * (`isStrip`), which names its symbols in place and draws each phase, such as a lease, as a bar with its name inside.
 * If it is vertical or its lifelines are too close for that, it is labelled like a drawing outside a figure.
 */
import { clamp } from '../../scene/clamp.ts';
import type { Box } from '../../scene/layout/nearness.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import type { Spot } from '../../scene/marks/point.ts';
import type { Excerpt } from './excerpt.ts';
import { linesOf } from './fit-names.ts';
import type { PlotPosition, Range } from './geometry.ts';
import type { Interval, Lifeline } from './recording.ts';
import { firstLaneX, marginsOf, overviewHeight } from './room.ts';
import type { Room } from './room.ts';

/** In a vertical drawing, the x of the axis. */
const axisX = 52;
/** The space between the plot and the axis. */
const axisMargin = 6;
/** Lifelines that are closer than this have no room for a label between them. */
const roomyGap = 28;
/** Lifelines that are closer than this have no room for a name on two lines. */
const wrappingGap = 18;
/** A shorter bar cannot hold the name of its phase. */
const namedPhaseLength = 80;

/** The part of the layout that depends on the direction of time. */
interface Bounds extends Pick<Frame, 'end' | 'axis' | 'near' | 'far'> {
  /** The lifelines are centred in this range, at most `maxGap` apart. */
  readonly laneRange: Range;
  readonly maxGap: number;
}

const widest = (names: readonly string[]): number => Math.max(...names.map((name) => textWidth(name, 13, 600)));

const rounded = (value: number): number => Math.round(value * 10) / 10;

function horizontalBounds(width: number, height: number, isInFigure: boolean): Bounds {
  const { above, below, underAxis } = marginsOf(isInFigure);
  const axis = height - underAxis;
  return {
    // A figure's story often ends on a mark, which must not be cut off.
    end: isInFigure ? width - 6 : width,
    axis,
    near: 0,
    far: axis - axisMargin,
    laneRange: [above, axis - below],
    maxGap: isInFigure ? 80 : 64,
  };
}

function verticalBounds(width: number, height: number, names: readonly string[]): Bounds {
  // A name is centred on its lifeline, so half of the last one needs room at the right.
  const rightMargin = clamp(0.56 * widest(names), 14, 36);
  return {
    end: height - 14,
    axis: axisX,
    near: axisX + axisMargin,
    far: width,
    laneRange: [firstLaneX, width - rightMargin],
    maxGap: 160,
  };
}

/** Breaks each long name into two lines, where there is room for that. */
function wrapNames(names: readonly string[], { width, vertical }: Room, gap: number): (readonly string[])[] {
  if (vertical || gap < wrappingGap) return names.map((name) => [name]);
  if (gap >= roomyGap) return names.map((name) => linesOf(name, width / 4));

  // Between close lifelines, two lines only fit if the name before has one.
  const wrapped: (readonly string[])[] = [];
  for (const name of names) wrapped.push(wrapped.at(-1)?.length === 2 ? [name] : linesOf(name, width / 3));
  return wrapped;
}

export class Frame {
  readonly excerpt: Excerpt;
  readonly room: Room;
  /** Whether it is in a figure, is horizontal, and has room for labels between its lifelines. */
  readonly isStrip: boolean;
  /** The ends of the time axis, and its position across the plot. */
  readonly start: number;
  readonly end: number;
  readonly axis: number;
  /** The lane of each lifeline, in the order of the excerpt. */
  readonly lanes: readonly number[];
  readonly firstLane: number;
  readonly lastLane: number;
  /** The distance between neighbouring lanes. */
  readonly gap: number;
  /** The edges of the plot, across the lifelines. */
  readonly near: number;
  readonly far: number;
  /** The scale of the time axis. A hop is the usual time that a message takes. */
  readonly pxPerHop: number;
  /** The name of each lifeline, on one or two lines. */
  readonly names: readonly (readonly string[])[];
  /** The start of the window, in hops. */
  readonly #origin: number;

  constructor(excerpt: Excerpt, room: Room, names: readonly string[], hasOverview: boolean) {
    const { lifelines, time, fromUs, untilUs, isInFigure } = excerpt;
    const { width, vertical } = room;
    this.excerpt = excerpt;
    this.room = room;

    const height = room.height - (hasOverview ? overviewHeight : 0);
    const bounds = vertical ? verticalBounds(width, height, names) : horizontalBounds(width, height, isInFigure);
    this.end = bounds.end;
    this.axis = bounds.axis;
    this.near = bounds.near;
    this.far = bounds.far;

    // Spread the lifelines evenly, on whole pixels.
    const [from, to] = bounds.laneRange;
    const gaps = lifelines.length - 1;
    this.gap = clamp((to - from) / Math.max(1, gaps), 4, bounds.maxGap);
    const offset = (from + to - this.gap * gaps) / 2;
    const laneAt = (index: number): number => Math.round(offset + index * this.gap);
    this.lanes = lifelines.map((_, index) => laneAt(index));
    this.firstLane = laneAt(0);
    this.lastLane = laneAt(gaps);
    this.isStrip = isInFigure && !vertical && this.gap >= roomyGap;

    // The time axis takes the length that the names leave.
    this.names = wrapNames(names, room, this.gap);
    this.start = vertical ? 28 : Math.min(1.1 * widest(this.names.flat()) + 10, 0.42 * width);
    this.#origin = time.positionOf(fromUs);
    this.pxPerHop = (this.end - this.start) / (time.positionOf(untilUs) - this.#origin);
  }

  /** The lane of one of the excerpt's lifelines. */
  laneOf(id: string): number {
    return this.lanes[this.excerpt.lifelines.findIndex((lifeline) => lifeline.id === id)]!;
  }

  /** The position of a time. It is off the axis for times outside the window. */
  along(timeUs: number): number {
    return this.start + (this.excerpt.time.positionOf(timeUs) - this.#origin) * this.pxPerHop;
  }

  /** The position of a time, or the nearer end of the axis for a time outside the window. */
  onAxis(timeUs: number): number {
    return clamp(this.along(timeUs), this.start, this.end);
  }

  timeAt(along: number): number {
    const { time, fromUs, untilUs } = this.excerpt;
    return clamp(Math.round(time.timeAt(this.#origin + (along - this.start) / this.pxPerHop)), fromUs, untilUs);
  }

  /** The part of an interval that is on the axis. */
  range({ fromUs, untilUs }: Interval): Range {
    return [this.onAxis(fromUs), this.onAxis(untilUs)];
  }

  /** The folds, clipped to the window. */
  get folds(): readonly Interval[] {
    const { time, fromUs, untilUs } = this.excerpt;
    return time.folds
      .map((fold) => ({ fromUs: Math.max(fromUs, fold.fromUs), untilUs: Math.min(untilUs, fold.untilUs) }))
      .filter((fold) => fold.untilUs > fold.fromUs);
  }

  /** The phases that a strip draws. It leaves out one that is too short for a name and only leads to another kind. */
  phasesOf({ phases }: Lifeline): Lifeline['phases'] {
    if (!this.isStrip) return [];

    return phases.filter((phase, index) => {
      const [from, to] = this.range(phase);
      const next = phases[index + 1];
      const leadsToAnother = next?.fromUs === phase.untilUs && next.label !== phase.label;
      return to - from > (leadsToAnother ? namedPhaseLength : 0);
    });
  }

  /** Where a position is on the screen. */
  spotOf({ along, across }: PlotPosition): Spot {
    return this.room.vertical ? { x: across, y: along } : { x: along, y: across };
  }

  /** Where a part of the plot is on the screen. A range that runs backwards is empty. */
  boxOf({ along, across }: { readonly along: Range; readonly across: Range }): Box {
    const [left, right] = this.room.vertical ? across : along;
    const [top, bottom] = this.room.vertical ? along : across;
    return { left, top, right: Math.max(left, right), bottom: Math.max(top, bottom) };
  }

  /** SVG path data for a line through the positions. */
  path(...positions: readonly PlotPosition[]): string {
    const spots = positions.map((position) => this.spotOf(position));
    return `M${spots.map(({ x, y }) => `${rounded(x)},${rounded(y)}`).join(' ')}`;
  }

  /** SVG path data for a line in the direction of time. */
  lineAlong([from, to]: Range, across: number): string {
    return this.path({ along: from, across }, { along: to, across });
  }

  /** SVG path data for a line at one time. */
  lineAcross(along: number, [from, to]: Range): string {
    return this.path({ along, across: from }, { along, across: to });
  }

  /** SVG path data for a line in the direction of time, without the given ranges, which are in order. */
  lineWithGaps([start, end]: Range, across: number, gaps: readonly Range[]): string {
    const starts = [start, ...gaps.map(([, gapEnd]) => Math.max(start, gapEnd))];
    const pieces = starts.map((from, index): Range => [from, Math.min(end, gaps[index]?.[0] ?? end)]);
    return pieces
      .filter(([from, to]) => from < to)
      .map((piece) => this.lineAlong(piece, across))
      .join('');
  }
}
