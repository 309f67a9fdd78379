/** What the participants hold after some steps, and which messages are still on their way. */
import { memoized } from '../kernel/memoized.ts';
import { loosely } from './path.ts';
import { opening } from './script.ts';
import type { Message, Note, Script, Value } from './script.ts';
import { valueText } from './values.ts';

/** A value with its place. `peer` differs from `owner` only for `network`, which is between two participants. */
export interface Assignment {
  readonly owner: number;
  readonly peer: number;
  readonly value: Value;
}

export interface Holding extends Assignment {
  /** The value before this one, which may differ only in a tag. */
  readonly was: Value | undefined;
  /** The value in the opening state. */
  readonly first: Value | undefined;
  /** The step that last changed the value or its tags. 0 is the opening. */
  readonly step: number;
}

const assignmentsIn = ({ from, to, values = [] }: Note): Assignment[] =>
  values.map((value) => ({ owner: from, peer: to, value }));

/** Every value in the text, on all branches. */
export const assignmentsOf = ({ rows }: Script): Assignment[] =>
  rows.flatMap((row) => (row.kind === 'note' ? assignmentsIn(row) : []));

const assignmentsByStep = memoized(({ rows }: Script) => {
  const all = new Map<number, Assignment[]>();
  for (const [at, row] of rows.entries())
    if (row.kind === 'note') all.set(row.joins ?? at, [...(all.get(row.joins ?? at) ?? []), ...assignmentsIn(row)]);
  return all;
});

/** What the step of a row assigns: its own values, and those of the notes that join it. The row may be `opening`. */
export const assignmentsAt = (script: Script, row: number): readonly Assignment[] =>
  assignmentsByStep(script).get(row) ?? [];

const looks = (value: Value): string =>
  [valueText(value), value.mood, ...(value.kind === 'list' ? value.items.map(({ mood }) => mood) : [])].join();

/** By path, and then by step. The picture asks in every frame. */
const known = new WeakMap<readonly number[], (readonly Holding[])[]>();

function afterStep(before: readonly Holding[], assignments: readonly Assignment[], step: number): readonly Holding[] {
  const keyOf = ({ owner, peer, value }: Assignment): string => `${owner} ${peer} ${value.name}`;
  if (assignments.length === 0) return before;
  const held = new Map(before.map((each) => [keyOf(each), each]));
  // Only the last value that a step gives a name is ever seen.
  for (const [key, assignment] of new Map(assignments.map((each) => [keyOf(each), each]))) {
    const old = held.get(key);
    const { value } = assignment;
    if (old && looks(old.value) === looks(value)) continue;
    held.set(key, { ...assignment, was: old?.value, first: step === 0 ? value : old?.first, step });
  }
  return [...held.values()];
}

/** In the order in which the names were first set. The same arguments give the same array. */
export function holdingsAfter(script: Script, path: readonly number[], steps: number): readonly Holding[] {
  const all = known.get(path) ?? known.set(path, []).get(path)!;
  for (let step = all.length; step <= steps; step++)
    all.push(afterStep(all[step - 1] ?? [], assignmentsAt(script, step === 0 ? opening : path[step - 1]!), step));
  return all[steps]!;
}

export const isSameMessage = (one: Message, other: Message): boolean =>
  one.from === other.from &&
  one.to === other.to &&
  (one.text === other.text || loosely(one.text) === loosely(other.text));

export interface Delays {
  /** The rows of the delayed messages that earlier steps sent, and that still wait. The oldest is first. */
  readonly waiting: readonly number[];
  /** The row of the delayed message that this step sends on. */
  readonly resumed: number | undefined;
}

export function delaysAt({ rows }: Script, path: readonly number[], step: number): Delays {
  const waiting: number[] = [];
  let resumed: number | undefined;
  for (const [at, index] of path.slice(0, step).entries()) {
    const row = rows[index]!;
    resumed = undefined;
    if (row.kind !== 'message') continue;
    if (row.fate !== 'delayed') resumed = waiting.find((each) => isSameMessage(rows[each] as Message, row));
    else if (at < step - 1) waiting.push(index);
    if (resumed !== undefined) waiting.splice(waiting.indexOf(resumed), 1);
  }
  return { waiting, resumed };
}
