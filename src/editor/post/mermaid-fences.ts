/** `mermaid` fences without a `%% ds` line. A page leaves them to Mermaid, but whoever pastes one here wants to see it. */
import { blocksOf } from '../../document/source/stray-tags.ts';
import { marker } from '../../fences/fence.ts';
import { readInfo } from '../../fences/info.ts';
import type { Span } from './types.ts';

/** Group 1 ends with the backticks, and group 2 is the rest of the line. */
export const openingLine = /^(.*?(?:`{3,}|~{3,}|:{3,}))(.*)(?:\r\n?|\n)?/;

/** `info` is the rest of the opening line, after the backticks. */
export function unmarkedFences(text: string): { readonly info: Span; readonly source: string }[] {
  if (!/mermaid/i.test(text)) return [];
  return blocksOf(text, 'commonmark').flatMap(({ kind, from, to }) => {
    const [opening = '', lead = '', info = ''] = openingLine.exec(text.slice(from, to)) ?? [];
    const source = text.slice(from + opening.length, to).replace(/^[ \t]*>[ \t>]*/gm, '');
    if (kind !== 'fence' || readInfo(info)?.language !== 'mermaid' || marker.test(source)) return [];
    return { info: { from: from + lead.length, to: from + lead.length + info.length }, source };
  });
}
