/**
 * Finds the diagrams in a text that has more around them, such as a chat assistant's answer. Copying loses and nests
 * fences, so a fence line only separates two stretches of text here.
 */
import { isSequenceDiagram } from '../../fences/fence.ts';
import { readInfo } from '../../fences/info.ts';
import { readScript } from '../../models/script/read.ts';
import { isHarmless } from '../../models/script/script.ts';
import { readChart } from '../../models/system/reading/flowchart/chart.ts';
import { isDiagramTag } from '../../story/markup/diagram-tag.ts';
import type { SourceProblem } from './diagnostics.ts';
import { fenceLine, flowArrow, isFlow, isPlayable } from './format.ts';

export interface Pasted {
  /** Only the diagrams, in fences if they need them. A line that only may be a statement stays, as a comment. */
  readonly text: string;
  /** The line on which the first one starts. */
  readonly line: number;
  /** The first line with other text, and a sentence that names them all. */
  readonly problem: SourceProblem;
}

/** What a copy can leave before the header, such as the words above a code block. */
const glue =
  /^(?!%%|note |title|acc[TD])(?:[^\s>][^>]{0,200}?(?:code|:) ?|mermaid ?|<[^<>]{0,99}mermaid[^<>]{0,99}> *)(?=flow|graph|seq)/i;
