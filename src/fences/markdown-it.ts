/** `ds-elements/markdown-it`, for VitePress, Eleventy and other users of markdown-it. */
import { readFence } from './fence.ts';
import { toHtml, wrap } from './render.ts';

interface State {
  readonly tokens: readonly { type: string; content: string; readonly info: string }[];
}

/** The part of markdown-it that the plugin uses, so that its types are not a dependency. */
interface MarkdownIt {
  readonly core: { readonly ruler: { push(name: string, rule: (state: State) => void): void } };
}

/** Replaces `ds` fences, and `mermaid` fences with a `%% ds` line, with diagrams. */
// eslint-disable-next-line no-restricted-syntax -- Plugins are default exports by convention.
export default function markdownItDs(markdown: MarkdownIt): void {
  // A core rule runs before highlighters and Mermaid plugins render, whatever order they were added in.
  markdown.core.ruler.push('ds-elements', ({ tokens }) => {
    for (const token of tokens) {
      const fence = token.type === 'fence' && readFence(token.info, token.content);
      if (!fence) continue;
      token.type = 'html_block';
      // Without `v-pre`, Vue would take the tags for its own components.
      token.content = `${toHtml(wrap(fence)).replace('>', ' v-pre>')}\n`;
    }
  });
}
