/** Scenarios that show one idea in ten seconds: those of the bare tag, and the guide's figures. */
import { chaptersOf } from '../kernel/chapters.ts';
import { setAt } from '../kernel/scenario.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { settings } from './settings.ts';

const chapters = chaptersOf('load-balancer');

/** The last backend crashes and restarts. Each step lasts as long as the health checks need to notice it. */
function failover(given: GivenSettings) {
  const { backends, healthInterval, latency, jitter, unhealthyAfter, healthyAfter } = settingsBy(settings, given);
  const server = `b${backends}`;
  const hop = latency + jitter;
  const probe = healthInterval + 2 * hop;
  const crashMs = 2000;
  const outMs = crashMs + unhealthyAfter * probe + hop;
  const restartMs = outMs + 1500;
  const backMs = restartMs + (healthyAfter + 1) * probe;
  const actions = [
    { timeMs: crashMs, action: 'crash', target: server },
    { timeMs: restartMs, action: 'recover', target: server },
  ];
  return {
    actions: backends > 0 ? actions : [],
    stillMs: outMs + 500,
    ...chapters(
      1100,
      [
        [crashMs, 2.8, 'spreads'],
        [outMs, 4, 'crashes'],
        [restartMs, 4.5, 'avoided'],
        [backMs, 4, 'restarts'],
        [backMs + 1200, 4, 'used-again'],
      ],
      { server },
    ),
  };
}

function introWith(cast: GivenSettings) {
  const own = { ...cast, requestRate: 6, healthInterval: 200, passiveErrors: 0 };
  return { settings: own, picture: 'rotation', ...failover(own), fit: failover };
}

/** Two backends, whose health the balancer does not check. */
const pair = { clients: 1, backends: 2, capacity: '1', healthInterval: 3_600_000, passiveErrors: 0 };
const dealing = {
  settings: { ...pair, serviceTime: '35ms', latency: 30, requestRate: 24 },
  seed: 529,
  picture: 'requests',
};
const second = { server: 'b2' };
const ask = (timeMs: number, path: string) => ({ timeMs, action: 'request', args: { path } });

export const stories = [
  ['intro', introWith({ backends: 3, clients: 1 })],
  ['intro-full', introWith({})],
  [
    'round-robin',
    {
      ...dealing,
      actions: [],
      stillMs: 345,
      standalone: chapters(100, [
        [345, 3.5, 'spreads'],
        [900, 8, 'turns'],
      ]),
    },
  ],
  [
    'least-connections',
    {
      ...dealing,
      actions: [
        { timeMs: 400, action: 'slow', target: 'b2', args: { factor: 5 } },
        { timeMs: 1100, action: 'set-algorithm', target: 'least-connections' },
      ],
      stillMs: 1400,
      ...chapters(
        600,
        [
          [1100, 4.5, 'slow-turns'],
          [2250, 5.2, 'fewest-open'],
          [2550, 3, 'fewest-open'],
        ],
        second,
      ),
    },
  ],
  [
    'path-routing',
    {
      settings: {
        ...pair,
        serviceTime: '50ms 20s',
        latency: 150,
        requestRate: 0,
        routes: '/cart:b1 /images:b2',
        hide: 'algorithm',
      },
      actions: [ask(100, '/images'), ask(400, '/images'), ask(700, '/images'), ask(1400, '/cart')],
      stillMs: 2100,
      picture: 'requests',
      standalone: chapters(100, [
        [750, 3, 'by-path'],
        [1400, 2.5, 'images-wait'],
        [2600, 6, 'cart-passes'],
      ]),
    },
  ],
  [
    'health-checks',
    {
      settings: { ...pair, capacity: '4', serviceTime: '100ms', latency: 150, requestRate: 4 },
      actions: [{ timeMs: 200, action: 'crash', target: 'b2' }, setAt(4000, 'healthInterval', 550)],
      seed: 30,
      stillMs: 6330,
      picture: 'health-checks',
      standalone: chapters(
        2800,
        [
          [4000, 3, 'unnoticed'],
          [6330, 4.5, 'probing'],
          [8330, 5, 'avoided'],
        ],
        second,
      ),
    },
  ],
  [
    'horizontal-scaling',
    {
      settings: { ...pair, serviceTime: '100ms', latency: 30, requestRate: 22, algorithm: 'least-connections' },
      actions: [{ timeMs: 3000, action: 'add' }],
      seed: 14,
      stillMs: 3300,
      picture: 'queues',
      ...chapters(
        2200,
        [
          [3000, 3.5, 'too-few'],
          [5000, 6, 'one-more'],
          [5300, 3],
        ],
        { server: 'b3' },
      ),
    },
  ],
] as const;
