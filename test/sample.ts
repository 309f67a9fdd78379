/** Samples for sweeps that are too large for every run. A name always gives the same sample, and `DS_DEEP=1` all cases. */
import { Stream } from '../src/models/kernel/random.ts';
import { isDeep } from './options.ts';

function shuffled<Item>(items: readonly Item[], name: string): Item[] {
  const random = Stream.named(1, name);
  const left = [...items];
  return items.flatMap(() => left.splice(random.integer(0, left.length - 1), 1));
}

/** Up to `count` of the cases, in their order. */
export function sample<Case>(cases: readonly Case[], count: number, name: string): Case[] {
  const chosen = shuffled([...cases.keys()], name).slice(0, count);
  return cases.filter((_, at) => isDeep || chosen.includes(at));
}

/** As few pairs as include every row and every column. */
export function pairs<Row, Column>(rows: readonly Row[], columns: readonly Column[], name: string): [Row, Column][] {
  const order = shuffled([...columns.keys()], name);
  const turns = Math.min(rows.length, columns.length);
  return rows.flatMap((row, at) =>
    columns.filter((_, n) => isDeep || order[n]! % turns === at % turns).map((column): [Row, Column] => [row, column]),
  );
}
