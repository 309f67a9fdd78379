/** Builds one page: the preview's document, with its stills, files, metadata and scripts. */
import { serialize } from 'parse5';
import { escapeText } from '../../scene/escape.ts';
import { decodeUrl, isLoader, isModule, isRemote, lineOf, mapCssUrls, mapUrls } from '../assets/references.ts';
import {
  attributeOf,
  descendants,
  hasWord,
  insert,
  parseDocument,
  remove,
  setAttribute,
  setText,
  textOf,
} from '../../document/article/tree.ts';
import type { Element, Parent } from '../../document/article/tree.ts';
import { wordsIn } from '../../document/article/words.ts';
import { reasonOf } from '../../document/errors.ts';
import { encode } from '../../document/source/encoding.ts';
import type { Machine } from '../machine.ts';
import { posterClass } from '../../document/source/figures.ts';
import { completeHead, isArticleStyles, summaryOf } from './head.ts';
import type { Summary } from './head.ts';
import { Linker } from './linker.ts';
import type { Build, FileProblem } from './linker.ts';
import { addScripts, isImportMap, protocolModules } from './scripts.ts';
import type { Post } from './sources.ts';
import { previewImage } from './stills.ts';
import type { Illustrated, PostStill } from './stills.ts';
import { relativeUrl } from './target.ts';

export interface Settings extends Build {
  /** The paths that `--import` names. */
  readonly imports: readonly string[];
  /** The published address of a place in the output, if `--url` is given. */
  readonly addressOf: ((place: string) => string) | undefined;
}

export interface BuiltPage extends Summary {
  readonly post: Post;
  readonly html: string;
  /** The image of its link preview. */
  readonly preview: { readonly place: string; readonly bytes: Uint8Array } | undefined;
  readonly problems: readonly FileProblem[];
}

/** Hints name files at their old places. A still that `poster` put after a fence is now inside the diagram. */
const isObsolete = (element: Element): boolean =>
  (element.tagName === 'link' &&
    /^(?!.*stylesheet).*pre(load|fetch|connect|render)/i.test(attributeOf(element, 'rel') ?? '')) ||
  (element.tagName === 'noscript' && descendants(element).some((each) => hasWord(each, 'class', posterClass)));

/** What the built page cannot keep. */
function refusalOf(element: Element, isOneFile: boolean): [written: string, reason: string] | undefined {
  if (element.tagName === 'base' && attributeOf(element, 'href') !== undefined)
    return ['<base', 'a <base> element would redirect the URLs that build writes. Remove it'];
  if (isOneFile && hasWord(element, 'http-equiv', 'content-security-policy'))
    return [
      'content-security-policy',
      'this policy would block the code inside a single file. Remove it, or build a folder',
    ];
  return undefined;
}

/** Leaves the description of each image on another site in its place. */
function dropRemoteImages(document: Parent): void {
  for (const element of descendants(document).filter(({ tagName }) => tagName === 'img' || tagName === 'source')) {
    if ((attributeOf(element, 'srcset') ?? '').split(/[\s,]+/).some(isRemote)) setAttribute(element, 'srcset', null);
    if (element.tagName !== 'img' || !isRemote(attributeOf(element, 'src')?.trim() ?? '')) continue;
    insert(element.parentNode!, escapeText(attributeOf(element, 'alt') ?? ''), element);
    remove(element);
  }
}

