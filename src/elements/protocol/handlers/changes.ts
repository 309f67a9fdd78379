/** The differences between two states of a node. */
import { isRecord, print } from '../../../models/protocol/data.ts';
import type { Effect } from '../../../models/protocol/trace.ts';

/** Values are printed, and absent if the entry did not exist. */
export interface Change {
  /** Such as `term`, `match.n2` or `log[3]`. */
  readonly path: string;
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** A change of up to this many characters is shown whole. */
const short = 48;

const printed = (value: unknown): string | undefined => (value === undefined ? undefined : print(value, true));

const lengthOf = (changes: readonly Change[]): number =>
  changes.reduce((sum, { path, before = '', after = '' }) => sum + path.length + before.length + after.length, 0);

/** The entries of a container, by the suffix that they add to its path. */
function entriesOf(value: unknown): Map<string, unknown> | undefined {
  if (Array.isArray(value)) return new Map(value.map((item, at) => [`[${at}]`, item]));
  const entries = value instanceof Map ? [...value] : isRecord(value) ? Object.entries(value) : undefined;
  return entries && new Map(entries.map(([key, item]) => [`.${typeof key === 'string' ? key : print(key)}`, item]));
}

/** A long value is reduced to the entries that differ. An item of an array stays whole, because it is usually replaced. */
function differences(path: string, before: unknown, after: unknown, isItem = false): Change[] {
  const whole = { path, before: printed(before), after: printed(after) };
  if (whole.before === whole.after) return [];
  const old = entriesOf(before);
  const now = entriesOf(after);
  if (!old || !now || isItem || lengthOf([whole]) <= short) return [whole];
  const parts = [...new Set([...old.keys(), ...now.keys()])].flatMap((key) =>
    differences(path + key, old.get(key), now.get(key), Array.isArray(after)),
  );
  return parts.length > 0 && lengthOf(parts) <= lengthOf([whole]) ? parts : [whole];
}

/** The changes of each field that has any. */
export function changesOf({ before, after }: Effect): Map<string, Change[]> {
  const fields = before === after ? [] : Object.keys({ ...before, ...after });
  return new Map(
    fields
      .map((field) => [field, differences(field, before[field], after[field])] as const)
      .filter(([, changes]) => changes.length > 0),
  );
}
