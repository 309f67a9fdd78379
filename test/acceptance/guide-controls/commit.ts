import type { ChapterClaims, ChapterLabels, Press } from './claims.ts';

/** Orders, and lets this many waves of messages arrive: requests to prepare, votes, decisions and acknowledgements. */
const after = (waves: number): Press[] => ['Order', ...Array.from({ length: waves }, () => 'Go on')];
const waves = [0, 1, 2, 3];

export const claims: ChapterClaims = {
  'votes-2': [
    {
      presses: waves.map((count) => [...after(count), 'Lose one']),
      claims: { atomic: '=true', inDoubt: '=0', committed: [1, 1, 2, 2], aborted: [1, 1, 0, 0] },
    },
    // A tap can lose the other database's message too.
    {
      presses: waves.map((count) => [...after(count), { do: 'drop c1-p1', wait: '200ms' }]),
      claims: { atomic: '=true', inDoubt: '=0', committed: [1, 1, 2, 2], aborted: [1, 1, 0, 0] },
    },
  ],
  'votes-4': {
    claims: {
      committed: '=2',
      // The shop crashes at 852 ms.
      longestLock: (ms, { value }) => ms > Number(value) - 852 && ms < Number(value) - 852 + 60,
    },
  },
  'votes-unknown': { claims: { unknown: [2], charges: [1] } },
  'votes-charged-twice': { claims: { charges: [1, 2], unknown: [1, 0], paid: [0, 1] } },
  // Order 7 had one charge and one repeat.
  'votes-key': { claims: { charges: [2], repeats: [4], paid: [2] } },
  'votes-outbox': [
    { slider: 'keep-note', claims: { notes: [0, 1], unpaid: '=1' } },
    { presses: [['Restart the shop']], claims: { notes: [0], paid: [1], charges: [1] } },
  ],
  'votes-saga': { claims: { held: [1, 0], charges: '=0' } },
  'votes-all': {
    presses: [['Crash the shop'], [...after(1), 'Crash the shop'], [...after(1), 'Crash the shop', 'Restart it']],
    claims: { inDoubt: [0, 3, 0], atomic: '=true' },
  },
};

export const labels: ChapterLabels = {
  'votes-half': [/€12/, /No mug/],
  'votes-unknown': [/Paid\?/, /€12/, /No reply/],
  'votes-charged-twice': [/Try 1/, /Try 2/],
  'votes-key': [/order 7/, /Repeat/],
  'votes-outbox': [/note survived/, /Outbox note/],
  'votes-saga': [/Refused/, /Undo/, /For sale again/],
  'votes-1': [/(?:Yes[^]*){4}/],
  'votes-no': [/Yes/, /\bNo\b/],
  'votes-3': [/in doubt/i, /Commit\b/],
  'votes-4': [/(?:Restarted[^]*){2}/, /(?:Commit\b[^]*){2}/],
  'votes-shared': [/Shop 1/, /Took over, with a copy of the decision/],
};
