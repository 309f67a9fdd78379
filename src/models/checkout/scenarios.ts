/** One order each. The guide plays them too, at its own pace. */
import type { ActionArguments } from '../kernel/model.ts';
import { pacesThrough } from '../kernel/paces.ts';
import { notesOf, scenarioMap } from '../kernel/scenario.ts';
import { BANK, SHOP, STOCK } from './protocol.ts';

const note = <Name extends string>(fromMs: number, untilMs: number, name: Name) => ({
  ...notesOf('checkout')(fromMs, untilMs, name, ''),
  names: { shop: SHOP, bank: BANK, stock: STOCK },
});

const order = (args: ActionArguments = {}) => ({ timeMs: 0, action: 'order', args });
const safe = { retries: 5, key: 'order' };
const LAST_MS = 4000;

/** The bank's first reply is lost. The settings decide what comes of that. */
const lostReply = {
  actions: [order(), { timeMs: 0, action: 'drop', target: `${BANK}>${SHOP}` }],
  picture: 'lost-message',
  stillMs: 1000,
  standalone: {
    ...pacesThrough(
      210,
      [
        [300, 2.6],
        [400, 2],
        [700, 1.5],
        [900, 3],
      ],
      200,
    ),
    notes: [
      note(0, 700, 'asks'),
      note(300, 1000, 'reply-lost'),
      note(700, LAST_MS, 'unknown'),
      note(700, LAST_MS, 'twice'),
      note(700, LAST_MS, 'once'),
    ],
  },
};

const withKey = { ...lostReply, settings: safe };

export const checkoutScenarios = scenarioMap([
  ['default', withKey],
  ['idempotency-key', withKey],
  ['double-charge', { ...lostReply, settings: { retries: 1 } }],
  ['two-generals', lostReply],
  [
    'dual-write',
    {
      actions: [order({ number: 8, reserve: 'after' }), { timeMs: 100, action: 'crash', target: STOCK }],
      picture: 'exchange',
      stillMs: 1000,
      standalone: {
        ...pacesThrough(
          50,
          [
            [200, 1],
            [500, 5],
            [900, 1.5],
          ],
          200,
        ),
        notes: [note(0, 400, 'asks'), note(400, LAST_MS, 'half')],
      },
    },
  ],
  [
    'outbox',
    {
      settings: { ...safe, keepNote: 'outbox' },
      actions: [
        order(),
        { timeMs: 150, action: 'crash', target: SHOP },
        { timeMs: 600, action: 'recover', target: SHOP },
      ],
      picture: 'lost-message',
      stillMs: 500,
      standalone: {
        ...pacesThrough(
          1,
          [
            [150, 3],
            [600, 3],
            [800, 0.8],
            [1000, 2.8],
          ],
          200,
        ),
        notes: [note(0, 150, 'noted'), note(150, 600, 'kept'), note(600, LAST_MS, 'resumed')],
      },
    },
  ],
  [
    'saga',
    {
      settings: safe,
      actions: [order({ reserve: 'before', card: 'declined' })],
      picture: 'saga',
      stillMs: 850,
      standalone: {
        ...pacesThrough(
          210,
          [
            [600, 5],
            [800, 3.5],
          ],
          200,
        ),
        notes: [note(0, 600, 'steps'), note(600, 800, 'declined'), note(800, LAST_MS, 'undone')],
      },
    },
  ],
  ['none', { actions: [], picture: 'exchange', stillMs: 0 }],
]);
