/** Draws a sweep: medians as dots, their range as a band, and the diagram's current setting. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import { fitted, textWidth } from '../../scene/layout/widths.ts';
import type { Size } from '../attached/time-view.ts';
import { multiples, roundStep, thumb } from '../../story/plot/axis.ts';
import { settingText, unitOf } from '../../story/run/parameters.ts';
import { exactText, measuredText } from '../../story/plot/quantity.ts';
import { group, label, line } from '../../story/plot/shapes.ts';
import type { Drawing, Shape } from '../../story/plot/shapes.ts';
import type { Parameter } from '../../story/parameter.ts';
import type { Translate } from '../../story/text/strings.ts';
import type { ChartPoint } from './chart.ts';
import { frameOf, scaleFor } from './frame.ts';
import type { Frame, PlacedPanel, Scale } from './frame.ts';
import { afterValue, LabelPlacer } from './labels.ts';
import type { Line, Panel } from './panels.ts';
import { clipped, curveOf, dot, filled, stroked } from './paths.ts';
import type { Curve } from './paths.ts';

export interface SweepData {
  readonly panels: readonly Panel[];
  readonly parameter: Parameter;
  readonly values: readonly SettingValue[];
  readonly present: SettingValue | undefined;
  /** The diagram's current setting. On a load axis, a surge makes `present` differ from it. */
  readonly presentText: string;
  readonly capacity: number | undefined;
  readonly axisTitle: string;
  readonly text: Translate;
}

interface Axis {
  /** Keyword and boolean values are spaced evenly and not joined by a line. */
  readonly isContinuous: boolean;
  readonly ticks: readonly SettingValue[];
  x(value: SettingValue): number;
  has(value: SettingValue | undefined): value is SettingValue;
  textOf(value: SettingValue): string;
}

/** If a few results dwarf the rest, scales to the knee of the curve and lets the outliers overflow. */
function scaleToBend({ lines, unit }: Panel): Scale {
  const medians = lines.map(({ points }) => points.flatMap(({ y }) => y ?? []).sort((a, b) => a - b));
  const typical = Math.max(0, ...medians.map((sorted) => sorted[(sorted.length - 1) >> 1]!));
  const peak = Math.max(0, ...lines.flatMap(({ points }) => points.map(({ high = 0 }) => high)));
  if (unit === 'share' || typical === 0 || peak <= 12 * typical) return scaleFor(peak, unit);
  const max = roundStep(5 * typical, [1, 2, 4, 6]);
  return { max, ticks: [0, max / 2, max] };
}

function axisOf({ parameter, values, text }: SweepData, { left, right }: Frame): Axis {
  const unit = unitOf(parameter);
  if (!unit || values.includes(Infinity))
    return {
      isContinuous: false,
      ticks: values,
      x: (value) => left + ((values.indexOf(value) + 0.5) / values.length) * (right - left),
      has: (value): value is SettingValue => values.includes(value!),
      textOf: (value) => settingText(parameter, value, text),
    };
  const min = Math.min(0, Number(values[0]));
  const max = min + (Number(values.at(-1)) - min) * 1.05;
  const step = roundStep((max - min) / 6);
  return {
    isContinuous: true,
    ticks: multiples(min, max, unit === 'count' ? Math.ceil(step) : step),
    x: (value) => left + ((Number(value) - min) / (max - min)) * (right - left),
    has: (value): value is SettingValue => Number(value) >= min && Number(value) <= max,
    textOf: (value) => exactText(Number(value), unit, text.tag, max),
  };
}

const curveAlong = ({ points }: Line, key: 'y' | 'low' | 'high', panel: PlacedPanel, axis: Axis): Curve =>
  curveOf(points.map((point) => (point.y === null ? null : [axis.x(point.x), panel.y(point[key]!)])));

/** The x at which the line to an overflowing point leaves the panel. */
function exitOf({ points }: Line, point: ChartPoint, { max }: PlacedPanel, axis: Axis): number {
  const at = points.indexOf(point);
  const inside = [points[at - 1], points[at + 1]].find((other) => (other?.y ?? Infinity) <= max);
  if (!inside || !axis.isContinuous || point.y! <= max) return axis.x(point.x);
  return axis.x(inside.x) + ((axis.x(point.x) - axis.x(inside.x)) * (max - inside.y!)) / (point.y! - inside.y!);
}

