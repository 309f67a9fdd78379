/** Turns an author's file into an HTML document. `preview` shows it, and `build` publishes it. */
import { articleStyles } from '../../preview/messages.ts';
import { escapeText, quoted } from '../../scene/escape.ts';
import { dialectOf } from '../source/commonmark.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import { decode } from '../source/encoding.ts';
import { frontMatter } from '../source/markdown.ts';
import { flowchartPage, isMarkdownFile, isMermaidFile } from '../source/page.ts';
import { directionOf, noFields, readFrontMatter } from './front-matter.ts';
import type { Fields } from './front-matter.ts';
import { renderMarkdown } from './markdown.ts';

export interface PostDocument {
  readonly html: string;
  /** False if the file is a whole page, with its own style. */
  readonly isArticle: boolean;
  readonly fields: Fields;
  readonly problems: readonly SourceProblem[];
}

const maxBytes = 20_000_000;

/** Throws a reason. */
export function sourceOf(bytes: Uint8Array): string {
  if (bytes.length > maxBytes) throw new Error(`it is larger than ${maxBytes / 1e6} MB`);
  return decode(bytes).replace(/^\ufeff/, '');
}

/** A plain article layout, for content that is not a complete HTML document. */
export function article(
  title: string,
  content: string,
  fields = noFields,
  problems: readonly SourceProblem[] = [],
): PostDocument {
  const direction = directionOf(fields) && ' dir="rtl"';
  const html =
    `<!doctype html><html lang=${quoted(fields.language || 'en')}${direction}><head><meta charset="utf-8">` +
    `<meta name="viewport" content="width=device-width, initial-scale=1"><title>${escapeText(title)}</title>` +
    `<link rel="stylesheet" href="${articleStyles}"></head><body><main>\n${content}</main></body></html>`;
  return { html, isArticle: true, fields, problems };
}

export function documentOf(path: string, source: string): PostDocument {
  if (isMermaidFile(path)) return article(path, flowchartPage(source));
  if (isMarkdownFile(path)) {
    const { html, fields, problems } = renderMarkdown(source, dialectOf(path));
    return article(path, html, fields, problems);
  }
  // Site generators take front matter in HTML too. It is not a part of the page, and may have private comments.
  const matter = frontMatter.exec(source)?.[0] ?? '';
  const { fields, problems } = readFrontMatter(matter);
  const html = matter.replace(/.+/g, '') + source.slice(matter.length);
  const isWholePage = /^(?:\s|<!--(?:(?!-->)[^])*-->|<\?[^>]*>)*<(?:!doctype|html)\b/i.test(html);
  return isWholePage ? { html, isArticle: false, fields, problems } : article(path, html, fields, problems);
}
