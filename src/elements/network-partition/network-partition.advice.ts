/** What `check` and the editor tell an author about the attributes of `<ds-network-partition>`. */
import type { AdviceRules, IdleRule } from '../../story/checks/advice-rules.ts';

const idle: IdleRule[] = [
  {
    idle: ['lease', 'noTokenCheck'],
    under: { policy: ['dual-primary', 'quorum', 'stonith'] },
    because: 'that policy has no lock',
    cure: { policy: 'fencing-token' },
  },
  {
    idle: ['resolve'],
    under: { policy: ['quorum'] },
    unless: ({ resolve }) => resolve === 'crdt',
    because: 'only one side can write',
    cure: { policy: 'dual-primary' },
  },
  {
    idle: ['healAt', 'kind'],
    under: { partitionAt: [Infinity] },
    usedBy: ['cut'],
    because: 'the partition never starts',
    cure: { partitionAt: 2000 },
  },
  {
    idle: ['clockSkew'],
    under: { resolve: ['siblings', 'app'] },
    on: 'which writes are kept',
    because: 'that rule does not compare timestamps',
    cure: { resolve: 'lww' },
  },
];

export const advice: AdviceRules = { idle, nodeLists: { lists: ['clockSkew'], count: 'nodes', noun: 'node' } };
