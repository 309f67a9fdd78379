import type { PartitionPicture } from '../drawing/layout.ts';
import { splitBrain } from './split-brain.ts';

/** A node has the other switched off before it acts alone. */
export const fencing: PartitionPicture = {
  ...splitBrain,
  omits: [...splitBrain.omits!, 'c1', 'c2'],
  limit: {
    fits: ({ state }) => state.nodes.size === 2 && state.config.policy === 'stonith',
    text: 'network-partition.limit.stonith',
    otherwise: 'split-brain',
  },
};
