/** The story of a tag without a subject. It crashes a server, which keeps the author's servers in view. */
import { actAt, storyboardOf } from '../../../models/kernel/storyboard.ts';
import type { SettingValues } from '../../../story/concept.ts';
import { optionalLayers } from '../drawing/layers.ts';

export const storyboard = storyboardOf('hash-ring');

/** A reader can change any setting, so every introduction has the layers for all of them. */
export const introSettings = { lookupRate: 0, show: optionalLayers.join() };

/** Few enough tokens and keys to follow each one. With one token each, this hash spaces the first servers evenly. */
export const smallRing = { vnodes: 1, keys: 12, hash: 'fnv1a' };

/** The picture in which the author's settings make a visible difference. */
export function pictureFor({ algorithm, compare, weights, keySkew, servers }: SettingValues, ofRing = 'rebalancing') {
  if (compare !== 'none') return 'comparison';
  if (Number(servers) > 12) return 'whole';
  if (algorithm === 'ring' && weights === '1' && keySkew === 0) return ofRing;
  return ['ring', 'bounded', 'slots'].includes(String(algorithm)) ? 'ownership' : 'placement';
}

/** Its playback ends before the server returns. */
const introWith = (key: string, settings?: SettingValues) => ({
  settings: { ...introSettings, ...settings },
  actions: [actAt(200, 'lookup', key), actAt(3000, 'crash', 's1'), actAt(11_000, 'recover', 's1')],
  facts: ['keys', 'lastMove.share'],
  stillMs: 7000,
  ...storyboard(
    0,
    [
      { untilMs: 3000, seconds: 4, captions: ['by-hash', 'clockwise'] },
      { untilMs: 6500, seconds: 3.5, captions: ['crashes'] },
      { untilMs: 11_000, seconds: 4.5, captions: ['others-move', 'others-stay'] },
    ],
    { server: 's1' },
  ),
  fit: (values: SettingValues) => ({ picture: pictureFor(values), ...(values['servers'] === 0 && { actions: [] }) }),
});

export const intros = {
  intro: introWith('order:470', smallRing),
  'intro-full': introWith('user:123'),
} as const;
