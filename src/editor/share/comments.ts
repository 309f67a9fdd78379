/** Takes the author's comments out of a text that goes to readers, and leaves the rest as it was typed. */
import { parse } from 'parse5';
import { CST, Lexer } from 'yaml';
import { scanComments } from '../../document/source/comments.ts';
import { formatOf } from '../../document/source/format.ts';
import { formatOfMatter, frontMatter, readMarkdown } from '../../document/source/markdown.ts';
import { describedDiagrams, isPrivateComment, parentsIn, syntaxOf } from '../../document/source/private-comments.ts';
import { commentsIn } from '../../models/kernel/comments.ts';
import { applyEdits } from '../post/edits.ts';
import { asHtml, unquoted } from '../post/fence-places.ts';
import { asFile } from '../post/file.ts';
import type { Edit, Fence, Post, Span } from '../post/post.ts';

/** It keeps two lists apart, or a block of HTML together, as the comment that it replaces did. */
const emptyComment = '<!-- -->';
/** The site that receives the post acts on these. */
const directive = /^<!--\s*(?:more|truncate|nextpage|\/?wp:[^]*)\s*-->$/;
/** The Mermaid parser sees such a line, but its author meant a comment. */
const commentLine = /(?<=^[ \t]*)<!--[^]*?-->/gm;

const blank = (text: string): string => text.replace(/[^\r\n]/g, ' ');
const moved = (spans: readonly Span[], by: number): Span[] =>
  spans.map(({ from, to }) => ({ from: from + by, to: to + by }));

