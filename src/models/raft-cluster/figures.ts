/** One idea each, on three servers. The guide tells the same runs with its own steps. */
import type { Scenario } from '../kernel/scenario.ts';
import { actAt, storyboardOf } from '../kernel/storyboard.ts';

const tell = storyboardOf('raft-cluster');

const settings = { nodes: 3, clientRate: 0, jitter: 0, camera: 'fit' };
const three = { settings, seed: 2695, actions: [] };
const order = actAt(260, 'write', '', { command: 'Paris' });

export const figures = Object.entries<Scenario>({
  'leader-election': {
    ...three,
    picture: 'election',
    stillMs: 190,
    standalone: tell(20, [
      [150, 3, 'counts-down'],
      [180, 3.5, 'asks'],
      [300, 5, 'elected'],
    ]),
  },
  heartbeats: {
    ...three,
    picture: 'heartbeats',
    stillMs: 236,
    actions: [actAt(330, 'crash', 'leader'), actAt(700, 'recover')],
    standalone: tell(220, [
      [330, 4.5, 'heartbeats'],
      [560, 4.5, 'crash'],
      [700, 4, 'takes-over'],
    ]),
  },
  'tied-votes': {
    ...three,
    settings: { ...settings, electionTimeout: '150ms 150ms' },
    picture: 'election',
    stillMs: 190,
    standalone: tell(20, [
      [150, 2.5, 'aligned'],
      [190, 3.5, 'tied'],
      [300, 2],
      [500, 5, 'tied-again'],
    ]),
  },
  'majority-commit': {
    ...three,
    settings: { ...settings, names: 'c1=Customer', bodies: 'client=person' },
    picture: 'writes',
    stillMs: 420,
    actions: [order, actAt(335, 'crash', 'n3'), actAt(345, 'write', '', { command: 'Tokyo' }), actAt(500, 'recover')],
    standalone: tell(255, [
      [335, 4.5, 'commits'],
      [410, 4.5, 'one-down'],
      [500, 3],
      [600, 4, 'return'],
    ]),
  },
  'deposed-leader': {
    ...three,
    picture: 'terms',
    stillMs: 1300,
    actions: [
      order,
      actAt(450, 'crash', 'leader'),
      actAt(900, 'recover'),
      actAt(1050, 'cut', 'leader'),
      actAt(1050, 'write', '', { command: 'Tokyo', node: 'n2' }),
      actAt(1600, 'heal'),
    ],
    standalone: tell(1030, [
      [1050, 0.8],
      [1270, 3.5, 'isolated'],
      [1600, 3.7, 'two-terms'],
      [1740, 5, 'steps-down'],
    ]),
  },
  'election-restriction': {
    ...three,
    settings: { ...settings, hide: 'client' },
    picture: 'writes',
    stillMs: 470,
    actions: [
      actAt(230, 'crash', 'n3'),
      order,
      actAt(400, 'crash', 'n1'),
      actAt(400, 'recover', 'n3'),
      actAt(410, 'timeout', 'n3'),
    ],
    standalone: tell(
      270,
      [
        [400, 3, 'one-down'],
        [440, 2.5, 'behind'],
        [560, 3.5, 'behind'],
        [800, 6, 'takes-over'],
      ],
      { server: 'n3' },
    ),
  },
});
