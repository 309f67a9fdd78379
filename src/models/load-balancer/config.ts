/** Converts element settings (ms) to the model's config (µs). */
import { microseconds, microsecondsIn, pieces } from '../kernel/grammar.ts';
import { optionalConfig } from '../kernel/optional-config.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { algorithms, settings as table } from './settings.ts';
import type { LoadBalancerConfig, Route } from './state.ts';
import { microsecondsFrom, within } from '../kernel/ranges.ts';

/** Keyed by element property name. Durations are in ms, and lists are canonical strings. */
export type LoadBalancerSettings = GivenSettings;

/** Parses a list of numbers, rounded and clamped. An empty list gets the default. */
function parseIntegerList(value: unknown, range: { min: number; max: number; fallback: number }): readonly number[] {
  const numbers = pieces(String(value))
    .map(Number)
    .filter((number) => Number.isFinite(number))
    .map((number) => within(Math.round(number), range));
  return numbers.length > 0 ? numbers : [range.fallback];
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

/** An optional duration in µs. The configuration omits it at its default. */
export const durationUs = (config: LoadBalancerConfig, name: 'timeout' | 'clientTimeout' | 'backoff'): number =>
  config[`${name}Us`] ?? microseconds(table[name].fallback);

export function loadBalancerConfig(settings: LoadBalancerSettings = {}): LoadBalancerConfig {
  const values = settingsBy(table, settings);
  const layer = Number(values.layer) === 4 ? 4 : 7;
  return {
    backends: values.backends,
    algorithm: algorithms.find((each) => each === values.algorithm) ?? 'round-robin',
    weights: parseIntegerList(values.weights, table.weights.number),
    capacity: parseIntegerList(values.capacity, table.capacity.number),
    serviceTimeUs: microsecondsIn(values.serviceTime),
    requestRate: values.requestRate,
    clients: values.clients,
    longLived: values.longLived,
    queue: values.queue,
    layer,
    routes: layer === 7 ? routesOf(values.routes) : [],
    sticky: layer === 7 && Boolean(values.sticky),
    healthPath: values.healthPath.trim() || table.healthPath.fallback,
    healthIntervalUs: microsecondsFrom(values.healthInterval, table.healthInterval),
    healthTimeoutUs: microsecondsFrom(values.healthTimeout, table.healthTimeout),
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
