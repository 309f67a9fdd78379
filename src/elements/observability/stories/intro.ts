/** The story of a tag without a subject. */
import { storyboardOf } from '../../../models/kernel/storyboard.ts';
import type { GivenSettings } from '../../../models/kernel/settings.ts';
import { observabilityConfig } from '../../../models/observability/config.ts';
import { settings as table } from '../../../models/observability/settings.ts';
import { callersOf, depthOf } from '../../../models/observability/topology.ts';

export const storyboard = storyboardOf('observability');

/** What each `focus` shows before the incident, its first sign, and the possible endings. */
const captions = {
  all: ['reports', 'alert', 'rest-lost', 'slow-span'],
  logs: ['lines', 'warning', 'warning'],
  metrics: ['counts', 'alert', 'not-where'],
  traces: ['spans', 'callers-wait', 'rest-lost', 'slow-span'],
} as const;

const factsInFocus = {
  all: ['latencyP95', 'rootCause'],
  logs: ['linesPerSecond'],
  metrics: ['latencyP50', 'latencyP95'],
  traces: ['traceDuration', 'rootCause'],
};

/** The service that a story makes slow, and the times to which the story adapts. */
export function timingOf(given: GivenSettings) {
  const config = observabilityConfig(given);
  const { services, callers = callersOf(services.length), latencyUs, jitterUs } = config;
  return {
    ...config,
    target: `s${services.length}`,
    // A request travels to that service and back, and its telemetry on to the collector.
    wayMs: ((2 * depthOf(services.length, callers) + 1) * (latencyUs + jitterUs)) / 1000,
    // Tail sampling holds a trace back until it has decided.
    heldMs: config.tailSampling === 'none' ? 0 : 600,
    gapMs: 1000 / Math.max(1, config.requestRate),
  };
}

/** The last service slows down, and the signals in focus lead to it. The story ends on that finding, before the repair. */
export function incident(given: GivenSettings) {
  const { requestRate, errorRate, services, target, wayMs, heldMs, gapMs } = timingOf(given);
  const focus = (given['signals'] ?? 'all') as keyof typeof captions;
  const [before, sign, ...endings] = captions[focus];
  const showsIds = given['signals'] === 'logs' && given['scenario'] === 'intro-focus';
  const openMs = Math.round(300 + wayMs + heldMs + 5 * gapMs);
  const slowMs = openMs + 220;
  const seenMs = Math.round(slowMs + 650 + wayMs + heldMs);
  const repairMs = seenMs + 650;

  // A failed request, which a timeout in a deep tree can also cause, replaces the slow one in the waterfall. Time then
  // nearly stands still for the ending, so that its caption does not change while it is read.
  const mayFail = endings.length > 1 && (errorRate > 0 || services.length > 4);
  const lastBeats = mayFail
    ? ([
        { untilMs: repairMs - 5, seconds: 2.6, captions: [...endings] },
        { untilMs: repairMs, seconds: 3, captions: [...endings, 'failed-span'] },
      ] as const)
    : ([
        {
          untilMs: repairMs,
          seconds: 5,
          captions: [...(showsIds ? (['warning-id', 'warning-no-id'] as const) : endings)],
        },
      ] as const);
  const countsSeries = sign === 'alert' && (given['labels'] ?? table.labels.fallback) !== table.labels.fallback;

  return {
    actions: [
      { timeMs: slowMs, action: 'slow', target, args: { factor: 20 } },
      // The alert needs several slow requests, which light traffic may not bring in time.
      ...(requestRate > 0 ? [0, 100, 200].map((ms) => ({ timeMs: slowMs + ms, action: 'request' })) : []),
      { timeMs: repairMs, action: 'recover', target },
    ],
    stillMs: mayFail ? repairMs - 1 : seenMs + 400,
    facts: countsSeries ? ['activeSeries', 'latencyP95'] : factsInFocus[focus],
    ...storyboard(
      openMs,
      [
        { untilMs: slowMs, seconds: 4, captions: [countsSeries ? 'label-series' : before] },
        { untilMs: seenMs, seconds: 3.2, captions: ['slows'] },
        { untilMs: seenMs + 250, seconds: 3.8, captions: [sign] },
        ...lastBeats,
      ],
      { service: target },
      [
        { fromMs: repairMs, pace: 400 },
        { fromMs: repairMs + 2000, pace: 100 },
      ],
    ),
  };
}

export const fewServices = ['shop', 'payment', 'database'];

export const calm = { errorRate: 0, requestRate: 12 };
export const small = { ...calm, services: fewServices.join() };
export const introWith = <Plot>(settings: GivenSettings, fit: (given: GivenSettings) => Plot) => ({
  settings: { ...settings, mention: 'changes' },
  picture: 'signals',
  ...fit(settings),
  fit,
});

export const intros = {
  intro: introWith(small, incident),
  'intro-full': introWith(calm, incident),
} as const;
