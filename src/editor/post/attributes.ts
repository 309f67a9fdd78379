/** Edits attributes where the author keeps them: in a tag, on a stand-in, on a `%% ds` line or on a fence's first line. */
import { decodeReferences } from '../../document/source/html.ts';
import { marker as markerLine } from '../../fences/fence.ts';
import { escapeAttribute, reference } from '../../scene/escape.ts';
import { markersIn } from './fence-places.ts';
import { breakLike, lineBefore, newlineOf, removeSpan, replaceSpan, startsLine } from './lines.ts';
import type { Edit, Fence, Part, Post, Span, WrittenAttribute } from './types.ts';

/** Null removes an attribute. An empty string is a boolean attribute that is on. */
export type Change = readonly [name: string, value: string | null];

/** A line break would end a `%% ds` line, and Markdown gives backticks and template comments a meaning. */
const escaped = (value: string): string =>
  escapeAttribute(value).replace(/[\r\n\u2028\u2029`]|\{(?=[{%#/:]|$)/g, reference);

/** Escapes only the part of a value that changes, so that the rest keeps its references and line breaks. */
function rewritten(raw: string, value: string, escape: (text: string) => string): string {
  const pieces: string[] = raw.match(/&#?\w+;|[^]/gu) ?? [];
  let start = '';
  let end = '';
  let rest = value;
  const read = (at: number): string => decodeReferences(pieces.at(at)!);
  while (pieces[0] && rest.startsWith(read(0))) {
    rest = rest.slice(read(0).length);
    start = start + pieces.shift()!;
  }
  while (pieces[0] && rest.endsWith(read(-1))) {
    rest = rest.slice(0, -read(-1).length);
    end = pieces.pop()! + end;
  }
  const next = start + escape(rest) + end;
  // A bare `&` may have become the start of a reference.
  return decodeReferences(next) === value ? next : escape(value);
}

function changeValue(text: string, { to, value: span }: WrittenAttribute, value: string): Edit[] {
  if (!span) return [{ from: to, to, text: `="${escaped(value)}"` }];
  const quote = text.slice(span.to, to) && text[span.from - 1];
  if (!quote) return replaceSpan(text, span, /^[\w.%-]+$/.test(value) ? value : `"${escaped(value)}"`);
  const raw = text.slice(span.from, span.to);
  const closing = quote === '"' || quote === "'" ? quote : /[“”]/g;
  const escape = (part: string): string =>
    escaped(part)
      .replaceAll(closing, reference)
      .replaceAll('&gt;', raw.includes('>') ? '>' : '&gt;');
  return replaceSpan(text, span, rewritten(raw, value, escape));
}

function removeAttribute(text: string, { from, to }: Span): Edit {
  const before = lineBefore(text, from);
  const gap = startsLine(text, from) ? before.length + newlineOf(text).length : before.length - before.trimEnd().length;
  // In `a="1"b="2"`, the next attribute needs the space.
  return { from: /\w/.test(text.charAt(to)) ? from : from - gap, to, text: '' };
}

const insert = (at: number, text: string): Edit => ({ from: at, to: at, text });
const isIn =
  (outer: Span) =>
  (inner: Span): boolean =>
    outer.from <= inner.from && inner.to <= outer.to;

function addToTag(text: string, part: Part, added: readonly string[]): Edit {
  const last = part.written.filter(isIn(part)).at(-1);
  const gap = last && startsLine(text, last.from) ? breakLike(text, last.from) : ' ';
  // A half-typed `name=` would take the new attribute for its value.
  const at = last && last.value?.from !== last.to ? last.to : part.from + text.slice(part.from).search(/[\s/>]/);
  return insert(at, added.map((attribute) => gap + attribute.replace(/=""$/, '')).join(''));
}

/** A new `%% ds` line comes last, because Mermaid's front matter must come first. */
export const addMarker = (text: string, { description, fence }: Part, attributes = ''): Edit =>
  addComment(text, description!.to, fence!, `%% ds${attributes}`);

/** Adds a line after the Mermaid text that ends at `to`. */
export function addComment(text: string, to: number, { prefix }: Fence, comment: string): Edit {
  const indent = /^[ \t]*/.exec(lineBefore(text, to).slice(prefix.length))![0];
  const end = to + /^[ \t]*/.exec(text.slice(to))![0].length;
  const newline = newlineOf(text) + prefix + indent;
  return insert(end, newline + comment + (text[end] === '<' ? newline : ''));
}

function editMarkers(text: string, part: Part, changes: Map<string, string | null>, added: string[]): Edit[] {
  const markers = markersIn(text, part.description!, part.fence!.prefix);
  const addition = added.map((attribute) => ` ${attribute}`).join('');
  if (markers.length === 0) return addition ? [addMarker(text, part, addition)] : [];
  return markers.flatMap((marker, index) => {
    const written = part.written.filter(isIn(marker));
    const kept = written.filter(({ name }) => changes.get(name) !== null);
    const [first] = kept;
    const edits = index === 0 && addition ? [insert(written.at(-1)?.to ?? marker.from, addition)] : [];
    // Only a few attributes can start the line without a value. With another, it would be a plain comment.
    const outline = kept.map(({ name, value }) => ` ${name}${value || changes.get(name) ? '=' : ''}`).join('');
    if (first && !markerLine.test(`%% ds${outline}`)) return [insert(first.to, '=""'), ...edits];
    const isSpent = !first && written.length > 0 && edits.length === 0 && !part.fence!.mermaid;
    return isSpent ? removeSpan(text, { from: text.lastIndexOf('%%', marker.from), to: marker.to }) : edits;
  });
}

/** The edits do not overlap, and are in the order of the text. */
export function setAttributes({ text }: Post, part: Part, changes: Iterable<Change>): Edit[] {
  const wanted = new Map([...changes].filter(([name, value]) => value !== (part.attributes.get(name) ?? null)));
  const edits: Edit[] = [];
  const added: string[] = [];
  for (const [name, value] of wanted) {
    const full = part.form === 'stand-in' && !/^(?:id$|data-)/.test(name) ? `data-ds-${name}` : name;
    const written = part.written.filter((each) => each.name === full);
    if (value === null) edits.push(...written.map((each) => removeAttribute(text, each)));
    else if (written[0]) edits.push(...changeValue(text, written[0], value));
    else added.push(`${full}="${escaped(value)}"`);
  }
  const inTag = (): Edit[] => (added.length > 0 ? [addToTag(text, part, added)] : []);
  const more = part.description ? editMarkers(text, part, wanted, added) : inTag();
  const kept = edits.filter((edit) => !more.some((line) => line.from < line.to && isIn(line)(edit)));
  return [...kept, ...more].sort((a, b) => a.from - b.from || a.to - b.to);
}

export const setAttribute = (post: Post, part: Part, name: string, value: string | null): Edit[] =>
  setAttributes(post, part, [[name, value]]);
