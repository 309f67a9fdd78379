import type { CapPicture } from '../drawing/layout.ts';
import { partition } from './partition.ts';

/** Without the callout on the crack, there is room for the latest answer in full. */
export const staleRead: CapPicture = {
  ...partition,
  omits: [...partition.omits!, 'cause'],
  draw: (moment, picture) => ({ ...partition.draw(moment, picture), hasOneAnswer: true }),
  limit: {
    // Once two replicas with overlapping quorums are cut apart, the cut explains more than their answers.
    fits: ({ state }) =>
      state.replicas.size > 2 || state.corner !== 'cp' || state.readQuorum + state.writeQuorum <= state.replicas.size,
    text: 'cap-theorem.limit.stale',
    otherwise: 'partition',
  },
};
