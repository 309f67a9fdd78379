/** `ds-elements/remark`, for Docusaurus, Astro, MDX and other users of remark. */
import { reserveSpaceFor } from '../document/space/fences.ts';
import { readFence } from '../fences/fence.ts';
import { toHtml, wrap } from '../fences/render.ts';
import type { FenceNode } from '../fences/tree.ts';
import { errorsInFence, errorsInHtml, reportErrors } from '../fences/build-errors.ts';
import type { PluginOptions } from '../fences/build-errors.ts';
import type { Warning } from '../fences/literal-markdown.ts';

export type { PluginOptions };

/** The parts of mdast, unified and vfile that the plugin uses, so that their types are not dependencies. */
interface MarkdownNode {
  readonly type: string;
  readonly name?: string | null | undefined;
  readonly lang?: string | null | undefined;
  readonly meta?: string | null | undefined;
  readonly value?: string | undefined;
  readonly attributes?: unknown;
  readonly data?: unknown;
  readonly position?: { readonly start: { readonly line: number } } | undefined;
  children?: MarkdownNode[];
}

interface Processor {
  stringify?(tree: MarkdownNode): unknown;
  data(): {
    readonly settings?: { readonly handlers?: object };
    readonly fromMarkdownExtensions?: readonly { readonly enter?: object }[];
  };
}

interface SourceFile {
  readonly path?: string | undefined;
  message(reason: string, place: { line: number; column: number }): unknown;
}

/** Whether the processor writes or reads JSX. MDX can compile plain Markdown too. */
function usesJsx(processor: Processor | undefined): boolean {
  const { settings, fromMarkdownExtensions = [] } = processor?.data() ?? {};
  return (
    'JSXElement' in (settings?.handlers ?? {}) ||
    fromMarkdownExtensions.flat().some(({ enter = {} }) => 'mdxJsxFlowTag' in enter)
  );
}

/**
 * Detects how a compiler that takes Markdown directly treats a diagram. Other compilers throw, since they need an HTML
 * tree.
 */
function probe(processor: Processor | undefined): 'markdown' | 'sanitized' | 'kept' {
  const strong = { type: 'strong', children: [{ type: 'text', value: 'x' }] };
  const paragraph = { type: 'paragraph', data: { hName: 'ds-system' }, children: [strong] };
  try {
    const output = String(processor?.stringify?.({ type: 'root', children: [paragraph] }));
    return /^(?:\*\*|__)x/.test(output) ? 'markdown' : output.startsWith('<strong>') ? 'sanitized' : 'kept';
  } catch {
    return 'kept';
  }
}

const sanitized =
  'remark-html removes diagrams, so this fence stays a code block. Pass { sanitize: false } to remark-html, or use data-ds-fences instead of this plugin';

/** A blank line would end the HTML block. */
const toMarkdown = (node: FenceNode): MarkdownNode => ({ type: 'html', value: toHtml(node).replaceAll('\n', '&#10;') });

/** Not of type `text`, which later plugins would rewrite: `-->` must not become a dash. */
const literal = (value: string): MarkdownNode => ({ type: 'dsText', value });

function toElement(node: FenceNode): MarkdownNode {
  if (typeof node === 'string') return literal(node);
  // An empty string would turn off a boolean HTML attribute, such as `loop`.
  const properties = [...node.attributes].map(([name, value]) => [name, value || true] as const);
  const data = { hName: node.tag, hProperties: Object.fromEntries(properties) };
  return { type: 'dsElement', data, children: node.children.map(toElement) };
}

/** In JSX, `style` must be an object, which MDX takes as a syntax tree. */
function styleObject(style: string): object {
  const entries = style.split('; ').map((declaration) => declaration.split(': '));
  const properties = entries.map((entry) => {
    const [key, value] = entry.map((text) => ({ type: 'Literal', value: text }));
    return { type: 'Property', kind: 'init', key, value };
  });
  const body = [{ type: 'ExpressionStatement', expression: { type: 'ObjectExpression', properties } }];
  const value = JSON.stringify(Object.fromEntries(entries));
  return { type: 'mdxJsxAttributeValueExpression', value, data: { estree: { type: 'Program', body } } };
}

/** On ordinary nodes MDX would rename `for` to `htmlFor`, and replace `<pre>` with the theme's code block. */
function toJsx(node: FenceNode): MarkdownNode {
  if (typeof node === 'string') return literal(node);
  return {
    type: 'mdxJsxTextElement',
    name: node.tag,
    attributes: [...node.attributes].map(([name, value]) => ({
      type: 'mdxJsxAttribute',
      name: name === 'class' ? 'className' : name,
      value: name === 'style' ? styleObject(value) : value,
    })),
    data: { _mdxExplicitJsx: true },
    children: node.children.map(toJsx),
  };
}

/** MDX puts a paragraph inside a `<p>` that spans several lines. Browsers reject that nesting, which breaks hydration. */
const isNestedStep = ({ name, attributes, children = [] }: MarkdownNode): boolean =>
  name === 'p' &&
  children.some(({ type }) => type === 'paragraph') &&
  Array.isArray(attributes) &&
  attributes.some((attribute: MarkdownNode) => attribute.name === 'data-ds-for');

/** Replaces `ds` fences, and `mermaid` fences with a `%% ds` line, with diagrams. */
// eslint-disable-next-line import/no-default-export -- Plugins are default exports by convention.
export default function remarkDs(
  this: unknown,
  options?: PluginOptions,
): (tree: MarkdownNode, file?: SourceFile) => void {
  const processor = this as Processor | undefined;
  return (tree, file) => {
    const output = usesJsx(processor) ? 'jsx' : probe(processor);
    const convert = { jsx: toJsx, markdown: toMarkdown, kept: toElement, sanitized: undefined }[output];
    const errors: Warning[] = [];
    const linked = new Set<string>();
    const visit = (node: MarkdownNode): MarkdownNode | MarkdownNode[] => {
      if (node.children) node.children = node.children.flatMap(visit);
      const { type, lang, meta, value = '', position } = node;
      const line = position?.start.line ?? 0;
      if (type === 'html') errors.push(...errorsInHtml(value, line));
      const fence = type === 'code' && readFence(`${lang ?? ''} ${meta ?? ''}`, value);
      if (!fence) return isNestedStep(node) ? { ...node, name: 'div' } : node;
      errors.push(...errorsInFence(fence, value, line), ...(convert ? [] : [{ line, text: sanitized }]));
      if (!convert) return node;
      const wrapper = wrap(fence);
      return [...(options?.reserveSpace === false ? [] : reserveSpaceFor(wrapper, linked)), wrapper].map(convert);
    };
    visit(tree);
    for (const { line, text } of errors) file?.message(text, { line, column: 1 });
    reportErrors(errors, file?.path, options);
  };
}
