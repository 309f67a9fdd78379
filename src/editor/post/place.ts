/** Where an element of parsed HTML is in the editor's text. */
import { parseTree } from '../../document/source/elements.ts';
import type { SourceElement } from '../../document/source/elements.ts';
import { HtmlProblem, parseHtml } from '../../document/source/html.ts';
import type { Part, WrittenAttribute } from './types.ts';

export type Place = Pick<Part, 'from' | 'to' | 'content' | 'written' | 'description'>;

/** Maps an offset of the parsed HTML to one of the text. */
export type ToText = (offset: number) => number;

/** If the HTML ends inside a tag, the tree has what comes before it. */
export function treeOf(html: string, isJsx = false): { readonly root: SourceElement; readonly isCut: boolean } {
  try {
    const { tags, document } = parseHtml(html);
    return { root: parseTree(html, tags, isJsx, document), isCut: false };
  } catch (error) {
    if (!(error instanceof HtmlProblem)) throw error;
    return { root: treeOf(html.slice(0, error.at), isJsx).root, isCut: true };
  }
}

const assignment = /(\s*=\s*)(?:"([^"]*)"|'([^']*)'|([^\s>]*))/y;

function attributesOf({ place }: SourceElement, html: string, toText: ToText): WrittenAttribute[] {
  return place.start!.attributes.map(({ name, at }) => {
    assignment.lastIndex = at + name.length;
    const [all = '', equals, , , bare] = assignment.exec(html) ?? [];
    const from = toText(at);
    const quote = bare === undefined ? 1 : 0;
    const to = from + name.length + all.length;
    const value = equals ? { from: from + name.length + equals.length + quote, to: to - quote } : undefined;
    return { name, from, to, value };
  });
}

const lines = 'ds-at,ds-note,ds-node,ds-link';

export function placeOf(element: SourceElement, html: string, toText: ToText): Place | undefined {
  const { start, end, location } = element.place;
  if (!start || !location) return undefined;
  // An unclosed caption contains the lines that follow it, which are not part of it.
  const next = element.matches(lines) ? element.querySelector(lines)?.place.start?.from : undefined;
  const closing = next === undefined ? end : undefined;
  const contentEnd = closing?.from ?? start.to + html.slice(start.to, next ?? location.endOffset).trimEnd().length;
  return {
    from: toText(start.from),
    to: toText(closing?.to ?? contentEnd),
    content: { from: toText(start.to), to: toText(Math.max(start.to, contentEnd)) },
    written: attributesOf(element, html, toText),
  };
}
