/** Whether a system is the one that its author described. A verdict on any other system would mislead. */
import type { Fault } from '../../../models/system/reading/syntax-errors.ts';
import type { ParsedSystem } from '../description.ts';

/** Mistakes that the parser repairs, or that lose nothing. Any other leaves some of the text out, or misreads it. */
const harmless: ReadonlySet<Fault> = new Set([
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

export const isFullyRead = ({ slips, problems }: ParsedSystem): boolean =>
  slips.every(({ fault }) => harmless.has(fault)) &&
  problems.every(({ fault }) => fault !== 'parts' && fault !== 'links');
