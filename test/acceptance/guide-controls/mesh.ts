import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'mesh-errors': { claims: { success: 'down' } },
  'mesh-2': { claims: { failed: [0, 1] } },
  'mesh-3': { claims: { retries: 'up', failed: '=0', ejectedHosts: '=h2' } },
  'mesh-4': {
    presses: [['Impostor calls'], ['Reconnect B'], ['Reconnect B', 'Impostor calls']],
    claims: { 'proxyVersions.h3': [1, 2, 2], requests: [2, 1, 2], failed: [0, 0, 1] },
  },
  'mesh-6': { claims: { failed: 'up' } },
  'mesh-all': {
    presses: [['Break A'], ['Break B'], ['Break A', 'Break B']],
    claims: { failed: (count, { presses }) => (presses.length === 1 ? count === 0 : count > 0) },
  },
};

export const labels: ChapterLabels = {
  'mesh-2': [/First try/, /Retry/],
  'mesh-5': [/no certificate/],
  'mesh-4': [/config 2/, /^1\b/m],
  'mesh-6': [/10%/],
  'mesh-your-turn': [/\d+ unanswered/],
};
