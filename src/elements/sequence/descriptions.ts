/** A sheet's text: the legend under the plot, the summary for screen readers, and the data table. */
import type { Table } from '../../story/concept.ts';
import { eventsOf } from './labels/events.ts';
import { hasExpired } from './recording.ts';
import type { RecordedMessage } from './recording.ts';
import type { Sheet } from './sheet.ts';

/** Builds the legend. A moving window uses one legend for the whole run, to avoid layout shift during playback. */
export function keyOf({ excerpt, frame, replay, words, options }: Sheet): string {
  const { recording, notation } = replay;
  const isFixed = excerpt.valid.untilUs === Infinity;
  const { messages } = isFixed ? excerpt : recording;
  const timeouts = isFixed ? excerpt.timeouts : excerpt.lifelines.flatMap((lifeline) => lifeline.timeouts);
  const hasFolds = isFixed ? frame.folds.length > 0 : notation.followsRequest === true || excerpt.time.folds.length > 0;
  const hasThickLines =
    notation.followsRequest ?? excerpt.lifelines.some(({ spans }) => spans.some(({ thick }) => thick));
  const dotsKey = excerpt.isAnnotated ? 'key-moving-dots' : 'key-dots';

  const marks = [
    timeouts.some(hasExpired) && 'key-wedges',
    hasThickLines && notation.thickMeans,
    (isFixed ? excerpt : recording).remarks.some(({ kind }) => kind === 'bar') && 'key-bars',
    messages.length === 0 ? 'key-empty' : dotsKey,
    messages.some(({ style }) => style.weight !== 'story') && 'key-hairlines',
    messages.some(({ loss }) => loss) && 'key-loss',
    hasFolds && 'key-folds',
    [...(options.oldFuture?.values() ?? [])].some((spans) => spans.length > 0) && 'key-old-future',
  ] as const;
  return [...marks.flatMap((label) => (label ? words.term({ label }) : [])), words.omissions(excerpt)].join(' ').trim();
}

/** The messages whose outcome is known at a time. */
export const endedBy = ({ excerpt }: Sheet, horizonUs: number): readonly RecordedMessage[] =>
  excerpt.messages.filter(({ untilUs }) => untilUs <= horizonUs);

export function summaryOf(sheet: Sheet, horizonUs = Infinity): string {
  const { excerpt, frame, words } = sheet;
  const messages = endedBy(sheet, horizonUs);
  const totals = words.text('sequence.summary', {
    count: messages.length,
    lost: messages.filter(({ loss }) => loss).length,
    nodes: excerpt.lifelines.map(({ id }) => words.name(id)).join(words.text.comma),
    from: words.time(excerpt.fromUs),
    until: words.time(Math.min(excerpt.untilUs, horizonUs)),
  });
  const events = eventsOf(frame, words)
    .filter(({ timeUs }) => timeUs <= horizonUs)
    .sort((a, b) => a.timeUs - b.timeUs)
    .map(({ timeUs, text, spoken = text }) =>
      words.text('sequence.event', { time: words.time(timeUs), event: spoken }),
    );
  return [totals, ...new Set(events), words.omissions(excerpt)].join(' ').trim();
}

function fieldsOf(
  { words, replay }: Sheet,
  { from, to, sender, receiver, style, fromUs, untilUs, loss }: RecordedMessage,
) {
  const nameOf = (id: string, address: string): string =>
    replay.recording.lifelines.get(id)!.addresses.length > 1
      ? `${words.name(id)} (${words.name(address)})`
      : words.name(id);
  return {
    sent: words.time(fromUs),
    message: words.term(style),
    from: nameOf(from, sender),
    to: nameOf(to, receiver),
    outcome: words.term({ label: loss ? `lost-${loss}` : 'arrives', values: { time: words.time(untilUs) } }),
  };
}

export const describeMessage = (sheet: Sheet, message: RecordedMessage): string =>
  sheet.words.text('sequence.details', fieldsOf(sheet, message));

export function tableOf(sheet: Sheet, horizonUs = Infinity): Table {
  const columns = ['sent', 'message', 'from', 'to', 'outcome'] as const;
  return {
    caption: sheet.words.term({ label: 'messages' }),
    columns: columns.map((column) => sheet.words.term({ label: `column-${column}` })),
    rows: endedBy(sheet, horizonUs)
      .map((message) => fieldsOf(sheet, message))
      .map((fields) => columns.map((column) => fields[column])),
  };
}
