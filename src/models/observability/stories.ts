/** Scenarios that show one idea in ten seconds: those of the bare tag, and the guide's figures. */
import { chaptersOf } from '../kernel/chapters.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { observabilityConfig } from './config.ts';
import { callersOf, depthOf } from './topology.ts';

const chapters = chaptersOf('observability');

/** What each `focus` shows before the incident, and what it then reveals. */
const captions = {
  all: ['reports', 'alert', 'slow-span'],
  logs: ['lines', 'warning', 'warning'],
  metrics: ['counts', 'alert', 'not-where'],
  traces: ['spans', 'slow-span', 'slow-span'],
} as const;

/** The last service slows down, and the signals in focus lead to it. */
function incident(given: GivenSettings) {
  const { services, requestRate, sampling, tailSampling, latencyUs, jitterUs } = observabilityConfig(given);
  const target = `s${services.length}`;
  const [before, sign, cause] = captions[(given['signals'] ?? 'all') as keyof typeof captions].map((name) =>
    name === 'slow-span' && sampling < 1 ? 'rest-lost' : name,
  );
  // A request travels to that service and back, and its telemetry on to the collector.
  const wayMs = ((2 * depthOf(services.length, callersOf(services.length)) + 1) * (latencyUs + jitterUs)) / 1000;
  // Tail sampling holds a trace back until it has decided.
  const heldMs = tailSampling === 'none' ? 0 : 600;
  const gapMs = 1000 / Math.max(1, requestRate);
  const openMs = Math.round(300 + wayMs + heldMs + 5 * gapMs);
  const slowMs = openMs + 220;
  const seenMs = Math.round(slowMs + 650 + wayMs + heldMs);
  const repairMs = seenMs + 650;
  return {
    actions: [
      { timeMs: slowMs, action: 'slow', target, args: { factor: 20 } },
      // The alert needs several slow requests, which light traffic may not bring in time.
      ...(requestRate > 0 ? [0, 100, 200].map((ms) => ({ timeMs: slowMs + ms, action: 'request' })) : []),
      { timeMs: repairMs, action: 'recover', target },
    ],
    stillMs: seenMs + 400,
    ...chapters(
      openMs,
      [
        [slowMs, 2.2, before!],
        [seenMs, 2.2, 'slows'],
        [seenMs + 250, 2.6, sign!],
        [repairMs, 5, cause!],
        [repairMs + 2000, 5, 'fast-again'],
        [repairMs + 2100, 1],
      ],
      { service: target },
    ),
  };
}

const calm = { errorRate: 0, requestRate: 12 };
const introWith = (settings: GivenSettings) => ({ settings, picture: 'signals', ...incident(settings), fit: incident });
const shop = { services: 'shop,payment,stock', bodies: 's1=shop', errorRate: 0 };
const lastOf = (given: GivenSettings) => ({ service: `s${observabilityConfig(given).services.length}` });
const scan = (timeMs: number, args = {}) => ({
  timeMs,
  action: 'slow',
  target: 'last',
  args: { factor: 12, reason: 'full table scan', ...args },
});

/** A quick request, then a slow one. */
const twoRequests = {
  settings: { ...shop, requestRate: 0 },
  actions: [{ timeMs: 20, action: 'request' }, scan(400), { timeMs: 420, action: 'request' }],
  seed: 15,
  stillMs: 1100,
};

export const stories = [
  ['intro', introWith({ ...calm, services: 'shop,payment,database' })],
  ['intro-full', introWith(calm)],
  [
    'distributed-tracing',
    {
      ...twoRequests,
      picture: 'traces',
      fit: (given: GivenSettings) => ({
        standalone: chapters(
          250,
          [
            [470, 2.6, 'spans'],
            [880, 2.2, 'slows'],
            [1680, 8, 'slow-span'],
          ],
          lastOf(given),
        ),
      }),
    },
  ],
  [
    'correlation-id',
    {
      ...twoRequests,
      picture: 'correlation',
      fit: (given: GivenSettings) =>
        chapters(
          250,
          [
            [470, 2.6, 'same-id'],
            [880, 2.2, 'slows'],
            [1680, 8, 'one-trace'],
          ],
          lastOf(given),
        ),
    },
  ],
  [
    'tail-latency',
    {
      settings: shop,
      actions: [scan(1300, { factor: 38, share: 0.2 })],
      seed: 15,
      stillMs: 3000,
      picture: 'metrics',
      fit: (given: GivenSettings) =>
        chapters(
          1000,
          [
            [1300, 2.4, 'counts'],
            [2700, 3, 'some-slow'],
            [3300, 6, 'tail'],
          ],
          lastOf(given),
        ),
    },
  ],
  [
    'trace-sampling',
    {
      settings: { ...shop, sampling: 0.1 },
      actions: [scan(400)],
      seed: 15,
      stillMs: 3750,
      picture: 'sampling',
      standalone: chapters(3000, [
        [3500, 4, 'one-in-ten'],
        [4500, 8, 'rest-lost'],
      ]),
    },
  ],
] as const;