function drawLine(each: Line, panel: PlacedPanel, axis: Axis, width: number): Shape[] {
  const { top, bottom } = panel;
  const [medians = [], lows = [], highs = []] = (['y', 'low', 'high'] as const).map((key) =>
    curveAlong(each, key, panel, axis),
  );
  const spread = axis.isContinuous
    ? [
        filled(
          highs.map((stretch, at) => [...stretch, ...[...lows[at]!].reverse()]),
          each.stroke === 'text' ? 'muted' : each.stroke,
          0.18,
        ),
        stroked(medians, each.stroke, { 'stroke-dasharray': each.dashes }),
      ]
    : [
        stroked(
          highs.flat().map((high, at) => [high, lows.flat()[at]!]),
          each.stroke,
          { 'stroke-width': 14, opacity: 0.14 },
        ),
      ];
  const arrow = (x: number): Shape =>
    filled(
      [
        [
          [x, top - 8],
          [x + 4.5, top + 1],
          [x - 4.5, top + 1],
        ],
      ],
      each.stroke,
      1,
    );
  return [
    clipped(0, top - 1, width, bottom - top + 3, spread),
    ...each.points.flatMap((point) => {
      if (point.y === null) return [];
      if (point.y > panel.max) return arrow(exitOf(each, point, panel, axis));
      return dot([axis.x(point.x), panel.y(point.y)], each.stroke, axis.isContinuous ? 2.7 : 4.75);
    }),
  ];
}

/** Says how far a line or its band goes above the panel, unless the label of the point `named` does. */
function overflowOf(each: Line, panel: PlacedPanel, axis: Axis, text: Translate, named: ChartPoint | undefined) {
  const known = each.points.filter(({ y }) => y !== null);
  const key = known.some(({ y }) => y! > panel.max) ? 'y' : 'high';
  const over = known.reduce((a, b) => (b[key]! > a[key]! ? b : a));
  if (over[key]! <= panel.max || (key === 'y' && over === named)) return undefined;
  const values = { value: measuredText(over[key]!, panel.unit, text.tag), at: axis.textOf(over.x) };
  const after = text(key === 'y' ? 'chart.at' : 'chart.up-to', values);
  return { at: [exitOf(each, over, panel, axis), panel.top - 9] as const, after };
}

/** The capacity's line, and its label if there is a placer for it. */
function drawCapacity({ capacity, text }: SweepData, { top, bottom }: PlacedPanel, axis: Axis, placer?: LabelPlacer) {
  if (!axis.has(capacity)) return [];
  const x = axis.x(capacity);
  const after = `${text('chart.readout.capacity')} ${measuredText(capacity, 'per-second', text.tag)}`;
  const name = placer?.place({ at: [x, bottom - 10], after, anchors: ['end', 'start'], offset: 6 }) ?? [];
  return [line(x, top, x, bottom, 'idle', { 'stroke-dasharray': '3 3' }), ...name];
}

const pointIn = (panel: PlacedPanel, axis: Axis, { x, y }: ChartPoint) =>
  [axis.x(x), y! > panel.max ? panel.top - 9 : panel.y(y!)] as const;

/** Labels avoid the dots, the curves, and the stem under the current setting. */
function placerFor({ present }: SweepData, { left, right, top }: Frame, panel: PlacedPanel, axis: Axis): LabelPlacer {
  const { bottom, lines } = panel;
  const marks = lines.flatMap(({ points }) =>
    points.filter(({ y }) => y !== null).map((at) => pointIn(panel, axis, at)),
  );
  const obstacles = marks.map(([x, y]) => ({ left: x - 6, right: x + 6, top: y - 8, bottom: y + 8 }));
  const stem = axis.has(present) && marks.find(([x]) => x === axis.x(present));
  if (stem) obstacles.push({ left: stem[0] - 2, right: stem[0] + 2, top: stem[1], bottom });
  const curves = axis.isContinuous ? lines.map((each) => curveAlong(each, 'y', panel, axis)) : [];
  return new LabelPlacer({ left, right, top: panel.top - (panel.top === top ? 20 : 6), bottom }, curves, obstacles);
}

