/** One idea each, in a shop that has one mug left. The guide tells the same runs with its own steps. */
import type { Scenario } from '../kernel/scenario.ts';
import { actAt, storyboardOf } from '../kernel/storyboard.ts';

const tell = storyboardOf('cap-theorem');

const shop = (settings: Scenario['settings']) => ({
  settings: {
    partitionAt: 'never',
    healAt: 'never',
    readRate: 0,
    writeRate: 0,
    jitter: 0,
    camera: 'fit',
    names: 'n1=Europe, n2=Asia, n3=America, c1=Paris, c3=Tokyo',
    bodies: 'client=person',
    cargo: 'request=coin, item=mug',
    ...settings,
  },
  seed: 1167,
});

const stock = actAt(40, 'write', 'n1', { key: 'mugs', value: '1' });
const ask = (timeMs: number) => actAt(timeMs, 'read', 'n1', { key: 'mugs' });
const sale = [stock, actAt(500, 'cut'), actAt(620, 'write', 'n2', { key: 'mugs', value: '0' }), ask(1300)];
const names = { replica: 'n1' };

export const figures = Object.entries<Scenario>({
  'single-point-of-failure': {
    ...shop({ replicas: 1, names: 'n1=Database, c1=Paris' }),
    picture: 'single-copy',
    stillMs: 1200,
    actions: [stock, ask(250), actAt(500, 'crash', 'n1'), ask(600)],
    standalone: tell(230, [
      [340, 2.2, 'single'],
      [500, 1.3],
      [1200, 8, 'down'],
    ]),
  },
  'stale-read': {
    ...shop({ replicas: 2, choose: 'ap' }),
    picture: 'stale-read',
    stillMs: 1400,
    actions: sale,
    standalone: tell(
      300,
      [
        [500, 2.1, 'together'],
        [720, 2.8, 'cut-off'],
        [1300, 1.2, 'misses-write'],
        [1380, 1.8],
        [2000, 6, 'stale'],
      ],
      names,
    ),
  },
  'consistency-or-availability': {
    ...shop({ replicas: 2 }),
    picture: 'trade-off',
    stillMs: 1500,
    actions: sale,
    standalone: tell(
      300,
      [
        [500, 2.1, 'together'],
        [800, 2.8, 'cut-off'],
        [1300, 1],
        [2000, 7, 'rejects'],
      ],
      names,
    ),
  },
  'majority-quorum': {
    ...shop({ replicas: 3 }),
    picture: 'partition',
    stillMs: 1600,
    actions: [...sale, actAt(2000, 'heal'), ask(2400)],
    standalone: tell(
      300,
      [
        [500, 2.1, 'together'],
        [860, 2.8, 'cut-off'],
        [1300, 1.2, 'carries-on'],
        [1480, 2],
        [2000, 3.8, 'rejects'],
        [2600, 5, 'healed'],
      ],
      names,
    ),
  },
});
