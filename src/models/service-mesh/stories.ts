/** Scenarios that show one idea in ten seconds: those of the bare tag, and the guide's figures. */
import { chaptersOf } from '../kernel/chapters.ts';
import { setAt } from '../kernel/scenario.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { serviceMeshConfig } from './config.ts';

const chapters = chaptersOf('service-mesh');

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
    ...chapters(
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
const introWith = (settings: GivenSettings) => ({ settings, seed: 3, ...outage(settings), fit: outage });

/** Only scripted calls, without handshakes. */
const quiet = { ...two, requestRate: 0, mtls: 'off' };
const call = (timeMs: number) => ({ timeMs, action: 'request' });
const intrude = (timeMs: number, target: string) => ({ ...call(timeMs), target, args: { plain: true } });

export const stories = [
  ['intro', introWith({ ...two, names: 'h2=stock A,h3=stock B', requestRate: 16, latency: 60 })],
  ['intro-full', introWith({ requestRate: 30 })],
  [
    'sidecar-proxy',
    {
      settings: { ...quiet, names: 'h2=A,h3=B', retries: 0 },
      actions: [call(100)],
      seed: 3,
      stillMs: 400,
      picture: 'retries',
      standalone: chapters(185, [
        [240, 3.5, 'sidecars'],
        [300, 3, 'proxied'],
        [600, 4, 'proxied'],
      ]),
    },
  ],
  [
    'outlier-detection',
    {
      settings: { ...quiet, names: 'h2=A,h3=B', retries: 1 },
      actions: [{ timeMs: 100, action: 'fail', target: 'h2' }, call(200), setAt(1000, 'requestRate', 10)],
      seed: 2,
      stillMs: 2500,
      picture: 'retries',
      standalone: chapters(
        100,
        [
          [500, 3.2, 'host-retried'],
          [1000, 0.5, 'host-retried'],
          [2500, 4.5, 'host-retried', 'host-ejected'],
          [3100, 4, 'host-ejected'],
        ],
        { host: 'h2' },
      ),
    },
  ],
  [
    'mutual-tls',
    {
      settings: { ...quiet, bodies: 'o1=person' },
      actions: [intrude(100, 'h2'), setAt(600, 'mtls', 'strict'), call(750), intrude(1150, 'h2')],
      seed: 3,
      stillMs: 1400,
      picture: 'mtls',
      standalone: chapters(80, [
        [300, 2.5, 'anyone'],
        [645, 1, 'anyone'],
        [1240, 4, 'certificates'],
        [1750, 6, 'no-entry'],
      ]),
    },
  ],
  [
    'control-plane',
    {
      settings: { ...quiet, bodies: 'o1=person' },
      actions: [intrude(0, 'h3'), { timeMs: 300, action: 'cut', target: 'p1-h3' }, setAt(500, 'mtls', 'strict')],
      seed: 3,
      stillMs: 1200,
      picture: 'configuration',
      standalone: chapters(200, [
        [500, 3, 'configures'],
        [590, 3, 'new-rules'],
        [1190, 6, 'left-behind'],
      ]),
    },
  ],
  [
    'canary-release',
    {
      settings: { services: two.services, requestRate: 40, retries: 0, outlierErrors: 100 },
      actions: [{ timeMs: 0, action: 'fail', target: 'v2' }],
      seed: 3,
      stillMs: 1300,
      picture: 'canary',
      standalone: chapters(700, [
        [1200, 4, 'tenth'],
        [2200, 8, 'contained'],
      ]),
    },
  ],
] as const;
