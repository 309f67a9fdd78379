/** The text that `ds-elements explain` prints. */
import type { DoubtfulGuess, Explanation, Guess } from '../elements/system/explain/index.ts';
import { oneLine } from './source/page.ts';

const headings: Readonly<Record<Guess['about'], string>> = {
  traffic: 'Added clients',
  part: 'Kinds of parts (clients send the requests)',
  link: 'Kinds of links',
  direction: 'Links that were reversed',
  routing: 'Routing (all: in turn; one: a fixed split; pool: skips targets that are down)',
  cache: 'Caches',
  standby: 'Standbys',
};

const lineWidth = 100;
/** A cell wider than this pushes the rest of its row to the right. */
const widestColumn = 40;
/** The short report has at most this many lines, and two more for each further part. */
const screen = { lines: 40, parts: 15 };

/** East Asian characters and emoji take two terminal cells. */
const widthOf = (text: string): number =>
  [
    ...text
      .replace(/\p{M}/gu, '')
      .replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{Emoji_Presentation}]/gu, '..'),
  ].length;

function columns(rows: readonly (readonly string[])[]): readonly string[] {
  const widths = (rows[0] ?? []).map((_, at) =>
    Math.min(widestColumn, Math.max(...rows.map((row) => widthOf(row[at]!)))),
  );
  const padded = (cell: string, at: number): string => cell + ' '.repeat(Math.max(0, widths[at]! - widthOf(cell)));
  return rows.map((row) => `  ${row.map(padded).join('  ')}`.trimEnd());
}

/** Corrections that differ in one value share a line. */
function correctionLines({ corrections }: Guess): readonly string[] {
  const groups = new Map<string, readonly [line: string, ...values: string[]]>();
  for (const { value, line } of corrections) {
    const key = line.replace(/ (kind|routing)="\w+"/, ' $1');
    groups.set(key, groups.has(key) ? [...groups.get(key)!, value] : [line]);
  }
  return [...groups.values()].map(
    ([line, ...values]) => `      ${line}${values.length > 0 ? `  (or ${values.join(', ')})` : ''}`,
  );
}

const section = (heading: string, lines: readonly string[]): readonly string[] =>
  lines.length > 0 ? ['', heading, ...lines] : [];

/** Breaks at spaces, and within a word only if it is longer than a line. */
function wrap(text: string, width: number): string[] {
  const lines = [''];
  for (const word of oneLine(text).split(' ')) {
    const last = lines.at(-1)!;
    if (last !== '' && widthOf(`${last} ${word}`) > width) lines.push('');
    else if (last !== '') lines[lines.length - 1] += ' ';
    for (const letter of word) {
      if (widthOf(lines.at(-1)! + letter) > width) lines.push('');
      lines[lines.length - 1] += letter;
    }
  }
  return lines;
}

/** Wraps text behind a prefix. If it needs more than `most` lines, an ellipsis replaces the rest. */
function paragraph(prefix: string, text: string, most = Infinity, indent = widthOf(prefix)): readonly string[] {
  const width = lineWidth - indent;
  const whole = wrap(text, width);
  const lines = whole.length > most ? wrap(text, width - 2).slice(0, most) : whole;
  if (whole.length > most) lines[most - 1] += ' …';
  return lines.map((line, at) => (at === 0 ? prefix : ' '.repeat(indent)) + line);
}

/** A part's name, with the numbers of the doubtful guesses that would change its row. */
function marked(part: string, name: string, doubts: readonly DoubtfulGuess[]): string {
  const numbers = doubts.flatMap((doubt, at) =>
    [doubt, ...doubt.similar].some(({ parts }) => parts.includes(part)) ? at + 1 : [],
  );
  return numbers.length > 0 ? `${name} [${numbers.join()}]` : name;
}

function crashRows({ rows, crashes }: Explanation, doubts: readonly DoubtfulGuess[], most: number): readonly string[] {
  return rows.flatMap(({ summary, parts }) => {
    const names = crashes.flatMap(({ part, name }) => (parts.includes(part) ? marked(part, name, doubts) : []));
    return paragraph('  ', `${names.join(', ')}: ${summary}`, most * parts.length, 4);
  });
}

