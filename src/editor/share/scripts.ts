/** The script tags that a post needs, and those that it has. */
import type { SourceElement } from '../../document/source/elements.ts';
import { quoted } from '../../scene/escape.ts';
import { isOurs } from '../../story/markup/tags.ts';
import { libraryFile, publicAddress } from '../../story/source/library-address.ts';
import { applyEdits } from '../post/edits.ts';
import { readPost } from '../post/post.ts';
import type { Post } from '../post/post.ts';
import { protocolScripts, protocolsIn } from '../protocols.ts';
import { listed, localNotes } from './form.ts';

const harmless = /^(?:src|type|async|defer|integrity|crossorigin|data-version|data-ds-fences)$/;
/** A module script would make Firefox ignore an import map further down the author's page. */
const library = '../cdn/ds-elements.classic.js';
const moduleLibrary = '../cdn/ds-elements.js';

const pathOf = (script: SourceElement): string => script.getAttribute('src')!.split(/[?#]/, 1)[0]!;
const scriptsIn = ({ root }: Post): SourceElement[] => root.querySelectorAll('script[src]');
const defines = (script: SourceElement, tag: string): boolean => `/${pathOf(script)}`.endsWith(`/${tag}.js`);
const sourcesIn = ({ root }: Post): string[] => root.querySelectorAll('[src]').map((each) => each.getAttribute('src')!);

export const libraryScriptIn = (post: Post): SourceElement | undefined =>
  scriptsIn(post).find((script) => libraryFile.test(pathOf(script)));

/** The URLs of scripts that are not this site's, whatever their files are called. */
export function foreignScripts(post: Post, page: string): string[] {
  const own = [library, moduleLibrary, ...protocolScripts.values()]
    .map((url) => new URL(url, page).href)
    .flatMap((url) => [url, publicAddress(url)]);
  return scriptsIn(post).flatMap((script) => {
    const src = script.getAttribute('src')!;
    // `data-ds-files` moves the library to another host, and a script in an SVG ignores its `src`.
    const extras = script.getAttributeNames().filter((name) => !harmless.test(name));
    if (script.textContent.trim()) extras.push('inline code');
    return extras.length > 0 ? `${src} (with ${listed(extras)})` : own.includes(src) ? [] : src;
  });
}

/** Takes out the tags that the HTML form adds, which a text has if it was copied from a page. */
export function splitSetup(post: Post): { body: Post; setup: string[] } {
  const scripts = scriptsIn(post).filter(
    (script) => libraryFile.test(pathOf(script)) || post.figures.some(({ tag }) => defines(script, tag)),
  );
  const parts = [...post.root.querySelectorAll('meta[charset]'), ...scripts].flatMap((each) => post.partOf(each) ?? []);
  if (parts.length === 0) return { body: post, setup: [] };
  const edits = parts.map(({ from, to }) => ({ from, to, text: '' }));
  return {
    body: readPost(applyEdits(post.text, edits).replace(/^\s*\n/, '')),
    setup: parts.map(({ from, to }) => post.text.slice(from, to)),
  };
}

export function fileNotes(post: Post): string[] {
  const relative = sourcesIn(post).filter((src) => !/^(?:[a-z]+:|\/\/|$)/i.test(src));
  return relative.length > 0 ? [`Your site must have the files that the text names: ${listed(relative)}.`] : [];
}

/** What an author must do before readers can load the library from the address that a script tag has. */
function addressNotes(post: Post, page: string, hasNewTags: boolean): string[] {
  const folder = publicAddress(new URL('../cdn/', page).href);
  const hasOwnTags = sourcesIn(post).some((src) => src.startsWith(new URL('/', page).href));
  if (!hasOwnTags && !hasNewTags) return [];
  if (!hasOwnTags && folder.startsWith('/')) return [`Your site must have the built cdn/ folder at ${folder}.`];
  return localNotes('The script tag', page, 'copy the built cdn/ folder to your site, and change the address');
}

/** The tags that the post lacks, and notes on the files that it needs. */
export function scriptsFor(post: Post, page: string, libraryAttributes = ''): { tags: string[]; notes: string[] } {
  const src = (url: string): string => `src=${quoted(publicAddress(new URL(url, page).href))}`;
  const protocols = [...new Set([...post.figures, ...protocolsIn(post.html)].map(({ tag }) => tag))].filter(
    (tag) => !isOurs(tag) && !scriptsIn(post).some((script) => defines(script, tag)),
  );
  const tags = [
    ...(libraryScriptIn(post) ? [] : [`<script defer ${src(library)}${libraryAttributes}></script>`]),
    ...protocols
      .flatMap((tag) => protocolScripts.get(tag) ?? [])
      .map((url) => `<script type="module" ${src(url)}></script>`),
  ];
  const unknown = protocols.filter((tag) => !protocolScripts.has(tag)).map((tag) => `<${tag}>`);
  const notes = addressNotes(post, page, tags.length > 0);
  if (unknown.length > 0) notes.push(`Your page needs the script that defines ${listed(unknown)}.`);
  return { tags, notes: [...notes, ...fileNotes(post)] };
}
