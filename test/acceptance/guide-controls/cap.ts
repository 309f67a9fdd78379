import type { ChapterClaims, ChapterLabels } from './claims.ts';

const bothLook = { do: 'read n1 key=mugs; read n2 key=mugs', wait: '200ms' };

export const claims: ChapterClaims = {
  'cap-store-1': {
    presses: [
      ['Paris buys', bothLook],
      ['Tokyo buys', bothLook],
    ],
    claims: { answered: '=4', staleReads: '=0', hints: '=0' },
  },
  'cap-store-4': { claims: { staleReads: [0, 1], 'sinceCut.n1.answered': [0, 1] } },
  'cap-store-6': {
    claims: { 'sinceCut.n1.answered': [0, 1, 1], 'sinceCut.n2.answered': [1, 0, 1], staleReads: '=0' },
  },
  'cap-triangle': {
    claims: {
      consistent: [true, false],
      available: 'up',
      // The dare is about Paris.
      'witness.0.client': (_, { value, read }) =>
        value === 'cp' ||
        [0, 1, 2].some((at) => read(`witness.${at}.client`) === 'c1' && read(`witness.${at}.kind`) === 'read'),
    },
  },
};

export const labels: ChapterLabels = {
  'cap-one-database': [/1 left/],
  'cap-store-3': [/no news gets across/],
  'cap-store-4': [/(?:Refused[^]*){2}/],
  'cap-store-2': [/Refused/, /OK/],
  'cap-store-5': [/stale/i, /\d\. Copy: lost/],
  'cap-store-6': [/0 left/],
  'cap-triangle': [/Not available/, /Consistent/],
};
