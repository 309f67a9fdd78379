import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'ring-modulo-add': { claims: { 'lastMove.count': '>6', keys: '=12' } },
  'ring-3': {
    claims: {
      'lastMove.count': '<6',
      // Two of the three other servers keep their whole arc.
      'ringShare.D': (_, { holds }) =>
        ['A=36%', 'B=30%', 'C=34%'].filter((same) => holds(`ringShare.${same}`)).length === 2,
    },
  },
  'ring-5': {
    claims: { maxShare: ['59%', '53%', '51%', '50%'], tokens: [2, 4, 8, 512] },
  },
  'ring-all': { claims: { servers: [4, 2], 'lastMove.share': (share) => share > 0 && share < 0.5 } },
};

export const labels: ChapterLabels = {
  'ring-3': [/Was B’s/],
  'ring-4': [/70%/],
  'ring-5': [/(?:Was A’s[^]*){2}/],
};
