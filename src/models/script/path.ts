/** The steps that a script plays, given the branches that were picked. */
import { plain } from '../kernel/grammar.ts';
import { indexOf } from './script.ts';
import type { Block, Branch, Row, Script } from './script.ts';

/** An option is the row that starts a branch, or `skip` to go past the block. */
export const skip = -1;

/** The option that was picked for each block, by the block's first row. */
export type Picks = { readonly [row: number]: number };

/** Empty for a block that always plays. */
export function optionsOf({ kind, branches }: Block): readonly number[] {
  if (kind === 'alt' || kind === 'critical') if (branches.length > 1) return branches;
  return kind === 'alt' || kind === 'opt' || kind === 'break' ? [branches[0]!, skip] : [];
}

/** The first row of each block that has options. */
export const choicesIn = ({ rows }: Script): number[] =>
  rows.flatMap((row, at) =>
    row.kind === 'branch' && row.block.branches[0] === at && optionsOf(row.block).length > 0 ? at : [],
  );

/** The script's only choice, if that is an `alt`. */
export function onlyAlt(script: Script): Branch | undefined {
  const [first, second] = choicesIn(script).map((row) => script.rows[row] as Branch);
  return !second && first?.block.kind === 'alt' ? first : undefined;
}

/** Without a pick, the first branch plays. A `break` is the exception, since it would cut the script short. */
export const takenIn = (block: Block, picks: Picks): number =>
  picks[block.branches[0]!] ?? (block.kind === 'break' ? skip : block.branches[0]!);

/** The rows that play, in order: messages, notes, and the first row of each block that has options. */
export function pathOf({ rows }: Script, picks: Picks): readonly number[] {
  const path: number[] = [];
  for (let at = 0; at < rows.length; at++) {
    const row = rows[at]!;
    if (row.kind === 'note' && row.joins !== undefined) continue;
    if (row.kind === 'message' || row.kind === 'note') path.push(at);
    else if (row.kind === 'end') {
      if (row.block.kind !== 'break') continue;
      const blocks = row.within.map((branch) => (rows[branch] as Branch).block);
      at = blocks.filter(({ kind }) => kind === 'loop').at(-1)?.end ?? rows.length;
    } else if (optionsOf(row.block).length > 0) {
      const isStart = row.block.branches[0] === at;
      if (isStart) path.push(at);
      const taken = isStart ? takenIn(row.block, picks) : skip;
      at = taken === skip ? row.block.end : taken;
    }
  }
  return path;
}

/** Whether two rows are on different branches of a choice, so that only one of them can play. */
export const excludes = (rows: readonly Row[], one: Row, other: Row): boolean =>
  one.within.some((branch, depth) => {
    const { block } = rows[branch] as Branch;
    const rival = other.within[depth] ?? branch;
    return rival !== branch && block.branches.includes(rival) && optionsOf(block).length > 0;
  });

export const loosely = (text: string): string => plain(text).toLowerCase().replace(/\s+/g, ' ');

const isPosition = (target: string): boolean => /^[1-9]\d?$/.test(target);

/** The option that a target names in the choice that starts at a row. */
export function optionNamed(
  { rows, participants, keepsState }: Script,
  row: number,
  target: string,
): number | undefined {
  const options = optionsOf((rows[row] as Branch).block);
  if (isPosition(target)) return options[Number(target) - 1];
  // A label that is also a participant's name or key arrives as that participant's id.
  const { name = target, key = target } = participants[indexOf(target)] ?? {};
  const meant = [target, name, keepsState ? key : name].map(loosely);
  const wordsOf = (option: number): string[] =>
    option === skip ? ['skip'] : [rows[option]!.text, (rows[option] as Branch).keyword];
  return options.find((each) => wordsOf(each).some((word) => word !== '' && meant.includes(loosely(word))));
}

/**
 * Finds what a `choose` action means: an option of the current step, or else of the next choice that has it.
 *
 * @param step - The current step, from 1. 0 before the first.
 * @param target - An option's number from 1, its label, its keyword, or `skip`.
 */
export function findOption(script: Script, path: readonly number[], step: number, target: string) {
  for (const row of path.slice(Math.max(0, step - 1))) {
    if (script.rows[row]!.kind !== 'branch') continue;
    const option = optionNamed(script, row, target);
    if (option !== undefined) return { row, option };
    if (isPosition(target)) break;
  }
  return undefined;
}
