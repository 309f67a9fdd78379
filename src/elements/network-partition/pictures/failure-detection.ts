import type { PartitionPicture } from '../drawing/layout.ts';
import { splitBrain } from './split-brain.ts';

/** A replica stops hearing its primary, and cannot tell a partition from a crash. */
export const failureDetection: PartitionPicture = {
  ...splitBrain,
  omits: ['epochs', 'clocks', 'stamps', 'majority', 'sides', 'c1', 'c2'],
  limit: { fits: ({ state }) => state.nodes.size === 2, text: 'network-partition.limit.pair' },
};
