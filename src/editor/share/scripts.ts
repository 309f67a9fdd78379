/** The script tags that a post needs, and those that it has. */
import type { SourceElement } from '../../cli/source/elements.ts';
import { isOurs } from '../../story/markup/tags.ts';
import { quoted } from '../../story/markup/write-markup.ts';
import type { Post } from '../post/post.ts';
import { protocolScripts, protocolsIn } from '../protocols.ts';
import { listed, localNotes } from './form.ts';

const libraryFile = /(?:^|\/)ds-elements(?:@[^/]+|(?:\.classic|\.all|\.min)?\.js)?$/;
const harmless = /^(?:src|type|async|defer|integrity|crossorigin|data-version|data-ds-fences)$/;
const library = '../cdn/ds-elements.js';

const pathOf = (script: SourceElement): string => script.getAttribute('src')!.split(/[?#]/, 1)[0]!;
const scriptsIn = ({ root }: Post): SourceElement[] => root.querySelectorAll('script[src]');

export const libraryScriptIn = (post: Post): SourceElement | undefined =>
  scriptsIn(post).find((script) => libraryFile.test(pathOf(script)));

/** The URLs of scripts that are not this site's, whatever their files are called. */
export function foreignScripts(post: Post, page: string): string[] {
  const own = [library, ...protocolScripts.values()].map((url) => new URL(url, page).href);
  return scriptsIn(post).flatMap((script) => {
    const src = script.getAttribute('src')!;
    // `data-ds-files` moves the library to another host, and a script in an SVG ignores its `src`.
    const extras = script.getAttributeNames().filter((name) => !harmless.test(name));
    if (script.textContent.trim()) extras.push('inline code');
    return extras.length > 0 ? `${src} (with ${listed(extras)})` : own.includes(src) ? [] : src;
  });
}

/** The tags that the post lacks, and notes on the files that it needs. */
export function scriptsFor(post: Post, page: string, libraryAttributes = ''): { tags: string[]; notes: string[] } {
  const tagFor = (url: string, attributes = ''): string =>
    `<script type="module" src=${quoted(new URL(url, page).href)}${attributes}></script>`;
  const protocols = [...new Set([...post.figures, ...protocolsIn(post.html)].map(({ tag }) => tag))].filter(
    (tag) => !isOurs(tag) && !scriptsIn(post).some((script) => `/${pathOf(script)}`.endsWith(`/${tag}.js`)),
  );
  const tags = [
    ...(libraryScriptIn(post) ? [] : [tagFor(library, libraryAttributes)]),
    ...protocols.flatMap((tag) => protocolScripts.get(tag) ?? []).map((url) => tagFor(url)),
  ];
  const unknown = protocols.filter((tag) => !protocolScripts.has(tag)).map((tag) => `<${tag}>`);
  const sources = post.root.querySelectorAll('[src]').map((element) => element.getAttribute('src')!);
  const relative = sources.filter((src) => !/^(?:[a-z]+:|\/\/|$)/i.test(src));
  const usesSite = tags.length > 0 || sources.some((src) => src.startsWith(new URL('/', page).href));
  const notes = usesSite ? localNotes('The script tag', page) : [];
  if (unknown.length > 0) notes.push(`Your page needs the script that defines ${listed(unknown)}.`);
  if (relative.length > 0) notes.push(`Your site must have the files that the text names: ${listed(relative)}.`);
  return { tags, notes };
}
