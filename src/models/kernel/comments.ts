/** Finds the author's comments in the text of a diagram. Built pages, shared markup and saved runs leave them out. */
import { marker } from './marker.ts';

/** Every kind of Mermaid diagram has these. */
export const mermaidComments = /^[^\S\n]*%%.*/gm;

/** Directives, corrections and the `%% ds` line have an effect, so they stay. */
const hasEffect = (line: string): boolean => /^\s*%%(?:\{|\s*(?:<|&lt;)ds-)/i.test(line) || marker.test(line);

/**
 * Where the comments are. One may lie inside another.
 * @param syntax - Matches the further comments of this kind of text. With group 1, it skips text that holds none.
 */
export const commentsIn = (text: string, syntax: RegExp): { from: number; to: number }[] =>
  [...text.matchAll(mermaidComments), ...text.matchAll(syntax)]
    .filter(([comment, skipped]) => !skipped && !hasEffect(comment))
    .map(({ 0: comment, index }) => ({ from: index, to: index + comment.length }));

/** The line breaks stay, because events and messages refer to lines by their numbers. */
export function withoutComments(text: string, syntax: RegExp): string {
  const characters = text.split('');
  for (const { from, to } of commentsIn(text, syntax)) characters.fill('', from, to);
  return characters.join('');
}