/** Other headers, such as "Graph", could also be a heading, a part or the start of a sentence. */
const unmistakable = /--|->|;|%%|^\S+\s+[TBLRtblr][BDTRLbdtrl]$|^(?:flowchart|[Ss]equence)\S*$/;
/** A line that was meant as a statement, even if the parser rejects it. */
const meant = /^(?:[\sa-z]|%%|Note (?:over|left|right)|End$|[^-*\d].*?(?:--|==|->|>>|-[x)].{0,99}:)|\w+[[({])/;
/** The parser accepts some lines of an explanation: a heading of one word, and a list item with an arrow. */
const heading = /^(?:\p{Lu}\p{Ll}{3,}|\p{Lo}+|mermaid|##.*)$/u;
const item = /^(?:[*•\d]\S* |\*\*|\S.* (?:→|--?>) [^[({|]*:)/;
const prose = /^(?:(?!\w+ ?--?>).*[.!?:。！？：]$|<\/|##|\*\*|\||---$|\s*(?:[-*•]|\d+[.)]) )/;
/** In a sequence diagram, such a line may be a mistyped message. In a flowchart, it explains something. */
const labelled = /^\w[^:[({@]*: /;
/** In a plain fence, these are a command or a sketch rather than a flow. */
const command = /^\[|\w\.\w|\s-\w/;

/** The lines from one on, without its indentation and quote marks. */
function dedented(lines: readonly string[]): string[] {
  const [lead] = /^[\s>]*/.exec(lines[0] ?? '')!;
  return lines.map((line) => (line.startsWith(lead) ? line.slice(lead.length) : line.replace(/^[\s>]+$/, '')));
}

const bare = (line = ''): string => line.replace(/^[\s>]+/, '');
const headerIn = (line: string): string | undefined =>
  [line, line.replace(glue, '')].find((text) => /^(?:flow|graph|seq)/i.test(text) && isPlayable(text));
const unglued = (line: string, at: number): string =>
  ((at === 0 && headerIn(line)) || line).replace(/`{3}$(?<!`{3}.*`{3})/, '');
const hasDiagramTag = (text: string): boolean =>
  [...text.matchAll(/(?:<ds-|data-ds=")([a-z-]+)/g)].some(([, name]) => isDiagramTag(`ds-${name}`));
const endOfTags = (lines: readonly string[]): number => lines.map((line) => /\S>$/.test(line)).lastIndexOf(true) + 1;

/** The problems that a Mermaid diagram's parser finds. */
export const problemsIn = (text: string): readonly { readonly line: number }[] =>
  isSequenceDiagram(text) ? readScript(text).problems.filter((each) => !isHarmless(each)) : readChart(text).problems;

/** A mistyped statement usually follows the others directly, without a blank line. */
function startsProse(text: string, isRead: boolean, isApart: boolean, isSentence: boolean): boolean {
  const signs = [!isRead, isApart, /^\p{Lu}[\p{L} -]+$/u.test(text)].filter(Boolean).length;
  return heading.test(text) || (!meant.test(text) && (isSentence || signs > 1));
}

/** How many lines belong to the Mermaid diagram that they start with, and which later ones may be statements. */
function measure(lines: readonly string[], isLast: boolean): readonly [length: number, doubtful?: string[]] {
  const tags = lines.findIndex((line, at) => at > 0 && /^<(?:ds-|p |div |button )/.test(bare(line)));
  const end = tags < 0 ? 0 : endOfTags(lines);
  const own = dedented(lines).map((line, at) => (at >= tags && at < end ? '' : unglued(line, at)));
  const problemLines = problemsIn(own.join('\n')).map(({ line }) => line);
  const filled = own.flatMap((text, at) =>
    text ? { text, at, isRead: at === 0 || !problemLines.includes(at + 1) } : [],
  );
  const isItem = (text: string): boolean => item.test(text) && !item.test(filled[1]?.text ?? text);
  const isSure = filled.map(({ text, isRead }) => isRead && meant.test(text) && !heading.test(text) && !isItem(text));
  const sure = Math.max(0, isSure.lastIndexOf(true));
  const isSentence = (text: string): boolean => (labelled.test(text) ? !isSequenceDiagram(own[0]!) : prose.test(text));
  const cut = filled.findIndex(
    ({ text, at, isRead }, n) => n > sure && startsProse(text, isRead, !own[at - 1], isSentence(text)),
  );
  const rest = filled.slice(cut);
  const isProse = (text: string, at: number): boolean =>
    prose.test(text) || isSentence(text) || (!own[at - 1] && / .+ /.test(text));
  if (cut < 1 || (isLast && rest.every(({ text, at, isRead }) => isRead || !isProse(text, at)))) return [own.length];
  const doubtful = rest.filter(({ text, isRead }, n) => isRead || !(isSentence(text) || (n && prose.test(text))));
  return [Math.max(end, filled[cut - 1]!.at + 1), doubtful.map(({ text }) => text)];
}

/** The first line of the comments and front matter above a header. */
function startOf(lines: readonly string[], start: number): number {
  for (let at = start - 1; at >= 0 && /^(?:%%|---$|\w+:|["'{}]|$)/.test(bare(lines[at])); at--)
    if (/^(?:%%|---\n(?:title|config):)/.test(`${bare(lines[at])}\n${bare(lines[at + 1])}`)) start = at;
  return start;
}

/** The lines on which Mermaid diagrams start. At the start of a text or a fence, any header that plays will do. */
function headersIn(lines: readonly string[], isStart: boolean): number[] {
  const headers = lines.map((line) => headerIn(bare(line)));
  const all = headers.flatMap((header, at) => (header && !lines[at - 1]?.endsWith('{') ? at : []));
  // Below a header, `alt Output: flowchart` is a statement.
  const isStatement = (line: string): boolean => glue.test(line) && !line.startsWith('mermaid') && meant.test(line);
  const sure = all.filter((at, n) => unmistakable.test(headers[at]!) && !(n && isStatement(bare(lines[at]))));
  return isStart && sure.length === 0 && isPlayable(dedented(lines).join('\n')) ? all.slice(0, 1) : sure;
}

/** The diagrams between two fence lines, as ranges of lines. `opener` and `closer` are what follows their backticks. */
function rangesIn(
  lines: readonly string[],
  mayFlow: boolean,
  opener?: string,
  closer?: string,
): [number, number, string[]?][] {
  const headers = headersIn(lines, opener !== undefined);
  const isClosed = opener !== undefined && closer === '';
  const tags = lines.findIndex((line) => /^<(?!!--)/.test(bare(line)));
  const isPlain = !closer && /^(?:|te?xt|plain\w*)$/.test(opener ?? '-');
  const hasFlow = mayFlow && isPlain && isFlow(bare(lines[0])) && !command.test(bare(lines[0]));
  const arrows = lines.map((line) => line.search(flowArrow) >= 0).lastIndexOf(true);
  const closing = lines.findIndex((line, at) => at > arrows && /^\w.*[.!?]$/.test(line));
  const isWhole = headers.length === 0 && (hasFlow || readInfo(opener ?? '')?.language === 'ds');
  if (isWhole) return [[0, closing < 0 || tags >= 0 || !hasFlow || isClosed ? lines.length : closing]];
  const refers = headers.length === 0 && /(?:data-ds-|command|<ds-[^<>]* )for=/.test(lines.join(' '));
  if (tags >= 0 && tags < (headers[0] ?? Infinity) && (refers || hasDiagramTag(lines.join())))
    return [[tags, endOfTags(lines)]];
  return headers.flatMap((at, n) => {
    const isFenced = isClosed && headers.length === 1 && lines.slice(0, startOf(lines, at)).join('') === '';
    const own = lines.slice(at, headers[n + 1]);
    const [length, doubtful = []] = isFenced ? [own.length] : measure(own, !headers[n + 1]);
    const isDrawn = /--|==|-[.>x)]|[＞》→–—]|,\s*(?:note \w+ .*:|\w+\[)/i.test(lines.slice(at, at + length).join());
    return isDrawn ? [[startOf(lines, at), at + length, doubtful]] : [];
  });
}

/** Undefined if the text has no diagram, or nothing else. */
export function findPasted(source: string): Pasted | undefined {
  const lines = source.split(/\r\n?|\n/).map((line) => line.trimEnd());
  const fences = [-1, ...lines.flatMap((line, at) => (fenceLine.test(line) ? at : [])), lines.length];
  const infoAt = (at: number): string | undefined => fenceLine.exec(lines[at] ?? '')?.[1]!.trim();
  const kept = lines.map((line) => line === '');
  // A fence line without a language closes the fence that is open. A single one may have lost its opening.
  let opener = fences.length > 3 ? undefined : '';
  // Beside a Mermaid diagram, a line with arrows only sums it up.
  const mayFlow = headersIn(lines, false).length === 0;
  const diagrams = fences.slice(1).flatMap((end, n) => {
    const start = fences[n]! + 1;
    if (n > 0) opener = infoAt(start - 1) || (opener === undefined || n === 1 ? '' : undefined);
    return rangesIn(lines.slice(start, end), mayFlow, opener, infoAt(end)).flatMap(([from, to, doubtful = []]) => {
      const own = dedented(lines.slice(start + from, start + to)).map(unglued);
      own.forEach((line, at) => (kept[start + from + at] = line.trim() === lines[start + from + at]!.trim()));
      const text = [...own, ...doubtful.map((line) => `%% ${line}`)].join('\n').trim();
      return text ? { text, line: start + from + 1, attributes: readInfo(opener ?? '')?.attributes ?? '' } : [];
    });
  });
  const first = diagrams.find(({ text }) => text[0] !== '<' || hasDiagramTag(text));
  if (!first || !kept.includes(false)) return undefined;
  const isBare = diagrams.every(({ text, attributes }) => !attributes && (diagrams.length === 1 || text[0] === '<'));
  const texts = diagrams.map(({ text, attributes }) => (isBare ? text : `\`\`\`ds${attributes}\n${text}\n\`\`\``));
  // Blank lines do not end a range.
  const marks = lines.map((line, at) => (line ? (kept[at] ? 'k' : 'x') : ' ')).join('');
  const rangeOf = ({ 0: run, index }: RegExpExecArray) => (run[1] ? `${index + 1}–` : '') + (index + run.length);
  const ranges = [...marks.matchAll(/x(?:[x ]*x)?/g)].map(rangeOf);
  const list = new Intl.ListFormat('en-GB').format(ranges.length > 5 ? [...ranges.slice(0, 4), 'others'] : ranges);
  const where = /\D/.test(list) ? `Lines ${list} have` : `Line ${list} has`;
  const text = `${where} text that is not part of ${diagrams.length > 1 ? 'a' : 'the'} diagram. Remove that text`;
  return { text: `${texts.join('\n\n')}\n`, line: first.line, problem: { line: marks.indexOf('x') + 1, text } };
}
