/** The attributes of `<ds-sequence>`. */
import type { SettingTable } from '../../models/kernel/settings.ts';

export const own = {
  for: { kind: 'string', fallback: '', length: 256, change: 'view' },
  label: { kind: 'string', fallback: '', length: 256, change: 'view' },
  theme: { kind: 'enum', fallback: 'auto', words: ['auto', 'light', 'dark'], change: 'view' },
  from: { kind: 'duration', fallback: Infinity, never: true, change: 'view' },
  until: { kind: 'duration', fallback: Infinity, never: true, change: 'view' },
  nodes: { kind: 'string', fallback: '', length: 2048, change: 'view' },
  types: { kind: 'string', fallback: '', length: 2048, change: 'view' },
  routine: { kind: 'boolean', change: 'view' },
  folded: { kind: 'boolean', change: 'view' },
  direction: { kind: 'enum', fallback: 'auto', words: ['auto', 'right', 'down'], change: 'view' },
} as const satisfies SettingTable;