function doubtLines({ text, change, correction, similar }: DoubtfulGuess, at: number, most: number): readonly string[] {
  const others = similar.length > 0 ? ` Likewise: ${similar.map(({ subject }) => subject).join(', ')}.` : '';
  // The markup is not wrapped, so that it can be copied.
  return [...paragraph(`  ${at + 1}. `, `${text} ${change}${others}`, most), `     ${oneLine(correction.line)}`];
}

/** @param most - The number of lines that an item can take. */
function overview(heading: string, explanation: Explanation, doubts: readonly DoubtfulGuess[], most: number) {
  const { verdict, senders, crashes, period } = explanation;
  const clients = senders.map(({ id, name, isAdded }) => marked(id, isAdded ? `${name} (added)` : name, doubts));
  const [from, until] = [period.from, period.until].map((ms) => (ms - (crashes[0]?.time ?? 0)) / 1000);
  const restarts = crashes.some(({ restart }) => restart && restart.recovers !== null);
  return [
    oneLine(heading),
    ...verdict.flatMap((line) => paragraph('', line, most, 2)),
    ...(clients.length > 0 ? paragraph('', `Clients: ${clients.join(', ')}`, most, 2) : []),
    ...section(
      `What happens to requests if a part crashes (all its replicas; ${from} to ${until} s later${restarts ? ' or while down' : ''})`,
      crashRows(explanation, doubts, most),
    ),
    ...section(
      'Doubtful guesses ([1] marks rows that depend on guess 1). If one is wrong, add its line.',
      doubts.flatMap((doubt, at) => doubtLines(doubt, at, most)),
    ),
  ];
}

const heightOf = (lines: readonly string[]): number =>
  lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / lineWidth)), 0);

/** Fits on a screen. If it has to, it shortens the items, and then leaves out the last doubtful guesses. */
export function shortReport(heading: string, explanation: Explanation): string {
  const { crashes, senders, doubts: notes, doubtfulGuesses } = explanation;
  const room = screen.lines + 2 * Math.max(0, crashes.length + senders.length - screen.parts);
  // The table already shows idle parts, and databases whose crash changes nothing.
  const overload = notes.filter(({ about }) => about === 'overload');
  const report = (count: number, most: number): readonly string[] => [
    ...overview(heading, explanation, doubtfulGuesses.slice(0, count), most),
    '',
    ...overload.flatMap(({ text }) => paragraph('Note: ', text, most)),
    'Add --all for every guess, the assumed numbers and each crash in full.',
  ];
  const tries = [
    [5, Infinity],
    [5, 4],
    [5, 3],
    [5, 2],
    [4, 2],
    [3, 2],
    [5, 1],
    [3, 1],
    [0, 1],
  ] as const;
  const reports = tries.map(([count, most]) => report(count, most));
  return (reports.find((lines) => heightOf(lines) <= room) ?? reports.at(-1)!).join('\n');
}

export function fullReport(heading: string, explanation: Explanation): string {
  const { guesses, numbers, doubts, doubtfulGuesses, method, crashes } = explanation;
  return [
    ...overview(heading, explanation, doubtfulGuesses, Infinity),
    ...section(
      'Notes',
      doubts.map(({ text }) => `  ${text}`),
    ),
    ...section(`Crashes. ${method}`, columns(crashes.map(({ name, sentences }) => [name, sentences.join(' ')]))),
    ...(guesses.length > 0 ? ['', 'To correct a guess, add the line under it with the right value.'] : []),
    ...Object.entries(headings).flatMap(([topic, title]) => {
      const own = guesses.filter(({ about }) => about === topic);
      const rows = columns(own.map(({ subject, value, reason }) => [subject, value, reason]));
      return section(
        title,
        own.flatMap((guess, at) => [rows[at]!, ...correctionLines(guess)]),
      );
    }),
    ...section(
      'Assumed numbers (set rate, replicas, workers or time on a <ds-node>)',
      columns(numbers.map(({ subject, text }) => [subject, text])),
    ),
  ]
    .map(oneLine)
    .join('\n');
}
