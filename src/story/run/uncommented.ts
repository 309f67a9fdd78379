import type { SettingValues } from '../concept.ts';
import type { Acting } from './table-arguments.ts';

/** Settings as they may leave their author, which is without the comments in the text of a flowchart or a script. */
export const uncommented = (concept: Acting, settings: SettingValues): SettingValues =>
  Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [name, concept.uncommented?.[name]?.(String(value)) ?? value]),
  );
