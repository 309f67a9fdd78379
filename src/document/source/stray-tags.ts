/**
 * Finds text that only looks like HTML, as in `List<Order>` or "needs a <title>". Markdown passes it on, and a browser
 * then hides it, or everything after it.
 */
import MarkdownIt from 'markdown-it';
import footnotes from 'markdown-it-footnote';
import { excerpt } from '../../models/kernel/grammar.ts';
import { toCommonMark } from './commonmark.ts';
import type { Dialect } from './commonmark.ts';
import type { SourceProblem } from './diagnostics.ts';
import { concealing, elementNames, empty, foreign, ofDocument, openEnded, rawText } from './html-names.ts';
import { lessThan } from './html.ts';
import { isComponent } from './jsx.ts';

interface Block {
  readonly from: number;
  readonly to: number;
  readonly kind: 'code' | 'fence' | 'text' | 'html';
}

interface Tag {
  readonly at: number;
  readonly end: number;
  /** Lowercase. `!--` for a comment, and `!` or `?` for a declaration. */
  readonly name: string;
  readonly isEnd: boolean;
  /** No attribute has a value. */
  readonly isBare: boolean;
  readonly block: Block;
  /** Markdown reads it as part of a paragraph, rather than of an HTML block. */
  readonly isInline: boolean;
  /** A browser would not find the `>` that was meant. */
  readonly isBroken: boolean;
  partner?: Tag;
}

const parser = new MarkdownIt('commonmark', { html: false })
  .use(footnotes)
  .disable(['inline', 'reference', 'footnote_tail']);
const withHtml = new MarkdownIt('commonmark').use(footnotes).disable(['inline', 'footnote_tail']);

/** An escape, a code span, a formula, a link's destination, or the start of a tag (group 2). */
const piece =
  /\\.|(`+)(?!`)[^]*?(?<!`)\1(?!`)|`+|\$\$[^`]{1,2000}?\$\$|\$(?![\s$])(?:[^$`<\n]|<(?!\/)){1,200}(?<!\s)\$(?!\d)|(?:\]\(|^\[[^^\n][^\]\n]*\]:)\s*<|<(!--|[!?](?=[a-z[])|\/?[a-z][^\s/<>]*)/gim;
const validTag = /<\/?[a-z][a-z\d-]*(?:\s+[a-z_:][\w:.-]*(?:\s*=\s*(?:[^\s"'=<>`]+|'[^']*'|"[^"]*"))?)*\s*\/?>/iy;
const sloppyTag = /<(?:(?:"[^"]*"|'[^']*')(?=[\s/>,;]|[\w-]+=)|[^<>"'])*>/y;

export const matchAt = (pattern: RegExp, text: string, at: number): string | undefined =>
  Object.assign(pattern, { lastIndex: at }).exec(text)?.[0];
const isDeclaration = (name: string): boolean => /^[!?]/.test(name);
const hasWords = (html: string): boolean => /[\p{L}\p{N}]/u.test(html.replace(/<[^>]*>|&\w+;|^\W*\d+[.)]/g, ''));
const lineBefore = (text: string, at: number): string => /.*$/.exec(text.slice(Math.max(0, at - 200), at))![0];
const lineAfter = (text: string, at: number): string => /.*/.exec(text.slice(at, at + 200))![0];
const wordsFollow = (text: string, at: number): boolean => /^[,.:;]? +\p{L}/u.test(lineAfter(text, at));
export const lineStarts = (text: string): number[] => [
  0,
  ...[...text.matchAll(/\r\n?|\n/g)].map((m) => m.index + m[0].length),
];

