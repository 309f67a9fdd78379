/** Draws readouts over time. The lines are built once; only the playhead and its labels change while a diagram plays. */
import { boxAround, overlaps } from '../../scene/layout/boxes.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import type { Scene, Size } from '../attached/time-view.ts';
import { aroundThumb, futureOpacity, multiples, roundStep, thumb } from '../../story/plot/axis.ts';
import { measuredText, plainNumber, timeUnit } from '../../story/plot/quantity.ts';
import { colour, group, label, line, shape } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import { formatTime } from '../../story/text/format.ts';
import type { Translate } from '../../story/text/strings.ts';
import { numberOf } from '../../story/text/number-text.ts';
import type { ChartPoint, Playhead } from './chart.ts';
import { endLabels, marginFor } from './end-labels.ts';
import { frameOf, scaleFor } from './frame.ts';
import type { Frame, PlacedPanel } from './frame.ts';
import { afterValue, LabelPlacer } from './labels.ts';
import type { LabelMemory } from './labels.ts';
import { markRowHeight, placeMarkLabels } from './mark-labels.ts';
import type { MarkLabel, NamedMark } from './mark-labels.ts';
import { peakOf } from './panels.ts';
import type { Line, Panel } from './panels.ts';
import { clipped, curveOf, dot, filled, stroked } from './paths.ts';
import type { Curve } from './paths.ts';
import { readEntry } from './readout-names.ts';
import type { Readouts } from './sampler.ts';

export interface TimeData {
  readonly panels: readonly Panel[];
  readonly marks: readonly NamedMark[];
  /** Each line as it would have been without the reader's change. */
  readonly ghosts: ReadonlyMap<Line, readonly ChartPoint[]>;
  /** The part that limits the capacity, if it is the same one throughout. */
  readonly bottleneck: string | undefined;
  readonly startMs: number;
  readonly endMs: number;
  readonly isInFigure: boolean;
  readonly isComplete: boolean;
  readonly text: Translate;
}

export class TimeDrawing {
  readonly size: Size;
  readonly #data: TimeData;
  readonly #frame: Frame;
  readonly #axisY: number;
  /** In the unit of the axis. */
  readonly #ticks: readonly number[];
  readonly #curves = new Map<Line, Curve>();
  readonly #ghosts = new Map<Line, Curve>();
  readonly #marks: Shape;
  readonly #axes: Shape;
  readonly #backdrop: Shape;
  readonly #lines: readonly Shape[];
  readonly #markLabels: readonly MarkLabel[];
  readonly #hasMargin: boolean;
  readonly #memory: LabelMemory = new Map();
  #last: { readonly key: string; readonly scene: Scene } | undefined;

