import { upToThree } from '../drawing/trio-layout.ts';
import type { RaftPicture } from '../raft-cluster.types.ts';
import { writes } from './writes.ts';

/** A countdown runs out, and its server collects a tick for each vote. */
export const election: RaftPicture = {
  ...writes,
  omits: ['logs', 'terms', 'heartbeats', 'client', 'cause', 'voters'],
  limit: upToThree,
};
