/** Whether a system is the one that its author described. A verdict on any other system would mislead. */
import type { ProblemCode } from '../../../models/system/reading/syntax-problems.ts';
import type { ParsedSystem } from '../description.ts';

/** Mistakes that the parser repairs, or that lose nothing. Any other leaves some of the text out, or misreads it. */
const harmless: ReadonlySet<ProblemCode> = new Set([
  'arrow',
  'brackets',
  'case',
  'colon',
  'comma',
  'comment',
  'curly',
  'direction',
  'duplicate-attribute',
  'end',
  'header',
  'link-style',
  'nested-quote',
  'quote',
  'reserved',
  'shape',
  'shares',
  'space-in-name',
  'subgraph',
  'unclosed',
  'undescribed',
] as const);

export const isFullyRead = ({ syntaxProblems, problems }: ParsedSystem): boolean =>
  syntaxProblems.every(({ code }) => harmless.has(code)) &&
  problems.every(({ code }) => code !== 'parts' && code !== 'links');
