/** Attributes of the chart. */
import type { SettingsOf, SettingTable } from '../../models/kernel/settings.ts';

export const own = {
  for: { kind: 'string', fallback: '', length: 2048, change: 'view' },
  name: { kind: 'string', fallback: '', length: 2048, change: 'view' },
  baseline: { kind: 'string', fallback: '', length: 256, change: 'view' },
  names: { kind: 'string', fallback: '', length: 2048, change: 'view' },
  until: { kind: 'duration', fallback: Infinity, min: 1, max: 86_400_000, never: true, change: 'view' },
  vary: { kind: 'string', fallback: '', change: 'view' },
  target: { kind: 'string', fallback: '', length: 256, change: 'view' },
  values: { kind: 'string', fallback: '', length: 4096, change: 'view' },
  seeds: { kind: 'integer', fallback: 5, min: 1, max: 15, change: 'view' },
  time: { kind: 'duration', fallback: Infinity, max: 86_400_000, never: true, change: 'view' },
  label: { kind: 'string', fallback: '', length: 256, change: 'view' },
  theme: { kind: 'enum', fallback: 'auto', words: ['auto', 'light', 'dark'], change: 'view' },
} as const satisfies SettingTable;

export type ChartSettings = SettingsOf<typeof own>;

/** Maximum number of diagrams that one chart compares. */
export const mostDiagrams = 4;