function inDiagram(text: string, { from, to }: Span, isFlow: boolean): Span[] {
  // A line break may be written as a character reference.
  const lines = text.slice(from, to).replace(/&#(?:10|x0*a);/gi, (reference) => '\n'.padEnd(reference.length, '\r'));
  return moved(commentsIn(lines, syntaxOf(lines, isFlow)), from);
}

/** @param html - The text at its own length, as an HTML parser must see it. */
function inMarkup(text: string, html: string): { ofHtml: Span[]; ofDiagrams: Span[] } {
  const document = parse(html, { sourceCodeLocationInfo: true, scriptingEnabled: false });
  const spanOf = (place?: { startOffset: number; endOffset: number } | null): Span[] =>
    place ? [{ from: place.startOffset, to: Math.min(place.endOffset, text.length) }] : [];
  const valueOf = ({ from, to }: Span): Span => {
    const [start = '', quote = ''] = /^[^=]*=\s*(["']?)/.exec(html.slice(from, to)) ?? [];
    return { from: from + start.length, to: to - quote.length };
  };
  const ofHtml = parentsIn(document)
    .flatMap(({ childNodes }) => childNodes.filter(isPrivateComment))
    .flatMap((node) => spanOf(node.sourceCodeLocation))
    .filter(({ from, to }) => text.startsWith('<!--', from) && !directive.test(text.slice(from, to)));
  const ofDiagrams = describedDiagrams(document).flatMap(({ element, flow, texts }) =>
    [
      ...spanOf(flow && element.sourceCodeLocation?.attrs?.[flow.name]).map(valueOf),
      ...texts.flatMap((node) => spanOf(node.sourceCodeLocation)),
    ].flatMap((span) => inDiagram(text, span, flow !== undefined)),
  );
  return { ofHtml, ofDiagrams };
}

function inFence({ text, figures }: Post, fence: Fence): Span[] {
  const { from, to } = fence.content;
  const content = unquoted(text.slice(from, to), fence.prefix);
  const figure = figures.find((each) => each.fence === fence && each.description);
  const end = fence.mermaid ? content.length : (figure?.description?.to ?? from) - from;
  const head = content.slice(0, end);
  const { ofHtml, ofDiagrams } = inMarkup(content, blank(head) + asHtml(content.slice(end)));
  const lines = [...head.matchAll(commentLine)].map(({ 0: all, index }) => ({ from: index, to: index + all.length }));
  const ofHead = commentsIn(head, syntaxOf(head, figure?.element.hasAttribute('flow') ?? false));
  // The marks of a block quote are spaces in `content`, and must stay in the text.
  const spans = [...ofHead, ...lines, ...ofHtml, ...ofDiagrams].map((span) => ({
    ...span,
    from: span.from + content.slice(span.from).search(/\S|$/),
  }));
  return moved(spans, from);
}

/** A comment that is alone on its line takes the line with it, because a blank line would end a block of HTML. */
function removal(text: string, { from, to }: Span, prefix = ''): Edit {
  const start = text.lastIndexOf('\n', from - 1) + 1;
  const before = text.slice(start, from);
  const [after] = /^[ \t]*(?:\r?\n|$)/.exec(text.slice(to)) ?? [];
  if (after === undefined) return { from, to, text: '' };
  return unquoted(before, prefix).trim() === ''
    ? { from: start, to: to + after.length, text: '' }
    : { from: start + before.trimEnd().length, to, text: '' };
}

function inYaml(matter: string): Span[] {
  const spans: Span[] = [];
  let from = 0;
  let previous = '';
  for (const token of new Lexer().lex(matter)) {
    if (token.startsWith('#') && previous !== CST.SCALAR) spans.push({ from, to: from + token.length });
    // The lexer's own marks are not in the text.
    if (![CST.DOCUMENT, CST.FLOW_END, CST.SCALAR].includes(token)) from += token.length;
    previous = token;
  }
  return spans;
}

/** In TOML, a `#` starts a comment unless it is in a string. */
const tomlStringOrComment = /("{3}|'{3})[^]*?\1|"(?:\\.|[^"\\\n])*"|'[^'\n]*'|#.*/g;

function inFrontMatter(text: string): Span[] {
  const [matter = ''] = frontMatter.exec(text) ?? [];
  if (formatOfMatter(matter) !== 'toml') return inYaml(matter);
  return [...matter.matchAll(tomlStringOrComment)]
    .filter(([token]) => token.startsWith('#'))
    .map(({ 0: comment, index }) => ({ from: index, to: index + comment.length }));
}

/** The text outside a Markdown post's fences. */
function aroundFences(post: Post): Edit[] {
  const { text, fences } = post;
  const { source } = asFile(post);
  const markup = readMarkdown(source, 'commonmark');
  const html = applyEdits(
    markup.html,
    markup.fences.map((each, at) => ({ ...each.markup, text: blank(text.slice(fences[at]!.from, fences[at]!.to)) })),
  );
  const { ofHtml, ofDiagrams } = inMarkup(text, html);
  const { comments } = scanComments(source.replace(frontMatter, blank), 'commonmark');
  return [
    ...comments
      .filter(({ from, to }) => !directive.test(text.slice(from, to)))
      .map((span) => ({ ...span, text: text.slice(span.from, span.to).replace(/[^\r\n]/g, '') })),
    ...ofHtml.map((span) => ({ ...span, text: emptyComment })),
    ...[...inFrontMatter(text), ...ofDiagrams].map((span) => removal(text, span)),
  ];
}

export function withoutComments(post: Post): string {
  const { text, format, fences, html } = post;
  // The editor could not read the text, and no form accepts it.
  if (html === '') return text;
  if (format !== 'html') {
    const edits = fences.flatMap((fence) => inFence(post, fence).map((span) => removal(text, span, fence.prefix)));
    return applyEdits(text, format === 'markdown' ? [...edits, ...aroundFences(post)] : edits);
  }
  const { ofHtml, ofDiagrams } = inMarkup(text, text);
  const removed = (spans: readonly Span[]): Edit[] => spans.map((span) => removal(text, span));
  const result = applyEdits(text, removed([...ofHtml, ...ofDiagrams]));
  // A comment may be all that makes the editor read the text as HTML.
  if (formatOf(result) === format) return result;
  return applyEdits(text, [...ofHtml.map((span) => ({ ...span, text: emptyComment })), ...removed(ofDiagrams)]);
}
