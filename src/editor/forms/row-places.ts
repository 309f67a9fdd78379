/** Finds the texts of a sequence diagram's rows in what the author wrote. */
import { readWithoutState } from '../../models/script/read.ts';
import type { Row } from '../../models/script/script.ts';
import { windowsPath } from '../../models/script/read-state.ts';
import { displayText } from '../../models/script/statements.ts';
import { applyEdits } from '../post/edits.ts';
import type { Edit, Span } from '../post/types.ts';
import { escapeMermaid } from './mermaid.ts';
import type { Mermaid } from './mermaid.ts';

export const linesOf = (text: string) => [...text.matchAll(/(?<=^|\n).*/g)];

/** For each row, the offset of its line in the post. */
export function rowOffsets({ from, written }: Mermaid, rows: readonly Row[]): number[] {
  const lines = linesOf(written);
  return rows.map(({ line }) => from + (lines[line - 1]?.index ?? 0));
}

/** Also as it is written in HTML. */
export const lineBreak = /\\n|(?:<|&lt;)\/?br\s*\/?(?:>|&gt;)/gi;

/** What the picture shows for a part of the written text. */
export const shownAt = ({ written, read }: Mermaid, { from, to }: Span): string =>
  displayText(read(written.slice(from, to)));

function candidatesFor(mermaid: Mermaid, lines: ReturnType<typeof linesOf>, row: Row): Span[] {
  const { 0: line = '', index = 0 } = lines[row.line - 1] ?? {};
  const opener = row.kind === 'branch' ? new RegExp(`${row.keyword}\\s*`, 'gi') : /[:：]\s*(?:(?:no)?wrap:\s*)?/g;
  const ends = [...line.matchAll(/\s*(?:;|$)/g)].map((end) => end.index);
  return [...line.matchAll(opener)]
    .map((start) => start.index + start[0].length)
    .flatMap((from) => ends.filter((to) => to >= from).map((to) => ({ from: index + from, to: index + to })))
    .filter((span) => shownAt(mermaid, span) === row.text);
}

/** By a row's index, where its whole text is, with its state. Semicolons can put several rows on a line. */
export function rowPlaces(mermaid: Mermaid): (Span | undefined)[] {
  const lines = linesOf(mermaid.written);
  let end = 0;
  return readWithoutState(mermaid.source).rows.map((row) => {
    const place = row.kind === 'end' ? undefined : candidatesFor(mermaid, lines, row).find(({ from }) => from >= end);
    end = place?.to ?? end;
    return place;
  });
}

/** The lines of a row's text, without the breaks and spaces between them. */
export function linesIn({ written }: Mermaid, { from, to }: Span): Span[] {
  const marked = written
    .slice(from, to)
    .replace(windowsPath, (path) => path.replaceAll('\\', '/'))
    .replace(lineBreak, (tag) => '\n'.repeat(tag.length));
  return [...marked.matchAll(/\S(?:.*\S)?/g)].map(({ 0: line, index }) => ({
    from: from + index,
    to: from + index + line.length,
  }));
}

const tag = String.raw`(?:<|&lt;)/?[a-z]+(?:\s[^<>]*?)?(?:>|&gt;)`;
const space = String.raw`(?:\s|${lineBreak.source})+`;
const piece = new RegExp(String.raw`(?<space>${space})|(?<tag>${tag})|(?:#|&#?)\w+;|[^]`, 'iy');

/** For each character of the displayed text, where it is in the written one. */
function spansOf(shown: string, written: string, read: Mermaid['read']): Span[] {
  const spans: Span[] = [];
  for (let from = 0, to = 0; from < written.length; from = to) {
    piece.lastIndex = from;
    const { 0: found, groups } = piece.exec(written)!;
    // A value shows a tag or a `\n` as it was typed.
    const isTyped = (groups!['tag'] ?? groups!['space']) && shown.startsWith(read(found), spans.length);
    const each = isTyped ? /^&lt;|[^]/.exec(found)![0] : found;
    const length = groups!['tag'] && !isTyped ? 0 : displayText(read(each)).length || 1;
    to = from + each.length;
    for (let count = 0; count < length; count++) spans.push({ from, to });
  }
  return spans;
}

/** Applies changes of the displayed text to the written one, whose other line breaks, entities and formatting stay. */
export function rewritten(
  mermaid: Mermaid,
  place: Span,
  changes: readonly Edit[],
  shown = shownAt(mermaid, place),
): Edit {
  const written = mermaid.written.slice(place.from, place.to);
  const spans = spansOf(shown, written, mermaid.read);
  const edits = changes.map(({ from, to, text }) => {
    const start = spans[from]?.from ?? written.length;
    return { from: start, to: to > from ? (spans[to - 1]?.to ?? written.length) : start, text: escapeMermaid(text) };
  });
  return { ...place, text: applyEdits(written, edits) };
}
