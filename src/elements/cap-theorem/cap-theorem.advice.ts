/** What `check` and the editor tell an author about the attributes of `<ds-cap-theorem>`. */
import type { AdviceRules, IdleRule } from '../../story/checks/advice-rules.ts';

const idle: IdleRule[] = [
  {
    idle: ['resolve'],
    under: { choose: ['cp', 'ca'] },
    because: 'only an AP store has concurrent versions to resolve',
    cure: { choose: 'ap' },
  },
  {
    idle: ['noWriteBack'],
    under: { choose: ['ap', 'ca'] },
    because: 'only a CP store writes back',
    cure: { choose: 'cp' },
  },
  {
    idle: ['readQuorum', 'writeQuorum'],
    under: { choose: ['ca'] },
    because: 'a CA store reads from one replica and writes to all',
    cure: { choose: 'cp' },
  },
  {
    idle: ['healAt'],
    under: { partitionAt: [Infinity] },
    usedBy: ['cut'],
    because: 'the partition never starts',
    cure: { partitionAt: 500 },
  },
];

export const advice: AdviceRules = { idle };