function drawPanel(data: SweepData, frame: Frame, panel: PlacedPanel, axis: Axis): Shape[] {
  const { present, text } = data;
  const { right, hasTitles } = frame;
  const { top, bottom, lines, unit, max } = panel;
  const placer = placerFor(data, frame, panel, axis);
  const shapes = lines.flatMap((each) => drawLine(each, panel, axis, right + 1));
  const isAlone = lines.length === 1;
  for (const each of lines) {
    const known = each.points.filter(({ y }) => y !== null);
    const name = hasTitles ? each.label : each.fullLabel;
    const own = known.find(({ x }) => x === present);
    const point = own ?? known.at(-1)!;
    const at = pointIn(panel, axis, point);
    const token = own && isAlone ? 'accent' : each.ink;
    if (own) shapes.push(line(at[0], Math.max(top, at[1]), at[0], bottom + 6, 'accent', { 'stroke-width': 1.5 }));
    if (own && own.y! <= max) shapes.push(dot(at, token, 5.75));
    const before = own && isAlone ? `${text('chart.yours')} ${data.presentText} → ` : '';
    const words = {
      at,
      token,
      size: 13,
      before,
      value: measuredText(point.y!, unit, text.tag),
      after: afterValue(name),
    };
    if (own || name) shapes.push(...placer.place({ ...words, anchors: ['middle', 'end', 'start'] }));
    const overflow = overflowOf(each, panel, axis, text, own || name ? point : undefined);
    const quiet = isAlone ? 'muted' : each.ink;
    if (overflow) shapes.push(...placer.place({ ...overflow, size: 13, token: quiet, anchors: ['end', 'start'] }));
  }
  const [rule, ...name] = drawCapacity(data, panel, axis, top === frame.top ? placer : undefined);
  return rule ? [rule, ...shapes, ...name] : shapes;
}

/** Keywords that do not fit are slanted rather than dropped, because they cannot be inferred from their neighbours. */
function drawTicks({ present }: SweepData, axis: Axis, y: number, width: number, isSlanted: boolean): Shape[] {
  const taken: (readonly [centre: number, length: number])[] = [];
  function reserve(x: number, length: number): number | null {
    const centre = Math.max(length / 2, Math.min(width - length / 2, x));
    if (length > width || taken.some(([at, other]) => Math.abs(at - centre) <= (length + other) / 2 + 8)) return null;
    taken.push([centre, length]);
    return centre;
  }
  const hasThumb = axis.has(present) && !isSlanted;
  if (hasThumb) reserve(axis.x(present), Math.max(28, textWidth(axis.textOf(present), 12, 600) + 6));
  const shapes = axis.ticks.flatMap((tick) => {
    const x = axis.x(tick);
    const words = axis.textOf(tick);
    const mark = line(x, y, x, y + 5, 'link');
    if (isSlanted) {
      const name = label(0, 0, fitted(words, 12, 400, Math.min(115, x * 1.3)), {
        anchor: 'end',
        token: tick === present ? 'accent' : 'muted',
      });
      return [mark, group([name], { transform: `translate(${(x + 4).toFixed(1)} ${y + 14}) rotate(-40)` })];
    }
    const centre = reserve(x, textWidth(words, 12));
    return centre === null ? mark : [mark, label(centre, y + 21, words, { anchor: 'middle' })];
  });
  return hasThumb ? [...shapes, thumb(axis.x(present), y + 17, axis.textOf(present), width, 'accent', 36)] : shapes;
}

export function drawSweep(data: SweepData, size: Size): Drawing {
  const { width, height } = size;
  const frameWith = (footer: number): Frame =>
    frameOf(data.panels, data.panels.map(scaleToBend), size, footer, data.text);
  const usual = frameWith(58);
  const axis = axisOf(data, usual);
  const slot = (usual.right - usual.left) / axis.ticks.length;
  const isSlanted = !axis.isContinuous && axis.ticks.some((tick) => textWidth(axis.textOf(tick), 12, 600) + 14 > slot);
  const frame = isSlanted ? frameWith(108) : usual;
  const shapes = [
    ...frame.shapes,
    ...frame.panels.flatMap((panel) => drawPanel(data, frame, panel, axis)),
    ...drawTicks(data, axis, frame.bottom, width, isSlanted),
    label(width, height - 12, fitted(data.axisTitle, 12, 400, width), { anchor: 'end' }),
  ];
  return { width, height, shapes };
}
