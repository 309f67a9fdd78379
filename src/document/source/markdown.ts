/** Reduces Markdown to its HTML, preserving line numbers. Code samples are blanked, and our fences become markup. */
import MarkdownIt from 'markdown-it';
import { escapeAttribute, reference } from '../../scene/escape.ts';
import { idsOf, inEnglish } from '../../story/text/message.ts';
import { readFence } from '../../fences/fence.ts';
import { withSuggestion } from '../../fences/suggestions.ts';
import type { FenceNode } from '../../fences/tree.ts';
import type { SourceProblem, Span } from './figures.ts';
import { errorsInHtml } from '../../fences/build-errors.ts';
import { readInfo } from '../../fences/info.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import { indentedMarkup } from '../../story/checks/content.ts';
import { isDiagramTag } from '../../story/markup/diagram-tag.ts';
import { scanComments, withoutComments } from './comments.ts';
import { mkDocsAsLists, toCommonMark } from './commonmark.ts';
import { lineAt, linesUp } from './html.ts';
import { withoutExpressions } from './jsx.ts';
import { problemOn } from './diagnostics.ts';
import { markStrayTags } from './stray-tags.ts';
import type { Dialect } from './commonmark.ts';
import { isOurs } from '../../story/markup/tags.ts';

export interface FenceSpan {
  /** Source offset of the end of the closing line. */
  readonly to: number;
  /** The line prefix that continues the enclosing list item or block quote. */
  readonly prefix: string;
  /** Its range in the HTML. Between fences, the HTML has the same length as the source. */
  readonly markup: Span;
}

export interface Markup {
  readonly html: string;
  readonly fences: readonly FenceSpan[];
  readonly problems: readonly SourceProblem[];
  /** Problems that do not prevent a story from running. */
  readonly warnings?: readonly SourceProblem[];
  /** Ways in which the published page may differ from what the CLI sees. */
  readonly caveats?: readonly SourceProblem[];
  /** `<x />` closes an element. */
  readonly isJsx?: boolean;
}

const blank = (text: string): string => text.replace(/[^\r\n]/g, ' ');
/** A line break would shift the line numbers. */
const oneLine = (text: string): string => escapeAttribute(text).replace(/[\r\n]/g, reference);

/** Unless it is empty, it starts with a key, a comment or a table. A rule above a paragraph does not. */
const matterBetween = (start: string, end: string): string =>
  String.raw`${start}(?:[ \t]+#.*|[ \t]*)(?:\r\n?|\n)(?:${start}|(?=[\w#"[]|\{\s*["\w]|\s*(?:#.*[\r\n]\s*)*[^\s:=#][^\s:=]* *[:=]\s)[^]*?[\r\n](?:${end}))(?=\s|$)`;
/** Eleventy names the format after the dashes. */
const namedMatter = String.raw`---[ \t]*(?:json|js|javascript|node|ya?ml|toml)[ \t]*(?=[\r\n])[^]*?[\r\n]---(?=\s|$)`;
/** A regular expression cannot count braces, so it spells out each level. */
const jsonObject = (levels: number): string =>
  String.raw`\{[^{}"]*(?:(?:"(?:\\.|[^"\\])*"${levels > 1 ? `|${jsonObject(levels - 1)}` : ''})[^{}"]*)*\}`;
const matterForms = [
  // YAML can also end with a line of three dots.
  matterBetween('---', String.raw`---|\.\.\.(?![ \t]*\S)`),
  matterBetween('[+]{3}', '[+]{3}'),
  namedMatter,
  // Hugo takes JSON without marks around it.
  String.raw`(?=\{\s*"[^"\n]*"\s*:)${jsonObject(8)}`,
];
export const frontMatter = new RegExp(String.raw`^\ufeff?(?:[ \t]*[\r\n])*(?:${matterForms.join('|')})`);

/** The format of what `frontMatter` has matched, such as `yaml`, `toml`, `json` or `js`. */
export const formatOfMatter = (matter: string): string =>
  matter.endsWith('}') ? 'json' : matter.endsWith('+') ? 'toml' : (/^\s*---[ \t]*(\w+)/.exec(matter)?.[1] ?? 'yaml');

