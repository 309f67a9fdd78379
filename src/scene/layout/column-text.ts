/** Gauge labels: names on top, percentages in front. Names too wide for the top go below the percentages. */
import type { Camera } from '../camera.ts';
import type { GaugeMark, Point } from '../picture.ts';
import { GAUGE, gaugeHeight } from '../shapes.ts';
import { signOf, SMALLEST, valueSizes } from './names.ts';
import type { Box } from './boxes.ts';
import { write, type LaidText } from './text.ts';
import { textWidth } from './widths.ts';

/** The minimum gap between labels on a line, and the line height, in px. */
const APART = 4;
const LINE = 14;

const topOf = ({ x, z, share }: GaugeMark): Point => ({ x, z, y: GAUGE.foot.height + gaugeHeight(share) });
const frontOf = ({ x, z }: GaugeMark): Point => ({ x, z: z + GAUGE.depth / 2 + 0.14, y: 0 });

/** Whether the labels on a line are clear of each other. */
function areApart(
  camera: Camera,
  line: readonly GaugeMark[],
  size: number,
  wordsOf: (gauge: GaugeMark) => string,
): boolean {
  let end = -Infinity;
  return line.every((gauge) => {
    const half = textWidth(wordsOf(gauge), size, 600) / 2;
    const { x } = camera.project(frontOf(gauge));
    const clear = half === 0 || x - half >= end + APART;
    if (half > 0) end = x + half;
    return clear;
  });
}

/** The largest font size at which every name fits on its column, so that all match. Null if any does not fit. */
function sizeOnTops(
  camera: Camera,
  gauges: readonly GaugeMark[],
  wordsOf: (gauge: GaugeMark) => string,
): number | null {
  const fits = (size: number): boolean =>
    gauges.every(
      (gauge) =>
        textWidth(wordsOf(gauge), size, 600) <=
        (gauge.width ?? GAUGE.width) * (size === SMALLEST ? 0.96 : 0.72) * camera.project(topOf(gauge)).scale,
    );
  return valueSizes(camera).find(fits) ?? null;
}

const nameOf = ({ inlay }: GaugeMark): string => inlay;
const shareOf = ({ text }: GaugeMark): string => text;

/**
 * Places names in front, staggered over as many lines as needed. Drops those that would cover something, such as a
 * ring.
 */
function namesInFront(
  camera: Camera,
  row: readonly GaugeMark[],
  down: number,
  isTaken: (box: Box) => boolean,
): LaidText[] {
  for (const lines of [1, 2, 3]) {
    const clear = Array.from({ length: lines }, (_, line) => row.filter((_gauge, at) => at % lines === line)).every(
      (line) => areApart(camera, line, SMALLEST, nameOf),
    );
    if (!clear) continue;
    const names = row.map((gauge, at) => {
      const { id, inlay, role } = gauge;
      const words = {
        key: `gauge/${id}/name`,
        id,
        kind: 'gauge',
        text: inlay,
        role,
        size: SMALLEST,
        tone: 'muted',
      } as const;
      return write(camera, frontOf(gauge), words, down + (at % lines) * LINE);
    });
    return names.filter((name) => !isTaken(name));
  }
  return [];
}

/** @param isTaken - Whether a box overlaps an area that text must avoid. */
export function columnTexts(
  camera: Camera,
  gauges: readonly GaugeMark[],
  isTaken: (box: Box) => boolean = () => false,
): LaidText[] {
  const whole = sizeOnTops(camera, gauges, nameOf);
  const short = whole ?? sizeOnTops(camera, gauges, (gauge) => signOf(gauge.inlay));
  const texts: LaidText[] = [];
  for (const gauge of gauges) {
    const { id, inlay, role } = gauge;
    if (inlay === '' || short === null) continue;
    const text = whole === null ? signOf(inlay) : inlay;
    texts.push(
      write(camera, topOf(gauge), {
        key: `gauge/${id}/inlay`,
        id,
        kind: 'gauge',
        text,
        role,
        size: short,
        tone: 'text',
      }),
    );
  }
  const rows = [...new Set(gauges.map(({ z }) => z))].map((z) => gauges.filter((gauge) => gauge.z === z));
  for (const row of rows) {
    const size = [13, SMALLEST].find((each) => areApart(camera, row, each, shareOf));
    if (size !== undefined)
      for (const gauge of row) {
        const { id, text, role } = gauge;
        if (text === '') continue;
        texts.push(
          write(
            camera,
            frontOf(gauge),
            { key: `gauge/${id}/text`, id, kind: 'gauge', text, role, size, tone: 'text' },
            10,
          ),
        );
      }
    if (whole === null && rows.length === 1)
      texts.push(
        ...namesInFront(
          camera,
          row,
          size !== undefined && row.some(({ text }) => text !== '') ? 10 + LINE : 10,
          isTaken,
        ),
      );
  }
  return texts;
}
