/** Judges the finished drawing of a figure's chart by the rule for labels, without asking the code that placed them. */
import { crosses, gapTo, isNearest } from '../../../src/scene/layout/nearness.ts';
import type { Box, Stroke } from '../../../src/scene/layout/nearness.ts';
import { textWidth } from '../../../src/scene/layout/widths.ts';
import type { Drawing, Shape } from '../../../src/story/plot/shapes.ts';

const within = (shape: Shape): Shape[] => [
  shape,
  ...(typeof shape.content === 'string' ? [] : shape.content.flatMap(within)),
];
const textsIn = (shape: Shape): Shape[] => within(shape).filter(({ tag }) => tag === 'text');
export const wordsOf = ({ content }: Shape): string =>
  typeof content === 'string' ? content : content.map(wordsOf).join(' ').trim();

function boxOf(text: Shape): Box {
  const [x = 0, y = 0, size = 0, weight] = ['x', 'y', 'font-size', 'font-weight'].map((name) =>
    Number(text.attributes[name]),
  );
  const width = textWidth(wordsOf(text), size, weight || 400);
  const left = x - width * Math.max(0, ['start', 'middle', 'end'].indexOf(String(text.attributes['text-anchor'])) / 2);
  return { left, right: left + width, top: y - 0.75 * size, bottom: y + 0.15 * size };
}

function strokesOf({ attributes: { d, x1, y1, x2, y2 } }: Shape): Stroke[] {
  const corners = [...String(d ?? `M${x1} ${y1}L${x2} ${y2}`).matchAll(/([ML])([\d.-]+) ([\d.-]+)/g)];
  const spots = corners.map(([, , x, y]) => ({ x: Number(x), y: Number(y) }));
  return spots.flatMap((to, at) => (corners[at]![1] === 'L' ? { from: spots[at - 1]!, to } : []));
}

const endOf = (path: Shape): number => strokesOf(path).at(-1)!.to.y;
const gapOf = (label: Shape, line: Shape): number =>
  Math.min(...textsIn(label).flatMap((text) => strokesOf(line).map((stroke) => gapTo(boxOf(text), stroke))));

/** Where two lines end together, no label can be nearer to one of them. Colour and order then tell them apart. */
function endDefects(path: Shape, paths: readonly Shape[], labels: readonly Shape[]): string[] {
  const labelOf = ({ attributes }: Shape): Shape | undefined => {
    const ink = attributes['class'] === 'ghost' ? 'var(--_muted' : String(attributes['stroke']).slice(0, -1);
    return labels.find((each) => String(textsIn(each)[0]!.attributes['fill']).startsWith(ink));
  };
  const label = labelOf(path);
  if (!label) return ['a line has no name'];
  const texts = textsIn(label);
  const values = texts.filter(({ attributes }) => attributes['font-weight']);
  const away = (line: Shape): number =>
    Math.min(...(values.length > 0 ? values : texts).map((text) => Math.abs(boxOf(text).top + 5 - endOf(line))));
  const isAstray = paths.some(
    (other) => Math.abs(endOf(other) - endOf(path)) >= 4 && !isNearest(away(path), away(other)),
  );
  return isAstray || away(path) > 14 ? [`"${wordsOf(label)}" is not at the end of its line`] : [];
}

/** @param marks - The texts of the captions' marks, which must all be drawn. */
export function chartDefects({ shapes, width, height }: Drawing, marks: readonly string[]): string[] {
  const all = [...new Set(shapes.flatMap(within))];
  const ofClass = (name: string): Shape[] => all.filter(({ attributes }) => attributes['class'] === name);
  const texts = shapes.flatMap(textsIn);
  const paths = all.filter(({ tag, attributes }) => tag === 'path' && attributes['stroke'] && attributes['d']);
  const series = paths.filter(({ attributes }) => !attributes['stroke-dasharray']);
  const stems = ofClass('mark').map((mark) => within(mark)[1]!);
  const strokes = [...paths, ...stems].flatMap(strokesOf);
  const found = series.flatMap((path) => endDefects(path, series, ofClass('end')));
  for (const text of texts) {
    const box = boxOf(text);
    if (strokes.some((stroke) => crosses(stroke, box))) found.push(`a line crosses "${wordsOf(text)}"`);
    if (texts.some((other) => other !== text && gapTo(box, boxOf(other)) === 0))
      found.push(`text covers "${wordsOf(text)}"`);
    if (box.left < -1 || box.top < 0 || box.right > width + 1 || box.bottom > height + 1)
      found.push(`"${wordsOf(text)}" is cut`);
  }
  for (const [at, mark] of ofClass('mark').entries()) {
    const own = gapOf(mark, stems[at]!);
    if (own > 6 || stems.some((stem) => stem !== stems[at] && !isNearest(own, gapOf(mark, stem))))
      found.push(`"${wordsOf(mark)}" is not nearest to its mark`);
  }
  for (const mark of marks) if (!ofClass('mark').map(wordsOf).includes(mark)) found.push(`"${mark}" is missing`);
  const times = texts.filter((text) => text.attributes['text-anchor'] && boxOf(text).bottom > height - 8);
  return times.length < 2 ? [...found, 'the axis has fewer than two times'] : found;
}
