/** What a reader could misread in the sequence diagram of a figure. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { enclosingOf } from '../../../src/document/source/figure-strip.ts';
import type { PlacedLabel } from '../../../src/elements/sequence/labels/annotation.ts';
import { pointStroke } from '../../../src/elements/sequence/labels/label-rule.ts';
import { contains, isStopped } from '../../../src/elements/sequence/recording.ts';
import { routeOf, strokeOf } from '../../../src/elements/sequence/routes.ts';
import { readSheet } from '../../../src/elements/sequence/sequence.poster.ts';
import type { Sheet } from '../../../src/elements/sequence/sheet.ts';
import { crosses, gapTo, isNearest } from '../../../src/scene/layout/nearness.ts';
import { namedFigure } from '../../../src/story/figure/span.ts';
import type { Shape } from '../../../src/story/plot/shapes.ts';

/** The strip of a built-in figure at its ending. */
export function sheetAtEnd(diagram: Diagram, width: number, edits = {}): Promise<Sheet> {
  const [{ story }, figure] = [diagram, enclosingOf(diagram)!];
  const attributes = new Map(Object.entries<string>({ ...namedFigure(diagram)!.strip!.attributes, ...edits }));
  return readSheet({ stories: [story], attributes, width, nowMs: figure.endMs, text: story.text, figure });
}

const visibleTexts = (shape: Shape): Shape[] =>
  shape.attributes['visibility'] === 'hidden'
    ? []
    : typeof shape.content === 'string'
      ? [shape]
      : shape.content.flatMap(visibleTexts);

export const textsOf = (sheet: Sheet): Shape[] => sheet.draw(sheet.options.nowUs).shapes.flatMap(visibleTexts);

function* misplaced({ frame, excerpt, words }: Sheet, label: PlacedLabel, others: readonly PlacedLabel[]) {
  const { text, messages, lane, isMoment, isInside, box } = label;
  const arrows = excerpt.messages.map((message) => ({ message, ...strokeOf(frame, routeOf(frame, message)) }));
  const own = arrows.filter(({ message }) => messages?.includes(message));
  const rest = arrows.filter((arrow) => !own.includes(arrow));
  const lineAt = (y: number) => ({ from: { x: frame.start, y }, to: { x: frame.end, y } });
  const lifelines = frame.lanes.filter((y) => y !== lane).map(lineAt);
  const across = excerpt.remarks
    .filter((remark) => !remark.lane)
    .map(({ fromUs }) => frame.along(fromUs))
    .map((x) => ({ from: { x, y: frame.firstLane }, to: { x, y: frame.lastLane } }));
  if ([...rest, ...lifelines, ...across].some((line) => crosses(line, box))) yield 'has a line through it';
  if (others.some((other) => !isInside && !other.isInside && gapTo(box, other.box) < 4)) yield 'touches another label';
  const isBy = (subjects: typeof lifelines, rivals: typeof lifelines): boolean => {
    const gap = Math.min(...subjects.map((subject) => gapTo(box, subject)));
    return gap <= 12 && rivals.every((rival) => isNearest(gap, gapTo(box, rival)));
  };
  const dotOf = ({ anchors }: PlacedLabel) => pointStroke(frame, anchors[0]!);
  const dots = others.filter((other) => other.isMoment && other.text !== text).map(dotOf);
  const unlike = rest.filter(({ message }) => words.term(message.style) !== text);
  if (isMoment && !isBy([dotOf(label)], dots)) yield 'is not nearest to its dot';
  if (messages && !isMoment && !isBy(own, unlike)) yield 'is not nearest to its arrow';
  if (lane !== undefined && !isBy([lineAt(lane)], lifelines)) yield 'is not nearest to its lifeline';
}

/** The labels and the texts are parameters so that a test can plant a fault in them. */
export function sequenceDefects(sheet: Sheet, labels = sheet.labels, texts = textsOf(sheet)): string[] {
  const { frame, excerpt, words } = sheet;
  const symbols = [
    ...excerpt.messages.map(({ style }) => style),
    ...excerpt.lifelines.flatMap((lifeline) => frame.phasesOf(lifeline)),
    ...excerpt.remarks
      .filter(({ kind, label }) => kind !== 'dot' || label === 'custom-mark')
      .map((remark) => (remark.untilUs <= excerpt.untilUs && remark.result) || remark),
    ...excerpt.partitions.map(
      ({ sides }) => ({ label: sides.size > 0 ? 'partition' : 'link-cut', values: {} }) as const,
    ),
    ...excerpt.lifelines
      .flatMap(({ spans }) => spans.filter((span) => isStopped(span) && contains(excerpt, span.fromUs)))
      .map(({ role }) => ({ label: role === 'crashed' ? 'crashes' : 'freezes', values: {} }) as const),
    ...(excerpt.timeouts.length > 0 ? [{ label: 'election-timeout', values: {} } as const] : []),
    ...(excerpt.messages.some(({ loss }) => loss) ? [{ label: 'lost', values: {} } as const] : []),
  ];
  const names = new Set(
    symbols.map(({ label, values }) => words.term({ label, values: { ...values, node: '' } }).trim()),
  );
  const shown = texts.flatMap(({ content }) => String(content).split(/ · |× /));
  const times = texts.filter(({ content }) => /^[\d.,]+$/.test(String(content)));
  const rows = new Set(times.map(({ attributes }) => Number(attributes['y'])));
  const hasScale = times.length >= 2 && rows.size === 1;
  const skips = frame.folds.map(({ fromUs, untilUs }) => words.duration(untilUs - fromUs));
  const explainsFolds = skips.length === 0 || skips.some((time) => shown.some((text) => text.includes(time)));
  return [
    ...labels.flatMap((label) => {
      const others = labels.filter((other) => other !== label);
      return [...misplaced(sheet, label, others)].map((defect) => `"${label.text}" ${defect}`);
    }),
    ...[...names].filter((name) => !shown.includes(name)).map((name) => `"${name}" is missing`),
    ...(excerpt.messages.length > 12 ? ['there are more than twelve messages'] : []),
    ...(explainsFolds ? [] : ['no fold says how much time it skips']),
    ...([...rows].every((y) => y >= frame.axis + 16) ? [] : ['the times do not stand under the track']),
    ...(hasScale ? [] : ['the axis needs two times in one row']),
  ];
}
