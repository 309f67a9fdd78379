/** The rule that renders fences in markdown-it. The editor uses it without the code that measures diagrams. */
import { errorsInFence, errorsInHtml, reportErrors } from './build-errors.ts';
import type { PluginOptions } from './build-errors.ts';
import { readFence } from './fence.ts';
import { toHtml, wrap } from './render.ts';
import type { FenceElement, FenceNode } from './tree.ts';

interface State {
  readonly tokens: readonly {
    type: string;
    content: string;
    readonly info: string;
    readonly map?: readonly number[] | null;
  }[];
  readonly env?: unknown;
}

/** The part of markdown-it that the plugin uses, so that its types are not a dependency. */
export interface MarkdownIt {
  readonly core: { readonly ruler: { push(name: string, rule: (state: State) => void): void } };
}

/** Where VitePress and Eleventy put the file path. */
interface Environment {
  readonly relativePath?: unknown;
  readonly page?: { readonly inputPath?: unknown };
}

type Reserve = (fence: FenceElement, linked: Set<string>) => FenceElement[];

/** Vue drops blank text between two elements if it has a line break, which would join their words. */
const withPlainSpaces = (node: FenceNode): FenceNode =>
  typeof node === 'string'
    ? node.replace(/^[ \t\r\n]+$/, ' ')
    : { ...node, children: node.children.map(withPlainSpaces) };

export function addFenceRule(markdown: MarkdownIt, options?: PluginOptions, reserve?: Reserve): void {
  // A core rule runs before highlighters and Mermaid plugins render, whatever order they were added in.
  markdown.core.ruler.push('ds-elements', ({ tokens, env }) => {
    const linked = new Set<string>();
    const errors = tokens.flatMap((token) => {
      const { type, info, content, map } = token;
      const line = (map?.[0] ?? 0) + 1;
      if (type === 'html_block') return errorsInHtml(content, line);
      const fence = type === 'fence' && readFence(info, content);
      if (!fence) return [];
      token.type = 'html_block';
      const wrapper = wrap(fence);
      const before = reserve?.(wrapper, linked).map(toHtml).join('') ?? '';
      // Without `v-pre`, Vue would treat the tags as components.
      token.content = `${before}${toHtml(withPlainSpaces(wrapper)).replace('>', ' v-pre>')}\n`;
      return errorsInFence(fence, content, line);
    });
    const { relativePath, page } = (env ?? {}) as Environment;
    reportErrors(errors, relativePath ?? page?.inputPath, options);
  });
}
