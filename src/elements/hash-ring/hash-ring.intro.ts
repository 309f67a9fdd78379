/** The introduction that a bare tag plays. */
import { storyboardOf } from '../../models/kernel/storyboard.ts';
import type { SettingValues } from '../../story/concept.ts';

const storyboard = storyboardOf('hash-ring');
const first = { server: 's1' };

/** The picture in which the author's settings make a visible difference. */
export function pictureFor({ algorithm, compare, weights, keySkew, servers }: SettingValues): string {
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
  ...storyboard(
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

export const intros = {
  // Few enough tokens and keys to follow each one. With one token each, this hash spaces the first servers evenly.
  intro: introWith('order:470', { vnodes: 1, keys: 12, hash: 'fnv1a' }),
  'intro-full': introWith('user:123'),
} as const;
