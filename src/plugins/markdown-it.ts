/** `ds-elements/markdown-it`, for VitePress, Eleventy and other users of markdown-it. */
import { reserveSpaceFor } from '../document/space/fences.ts';
import type { PluginOptions } from '../fences/build-errors.ts';
import { addFenceRule, type MarkdownIt } from '../fences/markdown-it-rule.ts';

export type { PluginOptions };

/** Replaces `ds` fences, and `mermaid` fences with a `%% ds` line, with diagrams. */
// eslint-disable-next-line import/no-default-export -- Plugins are default exports by convention.
export default function markdownItDs(markdown: MarkdownIt, options?: PluginOptions): void {
  addFenceRule(markdown, options, options?.reserveSpace === false ? undefined : reserveSpaceFor);
}
