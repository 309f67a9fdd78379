import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'stream-2': {
    presses: [['Crash Email'], ['Rewind']],
    claims: {
      losses: '=0',
      // Some receipts are sent twice if there are more of them than records before the bookmark.
      processed: (sent, { presses, read }) =>
        presses[0] === 'Rewind' ? sent > Number(read('groups.0.committed.0')) : sent >= 2,
    },
  },
};

export const labels: ChapterLabels = {
  'stream-3': [/Email’s bookmark/, /Analytics’s bookmark/],
  'stream-lag': [/Consumer lag/],
  'stream-5': [/Lane 1/, /Lane 2/, /Lane 3/],
  'stream-2': [/Email’s bookmark/, /Receipts sent/],
  'stream-exactly-once': [/Before the commit: nothing saved/, /After the commit: both saved/, /(?:Crash[^]*){2}/],
  'queues-your-turn': [/bookmark/i, /Tried/],
};
