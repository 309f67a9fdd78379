/** Finds the texts of a sequence diagram's rows in what the author wrote. */
import { readWithoutState } from '../../models/script/read.ts';
import type { Row } from '../../models/script/script.ts';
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
  const marked = written.slice(from, to).replace(lineBreak, (tag) => '\n'.repeat(tag.length));
  return [...marked.matchAll(/\S(?:.*\S)?/g)].map(({ 0: line, index }) => ({
    from: from + index,
    to: from + index + line.length,
  }));
}

const piece = new RegExp(String.raw`(?:\s|${lineBreak.source})+|(?:#|&#?)\w+;|[^]`, 'gi');

/** Applies changes of the displayed text to the written one, whose other line breaks and entities stay. */
export function rewritten(mermaid: Mermaid, place: Span, changes: readonly Edit[]): Edit {
  const written = mermaid.written.slice(place.from, place.to);
  const offsets = [...written.matchAll(piece)].flatMap(({ 0: each, index }) =>
    Array.from({ length: displayText(mermaid.read(each)).length || 1 }, (_, at) => index + at),
  );
  const at = (offset: number): number => offsets[offset] ?? written.length;
  const edits = changes.map(({ from, to, text }) => ({ from: at(from), to: at(to), text: escapeMermaid(text) }));
  return { ...place, text: applyEdits(written, edits) };
}