/** Jekyll and Hugo code blocks. */
const templateCode = /^\{%-? *highlight\b[^]*?endhighlight *-?%\}|^\{\{< *highlight\b[^]*?\/ *highlight *>\}\}/gm;
/** These close themselves in JSX, but an HTML parser would take the rest of the file for their text. */
const emptyRawText = /<(?:iframe|noscript|script|style|textarea|title)\b(?:[^<>"']|"[^"]*"|'[^']*')*\/>/gi;
/** A tag or comment (group 1), an escape, a code span, or a `<` that starts nothing. */
const inline =
  /(<\/?[a-z][\w-]*(?:\s(?:[^<>"'`]|"[^"]*"|'[^']*')*)?\/?>|<ds-|<!--[^]*?-->)|\\.|(`+)(?!`)[^]*?(?<!`)\2(?!`)|`+|</gi;

/** A fence drops the newlines at the start of a `<pre>`, and flowchart messages count lines from there. */
const firstTextLine = (content: string, line: number): number =>
  content.split('\n').findIndex((text, at) => at + 1 >= line && !/^$|<(?:pre|code)\b[^>]*>$/.test(text)) + 1;

/** Serializes the nodes, keeping each start tag on its original line in the fence. */
function markupOf(nodes: readonly FenceNode[], content: string, lastLine: number): string {
  let line = 0;
  const goTo = (next: number): string => {
    const count = Math.max(0, next - line);
    line += count;
    return '\n'.repeat(count);
  };
  const write = (node: FenceNode): string => {
    if (typeof node === 'string') return oneLine(node);
    const attributes = [...node.attributes].map(([name, value]) => ` ${name}="${oneLine(value)}"`);
    if (node.line > 1 && node.line < line) attributes.push(` ${linesUp}="${line - node.line}"`);
    return `${goTo(node.tag === 'pre' ? firstTextLine(content, node.line) : node.line)}<${node.tag}${attributes.join('')}>${node.children.map(write).join('')}</${node.tag}>`;
  };
  return `<div>${nodes.map(write).join('')}${goTo(lastLine)}</div>`;
}

/** A browser closes an element together with the paragraph that it starts in. */
const leftOpen = (paragraph: string): string | undefined =>
  [...paragraph.matchAll(/<(ds-[a-z-]+)/g)].find(
    ({ 1: tag, index }) => !/^ds-(at|no[dt]e|link)$/.test(tag!) && !paragraph.includes(`</${tag}`, index),
  )?.[1];

const unusedRules = { commonmark: [], pandoc: ['html_block'], mdx: ['code', 'html_block'] };

/** Whether the HTML so far ends inside a diagram. */
function isInDiagram(html: string): boolean {
  const last = [...html.matchAll(/<\/?(ds-[a-z-]+)/g)].filter(([, tag]) => isOurs(tag!) && isDiagramTag(tag!)).at(-1);
  return last !== undefined && !last[0].startsWith('</');
}

export function readMarkdown(source: string, dialect: Dialect): Markup {
  const isMdx = dialect === 'mdx';
  const body = source.replace(frontMatter, blank);
  const { comments, problems: inComments } = scanComments(body, dialect);
  const { text, notes } = markStrayTags(withoutComments(body, comments).replace(templateCode, blank), dialect);
  const parser = new MarkdownIt('commonmark').disable(['inline', ...unusedRules[dialect]]);
  const lines = [...text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)].map(({ 1: line, index }) => ({
    from: index,
    to: index + line!.length,
  }));
  const fences: FenceSpan[] = [];
  const problems: SourceProblem[] = [];
  const warnings: SourceProblem[] = [...inComments, ...notes];
  const caveats: SourceProblem[] = [];
  let html = '';
  let done = 0;
  let quotes = 0;
  for (const token of parser.parse(mkDocsAsLists(toCommonMark(text.replace(/^\ufeff/, ''), dialect)), {})) {
    const { type, map, info, content } = token;
    if (type.startsWith('blockquote')) quotes += token.nesting;
    const fence = type === 'fence' && readFence(info, content);
    const indented = map && type === 'code_block' && indentedMarkup(content);
    if (indented && isInDiagram(html)) problems.push(problemOn({ line: map[0] + 1 }, indented));
    if (!map || !(fence || type === 'inline' || type === 'html_block')) continue;
    const first = map[0];
    const last = map[1] - 1;
    const { from } = lines[first]!;
    const { to } = lines[last]!;
    const block = text.slice(from, to);
    html += blank(text.slice(done, from));
    done = to;
    if (fence) {
      const start = html.length;
      html += markupOf(fence.nodes, content, last - first);
      const prefix = block
        .slice(0, block.search(/```|~~~|:::/))
        .replace('\ufeff', '')
        .replace(/[^\t>]/g, ' ');
      fences.push({ to, prefix, markup: { from: start, to: html.length } });
      for (const { line, phrase } of fence.problems.map(withSuggestion))
        problems.push({ line: first + 1 + line, text: `Code fence: ${inEnglish(phrase)}`, ids: idsOf(phrase) });
      warnings.push(...errorsInHtml(content, first + 2));
      const attributes = readInfo(info)!.attributes.trim();
      const advice = content.trimStart().startsWith('<')
        ? 'Move it to the tag'
        : `Inside the fence, %% ds ${attributes.replace(/^[\w-]+(?=\s|$)/, '$&=""')} works everywhere`;
      if (attributes && !isMdx && !/\{(?:#\S+\s+)?\.ds/.test(info))
        caveats.push({
          line: first + 1,
          text: `most site generators drop ${excerpt(attributes)} unless you use a plugin. ${advice}`,
        });
      if (content.replace(/\n$/, '').split('\n').length >= last - first && content !== '')
        problems.push({ line: first + 1, text: `This code fence is not closed. End it with ${token.markup}` });
      continue;
    }
    if (type === 'html_block') warnings.push(...errorsInHtml(content, first + 1));
    const unquoted = block.replace(new RegExp(`^(?:[ \\t]*>){0,${quotes}}`, 'gm'), blank);
    const onComputed = (written: string, at: number): void =>
      void caveats.push({
        line: first + lineAt(unquoted, at),
        text: `${excerpt(written)} is computed, so it is ignored here`,
        isUntried: true,
      });
    const markup =
      type !== 'inline' ? unquoted : unquoted.replace(inline, (all, tag?: string) => tag ?? all.replaceAll('<', ' '));
    const plain = isMdx
      ? withoutExpressions(markup, onComputed)
          .replace(emptyRawText, blank)
          .replace(/(?<=<pre>)\{`|`\}(?=<\/pre>)/g, blank)
      : markup;
    const open = type === 'inline' && dialect === 'commonmark' && leftOpen(markup);
    if (open)
      problems.push({
        line: first + 1,
        text: `<${open}> is not closed in its paragraph. Remove blank lines before </${open}>, or use a ds fence`,
      });
    html += plain;
  }
  return { html: html + blank(text.slice(done)), fences, problems, warnings, caveats, isJsx: isMdx };
}
