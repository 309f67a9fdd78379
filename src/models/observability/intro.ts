/** The introduction that a bare tag plays. */
import { storyboardOf } from '../kernel/storyboard.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { observabilityConfig } from './config.ts';
import { callersOf, depthOf } from './topology.ts';

const storyboard = storyboardOf('observability');

/** What each `focus` shows before the incident, and what it then reveals. */
const captions = {
  all: ['reports', 'alert', 'slow-span'],
  logs: ['lines', 'warning', 'warning'],
  metrics: ['counts', 'alert', 'not-where'],
  traces: ['spans', 'slow-span', 'slow-span'],
} as const;

/** The last service slows down, and the signals in focus lead to it. The story ends on that finding, before the repair. */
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
    ...storyboard(
      openMs,
      [
        [slowMs, 2.2, before!],
        [seenMs, 2.2, 'slows'],
        [seenMs + 250, 2.6, sign!],
        [repairMs, 5, cause!],
      ],
      { service: target },
      [
        { fromMs: repairMs, pace: 400 },
        { fromMs: repairMs + 2000, pace: 100 },
      ],
    ),
  };
}

const calm = { errorRate: 0, requestRate: 12 };
const introWith = (settings: GivenSettings) => ({ settings, picture: 'signals', ...incident(settings), fit: incident });

export const intros = {
  intro: introWith({ ...calm, services: 'shop,payment,database' }),
  'intro-full': introWith(calm),
} as const;
