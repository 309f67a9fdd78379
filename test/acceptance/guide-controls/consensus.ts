import type { ChapterClaims, ChapterLabels } from './claims.ts';

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];
const upToThree = Array.from({ length: 31 }, (_, bits) => servers.filter((__, at) => (bits + 1) & (1 << at))).filter(
  ({ length }) => length <= 3,
);

export const claims: ChapterClaims = {
  'raft-sold-twice': { claims: { sold: [2, 2, 2, 2, 2, 2, 1, 1, 1] } },
  'raft-tied-votes': { claims: { elections: [4, 1], leader: ['none', 'S1'] } },
  'raft-heartbeats': {
    presses: [1, 2, 3, 4, 5].map((length) => Array.from({ length }, () => 'Lose a heartbeat')),
    claims: { elections: [1, 1, 1, 1, 2] },
  },
  'raft-3': {
    presses: [['Crash S2'], ['Crash S3'], ['Crash S2', 'Crash S3'], ['Crash S3', 'Crash S2']],
    // In the last two, only the first of the reader's orders is confirmed.
    claims: { writesAcknowledged: '=2' },
  },
  'raft-five': [
    {
      presses: upToThree.map((crashes) => [...crashes, { wait: '2s' }]),
      // Two seconds bring 40 orders, and a third crash leaves time for 28 at most.
      claims: { writesAcknowledged: (count, { presses }) => count > 40 === presses.length <= 3 },
    },
    { presses: [['S1', 'S2', 'S3', 'Restart', { wait: '2s' }]], claims: { writesAcknowledged: '>60' } },
  ],
};

export const labels: ChapterLabels = {
  'raft-heartbeats': [/refill the countdown/],
  'raft-4': [/term 1/, /term 2/],
  'raft-complete-log': [/No writes/],
  'raft-5': [/(?:Paris[^]*){3}/, /Tokyo/],
};
