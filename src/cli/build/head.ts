/** The `<head>` of a built page: its style, and what search engines and link previews read. */
import { serializeOuter } from 'parse5';
import { articleStyles } from '../../preview/messages.ts';
import { withoutLinks } from '../../document/article/front-matter.ts';
import { unreadLink } from '../../document/article/markdown.ts';
import { attributeOf, descendants, hasWord, insert, remove, setText, textOf } from '../../document/article/tree.ts';
import type { Element, Parent } from '../../document/article/tree.ts';
import { isoDay } from '../../document/article/words.ts';
import { ownTags } from '../../document/source/custom-diagrams.ts';
import { parseTree } from '../../document/source/elements.ts';
import { importedConcepts } from '../../document/source/imported-concepts.ts';
import { stylesFor } from '../../document/space/styles.ts';
import { escapeText, quoted } from '../../scene/escape.ts';
import { textIn } from '../../story/markup/element.ts';
import type { Library } from './library.ts';
import { generatorTag } from './output.ts';
import type { Post } from './sources.ts';
import { previewSize } from './stills.ts';
import { stillStyles } from './target.ts';

export interface Summary {
  readonly title: string;
  readonly description: string;
}

export interface Addresses {
  /** Where the page is published, if that is known. */
  readonly url: string | undefined;
  readonly image: { readonly url: string; readonly alt: string } | undefined;
}

const maxDescription = 200;

const isDiagram = (element: Element): boolean =>
  element.tagName.includes('-') || attributeOf(element, 'data-ds') !== undefined;

/** With emoji images, and without footnote marks. */
function wordsOf(element: Element): string {
  if (element.tagName === 'img') return textIn(parseTree(serializeOuter(element), []));
  return element.childNodes
    .map((node) =>
      'value' in node ? node.value : 'tagName' in node && !hasWord(node, 'class', 'footnote-ref') ? wordsOf(node) : '',
    )
    .join('');
}

const tidy = (text = ''): string => text.replace(/\s+/g, ' ').trim();

function isProse(element: Element): boolean {
  for (let each: Parent | null = element; each && 'tagName' in each; each = each.parentNode)
    if (
      isDiagram(each) ||
      /^(nav|header|noscript|blockquote)$/.test(each.tagName) ||
      /byline|alert|formula/.test(attributeOf(each, 'class') ?? '')
    )
      return false;
  return element.tagName === 'p' && tidy(textOf(element).replace(unreadLink, '')) !== '';
}

const nameOf = (meta: Element): string =>
  (attributeOf(meta, 'property') ?? attributeOf(meta, 'name') ?? '').toLowerCase();

/** What the author gave, or else the first heading and paragraph. */
export function summaryOf(document: Parent, { fields, isArticle, path }: Post): Summary {
  const elements = descendants(document);
  const first = (test: (element: Element) => boolean): string => {
    const element = elements.find(test);
    return element ? tidy(wordsOf(element)) : '';
  };
  const given = elements.find((element) => element.tagName === 'meta' && nameOf(element) === 'description');
  const paragraph = first(isProse);
  const opening =
    paragraph.length > maxDescription
      ? `${[...paragraph]
          .slice(0, maxDescription)
          .join('')
          .replace(/\s\S{0,30}$/, '')}…`
      : paragraph;
  return {
    title:
      fields.title ||
      (isArticle ? '' : first(({ tagName, parentNode }) => tagName === 'title' && parentNode?.nodeName === 'head')) ||
      first(({ tagName }) => tagName === 'h1') ||
      path.replace(/^.*\/|\.\w+$/g, ''),
    description: fields.description || tidy(given && attributeOf(given, 'content')) || opening,
  };
}

/** The preview's style sheet. A reader's system chooses the theme, in place of the preview's switch. */
async function articleCss(library: Library): Promise<string> {
  const [theme, article] = await Promise.all(
    ['theme', 'article'].map((name) => library.read(`dist/preview/${name}.css`)),
  );
  const themed = theme!.replace(
    /:root\[data-ds-preview-theme='dark'\] (\{[^}]*\})/,
    '@media screen and (prefers-color-scheme: dark) {\n:root $1\n}',
  );
  return article!.replace("@import 'theme.css';", () => themed).replace(/\/\*[^]*?\*\/\s*/g, '');
}

function metaTags(
  { fields }: Post,
  { title, description }: Summary,
  { url, image }: Addresses,
  taken: readonly string[],
): string {
  const isShown = image && !taken.includes('og:image');
  const values = {
    viewport: 'width=device-width, initial-scale=1',
    description,
    author: withoutLinks(fields.author),
    'og:type': 'article',
    'og:title': title,
    'og:description': description,
    'og:url': url,
    'article:published_time': isoDay(fields.date),
    ...(isShown && {
      'og:image': image.url,
      'og:image:alt': image.alt,
      'og:image:width': String(previewSize.width),
      'og:image:height': String(previewSize.height),
    }),
    'twitter:card': image || taken.includes('og:image') ? 'summary_large_image' : 'summary',
  };
  return Object.entries(values)
    .filter(([name, value]) => value && !taken.includes(name))
    .map(
      ([name, value]) =>
        `\n<meta ${/^(og|article):/.test(name) ? 'property' : 'name'}="${name}" content=${quoted(value!)}>`,
    )
    .join('');
}

export const isArticleStyles = (element: Element): boolean => attributeOf(element, 'href') === articleStyles;

/** Adds what the author left out. It comes first, because link previews read only the start of a page. */
export async function completeHead(
  document: Parent,
  post: Post,
  summary: Summary,
  addresses: Addresses,
  library: Library,
): Promise<void> {
  const head = descendants(document).find(({ tagName }) => tagName === 'head')!;
  const elements = descendants(head);
  const title = elements.find(({ tagName }) => tagName === 'title');
  if (title && post.isArticle) setText(title, summary.title);
  // The output is always UTF-8.
  const declaresEncoding = (element: Element): boolean =>
    element.tagName === 'meta' &&
    (attributeOf(element, 'charset') !== undefined || hasWord(element, 'http-equiv', 'content-type'));
  for (const element of elements) if (declaresEncoding(element) || isArticleStyles(element)) remove(element);
  const markup = [
    `<meta charset="utf-8">${generatorTag}`,
    title ? '' : `\n<title>${escapeText(summary.title)}</title>`,
    metaTags(post, summary, addresses, elements.filter(({ tagName }) => tagName === 'meta').map(nameOf)),
    // Otherwise a browser asks the server for one.
    elements.some((element) => hasWord(element, 'rel', 'icon')) ? '' : '\n<link rel="icon" href="data:,">',
  ];
  insert(head, markup.join(''), head.childNodes[0]);
  const root = parseTree(post.html, []);
  const space = stylesFor(root, [...importedConcepts.keys(), ...ownTags(root)]);
  insert(head, `\n<style>${space}${post.isArticle ? await articleCss(library) : ''}${stillStyles}</style>\n`);
}
