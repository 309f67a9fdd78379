import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'balance-one-server': { claims: { 'waiting.shop': [0, 0, 2, 3] } },
  'balance-unfair': { claims: { 'queued.b2': [0, 0, 2, 3, 4], 'share.b2': (share) => Math.abs(share - 0.5) < 0.03 } },
  'balance-6': { claims: { 'queued.b2': '>=5', algorithm: '=round-robin' } },
  'balance-3': {
    presses: [[{ do: 'recover b2', wait: '300ms' }], ['Restart B2']],
    claims: { healthy: [1, 2], 'active.b2': (active, { read }) => read('healthy') === 2 || active === 0 },
  },
  'balance-5': {
    presses: [['Crash B3'], ['Crash B3', 'Restart B3']],
    claims: { healthy: [2, 3], errors: '>0' },
  },
};

export const labels: ChapterLabels = {
  'balance-one-server': [/4 slots/],
  'balance-6': [/0 waiting/, /1 waiting/],
  'balance-paths-step': [/\/images/],
  'balance-2': [/Failed/, /still in rotation/],
  'balance-sale': [/4 waiting/, /Turned away/],
};
