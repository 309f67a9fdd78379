/** Collects what is known about each line of a pasted text. `rules.ts` decides what follows from that. */
import { isSequenceDiagram } from '../../../fences/fence.ts';
import { readScript } from '../../../models/script/read.ts';
import { isHarmless } from '../../../models/script/script.ts';
import { readChart } from '../../../models/system/reading/flowchart/chart.ts';
import { dedented, endOfTags, findCandidates } from './candidates.ts';
import type { Candidate } from './candidates.ts';
import { bare, headerIn, looksDrawn, looksLikeListItem, looksLikeProse, looksLikeStatement } from './looks.ts';

export interface Line {
  /** It counts from 1. */
  readonly number: number;
  readonly written: string;
  /** The line as its diagram would have it: without the quote marks, words and backticks that a copy has added. */
  readonly text: string;
  /** The diagram that it may belong to. */
  readonly candidate?: Candidate;
  /** Whether it is a Mermaid header, or a comment or front matter above one. */
  readonly isHeaderOrAbove?: boolean;
  /** Whether it is between the first and the last of its diagram's tags. */
  readonly isInTags?: boolean;
  /** What is known about a line below a Mermaid header, unless a fence shows where the diagram ends. */
  readonly mermaid?: MermaidLine;
}

export interface MermaidLine {
  /** Whether the parser accepts it. */
  readonly isParsed: boolean;
  /** Whether a blank line or a tag is above it. */
  readonly isApart: boolean;
  readonly isInSequence: boolean;
  /** Whether the diagram's first statement looks like a list item, so that such a look says nothing about a line. */
  readonly isInList: boolean;
}

/** The numbers of the lines that a Mermaid diagram's parser rejects. */
export function rejectedLinesOf(text: string): number[] {
  const problems = isSequenceDiagram(text)
    ? readScript(text).problems.filter((problem) => !isHarmless(problem))
    : readChart(text).problems;
  return problems.map(({ line }) => line);
}

/** A closing fence can end up on the line of the last statement. */
const withoutClosingFence = (line: string): string => line.replace(/`{3}$(?<!`{3}.*`{3})/, '');

function textsOf({ lines, headerAt }: Candidate): string[] {
  return dedented(lines, headerAt).map((line, at) => withoutClosingFence((at === headerAt && headerIn(line)) || line));
}

/** The tags that give a Mermaid diagram its actions, captions, steps and buttons. */
const startsTags = (line: string): boolean => /^<(?:ds-|p |div |button )/.test(bare(line));

/** @param statements - The lines from the header on, with blank lines in place of tags. */
function readMermaid(statements: readonly string[]): MermaidLine[] {
  const rejected = new Set(rejectedLinesOf(statements.join('\n')));
  const isInSequence = isSequenceDiagram(statements[0]!);
  const isInList = looksLikeListItem(statements.slice(1).find(Boolean) ?? '');
  return statements.map((_, at) => ({
    isParsed: !rejected.has(at + 1),
    isApart: !statements[at - 1],
    isInSequence,
    isInList,
  }));
}

function linesOf(candidate: Candidate): Line[] {
  const { language, start, lines, headerAt, isWhole } = candidate;
  const texts = textsOf(candidate);
  const tagsFrom = language === 'markup' ? 0 : lines.findIndex((line, at) => at > headerAt && startsTags(line));
  const tagsTo = tagsFrom < 0 ? 0 : endOfTags(lines);
  const isInTags = (at: number): boolean => at >= tagsFrom && at < tagsTo;
  const statements = texts.map((text, at) => (isInTags(at) ? '' : text)).slice(headerAt);
  const mermaid = language === 'mermaid' && !isWhole ? readMermaid(statements) : [];
  return lines.map((written, at) => ({
    number: start + at + 1,
    written,
    text: texts[at]!,
    candidate,
    isHeaderOrAbove: language === 'mermaid' && at <= headerAt,
    isInTags: isInTags(at),
    mermaid: mermaid[at - headerAt],
  }));
}

/** A header with nothing to draw is only mentioned, even if a sentence below it has an arrow. */
function isDiagram(lines: readonly Line[]): boolean {
  return lines.some(({ text, candidate, isHeaderOrAbove, mermaid }) => {
    if (candidate!.language !== 'mermaid') return text !== '';
    // Front matter has dashes too.
    if (isHeaderOrAbove && !headerIn(bare(text))) return false;
    const isSentence = mermaid && looksLikeProse(text) && !(mermaid.isParsed && looksLikeStatement(text));
    return looksDrawn(text) && !isSentence;
  });
}

export function readLines(source: string): Line[] {
  const written = source.split(/\r\n?|\n/).map((line) => line.trimEnd());
  const lines: Line[] = written.map((text, at) => ({ number: at + 1, written: text, text }));
  const diagrams = findCandidates(written).map(linesOf).filter(isDiagram);
  for (const line of diagrams.flat()) lines[line.number - 1] = line;
  return lines;
}
