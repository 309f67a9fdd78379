/** One idea each, in a shop whose sites are cut off from 2 s to 6 s. The guide tells the same runs with its own steps. */
import type { Scenario } from '../kernel/scenario.ts';
import { actAt, storyboardOf } from '../kernel/storyboard.ts';

const tell = storyboardOf('network-partition');

const names = 'n1=Europe, n2=Asia, n3=America, c1=Paris, c2=Tokyo';
const shop = (settings: Scenario['settings']) => ({
  settings: { nodes: 2, writeRate: 0, camera: 'fit', names, bodies: 'client=person', ...settings },
  seed: 1,
});

const write = (timeMs: number, side: number, value: string, key = 'price') =>
  actAt(timeMs, 'write', `side-${side}`, { key, value });
const prices = [write(200, 1, '€10'), write(2400, 1, '€12'), write(4000, 2, '€8')];

/** Hurries through the split brain, to what becomes of the two writes. */
const untilHealed = (outcome: string) =>
  tell(1800, [
    [2000, 0.5],
    [3300, 2.4, 'silence'],
    [4500, 2.1, 'two-primaries'],
    [6000, 1.2],
    [6600, 1],
    [9400, 7, outcome],
  ]);

export const figures = Object.entries<Scenario>({
  'split-brain': {
    ...shop({ resolve: 'lww' }),
    picture: 'split-brain',
    stillMs: 5500,
    actions: prices,
    standalone: tell(190, [
      [700, 1.5, 'one-primary'],
      [2000, 0.7],
      [3300, 2.5, 'silence'],
      [4400, 2.8, 'two-primaries'],
      [6000, 3.6, 'disagree'],
      [6600, 1],
      [9000, 6, 'one-lost'],
    ]),
  },
  'failure-detection': {
    ...shop({ healAt: 'never' }),
    picture: 'failure-detection',
    stillMs: 2700,
    actions: prices.slice(0, 1),
    standalone: tell(1200, [
      [2000, 3, 'heartbeats'],
      [3250, 5, 'dead-or-cut'],
      [5250, 5, 'two-primaries'],
    ]),
  },
  'last-write-wins': {
    ...shop({ resolve: 'lww' }),
    picture: 'last-write-wins',
    stillMs: 7200,
    actions: prices,
    standalone: untilHealed('one-lost'),
  },
  'clock-skew': {
    ...shop({ resolve: 'lww', clockSkew: '3s 0s' }),
    picture: 'last-write-wins',
    stillMs: 7200,
    actions: prices,
    standalone: untilHealed('older-wins'),
  },
  'vector-clocks': {
    ...shop({ resolve: 'siblings' }),
    picture: 'siblings',
    stillMs: 7200,
    actions: [write(2400, 1, '12'), write(4000, 2, '8')],
    standalone: untilHealed('conflict'),
  },
  crdt: {
    ...shop({ resolve: 'crdt' }),
    picture: 'split-brain',
    stillMs: 7200,
    actions: [write(2400, 1, 'mug', 'cart'), write(4000, 2, 'tea', 'cart')],
    standalone: untilHealed('merged'),
  },
  fencing: {
    ...shop({ policy: 'stonith', names: `${names}, f1=Power switch` }),
    picture: 'fencing',
    stillMs: 4000,
    actions: [write(200, 1, '10')],
    standalone: tell(1200, [
      [2000, 2.2, 'one-primary'],
      [3000, 2, 'silence'],
      [3600, 3, 'fenced'],
      [6000, 6],
    ]),
  },
  'majority-vote': {
    ...shop({ nodes: 3, partition: '1|2', policy: 'quorum', healAt: 'never' }),
    picture: 'majority',
    stillMs: 5500,
    actions: [write(200, 1, '10'), write(4100, 1, '12'), write(4600, 2, '8')],
    standalone: tell(1200, [
      [2000, 2.2, 'one-primary'],
      [3300, 2.4, 'silence'],
      [5500, 4.8, 'needs-majority'],
      [7000, 4],
    ]),
  },
});
