/** Finds the URLs in a document, its style sheets and its modules, and the files that they refer to. */
import { init, parse } from 'es-module-lexer/minimal';
import { attributeOf, hasWord } from '../../document/article/tree.ts';
import type { Element } from '../../document/article/tree.ts';

/**
 * What a URL is for. A browser loads all of these with the page, except a `link`. A `run` is a diagram's `src`, and a
 * `document` is shown in a frame or by `<use>`.
 */
export type Use = 'file' | 'image' | 'style' | 'script' | 'module' | 'run' | 'document' | 'link';

/** Resolves to the URL that replaces the given one. */
export type Visit = (url: string, use: Use) => Promise<string>;

/** Matches any URL that loads the whole library, from any folder or CDN. */
const loaderUrl = /(?:^|\/)ds-elements(?:@[^/]+|(?:\.classic|\.all|\.min)?\.js)?(?:[?#]|$)/;

export const isLoader = (element: Element): boolean =>
  element.tagName === 'script' && loaderUrl.test(attributeOf(element, 'src') ?? '');

export const isModule = (element: Element): boolean =>
  element.tagName === 'script' && hasWord(element, 'type', 'module');

/** The path within `cdn/`, if a URL or specifier refers to the package, a CDN or a copy of that folder. */
export function libraryPathOf(url: string): string | undefined {
  if (/^(?:npm:)?ds-elements(?:@[^/]+)?(?:\/loader\.js)?$/.test(url) || loaderUrl.test(url)) return 'ds-elements.js';
  return /(?:^|[/:])(?:ds-elements(?:@[^/]+|\/[\d.]+)?(?:\/dist)?|cdn)\/((?:protocol|(?:protocols|elements)\/[\w.-]+)\.js)(?:[?#]|$)/.exec(
    url,
  )?.[1];
}

export const isRemote = (url: string): boolean => /^(?:https?:)?\/\//i.test(url);

/** False for a URL with a scheme or host, and for one that stays on the page. */
export const isLocal = (url: string): boolean =>
  !/^(?:[a-z][a-z\d+.-]+:|\/\/|[?#]|$)/i.test(url) || /^file:/i.test(url);

/** A stray `%` stays as it is, as on most servers. */
export const decodeUrl = (url: string): string =>
  url.replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });

export const encodePath = (path: string): string => path.split('/').map(encodeURIComponent).join('/');

/** The file that a local URL in the file `from` refers to. Both are relative to a folder, which `../` leaves. */
export function pathOf(url: string, from: string): string {
  const path = url.startsWith('/') ? [] : from.split('/').slice(0, -1);
  for (const part of decodeUrl(url.replace(/[?#].*/s, '')).split('/'))
    if (part === '..' && (path.at(-1) ?? '..') !== '..') path.pop();
    else if (part !== '.' && part !== '') path.push(part);
  return path.join('/');
}

/** The first line that has a URL, or else its file name. Rendered Markdown has no line numbers of its own. */
export function lineOf(url: string, source: string): number {
  const lines = source.split(/\r\n?|\n/).map(decodeUrl);
  const wanted = decodeUrl(url);
  const spellings = [`(${wanted}`, `"${wanted}`, wanted, wanted.replace(/[?#].*/s, '').replace(/.*\//, '')];
  return spellings.map((text) => lines.findIndex((line) => line.includes(text)) + 1).find(Boolean) ?? 1;
}

/** Like `replace`, but `change` is asynchronous. It sees one match at a time, in order. */
async function replaceEach(
  text: string,
  pattern: RegExp,
  change: (match: RegExpMatchArray) => Promise<string>,
): Promise<string> {
  const changed: string[] = [];
  for (const match of text.matchAll(pattern)) changed.push(await change(match));
  return text.replace(pattern, () => changed.shift()!);
}

/** A comment, a `url()` or the string of an `@import`, or another string. */
const cssUrl =
  /\/\*[^]*?\*\/|(@import\s*)?(?:\burl\(\s*(?:"([^"]*)"|'([^']*)'|([^\s)]*))\s*\)|"([^"\n]*)"|'([^'\n]*)')/gi;

export const mapCssUrls = (css: string, visit: Visit): Promise<string> =>
  replaceEach(css, cssUrl, async ([all, rule = '', ...written]) => {
    const url = written.slice(0, rule ? 5 : 3).find((each) => each !== undefined);
    const changed = url && (await visit(url, rule ? 'style' : 'file'));
    return changed === url ? all : `${rule}url("${changed}")`;
  });

/** Visits the specifiers of a module that are string literals. Rejects if the module cannot be parsed. */
export async function mapImports(
  code: string,
  visit: (specifier: string, isDynamic: boolean) => Promise<string>,
): Promise<string> {
  await init();
  let result = '';
  let done = 0;
  for (const { n: specifier, s: start, e: end, d: dynamicAt } of parse(code)[0]) {
    if (specifier === undefined) continue;
    const isDynamic = dynamicAt >= 0;
    // The range of a static specifier is inside its quotes.
    const quote = isDynamic ? 0 : 1;
    result += code.slice(done, start - quote) + JSON.stringify(await visit(specifier, isDynamic));
    done = end + quote;
  }
  return result + code.slice(done);
}

function useOf(element: Element, attribute: string): Use | undefined {
  const { tagName } = element;
  const place = `${tagName} ${attribute}`;
  if (place === 'script src') return isModule(element) ? 'module' : 'script';
  if (place === 'link href') {
    if (hasWord(element, 'rel', 'stylesheet')) return 'style';
    return /icon|manifest/i.test(attributeOf(element, 'rel') ?? '') ? 'file' : undefined;
  }
  if (/^(a|area) href$/.test(place)) return 'link';
  if (/^(iframe src|embed src|object data|use href)$/.test(place)) return 'document';
  if (place === 'img src') return 'image';
  if (/^((source|video|audio|track|input) src|video poster|image href)$/.test(place)) return 'file';
  return attribute === 'data-ds-src' || (attribute === 'src' && tagName.includes('-')) ? 'run' : undefined;
}

/** Replaces the URLs in an element's attributes. */
export async function mapUrls(element: Element, visit: Visit): Promise<void> {
  for (const attribute of element.attrs) {
    const { name, value } = attribute;
    const use = useOf(element, name);
    if (use) attribute.value = await visit(value.trim(), use);
    else if (name === 'style') attribute.value = await mapCssUrls(value, visit);
    else if (name === 'srcset')
      attribute.value = await replaceEach(
        value,
        /([^\s,]\S*?)(,+(?=\s|$)|\s[^,]*|$)/g,
        async ([, url, size]) => (await visit(url!, 'image')) + size,
      );
  }
}
