import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  // However many orders commit, the last mug is sold once.
  'raft-3': {
    presses: [
      [],
      ['Crash Server 2'],
      ['Crash Server 3', 'Crash Server 3', 'Crash Server 3', 'Crash Server 3'],
      ['Crash Server 2', 'Crash Server 3', 'Crash Server 2', 'Crash Server 3'],
    ],
    mayRefuse: true,
    claims: { writesAcknowledged: '=1', soldOut: [1, 2, 5, 2] },
  },
  // Server 1 starts no election, even after its longest election timeout.
  'raft-4': {
    presses: [['Restart Server 1', { wait: '220ms' }]],
    claims: { leader: '=n2', elections: '=2', newestAcks: '=3' },
  },
};

export const labels: ChapterLabels = {
  'raft-sold-twice': [/(?:read[^]*){2}/, /(?:1 left[^]*){2}/, /(?:buy[^]*){2}/, /Time/],
  'raft-heartbeats': [/reset the timeout/],
  'raft-3': [/Tokyo: sold out/, /(?:Paris[^]*){3}/],
  'raft-4': [/term 2/, /(?:Paris[^]*){3}/],
  'raft-complete-log': [/No writes/],
  'raft-5': [/(?:Paris[^]*){3}/, /(?:Tokyo[^]*){3}/, /Lima/, /term 2/, /term 3/],
};
