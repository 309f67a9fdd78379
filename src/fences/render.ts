/** Renders fences at build time, for the Markdown plugins. */
import { escapeAttribute, reference } from '../scene/escape.ts';
import { inEnglish } from '../story/text/message.ts';
import { describeProblem } from './fence.ts';
import { element } from './tree.ts';
import type { Fence, FenceElement, FenceNode } from './tree.ts';

/** Without JavaScript, notes are shown as plain text, and minifiers drop the whitespace between them. */
const withBreaks = (node: FenceNode): FenceNode =>
  typeof node === 'string'
    ? node
    : {
        ...node,
        children: node.tag === 'ds-note' ? [element('br', [], []), ...node.children] : node.children.map(withBreaks),
      };

/** The element that replaces a fence: its content, then its error messages. */
export function wrap({ nodes, problems }: Fence): FenceElement {
  const messages = problems.map((problem) =>
    element(
      'p',
      [],
      [element('strong', [], [inEnglish({ template: '⚠ {why}.', values: { why: describeProblem(problem) } })])],
    ),
  );
  return element('div', [['class', 'ds-fence']], [...nodes.map(withBreaks), ...messages]);
}

/** Braces are escaped too, because a template engine may process the output. */
const inert = (text: string): string => escapeAttribute(text).replaceAll('{', reference);

export function toHtml(node: FenceNode): string {
  if (typeof node === 'string') return inert(node);
  const attributes = [...node.attributes].map(([name, value]) => ` ${name}="${inert(value)}"`);
  if (node.tag === 'br' || node.tag === 'link') return `<${node.tag}${attributes.join('')} />`;
  return `<${node.tag}${attributes.join('')}>${node.children.map(toHtml).join('')}</${node.tag}>`;
}
