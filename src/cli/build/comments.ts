/** Removes the comments from a built page: those of HTML, and those in the text of its diagrams. */
import { serialize } from 'parse5';
import { descendants, parseDocument } from '../../document/article/tree.ts';
import type { Parent } from '../../document/article/tree.ts';
import { describedDiagrams, isPrivateComment, parentsIn, syntaxOf } from '../../document/source/private-comments.ts';
import { withoutComments } from '../../models/kernel/comments.ts';

function removeComments(document: Parent): void {
  for (const parent of parentsIn(document))
    parent.childNodes = parent.childNodes.filter((node) => !isPrivateComment(node));
  for (const { flow, texts } of describedDiagrams(document))
    for (const each of flow ? [flow, ...texts] : texts)
      each.value = withoutComments(each.value, syntaxOf(each.value, flow !== undefined));
}

/** A parser drops the first line break of these elements, and the result is parsed again. */
function protectLineBreaks(document: Parent): void {
  for (const { tagName, childNodes } of descendants(document)) {
    const [first] = childNodes;
    if (/^(?:pre|textarea)$/.test(tagName) && first && 'value' in first) first.value = `\n${first.value}`;
  }
}

export function pageWithoutComments(html: string): string {
  const document = parseDocument(html);
  removeComments(document);
  protectLineBreaks(document);
  return serialize(document, { scriptingEnabled: false });
}
