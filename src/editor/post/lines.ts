/** Lines and indentation, so that an edit looks like the text around it. */
import type { Edit, Span } from './types.ts';

export const newlineOf = (text: string): string => /\r\n?|\n/.exec(text)?.[0] ?? '\n';

/** The part of its line that comes before an offset. */
export function lineBefore(text: string, at: number): string {
  const before = text.slice(0, at);
  return before.slice(Math.max(before.lastIndexOf('\n'), before.lastIndexOf('\r')) + 1);
}

export const startsLine = (text: string, at: number): boolean => /^[ \t>]*$/.test(lineBefore(text, at));

/** A line break, and the indentation and quote marks of the line at an offset. A list's bullet becomes spaces. */
export const breakLike = (text: string, at: number): string =>
  newlineOf(text) + /^(?:[ \t]|>(?=[\s>])|(?:[-*+]|\d+[.)]) )*/.exec(lineBefore(text, at))![0].replace(/[^\t>]/g, ' ');

/** Removes a span, with its line if nothing else is on it. */
export function removeSpan(text: string, { from, to }: Span): Edit {
  const rest = /^[ \t]*(\r\n?|\n|$)/.exec(text.slice(to));
  if (!rest || !startsLine(text, from)) return { from, to, text: '' };
  const start = from - lineBefore(text, from).length;
  return { from: rest[1] ? start : Math.max(0, start - newlineOf(text).length), to: to + rest[0].length, text: '' };
}

/** Replaces a span, without touching the start and the end that stay the same. */
export function replaceSpan(text: string, { from, to }: Span, next: string): Edit[] {
  const old = Array.from(text.slice(from, to));
  const wanted = Array.from(next);
  let start = 0;
  while (start < old.length && old[start] === wanted[start]) from += old[start++]!.length;
  while (Math.min(old.length, wanted.length) > start && old.at(-1) === wanted.at(-1)) {
    to -= old.pop()!.length;
    wanted.pop();
  }
  return from === to && start === wanted.length ? [] : [{ from, to, text: wanted.slice(start).join('') }];
}
