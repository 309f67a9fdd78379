/** Renders Markdown as GitHub would, with the common additions of site generators. Templates and components are not run. */
import MarkdownIt from 'markdown-it';
import type { Token } from 'markdown-it';
import footnotes from 'markdown-it-footnote';
import taskLists from 'markdown-it-task-lists';
import { addFenceRule } from '../../fences/markdown-it-rule.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import { escapeText } from '../../scene/escape.ts';
import { frontMatter } from '../source/markdown.ts';
import { jsxAsHtml } from '../source/jsx.ts';
import { toCommonMark } from '../source/commonmark.ts';
import type { Dialect } from '../source/commonmark.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import { lessThan } from '../source/html.ts';
import { markStrayTags } from '../source/stray-tags.ts';
import { admonitions, hasUnreadColons, withColons } from './admonitions.ts';
import { attributeLists } from './attribute-lists.ts';
import { formulas } from './formulas.ts';
import { markdownLink, readFrontMatter, unreadFrontMatter } from './front-matter.ts';
import type { Fields } from './front-matter.ts';
import { rewrite } from './generators.ts';
import { attributeOf, descendants, parseDocument } from './tree.ts';
import { dateIn } from './words.ts';

/** An image or link that Markdown did not read as one. */
export const unreadLink = /!\[[^\]]*\]\([^)]*\)|\[[^\]]+\]\([^)]* [^)]*\.\w{2,5}\)/;

/** The visible text of an inline token. */
const textOf = ({ children }: Token): string =>
  children!.map(({ type, content }) => (/^(text|code_inline)$/.test(type) ? content : '')).join('');

/** The id that GitHub and most generators give a heading. */
const slugOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

function addHeadingIds(tokens: readonly Token[]): void {
  const all = tokens.flatMap((token) => [token, ...(token.children ?? [])]);
  const used = new Set(all.map((token) => token.attrGet('id')));
  // A heading must not take the id of a diagram, or of another element. The fences of diagrams are HTML by now.
  const markup = all.map(({ type, content }) => (type.startsWith('html_') ? content : '')).join('');
  const taken = new Set(
    descendants(parseDocument(markup)).flatMap((element) =>
      ['id', 'data-ds-id'].map((name) => attributeOf(element, name)),
    ),
  );
  for (const [at, token] of tokens.entries()) {
    const slug = token.type === 'heading_open' ? slugOf(textOf(tokens[at + 1]!)) : '';
    if (!slug || taken.has(slug) || token.attrGet('id')) continue;
    let id = slug;
    for (let count = 1; used.has(id); count++) id = `${slug}-${count}`;
    token.attrSet('id', id);
    used.add(id);
  }
}

function adaptMdx(tokens: readonly Token[]): void {
  for (const token of tokens.flatMap((each) => each.children ?? each))
    if (token.type.startsWith('html_')) token.content = jsxAsHtml(token.content);
}

