import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'signals-3': {
    claims: {
      latencyP95: 'up',
      // A few slow checkouts move the p95, but hardly the median.
      latencyP50: (ms, { value }) => Number(value) > 0.2 || ms < 100,
    },
  },
  'signals-2': { claims: { linesPerSecond: 'up' } },
  'signals-6': { claims: { tracesKept: 'up', alerts: '=HighLatency' } },
  'signals-all': { claims: { latencyP95: '>300ms' } },
};

export const labels: ChapterLabels = {
  'signals-3': [/95% are faster/, /Too slow/],
  'signals-slow': [/Request 1: 77/, /Request 2: 338/],
  'signals-5': [/f0cc · stock · slow: full table scan/, /f0cc · stock 279/],
  'signals-6': [/kept/, /dropped/],
  'signals-2': [/full table scan/],
};
