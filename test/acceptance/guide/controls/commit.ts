import type { ChapterClaims, ChapterLabels, Result } from './claims.ts';

/** What the stock database does, and what is decided meanwhile. */
function storyOfStock({ run }: Result): string {
  const endMs = run.nowMs;
  run.seek(0);
  const { events } = run.advance(endMs, () => false);
  return events
    .flatMap(({ type, node }) => (node === 'p2' || type === 'tpc.decide' ? type.split('.')[1] : []))
    .join(' ');
}

export const claims: ChapterClaims = {
  'votes-recovery': {
    claims: {
      participantsCommitted: [0, 2],
      committed: (committed, result) =>
        storyOfStock(result) === (committed ? 'prepare vote crash decide recover in-doubt' : 'crash decide recover'),
    },
  },
};

export const labels: ChapterLabels = {
  'votes-half': [/€12/, /No mug/],
  'votes-unknown': [/Paid\?/, /€12/, /No reply/],
  'votes-key': [/Without a key: 2 charges/, /With the key “order 7”: 1 charge/, /(?:Try 2[^]*){2}/],
  'votes-outbox': [/outbox kept the message/],
  'votes-saga': [/Declined/, /For sale again/],
  'votes-1': [/(?:Yes[^]*){4}/],
  'votes-2': [/(?:Committed[^]*){2}/],
  'votes-recovery': [/(?:Committed[^]*){2}/],
  'votes-3': [/in doubt/i, /Commit\b/],
};
