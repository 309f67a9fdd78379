/** Tells a post's comments from its code and its prose. The checker and the renderer both leave the comments out. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { mkDocsAsLists } from './commonmark.ts';
import type { Dialect } from './commonmark.ts';
import type { SourceProblem } from './diagnostics.ts';
import type { Span } from './figures.ts';
import { blocksOf, lineIn, lineStarts, matchAt } from './stray-tags.ts';

export interface Scan {
  readonly comments: readonly Span[];
  /** The text at its own length, with spaces for comments and `\0` for code. */
  readonly prose: string;
  readonly problems: readonly SourceProblem[];
}

/** Jekyll's and Hugo's code blocks. */
export const highlighted =
  /(\{%-? *highlight\b.*?%\}|\{\{< *highlight\b.*?>\}\})[^]*?(\{%-? *endhighlight *-?%\}|\{\{< *\/ *highlight *>\}\})/y;

interface Syntax {
  readonly start: RegExp;
  /** Group 1 is the start of a nested comment. */
  readonly end: RegExp;
  readonly cure: string;
}

const syntaxes: readonly Syntax[] = [
  // Liquid
  {
    start: /\{%-?\s*comment\b[^%]*%\}/y,
    end: /\{%-?\s*(?:endcomment|(comment))\s*-?%\}/g,
    cure: '{% endcomment %}',
  },
  { start: /\{%-?\s*#/y, end: /%\}/g, cure: '%}' },
  // Nunjucks, Jinja and Tera.
  { start: /\{#/y, end: /#\}/g, cure: '#}' },
  // Hugo
  { start: /\{\{-? *\/\*/y, end: /\*\/ *-?\}\}/g, cure: '*/}}' },
  { start: /\{\{[<%] *comment *[>%]\}\}/y, end: /\{\{[<%] *\/ *comment *[>%]\}\}/g, cure: '{{< /comment >}}' },
  // Handlebars and EJS
  { start: /\{\{!--/y, end: /--\}\}/g, cure: '--}}' },
  { start: /\{\{!(?!\})/y, end: /\}\}/g, cure: '}}' },
  { start: /<%#/y, end: /%>/g, cure: '%>' },
  // kramdown
  { start: /\{::comment\}/y, end: /\{:\/(?:comment)?\}/g, cure: '{:/comment}' },
  // MDX, which Docusaurus also reads in .md files.
  { start: /\{\/\*(?!(?:(?!\*\/|\{\/\*)[^])*\*\/\s*[^\s}/])/y, end: /\*\/\s*\}/g, cure: '*/}' },
];

/** These only start like a comment. */
const lookalikes = [
  // The shell's `${#}`, TeX's `x^{#}`, and Mermaid's `A{{!ready}}`
  /\{#\}|(?<=[$^])\{#\S|(?<=[\w$^])\{\{![^\s-]/y,
  // A plain brace ends `{#id}`, Svelte's `{#each a as {b}}` and `{# of nodes}`, unless a comment's own end follows.
  /(?!\{#[\s-](?:(?!\{#)[^])*?[\s-]#\}(?!`))\{#(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*(?<!#)\}/y,
];
/** An escape, an attribute or a link's title with `<!--` in it, a sign that may start code or a comment, or a new line. */
const signs = /\\[^\w\s]|(?:=|\]\([^\s()]+ )(?="[^"{\n]*<!--[^"\n]*"|'[^'{\n]*<!--[^'\n]*')|[`<{[]|^/gm;
/** Outside MDX, braces with a space before the comment are prose about code. */
const mdxComment = /\{\s*(?:(?:\/\*(?:(?!\*\/)[^])*\*\/|\/\/.*[\r\n])\s*)+\}/y;
/** A link definition that nothing uses. Markdown shows it if it touches a paragraph, or has brackets inside. */
const unusedLink = /(?<=^[ \t]*)\[(?:\/\/|comment)\]: *(?:#|<>) *[("'].*[)"'](?=[ \t]*$)/my;
/** It does not reach into the next row of a table. */
const codeSpan = /(`+)(?!`)(?:(?!\|[ \t]*[\r\n]+[ \t>]*\|)[^])*?(?<!`)\1(?!`)|`+/y;
const codeElement = /<(pre|code|script|style|textarea)(?=[\s>])(?![^<>]*\/>)(?:(?!<\1[\s>])[^])*?<\/\1>(?!`)/iy;
const rawRegion = /\{%-? *raw *-?%\}[^]*?(?=\{%-? *endraw)/y;
/** A whole fence, whose arrows do not end a comment, or either mark of a comment (group 1). */
const htmlMark = /(<!--|-->)|(`{3,}|~{3,})(?!.*-->)(?:(?!^[ \t>]*-->)[^])*?[\r\n][ \t>]*\2/gm;

const fill = (text: string, filler: string): string => text.replace(/[^\r\n]/g, filler);
const matchesFrom = (pattern: RegExp, text: string, at: number) =>
  text.matchAll(Object.assign(new RegExp(pattern), { lastIndex: at }));
const startsLine = (text: string, at: number): boolean => matchAt(/(?<=^[ \t>\ufeff]*)/my, text, at) !== undefined;
const endsLine = (text: string, at: number): boolean => matchAt(/[ \t]*$/my, text, at) !== undefined;

/** Keeps the length and the lines. */
export function withoutComments(text: string, comments: readonly Span[]): string {
  let result = '';
  let done = 0;
  for (const { from, to } of comments) {
    const spaces = fill(text.slice(from, to), ' ');
    // With spaces alone, the words after the comment would be indented code.
    result += text.slice(done, from) + (endsLine(text, to) ? spaces : spaces.replace(/^ (?= *(?![^]))/m, '\ufeff'));
    done = to;
  }
  return result + text.slice(done);
}

class Scanner implements Scan {
  readonly comments: Span[] = [];
  readonly problems: SourceProblem[] = [];
  prose = '';
  readonly #text: string;
  readonly #dialect: Dialect;
  readonly #starts: readonly number[];
  readonly #unclosed = new Set<Syntax>();
  #rawUntil = 0;

  constructor(text: string, dialect: Dialect) {
    this.#text = text;
    this.#dialect = dialect;
    this.#starts = lineStarts(text);
    const findBlocks = () => blocksOf(mkDocsAsLists(withoutComments(text, this.comments)), dialect);
    let blocks = findBlocks();
    let next = 0;
    for (const { 0: sign, index: at } of text.matchAll(signs)) {
      if (at < this.prose.length) continue;
      this.prose += text.slice(this.prose.length, at);
      while (blocks[next] && blocks[next]!.to <= at) next++;
      const block = blocks[next] && blocks[next]!.from <= at ? blocks[next] : undefined;
      const end = block?.to ?? at + matchAt(/.*/y, text, at)!.length;
      const code = block && block.kind !== 'text' ? text.slice(at, end) : this.#codeAt(sign, at, end);
      if (code) this.prose += fill(code, '\0');
      const to = code || !sign ? undefined : this.#endOfComment(at, end);
      if (to === undefined) continue;
      const comment = text.slice(at, to);
      this.prose += fill(comment, ' ');
      // These keep lists or words apart, or a block of HTML together. They stay comments in the rendered page.
      if (comment.startsWith('<!--') && ((to <= end && startsLine(text, at)) || /^<!--\s*-->/.test(comment))) continue;
      this.comments.push({ from: at, to });
      while (blocks[next] && blocks[next]!.to < to) next++;
      // The comment may have opened a fence or a list. Neither lasts from its text into an unindented block.
      const isOver = blocks[next]?.kind === 'text' && matchAt(/[ \t]*(?:\r?\n){2,}\S/y, text, to);
      if (to > end && !isOver) {
        blocks = findBlocks();
        next = 0;
      }
    }
    this.prose += text.slice(this.prose.length);
  }

  #codeAt(sign: string, at: number, blockEnd: number): string | undefined {
    const text = this.#text;
    if (sign.startsWith('\\')) return sign;
    if (/^[=\]]/.test(sign)) return sign + matchAt(/"[^"]*"|'[^']*'/y, text, at + sign.length)!;
    if (sign === '`') return matchAt(codeSpan, text.slice(at, blockEnd), 0);
    const element = matchAt(codeElement, text, at);
    const isInSentence = matchAt(/(?<=[\p{L},] )/uy, text, at) !== undefined;
    if (element) return isInSentence && at + element.length > blockEnd ? undefined : element;
    const [block, start] = Object.assign(highlighted, { lastIndex: at }).exec(text) ?? [];
    if (at < this.#rawUntil) return matchAt(/\{[{%#]/y, text, at);
    this.#rawUntil = at + (matchAt(rawRegion, text, at)?.length ?? 0);
    // The start tag stays, for the renderer to find.
    this.prose += start ?? '';
    return block?.slice(start!.length);
  }

  #endOfComment(at: number, blockEnd: number): number | undefined {
    const text = this.#text;
    if (text.startsWith('<!--', at)) return this.#endOfHtmlComment(at, blockEnd);
    const whole = matchAt(unusedLink, text, at) ?? (this.#dialect === 'mdx' && matchAt(mdxComment, text, at));
    if (whole) return at + whole.length;
    const syntax = syntaxes.find(({ start }) => matchAt(start, text, at));
    if (!syntax || lookalikes.some((pattern) => matchAt(pattern, text, at))) return undefined;
    const start = matchAt(syntax.start, text, at)!;
    let depth = 1;
    const marks = this.#unclosed.has(syntax) ? [] : matchesFrom(syntax.end, text, at + start.length);
    let hasMarks = false;
    for (const { 0: mark, 1: nested, index } of marks) {
      hasMarks = true;
      depth += nested ? 1 : -1;
      if (depth === 0) return this.#noteIfUnsure(start, at, index + mark.length, blockEnd);
    }
    if (!hasMarks) this.#unclosed.add(syntax);
    // In a sentence, it is more likely the subject than a comment.
    this.problems.push({
      line: this.#lineAt(at),
      text: `${start} is not closed, so readers would see it. End the comment with ${syntax.cure}, or put it in backticks`,
      ...(!startsLine(text, at) && { isNote: true }),
    });
    return undefined;
  }

  /** `stray-tags.ts` reports the ones that nothing ends. */
  #endOfHtmlComment(at: number, blockEnd: number): number | undefined {
    const text = this.#text;
    const first = text.indexOf('-->', at + 2) + 3;
    if (first < 3) return undefined;
    if (first <= blockEnd && !/```|~~~/.test(text.slice(at, first))) return first;
    for (const { 1: mark, index } of matchesFrom(htmlMark, text, at + 4)) {
      if (!mark) continue;
      const to = index + 3;
      if (mark === '<!--' || text[to] === '`') return undefined;
      if (to > first) {
        const why = 'other tools end the comment at this -->, and publish the rest. Move the fence out of the post';
        this.problems.push({ line: this.#lineAt(first - 1), text: why, isNote: true });
      }
      return this.#noteIfUnsure('<!--', at, to, blockEnd);
    }
    return undefined;
  }

  /** Prose that mentions the marks, or Vue's `{{!ok}}`, would otherwise lose words in silence. */
  #noteIfUnsure(start: string, at: number, to: number, blockEnd: number): number {
    const isLong = to > blockEnd;
    const comment = this.#text.slice(at, to);
    const mayBeProse = isLong || !/^(?:<!--|[{%<:\s-]+comment|\{\/\* *#)/.test(comment);
    if (/^\{\{![^\s-]/.test(comment) || (mayBeProse && !startsLine(this.#text, at))) {
      const what = isLong ? `all up to line ${this.#lineAt(to)}` : excerpt(comment.replace(/\s+/g, ' '));
      const text = `${start} starts a comment, so ${what} is left out. To show it, put it in backticks`;
      this.problems.push({ line: this.#lineAt(at), text, isNote: true });
    }
    return to;
  }

  #lineAt(at: number): number {
    return lineIn(this.#starts, at);
  }
}

/** Front matter must be blank. */
export const scanComments = (text: string, dialect: Dialect): Scan => new Scanner(text, dialect);
