/** Edits a post's text, and keeps track of the line that each new line came from. */
import type { Span } from '../source/figures.ts';
import { lineStarts } from '../source/stray-tags.ts';

export interface Edit extends Span {
  readonly text: string;
}

export type Note = (offset: number, text: string) => void;

/** Of two edits that overlap, the first one applies. */
export function apply(source: string, edits: readonly Edit[]): { text: string; lines: number[] } {
  const lines = [1];
  let text = '';
  let done = 0;
  let line = 1;
  const breaksIn = (part: string): number => lineStarts(part).length - 1;
  const end = { from: source.length, to: source.length, text: '' };
  for (const edit of [...edits, end].sort((a, b) => a.from - b.from || a.to - b.to)) {
    if (edit.from < done) continue;
    const kept = source.slice(done, edit.from);
    for (let count = breaksIn(kept); count > 0; count--) lines.push(++line);
    line += breaksIn(source.slice(edit.from, edit.to));
    for (let count = breaksIn(edit.text); count > 0; count--) lines.push(line);
    text += kept + edit.text;
    done = edit.to;
  }
  return { text, lines };
}
