/** Rewrites the syntax of site generators as Markdown, and notes what is left of it. Templates are not run. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { reference } from '../../scene/escape.ts';
import { highlighted, scanComments } from '../source/comments.ts';
import type { Dialect } from '../source/commonmark.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import type { Span } from '../source/figures.ts';
import { endOfBraces, isComponent } from '../source/jsx.ts';
import { blocksOf, lineIn, lineStarts, matchAt } from '../source/stray-tags.ts';
import { markAdmonitions } from './admonitions.ts';
import { attributeList } from './attribute-lists.ts';
import { apply } from './edits.ts';
import type { Edit, Note } from './edits.ts';
import { anyFormula } from './formulas.ts';

export interface Rewritten {
  readonly text: string;
  /** For each line of the text, its number in the source. */
  readonly lines: readonly number[];
  readonly notes: readonly SourceProblem[];
}

const rawTag = /\{%-? *(?:end)?raw *-?%\}/g;
const titleVariable = /\{\{-? *(?:page\.|\$frontmatter\.)?title *(?:\| *escape *)?-?\}\}|\{frontMatter\.title\}/g;
const mdxModule = /(?<!\S[ \t]*\n)^(?:import|export) /gm;
export const templateTag = /\{%[^]{0,500}?%\}|\{\{[<%][^]{0,500}?[>%]\}\}|\{\{[^{}]+\}\}|<%.*?%>/g;
const otherSyntax = [
  // kramdown
  /\{:.*?\}|^\*\[[^\]\n]+\]:/gm,
  // MkDocs
  /(?=\S)(?<=^[ \t]*)(?:(?:!!!|\?\?\?\+?) +[a-z].*|(?:===|--8<--) +".*|\[TOC\])/gm,
  // Directives, and MyST's roles and targets
  /(?=:)(?<=^[ \t>]*)(?::::|::[a-z]).*|(?<!\S):[a-z][\w-]*\[.*?\]|\{[a-z:]+\}(?=\0)|^\([\w-]+\)=$/gm,
  // Obsidian and VitePress
  /!?\[\[\p{L}[^[\]\n]*\]\](?![([])|(?<!\S)%%[^]{1,2000}?%%|^<<< .*|(?=\[)(?<=^[ >]*>[ ]*)\[!(?!note|tip|important|warning|caution)\w+\]/gimu,
  // MDX in a .md file
  /^import .* from ['"].*/gm,
];
/** Braces mean something else in these. */
const diagramText = /<(ds-s(?:ystem|cript))\b[^]*?<\/\1>/g;

const hide = (text: string): string => text.replace(/./g, '\0');
/** Reads the same in Markdown and in HTML. */
const literal = (text: string): string => text.replace(/[!-/:-@[-`{-~]/g, reference);
const replacing = ({ 0: old, index }: RegExpExecArray, text: string): Edit => ({
  from: index,
  to: index + old.length,
  text,
});

function removal(source: string, { from, to }: Span): Edit {
  // Docusaurus writes a heading's id as a comment.
  const id = matchAt(/(?<=^#+ .*)\{\/\* *#[\p{L}\p{N}_-]+ *\*\/\}(?= *$)/muy, source, from);
  const gap = /\S/.test(source[from - 1] ?? '') ? '' : (matchAt(/[ \t]+/y, source, to) ?? '');
  return { from, to: to + gap.length, text: id?.replace(/[/* ]/g, '') ?? '' };
}

function highlightAsFence(source: string, prose: string): Edit[] {
  return [...prose.matchAll(/(?=\{)(?<=^([ \t]*))\{(?:%-?|\{<) *highlight\b *([\w+#-]*)/gm)].flatMap((match) => {
    const { 1: indent, 2: language, index: from } = match;
    const [all, start = '', end = ''] = Object.assign(highlighted, { lastIndex: from }).exec(source) ?? [];
    if (!all) return [];
    const code = all.slice(start.length, -end.length).replace(rawTag, '');
    const fence = `~~~${(all.match(/~+/g) ?? []).sort().at(-1) ?? ''}`;
    // A sample of a diagram's text is no diagram.
    const lines = [fence + language!.replace(/^(?:ds|mermaid)$/, ''), code.replace(/^\s*\n/, '').trimEnd()];
    return { from, to: from + all.length, text: `\n${indent}${lines.join('\n')}\n${indent}${fence}\n` };
  });
}

/** The offset of the first match of `end` outside braces and quotes, or -1. */
function findInJsx(end: RegExp, source: string, from: number): number {
  let at = from;
  while (at >= 0 && at <= source.length && matchAt(end, source, at) === undefined)
    at = source[at] === '{' ? endOfBraces(source, at) : at + (matchAt(/"[^"]*"|'[^'\n]*'/y, source, at)?.length ?? 1);
  return at > source.length ? -1 : at;
}

/** Removes imports, exports and the tags of components. A tab keeps its label. */
function withoutJsx(source: string, prose: string, note: Note): Edit[] {
  const edits = [...prose.matchAll(mdxModule)]
    .map(({ index: from }) => ({ from, to: findInJsx(/\n[ \t]*\n|$/y, source, from), text: '' }))
    .filter(({ to }) => to > 0);
  const modules = edits.map((edit) => ({ ...edit, text: hide(prose.slice(edit.from, edit.to)) }));
  const steps = new Set(prose.match(/(?<=<)[A-Z][\w.]*(?=\s[^<>]*data-ds)/g));
  const body = apply(prose, modules).text.slice(0, source.lastIndexOf('>') + 1);
  let done = 0;
  for (const { 1: slash, 2: name, index: from } of body.matchAll(/<(\/?)([A-Z][\w.]*)(?=[\s/>])/g)) {
    if (from < done) continue;
    const to = findInJsx(/>/y, source, from) + 1;
    const tag = source.slice(from, to);
    const isPaired = tag.endsWith('/>') || isComponent(name!, prose);
    // A reading step needs its element.
    if (!tag || !isPaired || steps.has(name!)) continue;
    const label = /\s(?:label|title)=(["'])(.+?)\1/.exec(tag.replace(/\{[^]*\}/, ''))?.[2];
    const indent = /^[ \t]*$/.exec(source.slice(source.lastIndexOf('\n', from) + 1, from))?.[0];
    const text = label && indent !== undefined ? `\n${indent}**${literal(label.trim())}**\n` : '';
    edits.push({ from, to, text });
    done = to;
    const what = tag.endsWith('/>') ? 'is left out' : 'is replaced by its content';
    if (!slash) note(from, `<${name}> ${what}, because components are not run`);
  }
  // Formatters write these at the ends of lines.
  return [...edits, ...[...prose.matchAll(/(?<!=)\{(['"]) \1\}/g)].map((match) => replacing(match, ' '))];
}

/** In CommonMark, a fence directly below a tag would be part of the HTML. */
const gapsBeforeFences = (source: string, dialect: Dialect): Edit[] =>
  blocksOf(source, dialect)
    .filter(({ kind, from }) => kind === 'fence' && matchAt(/(?<=[\w"'}]>[ \t]*\n)(?! *>)/y, source, from) === '')
    .map(({ from }) => ({ from, to: from, text: '\n' }));

function noteTheRest(source: string, prose: string, dialect: Dialect, note: Note): void {
  let rest = prose.replace(diagramText, hide).replace(anyFormula, hide);
  const report = (pattern: RegExp, reason: string): void => {
    for (const { 0: found, index } of rest.matchAll(pattern)) {
      const written = source.slice(index, index + found.length).replace(/\s+/g, ' ');
      note(index, `${excerpt(written)} is shown as typed, because ${reason}`);
    }
    rest = rest.replace(pattern, hide);
  };
  // JSX attributes. Docusaurus allows them in .md files too.
  rest = rest.replace(/(?==)(?<=\s[\w-]+)=\{(?:[^{}]|\{[^{}]*\})*\}/g, hide);
  report(templateTag, 'templates are not run');
  rest = rest.replace(new RegExp(attributeList, 'gu'), hide);
  for (const pattern of otherSyntax) report(pattern, 'only a site generator reads it');
  if (dialect === 'mdx') report(/\{[^{}]+\}/g, 'expressions are not run');
}

/** @param body - With blank front matter. */
export function rewrite(body: string, dialect: Dialect, title: string): Rewritten {
  const source = body.replace(/\r\n?/g, '\n');
  // The checker reports the problems in comments.
  const { comments, prose } = scanComments(source, dialect);
  const notes: SourceProblem[] = [];
  const starts = lineStarts(source);
  const note: Note = (offset, text) => void notes.push({ line: lineIn(starts, offset), text, isNote: true });
  const edits = [
    ...comments.map((comment) => removal(source, comment)),
    ...highlightAsFence(source, prose),
    ...[...prose.matchAll(rawTag), ...source.matchAll(new RegExp(`^${rawTag.source} *$`, 'gm'))].map((match) =>
      replacing(match, ''),
    ),
    ...(title ? [...prose.matchAll(titleVariable)] : []).map((match) => replacing(match, literal(title))),
    ...markAdmonitions(prose, dialect, note),
    ...(dialect === 'mdx' ? withoutJsx(source, prose, note) : []),
    ...(dialect === 'commonmark' ? [] : gapsBeforeFences(source, dialect)),
  ];
  const hidden = edits.map((edit) => ({ ...edit, text: hide(prose.slice(edit.from, edit.to)) }));
  noteTheRest(source, apply(prose, hidden).text, dialect, note);
  return { ...apply(source, edits), notes };
}

/** A value of the front matter, without its comments. */
export function uncommented(value: string): string {
  // At the start of a line, the value could be a block of code or HTML.
  const line = `. ${value}`;
  const edits = scanComments(line, 'commonmark').comments.map((comment) => removal(line, comment));
  return apply(line, edits).text.slice(1).trim();
}
