/** The editor's text as a file that the command line can read. */
import { apply } from '../../document/article/edits.ts';
import { isPlayable } from '../../document/source/format.ts';
import { unmarkedFences } from './mermaid-fences.ts';
import type { Post } from './types.ts';

/** In characters. The text is read again after each keystroke. */
export const maxPostLength = 200_000;

/** `lineOffset` is the number of lines before the text: line `n` of the file is line `n - lineOffset` of the text. */
export function asFile({ text, format }: Pick<Post, 'text' | 'format'>) {
  if (text.length > maxPostLength) return { path: 'post.html', source: '', lineOffset: 0 };
  if (format === 'html') return { path: 'post.html', source: text, lineOffset: 0 };
  if (format === 'description') {
    const ticks = '`'.repeat(1 + (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2));
    const source = `${ticks}ds\n${text}${text.endsWith('\n') ? '' : '\n'}${ticks}\n`;
    return { path: 'post.md', source, lineOffset: 1 };
  }
  // Unlike a `%% ds` line, this moves no offset.
  const asOurs = unmarkedFences(text)
    .filter(({ source }) => isPlayable(source))
    .map(({ info }) => ({ ...info, text: 'ds'.padEnd(info.to - info.from) }));
  return { path: 'post.md', source: apply(text, asOurs).text, lineOffset: 0 };
}
