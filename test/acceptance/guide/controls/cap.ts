import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  // Both replicas have the sale.
  'cap-store-1': {
    presses: [['Tokyo buys', { do: 'read n1 key=mugs; read n2 key=mugs', wait: '200ms' }]],
    claims: { answered: '=4', staleReads: '=0' },
  },
  // Europe gets the missed write without a read, so Paris's next read is not stale.
  'cap-store-5': {
    presses: [['Heal the partition', { do: 'read n1 key=mugs', wait: '100ms' }]],
    claims: { hints: '=0', answered: '=4', staleReads: '=1' },
  },
};

export const labels: ChapterLabels = {
  'cap-crash': [/Error/],
  'cap-store-5': [/stale/i, /Replication: lost/],
  'cap-store-4': [/(?:Rejected[^]*){2}/],
  'cap-store-2': [/Rejected/, /OK/],
};