  constructor(data: TimeData, size: Size) {
    const { panels, ghosts, isInFigure, text } = data;
    const scales = panels.map(({ lines, unit }) => {
      const measured = lines.filter(({ style }) => style !== 'limit');
      const peak = peakOf(measured.flatMap((each) => [...each.points, ...(ghosts.get(each) ?? [])]));
      // A capacity far above the load would flatten the other lines.
      const withLimit = peakOf(lines.flatMap(({ points }) => points));
      const scale = scaleFor(withLimit > peak && withLimit < 3 * peak ? withLimit : peak, unit);
      // A figure often ends on its peak, whose label needs room above it.
      return isInFigure ? { ...scale, max: Math.max(scale.max, 1.22 * peak) } : scale;
    });
    this.size = size;
    const names = panels.flatMap(({ lines }) =>
      lines.flatMap((each) => (each.style === 'limit' ? [] : each.fullLabel)),
    );
    // Among several lines, a figure's earlier ones would be taken for the present. They only set the scale.
    this.#data = isInFigure && names.length > 1 ? { ...data, ghosts: new Map() } : data;
    this.#hasMargin = isInFigure && panels.length === 1 && [1, 2].includes(names.length);
    const right = this.#hasMargin ? marginFor([...names, text('chart.previous')].slice(0, 2), size.width) : 1;
    const axisHeight = isInFigure ? 42 : size.isStrip ? 46 : 56;
    const frameBelow = (top: number): Frame =>
      frameOf(panels, scales, size, axisHeight, text, isInFigure ? { top, right } : undefined);
    this.#frame = frameBelow(0);
    this.#markLabels = placeMarkLabels(data.marks, (ms) => this.#x(ms), size.width, isInFigure ? 2 : 1);
    if (this.#markLabels.some(({ bottom }) => bottom < -markRowHeight)) this.#frame = frameBelow(markRowHeight);
    this.#axisY = this.#frame.bottom + (isInFigure ? 16 : size.isStrip ? 18 : 20);
    for (const panel of this.#frame.panels)
      for (const each of panel.lines) {
        this.#curves.set(each, this.#curveOf(panel, each, each.points));
        this.#ghosts.set(each, this.#curveOf(panel, each, this.#data.ghosts.get(each) ?? []));
      }
    this.#ticks = this.#chooseTicks();
    this.#marks = group(this.#drawMarks());
    this.#axes = group([...this.#frame.shapes, ...this.#drawAxis()]);
    this.#backdrop = group(this.#frame.panels.flatMap((panel) => this.#drawBackdrop(panel)));
    this.#lines = this.#frame.panels.flatMap((panel) => this.#drawLines(panel));
  }

  #x(timeMs: number): number {
    const { left, right } = this.#frame;
    const { startMs, endMs } = this.#data;
    return left + Math.max(0, Math.min(1, (timeMs - startMs) / (endMs - startMs))) * (right - left);
  }

  #curveOf(panel: PlacedPanel, { style, unit, name }: Line, points: readonly ChartPoint[]): Curve {
    // Every run of a readout is drawn the same way, so that the lines coincide for as long as the runs do.
    const runs = panel.lines.filter((each) => each.name === name);
    return curveOf(
      points.map(({ x, y }) => (y === null || y > panel.max ? null : [this.#x(Number(x)), panel.y(y)])),
      style === 'limit' || (unit === 'count' && runs.some((each) => rarelyChanges(each.points))),
    );
  }

  #drawMarks(): Shape[] {
    const bands: Shape[] = [];
    const hairlines: Shape[] = [];
    for (const { top, bottom } of this.#frame.panels)
      for (const { fromMs, untilMs, isViolation } of this.#data.marks) {
        const x = Math.round(this.#x(fromMs));
        const width = this.#x(untilMs) - x;
        const isInsideBand = this.#data.marks.some((other) => other.fromMs < fromMs && other.untilMs >= fromMs);
        if (width >= 2) bands.push(shape('rect', { x, y: top, width, height: bottom - top }));
        if (isViolation) hairlines.push(line(x, top, x, bottom, 'fail', { 'stroke-width': 2, class: 'violation' }));
        else if (width < 2 || isInsideBand)
          hairlines.push(line(x + 0.5, top, x + 0.5, bottom, 'link', { opacity: 0.6 }));
      }
    return [group(bands, { fill: colour('link'), opacity: 0.15, class: 'bands' }), ...hairlines];
  }

  #drawMarkLabel({ mark, text, x, left, right, bottom }: MarkLabel, timeMs: number): Shape {
    const { top } = this.#frame;
    const token = mark.fromMs > timeMs ? 'muted' : mark.isViolation ? 'fail-text' : 'text';
    // The font may be narrower than the estimate, so the end of the label that is at the stem stays fixed.
    const anchor = x - left < 8 ? 'start' : right - x < 8 ? 'end' : 'middle';
    const at = { start: left, middle: (left + right) / 2, end: right }[anchor];
    const stem = line(x, top + bottom - (left < x && x < right ? 0 : 12), x, top, 'muted');
    return group([stem, label(at, top + bottom - 3, text, { weight: 500, anchor, token })], { class: 'mark' });
  }

  /** The shapes that look the same on both sides of the playhead. */
  #drawBackdrop(panel: PlacedPanel): Shape[] {
    const { ghosts, isComplete, isInFigure, text } = this.#data;
    if (panel.lines.length === 0 && isComplete)
      return [label(this.#frame.left + 9, (panel.top + panel.bottom) / 2 + 4, text('chart.empty'))];
    return panel.lines.flatMap((each) => {
      const thin = { 'stroke-width': 1.2, 'stroke-dasharray': each.dashes };
      if (each.style === 'limit') return stroked(this.#curves.get(each)!, each.stroke, thin);
      return ghosts.has(each)
        ? stroked(this.#ghosts.get(each)!, each.stroke, { ...thin, opacity: isInFigure ? 0.45 : 0.28, class: 'ghost' })
        : [];
    });
  }

  #drawLines({ lines, bottom }: PlacedPanel): Shape[] {
    return [...lines].reverse().flatMap((each) => {
      if (each.style === 'limit') return [];
      const curve = this.#curves.get(each)!;
      const path = stroked(curve, each.stroke, { 'stroke-dasharray': each.dashes });
      if (each.style === 'line') return path;
      const outlines: Curve = curve.map((points) => [[points[0]![0], bottom], ...points, [points.at(-1)![0], bottom]]);
      return [filled(outlines, each.stroke, 0.25), path];
    });
  }

  /** A single time gives no scale, so closer ticks are tried until the thumb leaves two in view at the ending. */
  #chooseTicks(): number[] {
    const { startMs, endMs } = this.#data;
    const { left, right } = this.#frame;
    const [, unitMs] = timeUnit(endMs);
    let ticks: number[] = [];
    for (const count of [Math.max(1, Math.min(8, Math.floor((right - left) / (this.#hasMargin ? 38 : 46)))), 5, 8])
      if (this.#drawTimes(ticks, endMs).length < 2)
        ticks = multiples(startMs / unitMs, endMs / unitMs, roundStep((endMs - startMs) / unitMs / count));
    return ticks;
  }

  #drawAxis(): Shape[] {
    const { left, right } = this.#frame;
    const y = this.#axisY;
    const [, unitMs] = timeUnit(this.#data.endMs);
    return [
      line(left, y, right, y, 'grid', { 'stroke-width': 3, 'stroke-linecap': 'round' }),
      ...this.#ticks.map((tick) => this.#x(tick * unitMs)).map((x) => line(x, y, x, y + 6, 'link')),
    ];
  }

  /** The labels of the ticks that are clear of the thumb at `timeMs`. The last of them has the unit. */
  #drawTimes(ticks: readonly number[], timeMs: number): Shape[] {
    const { endMs, text } = this.#data;
    const within = this.#frame.right + 1;
    const y = this.#axisY;
    const [unit, unitMs] = timeUnit(endMs);
    const covered = aroundThumb(this.#x(timeMs), y, formatTime(timeMs, text.tag, endMs), within);
    const labels: Shape[] = [];
    for (const tick of [...ticks].reverse()) {
      const words = plainNumber(tick, text.tag) + (labels.length === 0 ? `\u202f${unit}` : '');
      const width = textWidth(words, 12);
      const centre = Math.min(this.#x(tick * unitMs), within - width / 2);
      if (!overlaps(boxAround(centre, y + 20, width, 14), covered))
        labels.unshift(label(centre, y + 24, words, { anchor: 'middle' }));
    }
    return labels;
  }

  #drawValues(
    panel: PlacedPanel,
    timeMs: number,
    readouts: readonly (Readouts | undefined)[],
    horizonMs: number,
  ): Shape[] {
    const { text, bottleneck, endMs, isInFigure } = this.#data;
    const { left, right, hasTitles } = this.#frame;
    const { top, bottom, lines, unit } = panel;
    const x = this.#x(timeMs);
    const curves = lines.flatMap((each) => [this.#curves.get(each)!, this.#ghosts.get(each)!]);
    const playhead = { left: x - 6, right: x + 6, top: top - 9, bottom };
    const placer = new LabelPlacer({ left, right, top: top - 5, bottom }, curves, [playhead], this.#memory);
    const isWide = right - left > 420;
    // In a figure, a value must read as in the readout above it.
    const show = (value: number): string =>
      (isInFigure ? numberOf : measuredText)(value, unit, text.tag) + (unit === 'per-second' && !hasTitles ? '/s' : '');
    const isNamedAtEnd = this.#hasMargin && horizonMs >= endMs;
    const values = lines
      .filter(({ style }) => style !== 'limit')
      .map((each) => ({ each, value: valueAt(each, timeMs, readouts[each.subject]) }))
      .sort((a, b) => (a.value ?? Infinity) - (b.value ?? Infinity))
      .map(({ each, value }) => {
        const at = [x, Math.max(top, panel.y(value ?? each.points.find(({ y }) => y !== null)!.y!))] as const;
        let name = hasTitles || (each.label && lines.length > 2 && each !== lines[0]) ? each.label : each.fullLabel;
        if (isWide && name === text('chart.readout.offered')) name = text('chart.offered');
        const size = isWide && lines.length < 4 ? 14 : lines.length < 4 ? 13 : 12;
        const shown = value === null ? '–' : show(isInFigure ? value : rounded(each, value));
        const dots = value === null ? [] : [dot(at, each.stroke)];
        const after = isNamedAtEnd ? '' : afterValue(name);
        return { at, value: shown, name, after, token: each.ink, size, key: each, dots };
      });
    // The names stay in the margin. The values travel with the playhead, and join them at the ending.
    const isInMargin = isNamedAtEnd && timeMs === endMs;
    const shapes = values.flatMap((each) => [...each.dots, ...(isInMargin ? [] : placer.place(each))]);
    const ends = (isNamedAtEnd ? values : []).flatMap(({ key, at, value, name, token }) => {
      const [y = bottom, before] = [this.#curves, this.#ghosts].map((all) => all.get(key)!.at(-1)?.at(-1)?.[1]);
      const own = { y, name, token, ...(isInMargin && { y: at[1], value }) };
      // A figure has no note that could explain the faint line.
      return before === undefined ? [own] : [own, { y: before, name: text('chart.previous'), token: 'muted' }];
    });
    const ceiling = this.#markLabels.some((mark) => mark.right > right) ? top - 4 : 0;
    shapes.push(...endLabels(ends, right, ceiling, this.size.width));
    for (const each of lines) {
      const known = each.points.filter(({ x: ms, y }) => y !== null && Number(ms) <= horizonMs);
      const last = known.at(-1);
      if (!last) continue;
      if (each.style === 'limit') {
        const value = show(last.y!);
        const name =
          isWide && bottleneck ? text('chart.can-do', { name: bottleneck, value }) : `${each.label} ${value}`;
        const after = last.y! > panel.max ? `${name} ↑` : name;
        const at = [this.#x(Number(last.x)), Math.max(top, panel.y(last.y!))] as const;
        // In a figure, the other lines have their names at the end.
        const atStart = { at: [left, Math.max(top, panel.y(known[0]!.y!))], after: each.label, offset: 2 } as const;
        const atEnd = { at, after, anchors: ['end'], offset: 0, isOptional: true } as const;
        shapes.push(...placer.place(isInFigure && last.y! <= panel.max ? atStart : atEnd));
      } else if (lines.length === 1 && unit === 'ms') {
        // Label the normal latency, which is too close to zero to read on an outage's scale.
        const calm = known[Math.min(known.length - 1, 4)]!;
        const at = [this.#x(Number(calm.x)), panel.y(calm.y!)] as const;
        if (calm.y! > 0 && calm.y! < panel.max / 10 && x - at[0] > 60)
          shapes.push(
            ...placer.place({ at, after: show(calm.y!), anchors: ['middle', 'start'], offset: -8, isOptional: true }),
          );
      }
    }
    return shapes;
  }

  draw({ timeMs: nowMs, hidesFuture, isMoving, readouts }: Playhead): Scene {
    const { startMs, endMs, isInFigure, text } = this.#data;
    const timeMs = Math.min(nowMs, endMs);
    const x = this.#x(timeMs);
    const key = [hidesFuture, ...(isMoving ? [`${Math.round(x)} px`] : [nowMs, ...readouts.map(Boolean)])].join();
    const horizonMs = hidesFuture ? timeMs : Infinity;
    if (this.#last?.key === key) return this.#last.scene;
    if (!isMoving) this.#memory.clear();
    const { width, height } = this.size;
    const { left, right, top, panels } = this.#frame;
    const y = this.#axisY;
    const current = readouts.map((read) => (nowMs <= endMs ? read?.() : undefined));
    // The playhead passes behind the titles between the panels.
    const stretches = panels.map((panel, at) => {
      const next = panels[at + 1];
      const meetsTitle = next && next.top - panel.bottom > 30 && x < textWidth(next.title, 16, 600);
      return line(x, panel.top, x, meetsTitle ? panel.bottom + 12 : (next?.top ?? y), 'text', { 'stroke-width': 1.3 });
    });
    const shapes = [
      hidesFuture ? clipped(0, 0, x + 1, height, [this.#marks]) : this.#marks,
      this.#axes,
      group(this.#drawTimes(this.#ticks, timeMs)),
      hidesFuture ? clipped(0, 0, x, height, [this.#backdrop]) : this.#backdrop,
      group(hidesFuture ? [] : this.#lines, { opacity: futureOpacity }),
      clipped(0, 0, x, height, this.#lines),
      ...this.#markLabels
        .filter(({ mark }) => mark.fromMs <= horizonMs)
        .map((each) => this.#drawMarkLabel(each, timeMs)),
      line(left, y, x, y, 'muted', { 'stroke-width': 3, 'stroke-linecap': 'round' }),
      // At a figure's ending, the playhead would look like one more mark.
      group(isInFigure && timeMs === endMs ? [] : stretches),
      thumb(x, y, formatTime(timeMs, text.tag, endMs), right + 1),
      ...panels.map((panel) => group(this.#drawValues(panel, timeMs, current, horizonMs))),
    ];
    const axis = {
      box: { x: 0, y: top, width, height: y + 24 - top },
      timeAt: (position: number) =>
        startMs + Math.max(0, Math.min(1, (position - left) / (right - left))) * (endMs - startMs),
      startMs,
      stepMs: roundStep((endMs - startMs) / 120),
    };
    this.#last = { key, scene: { width, height, shapes, axis } };
    return this.#last.scene;
  }
}

const rarelyChanges = (points: readonly ChartPoint[]): boolean =>
  points.filter(({ y }, at) => y !== points[at - 1]?.y).length < points.length / 5;

/** Rounds traffic to two significant digits, to match the diagram's link labels. */
const rounded = ({ entry }: Line, value: number): number =>
  /^(offered|goodput|calls\.)/.test(entry) ? Number(value.toPrecision(2)) : value;

/** The diagram's live readout if it is at this time, otherwise the preceding sample. */
function valueAt({ entry, name, points }: Line, timeMs: number, readouts: Readouts | undefined): number | null {
  if (readouts) return readEntry(readouts, entry).find(([{ path }]) => path === name)?.[1] ?? null;
  const next = points.findIndex(({ x }) => Number(x) >= timeMs);
  return points[points[next]?.x === timeMs ? next : next - 1]?.y ?? null;
}
