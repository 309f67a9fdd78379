import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'storm-recovers': {
    claims: { timedOut: 'up', 'waiting.db': (waiting, { value }) => waiting > 100 === (value === 180) },
  },
  'storm-retry': { claims: { failed: [91, 8, 1, 0] } },
  'storm-3': { claims: { success: ['100%', '0%', '0%', '0%'], offered: 'up' } },
  'storm-jitter-step': { claims: { answered: [42, 100] } },
  'storm-all': {
    presses: [
      ['Start backup', 'End backup'],
      ['Start backup', 'End backup', 'Stop retrying'],
    ],
    claims: { success: ['0%', '100%'] },
  },
};

export const labels: ChapterLabels = {
  'storm-1': [/140/, /Answers/, /4 slots/],
  'yours-your-turn': [/10% errors/],
  'storm-2': [/4× slower/, /Answers for nobody/],
  'storm-recovers': [/About 300 waited here/],
  'storm-3': [/Normal speed/],
  'storm-4': [/\d+ thrown away/],
  'storm-jitter-step': [/58 retry at once/, /Same wait for all/],
  'storm-flaky-step': [/10% errors/],
};
