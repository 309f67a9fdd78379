/** Finds the comments that readers must not receive. `build` and the editor's Share menu both remove them. */
import { isSequenceDiagram, statementsOf } from '../../fences/fence.ts';
import { mermaidComments } from '../../models/kernel/comments.ts';
import { sequenceComments } from '../../models/script/comments.ts';
import { flowchartComments, flowComments } from '../../models/system/reading/comments.ts';
import { attributeOf, descendants, hasWord } from '../article/tree.ts';
import type { Element, Parent } from '../article/tree.ts';

type Node = Parent['childNodes'][number];
type Text = Extract<Node, { value: string }>;

/**
 * How comments are written in the text of a diagram.
 * @param isFlow - Whether the text is that of a `flow` attribute, which may also hold a flowchart.
 */
export function syntaxOf(text: string, isFlow: boolean): RegExp {
  if (/^\s*(?:flowchart|graph)\b(?!.*\s>\s)/.test(statementsOf(text))) return flowchartComments;
  return isFlow ? flowComments : isSequenceDiagram(text) ? sequenceComments : mermaidComments;
}

/** Those without words stay, because frameworks use them to mark places. */
export const isPrivateComment = (node: Node): boolean => 'data' in node && /[\p{L}\p{N}]/u.test(node.data);

/** Each node that has children, or the content of it if it is a `<template>`. */
export const parentsIn = (document: Parent): Parent[] =>
  [document, ...descendants(document)].map((each) => ('content' in each ? each.content : each));

const textsIn = ({ childNodes }: Element): Text[] =>
  childNodes.flatMap((node) => {
    if ('value' in node) return node;
    const isCode = 'tagName' in node && /^(?:pre|code|script)$/.test(node.tagName) && !attributeOf(node, 'slot');
    return isCode ? textsIn(node) : [];
  });

/** An element that an author describes in text, with the attribute and the nodes that hold that text. */
interface Described {
  readonly element: Element;
  readonly flow: Element['attrs'][number] | undefined;
  readonly texts: readonly Text[];
}

export function describedDiagrams(document: Parent): Described[] {
  return descendants(document).flatMap((element) => {
    const isOurs = /^ds-(?:ds-)?(?:system|script)$/.test(
      element.tagName.startsWith('ds-') ? element.tagName : `ds-${attributeOf(element, 'data-ds')}`,
    );
    if (!isOurs && !hasWord(element, 'class', 'mermaid')) return [];
    const flow = element.attrs.find(({ name }) => /^(?:data-ds-)?flow$/.test(name));
    return { element, flow, texts: textsIn(element) };
  });
}
