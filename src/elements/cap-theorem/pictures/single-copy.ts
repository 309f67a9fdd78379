import type { CapPicture } from '../drawing/layout.ts';
import { staleRead } from './stale-read.ts';

/** One database and its client, which is where the need for replicas begins. */
export const singleCopy: CapPicture = {
  ...staleRead,
  omits: [...staleRead.omits!, 'c3'],
  limit: { fits: ({ state }) => state.replicas.size === 1, text: 'cap-theorem.limit.one', otherwise: 'partition' },
};
