/** A run of text with inline markup, shown and edited as plain text. Tags, references and line breaks stay as typed. */
import { decodeReferences } from '../../document/source/html.ts';
import { escapeIn, setAttribute } from '../post/edits.ts';
import { unquoted } from '../post/fence-places.ts';
import { breakLike, removeSpan } from '../post/lines.ts';
import type { Edit, Part, Post, Span } from '../post/types.ts';

/** Stands for a `<ds-value>`. */
export const valueSign = '◆';

/** One UTF-16 unit of the plain text. A space may stand for whitespace on both sides of a tag. */
interface Unit {
  readonly text: string;
  readonly spans: Span[];
}

export interface Passage extends Span {
  readonly owner: Part;
  readonly inline: readonly Part[];
  readonly units: readonly Unit[];
  readonly text: string;
}

/** Whitespace (group 1), a comment or tag (group 2), or a character. */
const piece = /([ \t\r\n]+|<br\s*\/?>)|(<!--[^]*?-->|<\/?[a-z](?:"[^"]*"|'[^']*'|[^>"'])*>)|&#?\w+;|[^]/giu;

const contains = (outer: Span, inner: Span): boolean => outer.from <= inner.from && inner.to <= outer.to;
export const collapsed = (typed: string): string => typed.replace(/[ \t\r\n]+/g, ' ').replace(/^ | $/g, '');

export function readPassage(post: Post, owner: Part, { from, to }: Span): Passage {
  const inline = owner.element
    .querySelectorAll('*')
    .flatMap((element) => post.partOf(element) ?? [])
    .filter((part) => contains({ from, to }, part));
  const source = unquoted(
    `_${post.text.slice(from, to)}`,
    owner.fence?.prefix ?? breakLike(post.text, owner.from),
  ).slice(1);
  const units: Unit[] = [];
  for (const { 0: all, 1: space, 2: tag, index } of source.matchAll(piece)) {
    const span = { from: from + index, to: from + index + all.length };
    const value = inline.find((part) => part.tag === 'ds-value' && contains(part, span));
    const last = units.at(-1);
    if (value?.from === span.from) units.push({ text: valueSign, spans: [value] });
    if (value || tag || (space && !last)) continue;
    if (space && last!.text === ' ') last!.spans.push(span);
    else for (const text of (space ? ' ' : decodeReferences(all)).split('')) units.push({ text, spans: [span] });
  }
  if (units.at(-1)?.text === ' ') units.pop();
  return { from, to, owner, inline, units, text: units.map(({ text }) => text).join('') };
}

/** New words go inside a tag only if they replace words in it, or come between two of its words. */
function insertionPoint({ units, inline, from: start }: Passage, { from, to }: Span): number {
  const depthAt = (at: number): number => inline.filter((part) => part.from < at && at < part.to).length;
  const replaced = units.slice(from, to);
  const words = replaced.filter(({ text }) => text !== ' ');
  const before = units[from - 1]?.spans.at(-1)!.to;
  const after = units[to]?.spans[0]!.from;
  const between = [before ?? [], after ?? [], inline.flatMap((part) => [part.from, part.to])]
    .flat()
    .filter((at) => (before ?? 0) <= at && at <= (after ?? Infinity));
  const places = from === to ? between : (words.length > 0 ? words : replaced).map(({ spans }) => spans[0]!.from);
  return places.sort((a, b) => depthAt(a) - depthAt(b))[0] ?? start;
}

function joined(edits: readonly Edit[]): Edit[] {
  const result: Edit[] = [];
  for (const { from, to, text } of [...edits].sort((a, b) => a.from - b.from || a.to - b.to)) {
    const last = result.length > 0 && from <= result.at(-1)!.to ? result.pop() : undefined;
    result.push(last ? { from: last.from, to: Math.max(last.to, to), text: last.text + text } : { from, to, text });
  }
  return result;
}

/** @param changes - To the plain text. */
export function changePassage(post: Post, passage: Passage, changes: readonly Edit[]): Edit[] {
  const { units, inline, owner } = passage;
  const gone = new Set(changes.flatMap(({ from, to }) => units.slice(from, to)));
  // A value that was cut and pasted moves with its sign.
  const values = [...gone]
    .filter(({ text }) => text === valueSign)
    .map(({ spans }) => post.text.slice(spans[0]!.from, spans[0]!.to));
  const added = changes
    .filter(({ text }) => text !== '')
    .map((change) => {
      const at = insertionPoint(passage, change);
      return {
        from: at,
        to: at,
        text: escapeIn(post, owner, change.text).replaceAll(valueSign, (sign) => values.shift() ?? sign),
      };
    });
  const ofTags = inline.flatMap((part) => {
    const own = units.filter(({ spans }) => contains(part.content, spans[0]!));
    const gains = added.some((edit) => contains(part.content, edit));
    if (!gains && !own.some((unit) => gone.has(unit))) return [];
    if (!gains && own.every((unit) => gone.has(unit))) return { from: part.from, to: part.to, text: '' };
    // Its text was its target.
    return part.attributes.get('data-ds-point') === ''
      ? setAttribute(post, part, 'data-ds-point', collapsed(part.element.textContent))
      : [];
  });
  const removed = [...gone].flatMap(({ spans }) => spans.map(({ from, to }) => ({ from, to, text: '' })));
  // In Markdown, a blank line would end the block of HTML.
  return joined(
    joined([...removed, ...added, ...ofTags]).map((edit) => (edit.text ? edit : removeSpan(post.text, edit))),
  );
}
