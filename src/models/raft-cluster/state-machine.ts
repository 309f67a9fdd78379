/**
 * The replicated state machine: a small key-value store. The command `x=5` sets `x`. With a `stock`, any other command
 * orders one item. Without one, it is a no-op.
 */
import type { LogEntry } from './log.ts';

/** A value and the client request that wrote it, or 0 if it did not come from a client. */
export interface StoredValue {
  readonly value: string;
  readonly request: number;
}

/** The key of the number of orders so far. It is not a string, so that no client can read or set it. */
const ORDERS = 0;

/** Immutable. Each write creates a new map. */
export type Data = ReadonlyMap<string | typeof ORDERS, StoredValue>;

export const noData: Data = new Map();

/** Parses the key and value that a command sets, or returns null. */
export function assignment(command: string): { readonly key: string; readonly value: string } | null {
  const at = command.indexOf('=');
  return at < 1 ? null : { key: command.slice(0, at).trim(), value: command.slice(at + 1).trim() };
}

/** With `reads="log"`, the log also has reads, as in `read x`. */
const isOrder = (command: string): boolean =>
  command !== '' && !command.startsWith('read ') && assignment(command) === null;
const ordersIn = (data: Data): number => Number(data.get(ORDERS)?.value ?? 0);

/** Whether the entry that has just been applied to `data` is an order for which nothing was left. */
export const isSoldOut = (data: Data, { command }: LogEntry, stock = 0): boolean =>
  ordersIn(data) > stock && isOrder(command);

/** The data after these entries. It is the same object if none of them changes it. */
export function apply(data: Data, entries: readonly LogEntry[], stock = 0): Data {
  let changed: Map<string | typeof ORDERS, StoredValue> | undefined;
  for (const { command, request = 0 } of entries) {
    const set = assignment(command);
    if (set !== null) (changed ??= new Map(data)).set(set.key, { value: set.value, request });
    else if (stock > 0 && isOrder(command)) {
      changed ??= new Map(data);
      changed.set(ORDERS, { value: String(ordersIn(changed) + 1), request });
    }
  }
  return changed ?? data;
}

/** The latest results of `applyOne`, by the last bits of the entry's index. */
const applied: { readonly before: Data; readonly entry: LogEntry; readonly after: Data }[] = [];

/** Every server applies the same entry to the same data at about the same time, so they share the result. */
export function applyOne(data: Data, entry: LogEntry, stock = 0): Data {
  const slot = entry.index % 16;
  const known = applied[slot];
  if (known?.entry === entry && known.before === data) return known.after;
  const after = apply(data, [entry], stock);
  applied[slot] = { before: data, entry, after };
  return after;
}

/** A running FNV-1a hash of the applied entries, used to compare state machines. */
export function digestOf(digest: number, entry: LogEntry): number {
  let hash = Math.imul((digest ^ entry.index) >>> 0, 16777619);
  hash = Math.imul(hash ^ entry.term, 16777619);
  for (let at = 0; at < entry.command.length; at += 1) hash = Math.imul(hash ^ entry.command.charCodeAt(at), 16777619);
  return hash >>> 0;
}
