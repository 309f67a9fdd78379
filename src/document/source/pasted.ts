/**
 * Finds the diagrams in a text that has more around them, such as a chat assistant's answer. The first pass, in
 * `pasted/rules.ts`, gives each line a kind. The second pass, in this file, groups the lines into diagrams.
 */
import type { SourceProblem } from './diagnostics.ts';
import { hasDiagramTag } from './pasted/candidates.ts';
import type { Candidate } from './pasted/candidates.ts';
import { readLines } from './pasted/lines.ts';
import type { Line } from './pasted/lines.ts';
import { belongsToDiagram, rulesFor } from './pasted/rules.ts';
import type { Draft, Kind } from './pasted/rules.ts';

export interface Pasted {
  /** Only the diagrams, in fences if they need them. A line that only may be a statement stays, as a comment. */
  readonly text: string;
  /** The line on which the first one starts. */
  readonly line: number;
  /** The first line with other text, and a sentence that names them all. It is a note if that text may be wanted. */
  readonly problem: SourceProblem;
}

interface LineWithKind extends Line {
  readonly kind: Kind;
}

interface Diagram {
  readonly candidate: Candidate;
  readonly lines: readonly Line[];
  readonly text: string;
}

const isProse = ({ kind }: LineWithKind): boolean => kind === 'prose' || kind === 'optional';

/** A diagram reaches to its last statement or tag. Any other lines above that are mistakes for its author to see. */
function diagramOf(candidate: Candidate, all: readonly LineWithKind[]): Diagram {
  const stretch = all.slice(candidate.start, candidate.start + candidate.lines.length);
  const end = stretch.map(({ kind }) => belongsToDiagram(kind)).lastIndexOf(true) + 1;
  // With no prose or diagram after them, doubtful lines are more likely statements that are still being typed.
  const isCut = candidate.isFollowed || stretch.slice(end).some(isProse);
  const lines = isCut ? stretch.slice(0, end) : stretch;
  const doubtful = stretch.slice(lines.length).filter(({ kind }) => kind === 'doubtful');
  const texts = [...lines.map(({ text }) => text), ...doubtful.map(({ text }) => `%% ${text}`)];
  return { candidate, lines, text: texts.join('\n').trim() };
}

function diagramsOf(lines: readonly LineWithKind[]): Diagram[] {
  const candidates = new Set(lines.flatMap(({ kind, candidate }) => (belongsToDiagram(kind) ? candidate! : [])));
  return [...candidates].map((candidate) => diagramOf(candidate, lines));
}

const isMarkup = ({ text }: Diagram): boolean => text.startsWith('<');

/** One diagram needs no fence, and neither do tags. */
function textOf(diagrams: readonly Diagram[]): string {
  const hasAttributes = diagrams.some(({ candidate }) => candidate.attributes !== '');
  const needsFences = hasAttributes || (diagrams.length > 1 && !diagrams.every(isMarkup));
  const fenced = ({ candidate, text }: Diagram): string => `\`\`\`ds${candidate.attributes}\n${text}\n\`\`\``;
  return `${diagrams.map((diagram) => (needsFences ? fenced(diagram) : diagram.text)).join('\n\n')}\n`;
}

interface LineRange {
  readonly first: number;
  last: number;
}

/** The lines that would be removed or changed. Blank lines do not end a range. */
function otherText(lines: readonly Line[], diagrams: readonly Diagram[]): LineRange[] {
  const kept = new Set(diagrams.flatMap((diagram) => diagram.lines));
  const ranges: LineRange[] = [];
  let open: LineRange | undefined;
  for (const line of lines.filter(({ written }) => written !== '')) {
    if (kept.has(line) && line.text.trim() === line.written.trim()) open = undefined;
    else if (open) open.last = line.number;
    else {
      open = { first: line.number, last: line.number };
      ranges.push(open);
    }
  }
  return ranges;
}

/** "Line 5 has", or "Lines 1–3 and 8–10 have". */
function linesHave(ranges: readonly LineRange[]): string {
  const names = ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}–${last}`));
  const list = new Intl.ListFormat('en-GB').format(names.length > 5 ? [...names.slice(0, 4), 'others'] : names);
  return /\D/.test(list) ? `Lines ${list} have` : `Line ${list} has`;
}

/** Undefined if the text has no diagram, or nothing else. */
export function findPasted(source: string, draft?: Draft): Pasted | undefined {
  const read = readLines(source);
  const lines = rulesFor(read, draft).map(({ kind }, at) => ({ ...read[at]!, kind }));
  const diagrams = diagramsOf(lines);
  // Steps and buttons alone draw nothing.
  const first = diagrams.find((diagram) => !isMarkup(diagram) || hasDiagramTag(diagram.text));
  const ranges = otherText(lines, diagrams);
  if (!first || ranges.length === 0) return undefined;
  const article = diagrams.length > 1 ? 'a' : 'the';
  const problem: SourceProblem = {
    line: ranges[0]!.first,
    text: `${linesHave(ranges)} text that is not part of ${article} diagram. Remove that text`,
    ...(lines.some(({ kind }) => kind === 'optional') && { isNote: true }),
  };
  return { text: textOf(diagrams), line: first.candidate.start + 1, problem };
}