/** The number of the line that has an offset. */
export function lineIn(starts: readonly number[], at: number): number {
  let low = 0;
  let high = starts.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (starts[middle]! <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Empties each comment that starts a line, and joins its lines. Only `-->` ends it, whatever Markdown it holds. */
function blankComments(text: string, dialect: Dialect): { blanked: string; notes: SourceProblem[] } {
  const notes: SourceProblem[] = [];
  if (!text.includes('<!--')) return { blanked: text, notes };
  const starts = lineStarts(text);
  // A stray tag must not start an HTML block that hides a comment.
  const withoutTags = text.replace(/^\ufeff/, '').replace(/<(?!!--)/g, lessThan);
  let blanked = '';
  let done = 0;
  for (const { type, map } of withHtml.parse(toCommonMark(withoutTags, dialect), {})) {
    if (type !== 'html_block') continue;
    const from = starts[map![0]]!;
    const to = starts[map![1]] ?? text.length;
    const block = text.slice(from, to).replace(/(?<=<!--)(?!-?>)[^]*?(?=-->)/, (inside) => {
      if (!/\n\s*\n/.test(inside)) return ' '.repeat(inside.length);
      // In a fence that is still open, `-->` is an arrow of a diagram, and the comment was never closed.
      if (inside.split(/```+|~~~+/).length % 2 === 0) return inside;
      if (inside.includes('<!--')) {
        const why = `<!-- is ended only by the --> of a later comment, so all up to line ${map![1]} is hidden`;
        notes.push({ line: map![0] + 1, text: why, isNote: true });
      }
      return ' '.repeat(inside.length);
    });
    blanked += text.slice(done, from) + block;
    done = to;
  }
  return { blanked: blanked + text.slice(done), notes };
}

export function blocksOf(text: string, dialect: Dialect): Block[] {
  const starts = lineStarts(text);
  const kinds = { inline: 'text', fence: 'fence', code_block: dialect === 'mdx' ? 'text' : 'code' } as const;
  return parser.parse(toCommonMark(text.replace(/^\ufeff/, ''), dialect), {}).flatMap(({ type, map }) => {
    const kind = kinds[type as keyof typeof kinds] as Block['kind'] | undefined;
    return kind && map ? { kind, from: starts[map[0]]!, to: starts[map[1]] ?? text.length } : [];
  });
}

class Scanner {
  readonly tags: Tag[] = [];
  readonly #text: string;
  readonly #blocks: readonly Block[];
  readonly #open = new Map<string, Tag[]>();
  /** The end of the last comment, script or drawing. */
  #resumesAt = 0;

  constructor(text: string, blocks: readonly Block[]) {
    this.#text = text;
    this.#blocks = blocks;
    for (const block of blocks) {
      if (block.kind !== 'fence' && (block.kind !== 'code' || this.#isInside('pre'))) this.#scan(block);
    }
  }

  #scan(block: Block): void {
    const text = this.#text;
    const content = text.slice(block.from, block.to);
    const pieces = new RegExp(piece);
    let isHtml = block.kind !== 'text' || this.#resumesAt > block.from;
    for (;;) {
      pieces.lastIndex = Math.max(pieces.lastIndex, this.#resumesAt - block.from);
      const match = pieces.exec(content);
      if (!match) return;
      const { index, 2: written } = match;
      // An HTML block has no code spans.
      if (written === undefined && isHtml) pieces.lastIndex = index + 1;
      if (written === undefined) continue;
      const at = block.from + index;
      const name = written.replace('/', '').toLowerCase();
      const valid = matchAt(validTag, text, at);
      const whole = isDeclaration(name) ? `<${name}` : (valid ?? matchAt(sloppyTag, text, at));
      const end = at + (whole?.length ?? written.length + 1);
      const isLeading = !isHtml && this.#startsHtml(at, name);
      // Markdown itself shows these as text.
      if (!isHtml && !isLeading && !valid && !isDeclaration(name)) continue;
      const isBare = !whole?.includes('=');
      const isEnd = written.startsWith('/');
      const wasHtml = isHtml;
      isHtml ||= isLeading && (name === '!--' || isEnd || !isBare || !this.#isSubject(name, end, block));
      const tag: Tag = { at, end, name, isEnd, isBare, block, isInline: !isHtml, isBroken: !whole };
      pieces.lastIndex = end - block.from;
      const isEmptyDrawing = foreign.has(name) && whole?.endsWith('/>');
      if (isEnd || !(isEmptyDrawing || this.#skips(tag, isLeading))) this.#add(tag);
      if (name === '!--') isHtml = wasHtml;
    }
  }

  #startsHtml(at: number, name: string): boolean {
    if (!/^[\s>]*(?:(?:[-*+]|\d+[.)])\s+)?$/.test(lineBefore(this.#text, at))) return false;
    if (!elementNames.has(name) && !name.includes('-')) return false;
    return withHtml.parse(lineAfter(this.#text, at), {})[0]?.type === 'html_block';
  }

  /** As in "<div> is a block": words follow the tag, and nothing closes it. */
  #isSubject(name: string, end: number, block: Block): boolean {
    const text = this.#text;
    if (!wordsFollow(text, end) || text.slice(end, block.to).includes(`</${name}`)) return false;
    if (openEnded.has(name) && ['dl', 'ol', 'table', 'ul'].some((each) => this.#isInside(each))) return false;
    const close = this.#endTagOf(name, end, block);
    // An end tag in the middle of a line is talked about too.
    return !close || (hasWords(lineBefore(text, close.index)) && !/>\s*$/.test(lineAfter(text, close.index)));
  }

  #isInside(name: string): boolean {
    return this.#open.get(name)?.some(({ isInline }) => !isInline) ?? false;
  }

  /** Whether Markdown shows this place as code. It is at or after a tag in `block`. */
  #isCode(at: number, block: Block): boolean {
    if (at < block.to) return false;
    const isFenced = this.#blocks.some(({ kind, from, to }) => kind === 'fence' && from <= at && at < to);
    return isFenced || lineBefore(this.#text, at).split('`').length % 2 === 0;
  }

  /** The end tag of an element whose content starts at `from`, past any elements of the same name inside it. */
  #endTagOf(name: string, from: number, block: Block): RegExpExecArray | undefined {
    const tags = Object.assign(new RegExp(`</?${name}(?:\\s[^<>]*)?>`, 'gi'), { lastIndex: from });
    let depth = 1;
    for (const tag of this.#text.matchAll(tags)) {
      if (tag[0].endsWith('/>') || this.#isCode(tag.index, block)) continue;
      depth += tag[0].startsWith('</') ? -1 : 1;
      if (depth === 0) return tag;
    }
    return undefined;
  }

  /** Goes past a comment, script or drawing that is closed where its author meant. Its content is not HTML. */
  #skips({ at, end, name, block, isInline, isBare }: Tag, isLeading: boolean): boolean {
    const text = this.#text;
    const isComment = name === '!--';
    if (!(isComment || rawText.has(name) || foreign.has(name)) || name === 'plaintext') return false;
    // A title is shown only from the head of a whole page.
    if (name === 'title' && block.kind !== 'html') return false;
    const closer = Object.assign(new RegExp(isComment ? '-->' : `</${name}\\s*>`, 'gi'), { lastIndex: at });
    const found = foreign.has(name) ? this.#endTagOf(name, end, block) : closer.exec(text);
    if (!found) return false;
    const close = found.index;
    const inside = text.slice(end, close);
    const after = close + found[0].length;
    if (isComment) {
      // This one ends with its paragraph, or with the HTML block around it.
      if (close >= block.to && (isInline || /\n[\s>]*\n/.test(inside))) return false;
    } else if (block.kind !== 'html') {
      const isAnothers = !foreign.has(name) && close >= block.to && inside.toLowerCase().includes(`<${name}`);
      if (this.#isCode(close, block) || isAnothers) return false;
      const isProse = isInline || (isLeading && wordsFollow(text, end));
      const isSentence = isProse && hasWords(`${lineBefore(text, at)} ${lineAfter(text, after)}`);
      const isVisible = foreign.has(name) ? inside.includes('<') : !isBare && /^(?:iframe|textarea)$/.test(name);
      // An embed's script directly follows its link or quote.
      const isEmbed = name === 'script' && matchAt(/(?<=<\/(?:a|blockquote|div|span)>\s*)/iy, text, at) !== undefined;
      if (isSentence && !isVisible && !isEmbed) return false;
    }
    this.#resumesAt = after;
    return true;
  }

  #add(tag: Tag): void {
    this.tags.push(tag);
    if (tag.isBroken || empty.has(tag.name)) return;
    const open = this.#open.get(tag.name) ?? [];
    this.#open.set(tag.name, open);
    if (!tag.isEnd) return void open.push(tag);
    // A bare tag in a sentence is not what a later paragraph closes.
    while (open.at(-1)?.isInline && open.at(-1)!.isBare && open.at(-1)!.block !== tag.block) open.pop();
    tag.partner = open.pop();
    if (tag.partner) tag.partner.partner = tag;
  }
}

/** Whether a tag is better shown than obeyed. */
function isText(tag: Tag, text: string, dialect: Dialect): boolean {
  const { at, end, name, isBare, isInline, partner, block } = tag;
  // Mistakes in the library's tags have their own messages.
  if (/^ds[-_]/.test(name)) return false;
  if (tag.isEnd && partner) return isText(partner, text, dialect);
  const written = text.slice(at, end);
  // JSX has components, expressions, and tags that close themselves.
  if (dialect === 'mdx' && (partner || !isBare || tag.isBroken || written.endsWith('/>'))) return false;
  if (dialect === 'mdx' && isComponent(written.replace(/[\s</>]/g, ''), text)) return false;
  if (tag.isBroken || isDeclaration(name) || rawText.has(name)) return true;
  if (!elementNames.has(name)) return !(partner && name.includes('-'));
  if (tag.isEnd) return isInline && hasWords(lineBefore(text, at)) && !openEnded.has(name);
  if (isInline && ofDocument.has(name)) return true;
  if (empty.has(name)) return isBare && !/^(?:br|hr|wbr|col)$/.test(name);
  if (partner) {
    const isSentence = isInline && hasWords(lineBefore(text, at) + lineAfter(text, partner.end));
    return isSentence && isBare && concealing.has(name) && !text.slice(end, partner.at).includes('<');
  }
  if (!openEnded.has(name)) return !/^<a\s+(?:id|name)=/i.test(written);
  return isInline && !/<\/(?:[dou]l|ruby|select|table)>/i.test(text.slice(end, block.to));
}

function problemsOn(text: string, tags: readonly Tag[], say: (tag: Tag, shown: string) => Omit<SourceProblem, 'line'>) {
  const starts = lineStarts(text);
  let line = 0;
  return tags
    .filter(({ isEnd, partner }) => !isEnd || !partner)
    .map((tag): SourceProblem => {
      while (starts[line]! <= tag.at) line++;
      return { line, ...say(tag, excerpt(text.slice(tag.at, tag.end))) };
    });
}

function reasonFor({ name, partner, isBroken, isEnd }: Tag): string {
  if (name === '!--') return 'has no --> that ends it';
  if (!elementNames.has(name)) return 'is not an HTML element';
  if (isBroken) return 'lacks a > or a quote';
  if (isEnd) return 'closes nothing';
  return partner || empty.has(name) ? 'would be hidden' : 'is not closed';
}

/** Replaces the `<` of each stray tag with `lessThan`. Front matter must be blank. */
export function markStrayTags(text: string, dialect: Dialect): { text: string; notes: SourceProblem[] } {
  const { blanked, notes } = blankComments(text, dialect);
  const tags = blanked.includes('<') ? new Scanner(blanked, blocksOf(blanked, dialect)).tags : [];
  const strays = tags.filter((tag) => isText(tag, blanked, dialect));
  const places = new Set(strays.map(({ at }) => at));
  return {
    text: text.replace(/</g, (sign, at: number) => (places.has(at) ? lessThan : sign)),
    notes: problemsOn(text, strays, (tag, shown) => ({
      text: `${shown} ${reasonFor(tag)}, so preview and build show it as text. Other tools may hide it: put it in backticks`,
      isNote: true,
    })).concat(notes),
  };
}

/** An HTML file is published as it is, so a tag that hides the rest of it is a problem. */
export function strayTagsInHtml(html: string): SourceProblem[] {
  const hidesRest = ({ name }: Tag): boolean => name === '!--' || rawText.has(name) || concealing.has(name);
  const strays = new Scanner(html, [{ kind: 'html', from: 0, to: html.length }]).tags.filter(
    (tag) =>
      !tag.isEnd && !tag.partner && (hidesRest(tag) || (/^[a-z]\w*,?$/.test(tag.name) && !elementNames.has(tag.name))),
  );
  return problemsOn(html, strays, (tag, shown) =>
    hidesRest(tag)
      ? { text: `${shown} ${reasonFor(tag)}, so it takes in the rest of the page. Close it, or write &lt; for its <` }
      : { text: `${shown} ${reasonFor(tag)}, so a browser hides it. Write &lt; for its <`, isNote: true },
  );
}
