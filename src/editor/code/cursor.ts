/** Finds what is being written at an offset. The tag there may be half-typed, so it is finished before it is parsed. */
import { tagsOf } from '../../document/source/html.ts';
import type { Tag } from '../../document/source/html.ts';
import { isSequenceDiagram } from '../../fences/fence.ts';
import { readInfo } from '../../fences/info.ts';

export interface Written {
  /** For a stand-in, the tag that it stands for. */
  readonly tag: string;
  /** As in its end tag. */
  readonly name: string;
  /** What a stand-in puts before each attribute. */
  readonly prefix: string;
  readonly attributes: ReadonlyMap<string, string>;
}

export interface Cursor {
  readonly in: 'text' | 'tag' | 'end-tag' | 'attribute' | 'value';
  /** The part of that text, name or value before the cursor. */
  readonly typed: string;
  readonly attribute: string;
  /** Innermost first. In an attribute or value, the first is its element, without that attribute. */
  readonly open: readonly Written[];
  readonly line: number;
  /** The text without what is being typed, and with its tags closed, so that its models can be asked. */
  readonly finished: string;
}

function writtenOf({ name, attributes: all }: Pick<Tag, 'name' | 'attributes'>): Written {
  const attributes = new Map(all.map((each) => [each.name, each.value]));
  const slug = attributes.get('data-ds')?.toLowerCase();
  return { name, attributes, tag: slug ? `ds-${slug}` : name, prefix: slug ? 'data-ds-' : '' };
}

function parsed(html: string): Tag[] | undefined {
  try {
    return tagsOf(html);
  } catch {
    return undefined;
  }
}

function openAfter(tags: readonly Tag[]): Written[] {
  const open: Written[] = [];
  for (const tag of tags) {
    if (tag.kind === 'end') open.splice(0, open.findIndex(({ name }) => name === tag.name) + 1);
    else if (!tag.slash && !/^(?:br|hr|img|input|link|meta)$/.test(tag.name)) open.unshift(writtenOf(tag));
  }
  return open;
}

/** Joins two texts with the end tags that neither has. */
function closed(before: string, after: string, open: readonly Written[]): string {
  const lacking = new Map<string, number>();
  for (const { kind, name, slash } of parsed(before + after) ?? [])
    if (!slash) lacking.set(name, (lacking.get(name) ?? 0) + (kind === 'start' ? 1 : -1));
  const unclosed = open.filter(({ name }) => lacking.set(name, (lacking.get(name) ?? 0) - 1).get(name)! >= 0);
  return before + unclosed.map(({ name }) => `</${name}>`).join('') + after;
}

/** By the open quote. A quote after `name=` opens the next value, and does not close this one. */
const restOfAttribute: Readonly<Record<string, RegExp>> = {
  '': /^[^\s<>=]*(?:=(?:"[^"]*"|'[^']*'|[^\s<>]*))?/,
  '"': /^(?:[^"\n]*"(?![^\s/>]))?/,
  "'": /^(?:[^'\n]*'(?![^\s/>]))?/,
};
const restOfTag = /^(?:\s+[\w-]+(?:=(?:"[^"]*"|'[^']*'|[^\s<>"']+))?)*\s*\/?>/;

type Found = Omit<Cursor, 'line'>;

function inMarkup(before: string, after: string): Found {
  // The letter makes a name or value of what is still empty.
  let quote = '';
  let tags: Tag[] | undefined;
  for (quote of ['', '"', "'"]) if ((tags = parsed(`${before}z${quote}>`))) break;
  tags ??= [];
  const current = (tags.at(-1)?.to ?? 0) > before.length ? tags.pop() : undefined;
  const open = openAfter(tags);
  const plain = { attribute: '', open, finished: before + after };
  if (!current) {
    const from = tags.at(-1)?.to ?? 0;
    return { ...plain, in: 'text', typed: before.slice(from), finished: closed(before.slice(0, from), after, open) };
  }
  const last = current.attributes.at(-1);
  if (!last) return { ...plain, in: current.kind === 'end' ? 'end-tag' : 'tag', typed: current.name.slice(0, -1) };
  const isValue = last.raw !== '';
  const typed = (isValue ? last.raw : last.name).slice(0, -1);
  // The parser drops a repeated attribute, so the last one may not be at the cursor.
  if (!`${before}z`.toLowerCase().endsWith((last.raw || last.name).toLowerCase()))
    return { ...plain, in: 'text', typed: '' };
  const rest = after.replace(restOfAttribute[quote]!, '');
  const [end = ''] = restOfTag.exec(rest) ?? [];
  const start = before.slice(current.from, last.at) + (end || '>');
  open.unshift(writtenOf(parsed(start)?.[0] ?? current));
  const finished = closed(before.slice(0, current.from) + start, rest.slice(end.length), open);
  return { in: isValue ? 'value' : 'attribute', typed, attribute: last.name, open, finished };
}

/** On a `%% ds` line or after a fence's language, where attributes are written without their tag. */
function inAttributes(tag: string, before: string, after: string): Found {
  const found = inMarkup(`<${tag} ${before}`, `${after}></${tag}>`);
  return { ...found, finished: found.finished.slice(`<${tag} `.length, -`></${tag}>`.length) };
}

/** The fence around an offset, or the text between two fences. */
function blockAt(text: string, offset: number): { from: number; to: number; info?: string } {
  let from = 0;
  let to = text.length;
  let opening: { ticks: string; info: string } | undefined;
  for (const { 0: line, 1: ticks = '', 2: info = '', index } of text.matchAll(/^[ \t>]*(`{3,}|~{3,})([^`\n]*)$/gm)) {
    if (opening && (!ticks.startsWith(opening.ticks) || info.trim())) continue;
    if (index > offset) {
      to = index;
      break;
    }
    opening = opening ? undefined : { ticks, info };
    from = index + line.length;
  }
  return { from, to, ...opening };
}

/** Undefined in a fence of another language. */
export function cursorAt(text: string, offset: number): Cursor | undefined {
  const block = blockAt(text, offset);
  if (block.info !== undefined && !readInfo(block.info)) return undefined;
  const lines = text.slice(0, offset).split('\n');
  const within = (from: number, to: number, find: typeof inMarkup): Cursor => {
    const found = find(text.slice(from, offset), text.slice(offset, to));
    return { ...found, line: lines.length, finished: text.slice(0, from) + found.finished + text.slice(to) };
  };
  const [, attributes] = /^[ \t>]*(?:%%|`{3,}|~{3,})[ \t]*ds[ \t](.*)/.exec(lines.at(-1)!) ?? [];
  // In a chart, this starts an arrow.
  if (/^[^<]*[^\s%>]\s*<$/.test(lines.at(-1)!)) return undefined;
  if (attributes === undefined) return offset < block.from ? undefined : within(block.from, block.to, inMarkup);
  const content = text.slice(block.from, block.to);
  const [, tag = isSequenceDiagram(content) ? 'ds-script' : 'ds-system'] = /^\s*<(\w+-[\w-]+)/.exec(content) ?? [];
  const lineEnd = offset + text.slice(offset).search(/$/m);
  const cursor = within(offset - attributes.length, lineEnd, (before, after) => inAttributes(tag, before, after));
  // A fence's diagram starts below its first line.
  return offset <= block.from ? { ...cursor, line: cursor.line + 1 } : cursor;
}
