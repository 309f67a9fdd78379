/** Settings of the overview. */
import type { SettingTable } from '../kernel/settings.ts';

const DAY_MS = 86_400_000;

export const settings = {
  nodes: { kind: 'integer', fallback: 64, min: 4, max: 400, change: 'restart' },
  regions: { kind: 'integer', fallback: 3, min: 1, max: 8, change: 'restart' },
  degree: { kind: 'integer', fallback: 4, min: 1, max: 12, change: 'restart' },
  mttf: { kind: 'duration', fallback: 60_000, min: 1, max: 365 * DAY_MS, change: 'live' },
  mttr: { kind: 'duration', fallback: 6000, min: 1, max: 365 * DAY_MS, change: 'live' },
  replicas: { kind: 'integer', fallback: 3, min: 1, max: 7, change: 'live' },
  requestRate: { kind: 'number', fallback: 8, min: 0, max: 200, change: 'live' },
  heartbeat: { kind: 'duration', fallback: 1000, min: 10, max: 3_600_000, change: 'live' },
  suspectAfter: { kind: 'duration', fallback: 3000, min: 0, max: 3_600_000, change: 'live' },
  latency: { kind: 'duration', fallback: 400, min: 0, max: 60_000, change: 'live' },
  jitter: { kind: 'duration', fallback: 0, min: 0, max: 60_000, change: 'live' },
  loss: { kind: 'share', fallback: 0, change: 'live' },
  shop: { kind: 'boolean', change: 'restart', isOptional: true },
} as const satisfies SettingTable;
