/** The `key` and `value` of a `write` or a `read`, in every mode. */
import type { ActionResult } from '../kernel/model.ts';
import { isKey, isValue, limits } from './entries.ts';
import type { Keyed } from './entries.ts';
import { refused } from './reasons.ts';

interface Call {
  readonly state: Keyed;
  readonly args: { readonly key: string | undefined; readonly value?: string | undefined };
}

const invalid = (what: 'key' | 'value', text: string): ActionResult =>
  refused(`replication.error.invalid-${what}`, { text: [...text].slice(0, 40).join(''), most: limits.length });

/** Calls `use` with the key, which defaults to the author's first. */
export function withKey(call: Call, use: (key?: string) => ActionResult): ActionResult {
  const key = call.args.key ?? call.state.keys?.[0];
  return key === undefined || isKey(key) ? use(key) : invalid('key', key);
}

/** Calls `use` with what to write. A write that has neither argument gets no key. */
export function withEntry(call: Call, use: (key?: string, value?: string) => ActionResult): ActionResult {
  const { value } = call.args;
  if ((value ?? call.args.key) === undefined) return use();
  if (value !== undefined && !isValue(value)) return invalid('value', value);
  const { keys = [] } = call.state;
  return withKey(call, (key = 'x') =>
    keys.length < limits.keys || keys.includes(key)
      ? use(key, value)
      : refused('replication.error.too-many-keys', { key, most: limits.keys, keys: keys.join(', ') }),
  );
}
