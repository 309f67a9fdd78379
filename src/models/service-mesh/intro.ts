/** The stories of the bare tag. */
import type { GivenSettings } from '../kernel/settings.ts';
import { storyboardOf } from '../kernel/storyboard.ts';
import { serviceMeshConfig } from './config.ts';

/** A host fails until the proxy has stopped calling it. The pace follows the rate at which its errors add up. */
function outage(given: GivenSettings) {
  const { services, mode, requestRate, latencyUs, policy } = serviceMeshConfig(given);
  const pair = services.length > 2 ? ['h3', 'h4'] : ['h2', 'h3'];
  // A classic breaker counts the errors of all hosts together, so one healthy host would keep it closed.
  const targets = pair.slice(0, policy.breaker === 'classic' ? 2 : 1);
  const share = policy.split[0]!.weight / policy.split.reduce((sum, { weight }) => sum + weight, 0);
  const errorsPerSecond = (requestRate * share * (services.length > 3 ? 0.6 : 1) * targets.length) / 2;
  const hop = (latencyUs / 1000) * (mode === 'ambient' ? 2 : 1);
  const noticeMs = Math.round(2 * hop + (1000 * policy.outlierErrors) / Math.max(0.5, errorsPerSecond));
  // By then, some calls have had their handshakes and their answers.
  const openMs = Math.round(8 * hop + 4000 / Math.max(1, requestRate));
  const failMs = openMs + 400;
  const outMs = failMs + noticeMs;
  const repairMs = outMs + 2 * noticeMs;
  const backMs = repairMs + (policy.ejectionUs + policy.outlierIntervalUs) / 1000;
  return {
    actions: targets
      .flatMap((target) => [
        { timeMs: failMs, action: 'fail', target },
        { timeMs: repairMs, action: 'recover', target },
      ])
      .sort((a, b) => a.timeMs - b.timeMs),
    stillMs: outMs + noticeMs,
    picture: policy.split.length > 1 ? 'canary' : 'retries',
    ...storyboardOf('service-mesh')(
      openMs,
      [
        [failMs, 2.6, 'proxied'],
        [outMs, 3.2, 'host-fails', 'host-retried'],
        [repairMs, 6.4, 'host-fails', 'host-retried', 'host-ejected', 'circuit-opens'],
        [backMs, 5, 'host-repaired'],
        [backMs + 150, 1],
      ],
      { host: pair[0]! },
    ),
  };
}

const two = { services: 'cart,stock', split: 'v1:100' };

function introWith(settings: GivenSettings) {
  const { actions, stillMs, picture } = outage(settings);
  return { settings, seed: 3, actions, stillMs, picture, fit: outage };
}

export const intros = {
  intro: introWith({ ...two, names: 'h2=stock A,h3=stock B', requestRate: 16, latency: 60 }),
  'intro-full': introWith({ requestRate: 30 }),
} as const;
