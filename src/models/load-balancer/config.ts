/** Converts element settings (ms) to the model's config (µs). */
import { microseconds, microsecondsIn, pieces } from '../kernel/grammar.ts';
import { optionalConfig } from '../kernel/optional-config.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { algorithms, settings as table } from './settings.ts';
import type { LoadBalancerConfig, Route } from './state.ts';

/** Keyed by element property name. Durations are in ms, and lists are canonical strings. */
export type LoadBalancerSettings = GivenSettings;

/** Parses a list of numbers, rounded and clamped to [`least`, `most`]. An empty list becomes `[otherwise]`. */
function parseIntegerList(value: unknown, least: number, most: number, otherwise: number): readonly number[] {
  const numbers = pieces(String(value))
    .map(Number)
    .filter((number) => Number.isFinite(number))
    .map((number) => Math.max(least, Math.min(most, Math.round(number))));
  return numbers.length > 0 ? numbers : [otherwise];
}

/**
 * Parses routes such as `/api:b1+b2 /beta:b4`. Skips items that have no valid backend id, or whose prefix does not
 * start with `/`.
 */
export function routesOf(text: string): readonly Route[] {
  return pieces(text).flatMap((item) => {
    const at = item.lastIndexOf(':');
    const prefix = item.slice(0, Math.max(0, at));
    const backends = item
      .slice(at + 1)
      .split('+')
      .filter((id) => /^b[1-9]\d*$/.test(id));
    return prefix.startsWith('/') && backends.length > 0 ? [{ prefix, backends }] : [];
  });
}

export function loadBalancerConfig(settings: LoadBalancerSettings = {}): LoadBalancerConfig {
  const values = settingsBy(table, settings);
  const layer = Number(values.layer) === 4 ? 4 : 7;
  const healthIntervalUs = microseconds(values.healthInterval, 1000);
  return {
    backends: values.backends,
    algorithm: algorithms.find((each) => each === values.algorithm) ?? 'round-robin',
    weights: parseIntegerList(values.weights, 0, 256, 1),
    capacity: parseIntegerList(values.capacity, 1, 1000, 8),
    serviceTimeUs: microsecondsIn(values.serviceTime),
    requestRate: values.requestRate,
    clients: values.clients,
    longLived: values.longLived,
    queue: values.queue,
    layer,
    routes: layer === 7 ? routesOf(values.routes) : [],
    sticky: layer === 7 && Boolean(values.sticky),
    healthPath: values.healthPath.trim() || table.healthPath.fallback,
    healthIntervalUs,
    healthTimeoutUs: Math.max(1, Math.min(healthIntervalUs, microseconds(values.healthTimeout))),
    unhealthyAfter: values.unhealthyAfter,
    healthyAfter: values.healthyAfter,
    passiveErrors: values.passiveErrors,
    slowStartUs: microseconds(values.slowStart),
    drainUs: microseconds(values.drain),
    balancers: values.balancers,
    latencyUs: microseconds(values.latency),
    jitterUs: microseconds(values.jitter),
    loss: values.loss,
    addresses: [],
    warmUpUs: 0,
    ...optionalConfig(table, values),
  };
}
