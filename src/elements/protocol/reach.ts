/** What the statuses of the built-in protocols ask about crashes, pauses and cuts. */
import type { ProtocolStatusRun } from '../../models/protocol/types.ts';
import { allOf } from '../../story/text/lists.ts';

export type Reach = Pick<ProtocolStatusRun, 'isRunning' | 'reaches'>;

/** A status speaks English. The phrasebook translates the list. */
export const listed = (ids: readonly string[]): string => allOf(ids, { tag: 'en' });

/** The first two of these nodes between which a message would not arrive. */
export function firstGap({ reaches }: Reach, ids: readonly string[]): { from: string; to: string } | undefined {
  for (const from of ids) {
    const to = ids.find((id) => !reaches(from, id));
    if (to) return { from, to };
  }
  return undefined;
}
