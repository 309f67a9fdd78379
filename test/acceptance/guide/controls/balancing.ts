import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {};

export const labels: ChapterLabels = {
  'balance-sale': [/4 slots/, /4 waiting/, /Rejected/],
  'balance-1': [/4 waiting/],
  'balance-6': [/least busy/, /0 waiting/, /2 waiting/],
  'balance-algorithms': [/75%/, /25%/],
  'balance-paths-step': [/Layer 7/, /\/images/, /\/cart/],
  'balance-connections': [/per connection/, /waiting/],
  'balance-3': [/Last probes/, /Down/],
};
