import type { ChapterClaims, ChapterLabels } from './claims.ts';

const orders = (count: number): string[] => Array<string>(count).fill('Place an order');

export const claims: ChapterClaims = {
  'stream-1': { presses: [1, 2, 3, 4, 5].map(orders), claims: { ready: [4, 5, 6, 7, 8], processed: '=0' } },
  'stream-6': { claims: { 'groups.0.committed.0': '=3', 'groups.1.committed.0': [0, 1, 2, 3] } },
  'stream-lag': { claims: { 'groups.0.lag': (lag, { value }) => lag > 3 === (value !== 1), produced: 'up' } },
  'stream-5': { claims: { 'groups.0.lag': [26, 14, 5, 5, 5], 'groups.0.idle': [0, 0, 0, 1, 2] } },
  'stream-twice': { claims: { losses: [1, 0], duplicates: [0, 1] } },
  'stream-2': {
    presses: [['Crash a broker'], ['Crash a broker', 'Restart all']],
    claims: { losses: '=0', 'partitions.0.leader': (leader) => leader !== null && leader !== 'b1' },
  },
};

export const labels: ChapterLabels = {
  'stream-3': [/Email’s bookmark/],
  'stream-6': [/Email’s bookmark/, /Analytics’s bookmark/],
  'stream-lag': [/Consumer lag/],
  'stream-5': [/Lane 1/, /Lane 2/, /Lane 3/],
  'stream-2': [/High watermark/, /(?:in sync[^]*){2}/],
  'stream-exactly-once': [/Orders/, /Bills/, /Billing’s bookmark/, /One transaction/],
  'queues-your-turn': [/bookmark/i, /Tried/],
};
