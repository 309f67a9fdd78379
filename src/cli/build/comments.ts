/** Removes the comments from a built page: those of HTML, and those in the text of its diagrams. */
import type { Parent } from '../../document/article/tree.ts';
import { describedDiagrams, isPrivateComment, parentsIn, syntaxOf } from '../../document/source/private-comments.ts';
import { withoutComments } from '../../models/kernel/comments.ts';

export function removeComments(document: Parent): void {
  for (const parent of parentsIn(document))
    parent.childNodes = parent.childNodes.filter((node) => !isPrivateComment(node));
  for (const { flow, texts } of describedDiagrams(document))
    for (const each of flow ? [flow, ...texts] : texts)
      each.value = withoutComments(each.value, syntaxOf(each.value, flow !== undefined));
}
