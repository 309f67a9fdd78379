import { settings } from '../../../models/observability/settings.ts';

export const layers = [
  'logs',
  'lines',
  'metrics',
  'histogram',
  'traces',
  'waterfall',
  'columns',
  'durations',
  'collector',
  'culprit',
] as const;

const services = Array.from({ length: settings.services.items }, (_, at) => `s${at + 1}`);

/** What a picture omits if it has only these parts. */
export const allBut = (...kept: readonly ((typeof layers)[number] | 'services')[]): readonly string[] => [
  ...layers.filter((layer) => !kept.includes(layer)),
  ...(kept.includes('services') ? [] : services),
  'faults',
];
