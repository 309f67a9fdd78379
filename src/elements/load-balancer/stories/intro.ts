/** The introduction that a bare tag plays. */
import { storyboardOf, withValues } from '../../../models/kernel/storyboard.ts';
import { settingsBy } from '../../../models/kernel/settings.ts';
import type { GivenSettings } from '../../../models/kernel/settings.ts';
import { settings } from '../../../models/load-balancer/settings.ts';

const storyboard = storyboardOf('load-balancer');

const quickInterval = 200;

/** The last backend crashes and restarts. Each step lasts as long as the health checks need to notice it. */
function failover(given: GivenSettings) {
  const values = settingsBy(settings, given);
  const { backends, healthInterval, latency, jitter, unhealthyAfter, healthyAfter, slowStart } = values;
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

  const isTuned = healthInterval !== quickInterval || unhealthyAfter !== settings.unhealthyAfter.fallback;
  // Playback ends while the backend is out, unless the settings are about its return.
  const returns = slowStart > 0 || healthyAfter !== settings.healthyAfter.fallback;
  const endMs = backMs + (slowStart / 2 || 1200);
  const beats = [
    isTuned
      ? ({ untilMs: crashMs, seconds: 4, captions: ['checks'] } as const)
      : ({ untilMs: crashMs, seconds: 4, captions: ['spreads'] } as const),
    { untilMs: outMs, seconds: 4, captions: ['crashes', 'retried'] },
    { untilMs: restartMs, seconds: 4.5, captions: ['avoided', 'passive-out'] },
    { untilMs: backMs, seconds: 4, captions: ['restarts'] },
    { untilMs: endMs, seconds: 4, captions: ['used-again', 'ramps-up'] },
  ] as const;

  return {
    actions: backends > 0 ? actions : [],
    stillMs: returns ? endMs - 1 : outMs + 500,
    facts: ['healthy', 'failed'],
    ...withValues({ count: unhealthyAfter }, storyboard(1100, beats.slice(0, returns ? 5 : 3), { server })),
  };
}

function introWith(cast: GivenSettings) {
  const own = { ...cast, requestRate: 6, healthInterval: quickInterval, passiveErrors: 0 };
  const view = { show: 'pending-probes', mention: 'changes' };
  return { settings: { ...own, ...view }, picture: 'rotation', ...failover(own), fit: failover };
}

export const intros = {
  intro: introWith({ backends: 3, clients: 1 }),
  'intro-full': introWith({}),
} as const;
