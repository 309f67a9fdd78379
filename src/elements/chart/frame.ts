/** Stacks the panels of a chart and draws their titles, gridlines and value ticks. */
import type { Box } from '../../scene/layout/boxes.ts';
import { fitted, textWidth } from '../../scene/layout/widths.ts';
import type { Size } from '../attached/time-view.ts';
import { multiples, roundStep } from '../../story/plot/axis.ts';
import { exactText, plainNumber } from '../../story/plot/quantity.ts';
import { label, line } from '../../story/plot/shapes.ts';
import type { Shape } from '../../story/plot/shapes.ts';
import type { Unit } from '../../story/text/measures.ts';
import type { Translate } from '../../story/text/strings.ts';
import type { Panel } from './panels.ts';
import { formatDecimal } from '../../story/text/decimal.ts';

export interface Scale {
  readonly max: number;
  readonly ticks: readonly number[];
}

export interface PlacedPanel extends Panel {
  readonly top: number;
  readonly bottom: number;
  readonly max: number;
  readonly y: (value: number) => number;
}

export interface Frame extends Box {
  /** Without titles, lines need their full labels. */
  readonly hasTitles: boolean;
  readonly panels: readonly PlacedPanel[];
  readonly shapes: readonly Shape[];
}

/** A linear scale from zero with at most three gridlines. */
export function scaleFor(peak: number, unit: Unit): Scale {
  if (peak <= 0) return { max: 1, ticks: [0, 1] };
  if (unit === 'share' && peak > 0.7 && peak <= 1) return { max: 1, ticks: [0, 0.5, 1] };
  const round = roundStep(peak / 2.6, [1, 2, 3, 4, 5]);
  const step = unit === 'count' ? Math.ceil(round) : round;
  const max = Math.max(peak * 1.04, peak > 1.6 * step ? 2 * step : step);
  return { max, ticks: multiples(0, max, step) };
}

function tickText(value: number, unit: Unit, max: number, tag: string): string {
  if (value === 0) return plainNumber(0, tag);
  return unit !== 'ms' && max >= 10_000
    ? formatDecimal(value, tag, { most: 1, isCompact: true })
    : exactText(value, unit, tag, max);
}

/** Splits a side title into its first word and the rest. */
function sideTitle(title: string): readonly [string, string] {
  const [, first = title, rest = ''] = /^(.+?)(?:,? |、)(.*)$/.exec(title) ?? [];
  return [fitted(first, 13, 600, 130), fitted(rest, 12, 400, 130)];
}

const weightOf = ({ lines }: Panel, at: number): number =>
  at === 0 || lines.length > 3 ? 2.15 : lines.length > 1 ? 1.4 : 1;

/**
 * @param footer - Height of what is drawn under the last panel.
 * @param figure - In a figure, the extra room for labels above the panels and beside them.
 */
export function frameOf(
  panels: readonly Panel[],
  scales: readonly Scale[],
  size: Size,
  footer: number,
  text: Translate,
  figure?: Pick<Box, 'top' | 'right'>,
): Frame {
  const { width, height, isStrip } = size;
  // A figure's lines have the names of its readouts, which a title would contradict.
  const isBeside = isStrip && !figure && width >= 860;
  const isAbove = !isStrip && height - footer >= 90 * panels.length;
  const top = (isAbove ? 54 : 22) + (figure?.top ?? 0);
  const gap = isAbove ? 44 : 16;
  const ticks = scales.map(({ ticks: values, max }, at) =>
    values.map((value) => [value, tickText(value, panels[at]!.unit, max, text.tag)] as const),
  );
  const titleWidths = panels
    .map(({ title }) => sideTitle(title))
    .flatMap(([a, b]) => [textWidth(a, 14, 600), textWidth(b, 12)]);
  const left = Math.ceil(
    Math.max(28, ...ticks.flat().map(([, tick]) => textWidth(tick, 12))) +
      8 +
      (isBeside ? Math.max(...titleWidths) + 12 : 0),
  );
  const right = Math.max(left + 1, width - (figure?.right ?? 1));
  const weights = panels.map(weightOf);
  const room = Math.max(panels.length, height - footer - top - gap * (panels.length - 1));
  const perWeight = room / weights.reduce((sum, weight) => sum + weight);
  const shapes: Shape[] = [];
  let next = top;
  const placed = panels.map((panel, at): PlacedPanel => {
    const from = next;
    const bottom = Math.floor(from + perWeight * weights[at]!) + 0.5;
    const { max } = scales[at]!;
    const y = (value: number): number => bottom - (value / max) * (bottom - from);
    next = bottom + gap;
    const style = { size: 14, weight: 600, token: 'text' };
    if (isAbove)
      shapes.push(
        label(0, at === 0 ? 18 : from - 12, fitted(panel.title, 13, 600, width), {
          ...style,
          size: textWidth(panel.title, 16, 600) > width ? 12 : 14,
        }),
      );
    if (isBeside) {
      const [first, rest] = sideTitle(panel.title);
      shapes.push(label(0, from + 12, first, { ...style, size: 13 }), label(0, from + 29, rest));
    }
    const own = ticks[at]!;
    const isCrowded = own.length > 2 && y(0) - y(own[1]![0]) < 22;
    for (const [value, tick] of own.filter((_, index) => !isCrowded || index !== 1)) {
      const level = Math.floor(y(value)) + 0.5;
      shapes.push(
        line(left, level, right, level, 'text', { opacity: 0.12 }),
        label(left - 7, level + 4, tick, { anchor: 'end' }),
      );
    }
    return { ...panel, top: from, bottom, max, y };
  });
  return { left, right, top, bottom: next - gap, hasTitles: isAbove || isBeside, panels: placed, shapes };
}
