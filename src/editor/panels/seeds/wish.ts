/** Reads the fields of the seed search. */
import { excerpt } from '../../../models/kernel/grammar.ts';
import type { Wish } from './run-seeds.ts';
import { parseAmount } from '../../../story/text/comparisons.ts';
import type { Unit } from '../../../story/text/measures.ts';

export const maxSeed = 10_000;

/** An event to count, or a readout. */
export interface Subject extends Pick<Wish, 'of' | 'name'> {
  readonly unit: Unit;
}

/** Without `byMs`, it is about the whole story. */
export type OpenWish = Omit<Wish, 'byMs'> & { readonly byMs?: number };

export interface Fields {
  readonly is: Wish['is'];
  readonly value: string;
  readonly by: string;
}

export interface FieldProblem {
  readonly field: 'value' | 'by';
  readonly message: string;
}

export const expected: Readonly<Record<Unit, string>> = {
  count: 'a whole number, such as 2',
  ratio: 'a number, such as 1.5',
  'per-second': 'a rate, such as 100',
  share: 'a share, such as 17%',
  ms: 'a time, such as 800ms or 2s',
  name: 'the name of a node',
  word: 'a word',
  text: 'a value',
  'yes-no': 'yes or no',
};

export const isAmount = (unit: Unit): boolean => !['name', 'word', 'text', 'yes-no'].includes(unit);

function valueOf(text: string, unit: Unit): Wish['value'] | undefined {
  if (isAmount(unit)) return parseAmount(text, unit);
  if (unit !== 'yes-no') return text || undefined;
  return /^(?:yes|true|no|false)$/i.test(text) ? String(/^[yt]/i.test(text)) : undefined;
}

export function readWish({ of, name, unit }: Subject, fields: Fields): OpenWish | FieldProblem {
  const problem = (field: FieldProblem['field'], wanted: Unit): FieldProblem => ({
    field,
    message: `“${excerpt(fields[field])}” is not valid. Write ${expected[wanted]}.`,
  });
  const value = valueOf(fields.value.trim(), unit);
  if (value === undefined) return problem('value', unit);
  const wish = { of, name, value, is: isAmount(unit) ? fields.is : 'is' };
  if (fields.by.trim() === '') return wish;
  const byMs = parseAmount(fields.by, 'ms') ?? 0;
  return byMs > 0 && byMs < Infinity ? { ...wish, byMs } : problem('by', 'ms');
}
