/**
 * Finds the stretches of a pasted text that may hold a diagram. Copying loses and nests fences, so a fence line only
 * separates two sections here.
 */
import { readInfo } from '../../../fences/info.ts';
import { isDiagramTag } from '../../../story/markup/diagram-tag.ts';
import { fenceLine, isFlow, isPlayable } from '../format.ts';
import {
  bare,
  headerIn,
  isClearHeader,
  looksLikeCommandOrSketch,
  looksLikeSetting,
  looksLikeStatement,
} from './looks.ts';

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

interface Fence {
  /** What follows its opening backticks, such as `mermaid`. */
  readonly info: string;
  readonly end: 'closing line' | 'another fence' | 'end of text';
}

/** The lines between two fence lines. */
interface Section {
  readonly start: number;
  readonly lines: readonly string[];
  /** The fence that it is in. */
  readonly fence: Fence | undefined;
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

/** What follows the backticks of a fence line. */
const infoOf = (line = ''): string => fenceLine.exec(line)?.[1]!.trim() ?? '';

function endAt(line: string | undefined): Fence['end'] {
  if (line === undefined) return 'end of text';
  return infoOf(line) === '' ? 'closing line' : 'another fence';
}

function sectionsOf(lines: readonly string[]): Section[] {
  const fenceLines = [...lines.keys()].filter((at) => fenceLine.test(lines[at]!));
  const sections: Section[] = [];
  let start = 0;
  // A text without a pair of fence lines may have been copied from inside a fence.
  let isInFence = fenceLines.length < 2;
  for (const next of [...fenceLines, lines.length]) {
    const fence: Fence | undefined = isInFence
      ? { info: infoOf(lines[start - 1]), end: endAt(lines[next]) }
      : undefined;
    sections.push({ start, lines: lines.slice(start, next), fence });
    // The first fence line always opens a fence, even if it has also closed one.
    isInFence = fence?.end !== 'closing line' || next === fenceLines[0];
    start = next + 1;
  }
  return sections;
}

/** The indexes of the lines with a Mermaid header. A block in braces, such as `accDescr {`, can hold any text. */
const anyHeadersIn = (lines: readonly string[]): number[] =>
  [...lines.keys()].filter((at) => headerIn(bare(lines[at])) && !lines[at - 1]?.endsWith('{'));

/** Those that cannot be anything but a header. */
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
function headersOf({ lines, fence }: Section): number[] {
  const clear = clearHeadersIn(lines);
  if (clear.length > 0 || !fence) return clear;
  return isPlayable(dedented(lines).join('\n')) ? anyHeadersIn(lines).slice(0, 1) : [];
}

/**
 * The first line of the comments and front matter above a header. Between two diagrams, a comment above a blank line
 * belongs to the earlier one.
 */
function startAbove(lines: readonly string[], header: number, isFirst: boolean): number {
  let start = header;
  let takesComments = true;
  for (let at = header - 1; at >= 0; at--) {
    const line = bare(lines[at]);
    if (line === '') takesComments = isFirst;
    else if (!looksLikeSetting(line)) break;
    const opensFrontMatter = line === '---' && /^(?:title|config):/.test(bare(lines[at + 1]));
    if (opensFrontMatter || (takesComments && line.startsWith('%%'))) start = at;
  }
  return start;
}

/** The languages that a chat assistant gives to text that has none. */
const plainLanguages = /^(?:|te?xt|plain\w*)$/;

function holdsFlow({ lines, fence }: Section): boolean {
  const isInPlainFence = fence !== undefined && plainLanguages.test(fence.info) && fence.end !== 'another fence';
  const first = bare(lines[0]);
  return isInPlainFence && isFlow(first) && !looksLikeCommandOrSketch(first);
}

/** Steps, buttons and charts can have a fence of their own. They name their diagram in `data-ds-for`, `commandfor` or `for`. */
const refersToDiagram = (text: string): boolean => /(?:data-ds-|command|<ds-[^<>]* )for=/.test(text);

function candidatesIn(section: Section, mayHoldFlow: boolean): Candidate[] {
  const { lines, fence } = section;
  const info = readInfo(fence?.info ?? '');
  const isClosed = fence?.end === 'closing line';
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