async function linkElement(element: Element, post: Post, linker: Linker, { target }: Build): Promise<void> {
  const visit = linker.visitor(post);
  const href = attributeOf(element, 'href');
  const hasSource = attributeOf(element, 'src') !== undefined;
  await mapUrls(element, visit);
  if (element.tagName === 'style') setText(element, await mapCssUrls(textOf(element), visit));
  // A browser does not navigate to a `data:` URL, but saves it.
  if (
    element.tagName === 'a' &&
    href !== attributeOf(element, 'href') &&
    attributeOf(element, 'href')!.startsWith('data:')
  )
    setAttribute(
      element,
      'download',
      attributeOf(element, 'download') || decodeUrl(href!.replace(/[?#].*|.*\//gs, '')),
    );
  if (element.tagName !== 'script' || isImportMap(element)) return;
  if (!isModule(element)) linker.scripts.push(textOf(element));
  else if (!hasSource) setText(element, await linker.module(textOf(element), post));
  else {
    // The imports in the file have changed.
    setAttribute(element, 'integrity', null);
    if (!target.isOneFile) return;
    // An import map does not apply to `src`.
    setText(element, `import ${JSON.stringify(attributeOf(element, 'src'))};`);
    setAttribute(element, 'src', null);
  }
}

async function linkDocument(
  document: Parent,
  post: Post,
  stills: readonly PostStill[],
  linker: Linker,
  build: Build,
): Promise<void> {
  const refuse = (written: string, text: string): void =>
    void linker.problems.push({ name: post.name, line: lineOf(written, post.source.toLowerCase()), text });
  for (const element of descendants(document).filter(isObsolete)) remove(element);
  if (build.remoteImages === 'drop') dropRemoteImages(document);
  const elements = descendants(document);
  try {
    for (const map of elements.filter(isImportMap))
      Object.assign(linker.imports, (JSON.parse(textOf(map)) as Linker).imports);
  } catch (error) {
    refuse('importmap', `the import map is not valid JSON: ${reasonOf(error)}`);
  }
  for (const element of elements) {
    const refusal = refusalOf(element, build.target.isOneFile);
    if (refusal) refuse(...refusal);
    const isStill = stills.some(({ url }) => url !== undefined && url === attributeOf(element, 'src'));
    if (!isStill && !isLoader(element) && !isArticleStyles(element)) await linkElement(element, post, linker, build);
  }
}

function addLinkToIndex(document: Parent, { place, fields }: Post): void {
  const main = descendants(document).find(({ tagName }) => tagName === 'main')!;
  const text = escapeText(wordsIn(fields.language).posts);
  insert(main, `<nav><a href="${relativeUrl('index.html', place)}">${text}</a></nav>`, main.childNodes[0]);
}

/** A single file has no place for the image, unless it is published at a known address. */
async function previewOf(
  { name, place }: Post,
  still: PostStill | undefined,
  settings: Settings,
  machine: Machine,
): Promise<BuiltPage['preview']> {
  if (!still || (settings.target.isOneFile && !settings.addressOf)) return undefined;
  try {
    return { place: place.replace(/\.\w+$/, '.preview.png'), bytes: await previewImage(still, machine) };
  } catch (error) {
    machine.complain(`${name}: note: its link preview has no image: ${reasonOf(error)}`);
    return undefined;
  }
}

export async function buildPage(
  post: Post,
  { html, stills, failures }: Illustrated,
  settings: Settings,
  machine: Machine,
): Promise<BuiltPage> {
  const { sources, target, library, imports, addressOf } = settings;
  for (const failure of failures) machine.complain(`${post.name}: note: ${failure}`);
  for (const { file, svg } of stills) if (file !== null) target.add(file, encode(svg), 'file', post.place);

  const document = parseDocument(html);
  const summary = summaryOf(document, post);
  const linker = new Linker(settings, post);
  await linkDocument(document, post, stills, linker, settings);
  const modules = await protocolModules(document, post, imports, linker, settings, machine);
  const preview = await previewOf(post, stills[0], settings, machine);
  const image = preview && {
    url: addressOf?.(preview.place) ?? relativeUrl(preview.place, post.place),
    alt: stills[0]!.summary,
  };
  await completeHead(document, post, summary, { url: addressOf?.(post.place), image }, library);
  if (post.isArticle && sources.posts.length > 1 && post.place !== 'index.html') addLinkToIndex(document, post);
  await addScripts(document, post, modules, linker, settings);
  return {
    ...summary,
    post,
    html: serialize(document, { scriptingEnabled: false }),
    preview,
    problems: linker.problems,
  };
}
