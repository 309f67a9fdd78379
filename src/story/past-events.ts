/** What has happened up to a moment. Conditions find a story's data here, so that an author can choose other words. */
import type { ModelEvent } from '../models/kernel/model.ts';
import type { Moment } from './concept.ts';

/** Oldest first. */
export function eventsOf({ last }: Pick<Moment<unknown>, 'last'>, type: string): ModelEvent[] {
  const found: ModelEvent[] = [];
  // A search that never succeeds visits them all.
  last?.(type, (event) => found.push(event) < 0);
  return found.reverse();
}

/**
 * The writes to the key that a story is about: the most written one or, of several, the latest.
 *
 * @param background - The keys of random traffic.
 */
export function mainWrites(writes: readonly ModelEvent[], background: readonly string[]): ModelEvent[] {
  const byKey = new Map<string, ModelEvent[]>();
  let main: ModelEvent[] = [];
  for (const write of writes) {
    const key = String(write.data['key']);
    if (background.includes(key)) continue;
    const same = byKey.get(key) ?? [];
    byKey.set(key, same);
    if (same.push(write) >= main.length) main = same;
  }
  return main;
}
