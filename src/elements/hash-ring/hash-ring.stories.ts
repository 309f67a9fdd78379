/** Scenarios that show one idea in ten seconds: those of the bare tag, and the guide's figures. */
import { chaptersOf } from '../../models/kernel/chapters.ts';
import { setAt } from '../../models/kernel/scenario.ts';
import type { SettingValues } from '../../story/concept.ts';

const chapters = chaptersOf('hash-ring');
const first = { server: 's1' };

/** The picture in which the author's settings make a visible difference. */
function pictureFor({ algorithm, compare, weights, keySkew, servers }: SettingValues): string {
  if (compare !== 'none') return 'comparison';
  if (Number(servers) > 12) return 'whole';
  if (algorithm === 'ring' && weights === '1' && keySkew === 0) return 'rebalancing';
  return ['ring', 'bounded', 'slots'].includes(String(algorithm)) ? 'ownership' : 'placement';
}

/** A key is looked up. Then the first server crashes and returns, which keeps the author's count. */
const introWith = (key: string, settings?: SettingValues) => ({
  settings: { lookupRate: 0, ...settings },
  actions: [
    { timeMs: 200, action: 'lookup', target: key },
    { timeMs: 3000, action: 'crash', target: 's1' },
    { timeMs: 11_000, action: 'recover', target: 's1' },
  ],
  stillMs: 7000,
  ...chapters(
    0,
    [
      [3000, 3, 'by-hash', 'clockwise'],
      [6500, 3.5, 'crashes'],
      [11_000, 4.5, 'others-move', 'others-stay'],
      [15_000, 4, 'returns'],
    ],
    first,
  ),
  fit: (values: SettingValues) => ({ picture: pictureFor(values), ...(values['servers'] === 0 && { actions: [] }) }),
});

const three = { servers: 3, vnodes: 1, keys: 8, lookupRate: 0 };
const pins = [0.05, 0.35, 0.69].map((at, n) => ({ timeMs: 0, action: 'pin', target: `s${n + 1}`, args: { at } }));

export const stories = [
  // Few enough tokens and keys to follow each one. With one token each, this hash spaces the first servers evenly.
  ['intro', introWith('order:470', { vnodes: 1, keys: 12, hash: 'fnv1a' })],
  ['intro-full', introWith('user:123')],
  [
    'hash-mod-n',
    {
      settings: { ...three, algorithm: 'modulo', keys: 12 },
      actions: [
        { timeMs: 500, action: 'lookup', args: { key: 'cart:123' } },
        { timeMs: 3000, action: 'add' },
      ],
      stillMs: 5500,
      picture: 'placement',
      standalone: chapters(0, [
        [3000, 3, 'by-hash'],
        [5400, 3.5, 'join'],
        [11_400, 6, 'most-move'],
      ]),
    },
  ],
  [
    'key-lookup',
    {
      settings: three,
      actions: [...pins, { timeMs: 1000, action: 'lookup', args: { key: 'cart:17' } }],
      stillMs: 2600,
      picture: 'lookup',
      standalone: chapters(0, [
        [1000, 2.6, 'arcs'],
        [2800, 4, 'clockwise'],
        [7800, 5, 'lookup'],
      ]),
    },
  ],
  [
    'consistent-hashing',
    {
      settings: three,
      actions: [...pins, { timeMs: 3000, action: 'add', args: { at: 0.61 } }],
      stillMs: 7000,
      picture: 'rebalancing',
      ...chapters(0, [
        [3000, 3, 'clockwise'],
        [6000, 3, 'join', 'join-one'],
        [12_000, 6, 'others-stay'],
      ]),
    },
  ],
  // These three servers and this hash give arcs of similar length.
  [
    'virtual-nodes',
    {
      settings: { vnodes: 2, keys: 16, lookupRate: 0, hide: 'direction' },
      actions: [
        { timeMs: 0, action: 'remove', target: 's2' },
        setAt(0, 'hash', 'md5'),
        // A rebuild clears the marks that the removal left.
        setAt(0, 'weights', '1,1'),
        { timeMs: 3000, action: 'crash', target: 's1' },
      ],
      stillMs: 6000,
      picture: 'tokens',
      standalone: chapters(
        0,
        [
          [3000, 3, 'several-tokens'],
          [6000, 3, 'crashes'],
          [12_000, 6, 'several-heirs'],
        ],
        first,
      ),
    },
  ],
] as const;
