import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  // The challenge before it says that three crashes stop a cluster of five.
  'raft-five': {
    presses: [2, 3].map((length) => [...Array.from({ length }, () => 'Crash leader'), 'Lima orders']),
    claims: { writesAcknowledged: [3, 2] },
  },
};

export const labels: ChapterLabels = {
  'raft-sold-twice': [/(?:look[^]*){2}/, /(?:1 left[^]*){2}/, /(?:buy[^]*){2}/, /Time/],
  'raft-heartbeats': [/refill the countdown/],
  'raft-4': [/term 2/, /(?:Paris[^]*){3}/],
  'raft-complete-log': [/No writes/],
  'raft-5': [/(?:Paris[^]*){3}/, /Tokyo/, /term 2/, /term 3/],
  'raft-five': [/(?:Paris[^]*){5}/, /(?:Oslo[^]*){5}/],
};
