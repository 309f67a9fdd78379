/**
 * Layout in px. Positions are given along the time axis and across the lifelines, so the same code draws time running
 * rightwards or downwards.
 */
import { FIGURE_STRIP } from '../../story/picture/breakpoints.ts';
import { clamp } from '../../scene/clamp.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import type { Excerpt } from './excerpt.ts';
import { linesOf } from './fit-names.ts';
import { contains } from './recording.ts';
import type { Interval, Lifeline, Partition, RecordedMessage } from './recording.ts';

export type Spot = readonly [along: number, across: number];
export type Range = readonly [from: number, to: number];

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Room {
  readonly width: number;
  readonly height: number;
  readonly vertical: boolean;
}

/** Maximum number of lifelines, unless the author names more. */
export const maxLifelines = 12;
export const phoneWidth = 480;
export const phaseWidth = 16;
export const overviewHeight = 36;
/** Room above the first lifeline, between the last one and the axis, and under the axis. */
const margins = { alone: [29, 36, 28], inFigure: [24, 35, 25] } as const;
const chrome = margins.alone.reduce<number>((sum, margin) => sum + margin, overviewHeight);
/** In a figure. It does not depend on the lifelines, so the loader can reserve it and the switch cannot change it. */
export const figureHeight = FIGURE_STRIP.sequence;
/** In a vertical drawing, the x of the axis. */
const axisX = 52;
/** In a vertical drawing, the x of the first lifeline. */
const firstLaneX = 84;

export function naturalHeight(lifelines: number, width: number, vertical: boolean): number {
  const gap = width < phoneWidth || lifelines > 6 ? 32 : 45;
  return vertical ? 540 : chrome + gap * (Math.max(2, lifelines) - 1);
}

/** How many lifelines fit. */
export function capacityOf({ width, height, vertical }: Room, isInFigure: boolean): number {
  const free = isInFigure ? margins.inFigure.reduce((rest, margin) => rest - margin, height) : height - chrome;
  const gaps = vertical ? (width - firstLaneX - 20) / 40 : free / (isInFigure ? 18 : 19);
  return clamp(1 + Math.floor(gaps), 3, maxLifelines);
}

export class Frame {
  readonly excerpt: Excerpt;
  readonly room: Room;
  /** Whether it is a figure's strip, with enough room between the lifelines to name its symbols in place. */
  readonly isStrip: boolean;
  /** The ends of the time axis, and its cross-axis position. */
  readonly start: number;
  readonly end: number;
  readonly axis: number;
  /** The position of each lifeline, and the distance between neighbours. */
  readonly lanes: ReadonlyMap<string, number>;
  readonly gap: number;
  /** The plot's cross-axis bounds. */
  readonly near: number;
  readonly far: number;
  readonly pxPerHop: number;
  /** The name of each lifeline, on one or two lines. */
  readonly names: (readonly string[])[] = [];
  readonly #origin: number;

