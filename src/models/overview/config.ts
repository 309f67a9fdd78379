/** Converts page settings (in ms) to the model's configuration (in µs). */
import { microseconds } from '../kernel/grammar.ts';
import { optionalConfig } from '../kernel/optional-config.ts';
import type { OptionalConfig } from '../kernel/optional-config.ts';
import { settingsBy } from '../kernel/settings.ts';
import type { GivenSettings } from '../kernel/settings.ts';
import { settings as table } from './settings.ts';

/** Times in µs. */
export interface OverviewConfig extends OptionalConfig<typeof table> {
  /** 4–400. */
  readonly nodes: number;
  /** 1–8. */
  readonly regions: number;
  /** The number of neighbours that each node sends heartbeats to: 1–12, and less than `nodes`. */
  readonly degree: number;
  /** Mean time to failure and mean time to repair. */
  readonly mttfUs: number;
  readonly mttrUs: number;
  /** Replicas per key, at most `nodes`. */
  readonly replicas: number;
  /** Requests per second. */
  readonly requestRate: number;
  readonly heartbeatUs: number;
  readonly suspectAfterUs: number;
  /** One-way latency. */
  readonly latencyUs: number;
  readonly jitterUs: number;
  /** The fraction of messages lost, 0–1. */
  readonly loss: number;
}

/** Values keyed by the element's property names. Durations are in ms. */
export type OverviewSettings = GivenSettings;

const FLOOR_US = 1000;
const within = (value: unknown, low: number, high: number): number =>
  Math.max(low, Math.min(high, Math.trunc(Number(value))));

export function overviewConfig(settings: OverviewSettings): OverviewConfig {
  const values = settingsBy(table, settings);
  const nodes = within(values.nodes, 4, 400);
  return {
    nodes,
    regions: within(values.regions, 1, 8),
    degree: within(values.degree, 1, Math.min(12, nodes - 1)),
    mttfUs: microseconds(values.mttf, FLOOR_US),
    mttrUs: microseconds(values.mttr, FLOOR_US),
    replicas: within(values.replicas, 1, Math.min(7, nodes)),
    requestRate: values.requestRate,
    heartbeatUs: microseconds(values.heartbeat, 10_000),
    suspectAfterUs: microseconds(values.suspectAfter),
    latencyUs: microseconds(values.latency),
    jitterUs: microseconds(values.jitter),
    loss: values.loss,
    ...optionalConfig(table, values),
  };
}
