/** Draws real and simulated curves as an SVG image with its own background, so that it works on any page. */
import { multiples, roundStep } from '../../src/story/plot/axis.ts';

/** At a time in ms: the mean of the runs, then the lowest and the highest. */
export type Point = readonly [time: number, mean: number, low: number, high: number];

export interface Plot {
  readonly quantity: string;
  readonly real: readonly Point[];
  readonly model: readonly Point[];
  /** The period that is shaded, in ms. */
  readonly fault?: { readonly label: string; readonly from: number; readonly to: number };
  readonly timeLabel?: string;
}

const [width, height] = [400, 240];
const area = { left: 40, right: width - 16, top: 58, bottom: height - 40 };

// The model's line is dashed as well, so that the two differ by more than colour.
const style = `svg{--page:#fff;--text:#131a2a;--grid:#dde2ec;--real:#b34700;--model:#1b55c4}
@media(prefers-color-scheme:dark){svg{--page:#0a0e18;--text:#edf1f8;--grid:#2c3650;--real:#ffa45c;--model:#86b0ff}}
text{font:13px system-ui,sans-serif;fill:var(--text)}.title{font-weight:600}
.page{fill:var(--page)}.fault{fill:var(--grid);opacity:.55}.grid{stroke:var(--grid)}
.real{color:var(--real)}.model{color:var(--model);stroke-dasharray:6 4}
.line{fill:none;stroke:currentColor;stroke-width:2.25;stroke-linejoin:round}.band{fill:currentColor;opacity:.16}`;

export function plotSvg({ quantity, real, model, fault, timeLabel = 'Seconds' }: Plot): string {
  const endMs = real.at(-1)![0];
  const highest = Math.max(...[...real, ...model].map(([, , , high]) => high));
  const step = roundStep(highest / 5);
  const top = step * Math.ceil(highest / step);
  const x = (ms: number): number => Math.round(10 * (area.left + (ms / endMs) * (area.right - area.left))) / 10;
  const y = (value: number): number => Math.round(10 * (area.bottom - (value / top) * (area.bottom - area.top))) / 10;
  const text = (left: number, baseline: number, words: string | number, anchor = 'middle'): string =>
    `<text x="${left}" y="${baseline}" text-anchor="${anchor}">${words}</text>`;
  const through = (points: readonly Point[], column: 1 | 2 | 3): string =>
    points.map((point) => `${x(point[0])},${y(point[column])}`).join(' ');
  const sides = [
    ['real', real, 'Real', width - 170],
    ['model', model, 'Model', width - 92],
  ] as const;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${1.3 * width}" height="${1.3 * height}">`,
    `<style>${style}</style>`,
    `<rect class="page" width="${width}" height="${height}" rx="8"/>`,
    `<text class="title" x="12" y="23">${quantity}</text>`,
    ...(fault
      ? [
          `<rect class="fault" x="${x(fault.from)}" y="${area.top - 22}" width="${Math.round(x(fault.to) - x(fault.from))}" height="${area.bottom - area.top + 22}"/>`,
          text(x((fault.from + fault.to) / 2), area.top - 7, fault.label),
        ]
      : []),
    ...multiples(0, top, step).map(
      (value) =>
        `<path class="grid" d="M${area.left} ${y(value)}H${area.right}"/>${text(area.left - 6, y(value) + 4, value, 'end')}`,
    ),
    ...multiples(0, endMs, roundStep(endMs / 6)).map((ms) => text(x(ms), area.bottom + 16, ms / 1000)),
    text(x(endMs / 2), height - 8, timeLabel),
    ...sides.map(
      ([side, points]) =>
        `<polygon class="band ${side}" points="${through(points, 2)} ${through([...points].reverse(), 3)}"/>`,
    ),
    ...sides.flatMap(([side, points, name, left]) => [
      `<polyline class="line ${side}" points="${through(points, 1)}"/>`,
      `<path class="line ${side}" d="M${left} 19h26"/>${text(left + 32, 23, name, 'start')}`,
    ]),
    '</svg>\n',
  ].join('\n');
}