  constructor(excerpt: Excerpt, room: Room, names: readonly string[], hasOverview: boolean) {
    const { lifelines, time, fromUs, untilUs } = excerpt;
    const { width, vertical } = room;
    const height = room.height - (hasOverview ? overviewHeight : 0);
    const [above, below, underAxis] = margins[excerpt.isInFigure ? 'inFigure' : 'alone'];
    const widest = (texts: readonly string[]): number => Math.max(...texts.map((text) => textWidth(text, 13, 600)));
    this.excerpt = excerpt;
    this.room = room;
    // A story often ends on a mark.
    this.end = vertical ? height - 14 : width - (excerpt.isInFigure ? 6 : 0);
    this.axis = vertical ? axisX : height - underAxis;
    [this.near, this.far] = vertical ? [axisX + 6, width] : [0, this.axis - 6];
    const [first, last] = vertical
      ? [firstLaneX, width - clamp(0.56 * widest(names), 14, 36)]
      : [above, this.axis - below];
    const widestGap = vertical ? 160 : excerpt.isInFigure ? 80 : 64;
    this.gap = clamp((last - first) / Math.max(1, lifelines.length - 1), 4, widestGap);
    // Between close lifelines, two lines only fit if the name before has one.
    const isClose = this.gap < 28;
    this.isStrip = excerpt.isInFigure && !vertical && !isClose;
    for (const name of names) {
      const mayWrap = !vertical && this.gap >= 18 && !(isClose && this.names.at(-1)?.length === 2);
      this.names.push(mayWrap ? linesOf(name, width / (isClose ? 3 : 4)) : [name]);
    }
    this.start = vertical ? 28 : Math.min(1.1 * widest(this.names.flat()) + 10, 0.42 * width);
    const offset = (first + last - this.gap * (lifelines.length - 1)) / 2;
    this.lanes = new Map(lifelines.map(({ id }, index) => [id, Math.round(offset + index * this.gap)]));
    this.#origin = time.positionOf(fromUs);
    this.pxPerHop = (this.end - this.start) / (time.positionOf(untilUs) - this.#origin);
  }

  /** The position of a time. It is off the axis for times outside the window. */
  along(timeUs: number): number {
    return this.start + (this.excerpt.time.positionOf(timeUs) - this.#origin) * this.pxPerHop;
  }

  timeAt(along: number): number {
    const { time, fromUs, untilUs } = this.excerpt;
    return clamp(Math.round(time.timeAt(this.#origin + (along - this.start) / this.pxPerHop)), fromUs, untilUs);
  }

  /** The part of an interval that is on the axis. */
  range({ fromUs, untilUs }: Interval): Range {
    return [clamp(this.along(fromUs), this.start, this.end), clamp(this.along(untilUs), this.start, this.end)];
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
    return phases.filter((phase, at) => {
      const [from, to] = this.range(phase);
      const isPrelude = phases[at + 1]?.fromUs === phase.untilUs && phases[at + 1]!.label !== phase.label;
      return this.isStrip && to - from > (isPrelude ? 80 : 0);
    });
  }

  /** An arrow meets a phase's bar at its edge, which keeps the inside free for the name. */
  #edge(id: string, timeUs: number, towards: string): number {
    const across = this.lanes.get(id)!;
    const phases = this.isStrip ? this.phasesOf(this.excerpt.lifelines.find((each) => each.id === id)!) : [];
    const side = phases.some((phase) => contains(phase, timeUs)) ? Math.sign(this.lanes.get(towards)! - across) : 0;
    return across + (side * phaseWidth) / 2;
  }

  /** Converts a spot to x and y, or back. */
  point([along, across]: Spot): readonly [x: number, y: number] {
    return this.room.vertical ? [across, along] : [along, across];
  }

  box(from: Spot, to: Spot): Box {
    const x = this.room.vertical ? 1 : 0;
    const y = this.room.vertical ? 0 : 1;
    return { x: from[x], y: from[y], width: Math.max(0, to[x] - from[x]), height: Math.max(0, to[y] - from[y]) };
  }

  /** SVG path data for a line through the spots. */
  path(...spots: readonly Spot[]): string {
    return `M${spots.map((spot) => this.point(spot).map((value) => Math.round(value * 10) / 10)).join(' ')}`;
  }

  /** SVG path data for a line along the time axis, without the given ranges, which are in order. */
  lineWithGaps([start, end]: Range, across: number, gaps: readonly Range[]): string {
    return [start, ...gaps.map(([, to]) => Math.max(start, to))]
      .map((from, at): Range => [from, Math.min(end, gaps[at]?.[0] ?? end)])
      .map(([from, to]) => (from < to ? this.path([from, across], [to, across]) : ''))
      .join('');
  }

  /** Where a partition separates neighbouring lifelines. */
  walls({ sides }: Partition): readonly number[] {
    const lanes = [...this.lanes].filter(([id]) => sides.has(id));
    return lanes.flatMap(([id, across], index) =>
      index > 0 && sides.get(id) !== sides.get(lanes[index - 1]![0]) ? across - this.gap / 2 : [],
    );
  }

  /** A message's line: from where it is sent to where it arrives or is lost. */
  route(message: RecordedMessage): readonly [Spot, Spot] {
    const from = this.#edge(message.from, message.fromUs, message.to);
    const to = this.#edge(message.to, message.untilUs, message.from);
    // A message from a node to itself runs beside the lifeline.
    const [first, last] =
      from === to ? [from - 7, from - 7] : [from, message.loss ? this.#lostAt(message, from, to) : to];
    return [
      [this.along(message.fromUs), first],
      [this.along(message.untilUs), last],
    ];
  }

  #lostAt({ fromUs, untilUs, dueUs, loss }: RecordedMessage, from: number, to: number): number {
    const partition = loss === 'cut' && this.excerpt.partitions.find((each) => contains(each, untilUs));
    const wall = partition && this.walls(partition).find((across) => (across - from) * (across - to) < 0);
    if (wall) return wall;
    const distance = Math.abs(to - from);
    const direction = Math.sign(to - from);
    const travelled = (distance * (untilUs - fromUs)) / (dueUs - fromUs);
    // The cross stays clear of both lifelines, and of those between them, which had no part in the loss.
    const across = from + direction * clamp(travelled, Math.min(14, distance / 2), distance - (this.isStrip ? 13 : 8));
    const passed = [...this.lanes.values()].find(
      (lane) => (lane - from) * (lane - to) < 0 && Math.abs(lane - across) < 0.3 * this.gap,
    );
    return passed === undefined ? across : passed + (direction * this.gap) / 2;
  }
}
