import { upToThree } from '../drawing/pillar-layout.ts';
import type { RaftPicture } from '../raft-cluster.types.ts';
import { writes } from './writes.ts';

/** Each leader opens its term with an entry, and a newer term overrules an older one. */
export const terms: RaftPicture = {
  ...writes,
  omits: ['heartbeats', 'client', 'cause', 'votes', 'voters'],
  limit: { ...upToThree, otherwise: 'logs' },
};
