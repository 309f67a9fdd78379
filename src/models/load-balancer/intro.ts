/** The introduction that a bare tag plays. */
import { storyboardOf } from '../kernel/storyboard.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { settings } from './settings.ts';

const storyboard = storyboardOf('load-balancer');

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
    ...storyboard(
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

export const intros = {
  intro: introWith({ backends: 3, clients: 1 }),
  'intro-full': introWith({}),
} as const;