const isMermaid = ({ type, info }: Token): boolean => type === 'fence' && /^\s*\{?mermaid\b/.test(info);
const loadsMermaid = ({ type, content }: Token): boolean =>
  type === 'html_block' && /<script\b[^]*["'/]mermaid\b/i.test(content);

/** Writes the fences that do not play in the form that Mermaid's script looks for, or that the post's own does. */
function leaveToMermaid(tokens: readonly Token[]): void {
  const seeksCode = tokens.some(
    ({ type, content }) => type === 'html_block' && /<script\b[^]*language-mermaid/i.test(content),
  );
  for (const token of tokens.filter(isMermaid)) {
    const text = escapeText(token.content);
    const content = seeksCode
      ? `<pre><code class="language-mermaid">${text}</code></pre>\n`
      : `<pre class="mermaid language-mermaid">${text}</pre>\n`;
    Object.assign(token, { type: 'html_block', content });
  }
}

const cellsIn = (row: string): number => row.replace(/^[\s>]*\|?|[\s|]*$/g, '').split(/(?<!\\)\|/).length;

/** Notes on what is shown as typed, and on text that no reader sees. */
function notesOn(tokens: readonly Token[], text: string): SourceProblem[] {
  const notes: SourceProblem[] = [];
  const note = (line: number, what: string): void => void notes.push({ line, text: what, isNote: true });
  const lines = text.split(/\r\n?|\n/);
  let line = 1;
  let columns = 0;
  for (const token of tokens) {
    if (token.map) line = token.map[0] + 1;
    if (isMermaid(token))
      note(
        line,
        "this mermaid fence is shown as code. To play a flowchart or sequence diagram, add the line %% ds. To draw any kind, add Mermaid's <script> to the post",
      );
    if (token.type === 'table_open') columns = cellsIn(lines[line - 1]!);
    if (token.type === 'tr_open' && cellsIn(lines[line - 1]!) > columns)
      note(
        line,
        'the end of this row is left out, because it has more cells than the header. Write \\| for a | in a cell',
      );
    for (const [below, row] of token.content.split('\n').entries())
      if (hasUnreadColons(row)) note(line + below, '::: is shown as typed. Put a blank line before the admonition');
    const words = token.children?.map(({ type, content }) => (type === 'text' ? content : '')).join('');
    const link = unreadLink.exec(words ?? '')?.[0];
    if (link) {
      const below = token.content.slice(0, Math.max(0, token.content.indexOf(link))).split('\n').length - 1;
      note(line + below, `${excerpt(link)} is shown as typed. Write %20 for each space in its address`);
    }
  }
  const used = new Set(tokens.flatMap(({ type, meta }) => (type === 'footnote_open' ? meta?.['label'] : [])));
  const isCode = (at: number): boolean =>
    tokens.some(({ type, map }) => type === 'fence' && map![0] <= at && at < map![1]);
  for (const [at, written] of lines.entries()) {
    const label = /^\[\^([^\s\]]+)\]:/.exec(written)?.[1];
    if (label && !used.has(label) && !isCode(at))
      note(at + 1, `the footnote [^${excerpt(label)}] is left out, because nothing refers to it`);
  }
  return notes;
}

/** The author and date, as a paragraph. */
export function bylineOf({ author, date, language }: Fields): string {
  // The byline also appears in the index, where a relative address would lead elsewhere.
  const names = escapeText(author).replace(markdownLink, (_, name: string, url: string) =>
    /^(?:https?|mailto):[^"]*$/i.test(url) ? `<a href="${url}">${name}</a>` : name,
  );
  const parts = [names, escapeText(dateIn(language || 'en', date))].filter(Boolean);
  return parts.length > 0 ? `<p class="byline">${parts.join(' · ')}</p>\n` : '';
}

/** Whether the text has a heading for its title. Several first-level headings are sections, unless one repeats the title. */
function hasOwnTitle(tokens: readonly Token[], title: string): boolean {
  const headings = tokens.flatMap(({ type, tag }, at) =>
    type === 'heading_open' ? { tag, text: textOf(tokens[at + 1]!) } : [],
  );
  const [first] = headings;
  if (first?.text.startsWith('{{') && first.text !== title) return false;
  return first?.tag === 'h1' && (first.text === title || headings.filter(({ tag }) => tag === 'h1').length === 1);
}

export function renderMarkdown(
  source: string,
  dialect: Dialect,
): { html: string; fields: Fields; problems: SourceProblem[] } {
  const matter = frontMatter.exec(source)?.[0] ?? '';
  const { fields, problems } = readFrontMatter(matter);
  if (!matter) problems.push(...unreadFrontMatter(source));
  const unused: SourceProblem[] = [];
  const markdown = new MarkdownIt({ html: true, linkify: true })
    .disable(dialect === 'mdx' ? ['code'] : [])
    .use(footnotes)
    .use(taskLists, { label: true })
    .use(admonitions, fields.language)
    .use(attributeLists, (list: string, line: number) => {
      const text = `${excerpt(list)} is shown as typed. If it is an attribute list, put it on the line below a paragraph`;
      unused.push({ line, text, isNote: true });
    })
    .use(formulas)
    // The checker reports the mistakes in fences.
    .use(addFenceRule, { onError() {} });
  // Otherwise a file name such as setup.py would become a link.
  markdown.linkify.set({ fuzzyLink: false });
  const body = rewrite(matter.replace(/.+/g, '') + source.slice(matter.length), dialect, fields.title);
  // The checker has the notes on stray tags.
  const text = toCommonMark(markStrayTags(body.text, dialect).text, dialect);
  const environment = {};
  const tokens = markdown.parse(text, environment);
  if (dialect === 'mdx') adaptMdx(tokens);
  addHeadingIds(tokens);
  if (tokens.some(loadsMermaid)) leaveToMermaid(tokens);
  const content = markdown.renderer.render(tokens, markdown.options, environment).replaceAll(lessThan, '&lt;');
  const title = fields.title && !hasOwnTitle(tokens, fields.title) ? `<h1>${escapeText(fields.title)}</h1>\n` : '';
  const html = (title + withColons(content)).replace(/^(?:[^]*?<\/h1>\n?)?/, (start) => start + bylineOf(fields));
  const notes = [...unused, ...notesOn(tokens, text)].map((note) => ({ ...note, line: body.lines[note.line - 1]! }));
  return { html, fields, problems: [...problems, ...body.notes, ...notes].sort((a, b) => a.line - b.line) };
}
