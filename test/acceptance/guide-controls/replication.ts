import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'copies-5': {
    claims: {
      lostInAll: (count, { value }) => count === (Number(value) < 100 ? 0 : Number(value) < 600 ? 1 : 2),
      writeLatencyP50: '=10ms',
    },
  },
  'copies-wait': { claims: { writeLatencyP50: (ms, { value }) => ms === 2 * Number(value) + 20, atRisk: '=0' } },
  'copies-blocked': { claims: { blockedWrites: '=0', writesConfirmed: '=2' } },
  'copies-all': { claims: { failovers: '=1', lostInAll: [0, 3] } },
};

export const labels: ChapterLabels = {};
