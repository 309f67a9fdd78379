/** The versions of each key that peers hold, and the messages that carry them. */
import { isPeers } from '../../../models/replication/peers/state.ts';
import type { ReplicationPicture } from '../replication.types.ts';
import { whole } from './whole.ts';

export const versions: ReplicationPicture = {
  ...whole,
  omits: ['pins', 'risk', 'lag', 'latency', 'mode', 'timeline', 'heartbeats', 'receipts'],
  isCropped: true,
  follows: true,
  limit: { fits: ({ state }) => isPeers(state), text: 'replication.limit.peers' },
};
