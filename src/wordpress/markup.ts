/** What the block stores: plain HTML, so that the fallback text survives without the plugin. */
import { parseFragment, serialize } from 'parse5';
import type { SourceProblem } from '../document/source/diagnostics.ts';
import type { SourceElement } from '../document/source/elements.ts';
import { decodeReferences, HtmlProblem, parseHtml } from '../document/source/html.ts';
import { readMarkdown } from '../document/source/markdown.ts';
import { withoutSpace } from '../document/space/style-tag.ts';
import { applyEdits } from '../editor/post/edits.ts';
import { asFile } from '../editor/post/file.ts';
import { treeOf } from '../editor/post/place.ts';
import { readPost } from '../editor/post/post.ts';
import type { Post, Span } from '../editor/post/post.ts';
import { protocolScripts } from '../editor/protocols.ts';
import { plainHtml } from '../editor/share/plain-html.ts';
import { libraryFile } from '../story/source/library-address.ts';
import { escapeText } from '../scene/escape.ts';

/** The protocols that have a script of their own in the plugin, and its path. */
export const pluginScripts: ReadonlyMap<string, string> = new Map(
  [...protocolScripts].map(([tag, url]) => [tag, url.replace('../', '')]),
);

export const spanOf = ({ place: { location } }: SourceElement): Span => ({
  from: location!.startOffset,
  to: location!.endOffset,
});

/** Whether every page of the site has it already. */
function isProvided(element: SourceElement): boolean {
  if (element.localName === 'meta') return true;
  const path = element.getAttribute('src')!.split(/[?#]/, 1)[0]!;
  const isOurs = libraryFile.test(path) || [...pluginScripts.values()].some((own) => path.endsWith(own));
  return isOurs && element.isClosed && !element.textContent.trim();
}

export const asText = (text: string): string => `<pre>${escapeText(text)}</pre>`;

/** A fence leaves out what it may not contain. */
export const fenceProblemsOf = (post: Post): readonly SourceProblem[] =>
  post.fences.length > 0 ? readMarkdown(asFile(post).source, 'commonmark').problems : [];

/** Mermaid text, a fence or HTML, as HTML without our script tags. A fence with a problem stays text. */
export function markupOf(text: string): string {
  const post = readPost(text);
  if (fenceProblemsOf(post).length > 0) return asText(text);
  if (post.figures.length === 0) return text;
  const html = withoutSpace(plainHtml(post));
  const provided = treeOf(html).root.querySelectorAll('script[src],meta[charset]').filter(isProvided);
  return applyEdits(
    html,
    provided.map((element) => ({ ...spanOf(element), text: '' })),
  ).trim();
}

/** A parser drops a tag that never ends, with everything after it. As text, it is still there to be repaired. */
function uncut(html: string): string {
  try {
    parseHtml(html);
    return html;
  } catch (error) {
    if (!(error instanceof HtmlProblem)) throw error;
    return uncut(html.slice(0, error.at)) + html.slice(error.at).replaceAll('<', '&lt;');
  }
}

/**
 * WordPress reads a block back through the DOM, and rejects it if that adds or moves a tag. It also takes the first `>`
 * for the end of a tag.
 */
export const savedForm = (content: string): string =>
  serialize(parseFragment(uncut(content))).replace(
    /<[a-z](?:[^<>"]|"[^"]*")*>/gi,
    (tag) => `<${tag.slice(1, -1).replaceAll('<', '&lt;').replaceAll('>', '&gt;')}>`,
  );

/**
 * Unescapes Mermaid text or fences, which can only make our own elements. Empty for any other text: if an Author's
 * escaped script became markup, an administrator could publish it by mistake.
 */
export function fencedTextOf(escaped: string): string {
  const { text, fences } = readPost(decodeReferences(escaped));
  const outside = applyEdits(
    text,
    fences.map(({ from, to }) => ({ from, to, text: '' })),
  );
  return fences.length > 0 && !/[<{]/.test(outside) ? text : '';
}

/** Saving escapes the arrows and comparisons in charts and attribute values, which makes them hard to edit. */
export function editableForm(content: string): string {
  const kept = fencedTextOf(/^<pre>([^<]*)<\/pre>$/.exec(content)?.[1] ?? '');
  if (fenceProblemsOf(readPost(kept)).length > 0) return kept;
  const plain = content.replace(/<pre\b[^]*?<\/pre>|<[a-z][^<>]*>/gi, (part) =>
    part.replace(/&gt;|(?:&lt;)+(?=[-=\s\d])/g, decodeReferences),
  );
  // In a comment or an unquoted value, a bare `>` would change the markup.
  return savedForm(plain) === savedForm(content) ? plain : content;
}
