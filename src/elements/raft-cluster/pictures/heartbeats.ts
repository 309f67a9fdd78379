import { upToThree } from '../drawing/trio-layout.ts';
import type { RaftPicture } from '../raft-cluster.types.ts';
import { writes } from './writes.ts';

/** Each message from the leader resets a follower's election timeout. */
export const heartbeats: RaftPicture = {
  ...writes,
  omits: ['logs', 'terms', 'client', 'votes', 'voters'],
  limit: upToThree,
};
