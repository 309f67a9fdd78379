/**
 * Finds the stretches of a pasted text that may hold a diagram. Copying loses and nests fences, so a fence line only
 * separates two sections here.
 */
import { readInfo } from '../../../fences/info.ts';
import { isDiagramTag } from '../../../story/markup/diagram-tag.ts';
import { fenceLine, isFlow, isPlayable } from '../format.ts';
import { bare, headerIn, isClearHeader, looksLikeCommandOrSketch, looksLikeStatement } from './looks.ts';

/** A stretch of lines that starts with a diagram, and may go on with prose. */
export interface Candidate {
  /** The content of a `ds` fence without a Mermaid header counts as a flow. */
  readonly language: 'mermaid' | 'flow' | 'markup';
  /** The index of its first line in the text. */
  readonly start: number;
  readonly lines: readonly string[];
  /** The index of its header among its lines. Comments and front matter can come first. */
  readonly headerAt: number;
  /** Whether its fence or its tags show that all of it is the diagram. */
  readonly isWhole: boolean;
  /** Whether another diagram follows before the next fence line. */
  readonly isFollowed: boolean;
  /** Those on the opening line of its fence. */
  readonly attributes: string;
}

/** The lines between two fence lines. */
interface Section {
  readonly start: number;
  readonly lines: readonly string[];
  /** What follows the backticks of the fence that it is in. Undefined outside fences. */
  readonly opening: string | undefined;
  /** What follows the backticks of the fence line below it. Undefined at the end of the text. */
  readonly closing: string | undefined;
}

export const hasDiagramTag = (text: string): boolean =>
  [...text.matchAll(/(?:<ds-|data-ds=")([a-z-]+)/g)].some(([, name]) => isDiagramTag(`ds-${name}`));

/** The index after the last line that ends a tag. */
export const endOfTags = (lines: readonly string[]): number =>
  lines.map((line) => /\S>$/.test(line)).lastIndexOf(true) + 1;

/** The lines without the indentation and quote marks of the header, which is the first by default. */
export function dedented(lines: readonly string[], headerAt = 0): string[] {
  const [lead] = /^[\s>]*/.exec(lines[headerAt] ?? '')!;
  return lines.map((line) => (line.startsWith(lead) ? line.slice(lead.length) : line.replace(/^[\s>]+$/, '')));
}

function sectionsOf(lines: readonly string[]): Section[] {
  const infoAt = (at: number): string | undefined => fenceLine.exec(lines[at] ?? '')?.[1]!.trim();
  const fences = [...lines.keys()].filter((at) => infoAt(at) !== undefined);
  const sections: Section[] = [];
  let start = 0;
  // A text without a pair of fence lines may have been copied from inside a fence.
  let opening = fences.length < 2 ? '' : undefined;
  for (const end of [...fences, lines.length]) {
    const closing = infoAt(end);
    sections.push({ start, lines: lines.slice(start, end), opening, closing });
    // A fence line without a language closes the fence that is open, unless it is the first.
    const closes = closing === '' && opening !== undefined && end !== fences[0];
    opening = closes ? undefined : closing;
    start = end + 1;
  }
  return sections;
}

/** The indexes of the lines with a Mermaid header. A block in braces, such as `accDescr {`, can hold any text. */
const anyHeadersIn = (lines: readonly string[]): number[] =>
  [...lines.keys()].filter((at) => headerIn(bare(lines[at])) && !lines[at - 1]?.endsWith('{'));

function clearHeadersIn(lines: readonly string[]): number[] {
  return anyHeadersIn(lines).filter((at, index) => {
    const line = bare(lines[at]);
    const header = headerIn(line)!;
    // Below another header, `alt Output: flowchart` is a statement.
    const isStatement = index > 0 && header !== line && !line.startsWith('mermaid') && looksLikeStatement(line);
    return isClearHeader(header) && !isStatement;
  });
}

/** At the start of a fence, any header that plays will do. */
function headersOf({ lines, opening }: Section): number[] {
  const clear = clearHeadersIn(lines);
  if (clear.length > 0 || opening === undefined) return clear;
  return isPlayable(dedented(lines).join('\n')) ? anyHeadersIn(lines).slice(0, 1) : [];
}

/**
 * The first line of the comments and front matter above a header. Between two diagrams, those above a blank line belong
 * to the earlier one.
 */
function startAbove(lines: readonly string[], header: number, isFirst: boolean): number {
  let start = header;
  for (let at = header - 1; at >= 0; at--) {
    const line = bare(lines[at]);
    const mayBeSetting = line === '' ? isFirst : /^(?:%%|---$|\w+:|["'{}])/.test(line);
    if (!mayBeSetting) break;
    const opensFrontMatter = line === '---' && /^(?:title|config):/.test(bare(lines[at + 1]));
    if (line.startsWith('%%') || opensFrontMatter) start = at;
  }
  return start;
}

function holdsFlow({ lines, opening, closing }: Section): boolean {
  const isInPlainFence = opening !== undefined && /^(?:|te?xt|plain\w*)$/.test(opening) && !closing;
  const first = bare(lines[0]);
  return isInPlainFence && isFlow(first) && !looksLikeCommandOrSketch(first);
}

/** Steps, buttons and charts can have a fence of their own, and name their diagram with `for`. */
const refersToDiagram = (text: string): boolean => /(?:data-ds-|command|<ds-[^<>]* )for=/.test(text);

function candidatesIn(section: Section, mayHoldFlow: boolean): Candidate[] {
  const { lines, opening, closing } = section;
  const info = readInfo(opening ?? '');
  const isClosed = opening !== undefined && closing === '';
  const headers = headersOf(section);
  const firstTag = lines.findIndex((line) => /^<(?!!--)/.test(bare(line)));
  const stretch = (from: number, to = lines.length) => ({
    start: section.start + from,
    lines: lines.slice(from, to),
    headerAt: 0,
    isFollowed: false,
    attributes: info?.attributes ?? '',
  });

  if (headers.length === 0 && info?.language === 'ds') return [{ ...stretch(0), language: 'flow', isWhole: true }];
  if (headers.length === 0 && mayHoldFlow && holdsFlow(section))
    return [{ ...stretch(0), language: 'flow', isWhole: isClosed || firstTag >= 0 }];

  const startsWithTag = firstTag >= 0 && headers.every((header) => firstTag < header);
  const text = lines.join(' ');
  if (startsWithTag && (hasDiagramTag(text) || (headers.length === 0 && refersToDiagram(text))))
    return [{ ...stretch(firstTag, endOfTags(lines)), language: 'markup', isWhole: true }];

  const starts = headers.map((header, index) => startAbove(lines, header, index === 0));
  return starts.map((from, index) => ({
    ...stretch(from, starts[index + 1]),
    language: 'mermaid',
    headerAt: headers[index]! - from,
    isWhole: isClosed && headers.length === 1 && lines.slice(0, from).join('') === '',
    isFollowed: index < headers.length - 1,
  }));
}

export function findCandidates(lines: readonly string[]): Candidate[] {
  // Beside a Mermaid diagram, a line with arrows only sums it up.
  const mayHoldFlow = clearHeadersIn(lines).length === 0;
  return sectionsOf(lines).flatMap((section) => candidatesIn(section, mayHoldFlow));
}
