import type { RaftPicture } from '../raft-cluster.types.ts';
import { writes } from './writes.ts';

/** A majority is counted over the list of voters, whether they run or not. */
export const membership: RaftPicture = {
  ...writes,
  omits: ['logs', 'terms', 'timers', 'heartbeats', 'cause', 'votes'],
};
