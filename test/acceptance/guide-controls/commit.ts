import type { ChapterClaims, ChapterLabels, Press } from './claims.ts';

/** Orders, and lets this many waves of messages arrive: requests to prepare, votes, decisions and acknowledgements. */
const after = (waves: number): Press[] => ['Order', ...Array.from({ length: waves }, () => 'Next phase')];

export const claims: ChapterClaims = {
  'votes-all': {
    presses: [['Crash the shop'], [...after(1), 'Crash the shop'], [...after(1), 'Crash the shop', 'Restart it']],
    claims: { inDoubt: [0, 3, 0], atomic: '=true' },
  },
};

export const labels: ChapterLabels = {
  'votes-half': [/€12/, /No mug/],
  'votes-unknown': [/Paid\?/, /€12/, /No reply/],
  'votes-charged-twice': [/Try 1/, /Try 2/],
  'votes-key': [/Without a key: 2 charges/, /With the key “order 7”: 1 charge/, /(?:Try 2[^]*){2}/],
  'votes-outbox': [/note survived/, /Outbox note/],
  'votes-saga': [/Refused/, /Undo/, /For sale again/],
  'votes-1': [/(?:Yes[^]*){4}/],
  'votes-2': [/(?:Committed[^]*){2}/],
  'votes-3': [/in doubt/i, /Commit\b/],
};
