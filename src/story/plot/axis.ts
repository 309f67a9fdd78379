/** Tick values, and the thumb that marks the playhead on an axis. */
import { boxAround, grown } from '../../scene/layout/boxes.ts';
import type { Box } from '../../scene/layout/nearness.ts';
import { textWidth } from '../../scene/layout/widths.ts';
import { colour, group, label, shape } from './shapes.ts';
import type { Shape } from './shapes.ts';

/** Opacity of everything after the playhead, except text. */
export const futureOpacity = 0.45;

/** The smallest round number that is at least `least`: one of `factors` times a power of ten. */
export function roundStep(least: number, factors: readonly number[] = [1, 2, 5]): number {
  const exponent = Math.floor(Math.log10(least));
  return [...factors, 10].map((factor) => Number(`${factor}e${exponent}`)).find((step) => step >= least) ?? least;
}

/** The multiples of `step` from `from` to `to`. */
export function multiples(from: number, to: number, step: number): number[] {
  const first = Math.ceil(from / step - 1e-9);
  const length = Math.floor(to / step + 1e-9) - first + 1;
  return Array.from({ length }, (_, at) => Number(((first + at) * step).toPrecision(12)));
}

function thumbBox(x: number, y: number, text: string, within: number, least = 58): Box {
  const width = Math.max(least, textWidth(text, 12, 600) + 14);
  return boxAround(Math.max(width / 2, Math.min(within - width / 2, x)), y, width, 24);
}

/** A tick's label that reaches into this box would touch the thumb, so it is hidden. */
export const aroundThumb = (x: number, y: number, text: string, within: number): Box =>
  grown(thumbBox(x, y, text, within), 6, 2);

/** A pill with text, centred on a point but kept inside a drawing that is `within` px wide. */
export function thumb(x: number, y: number, text: string, within: number, token = 'text', least?: number): Shape {
  const { left, right, top } = thumbBox(x, y, text, within, least);
  return group(
    [
      shape('rect', { x: left, y: top, width: right - left, height: 24, rx: 12, fill: colour(token) }),
      label((left + right) / 2, y + 4.3, text, { weight: 600, anchor: 'middle', token: 'page' }),
    ],
    { class: 'thumb' },
  );
}
