/** Few pages have a flowchart, so the parser is lazy-loaded for the first one. Later ones are parsed synchronously. */
import type { SettingValues } from '../../story/concept.ts';
import { isUnread } from './description.ts';
import { loadGraphLayout } from './growth.ts';
import { lazyImport, whenRetryIsDue } from './lazy-import.ts';

let coming: Promise<unknown> | null = null;

/** A failed load is retried when the network or the reader comes back. Until then, callers get the same rejection. */
function loadParser(): Promise<unknown> {
  if (coming) return coming;
  coming = lazyImport(() => import('./system.late.ts'));
  // Every flowchart needs the graph layout. If this prefetch fails, the stage retries and reports the error.
  loadGraphLayout().catch(() => undefined);
  const again = (): void => {
    coming = null;
  };
  coming.catch(() => whenRetryIsDue(again));
  return coming;
}

/** Returns null if there is nothing to load. */
export const loadDependencies = (values: SettingValues = { flow: 'flowchart' }): Promise<unknown> | null =>
  isUnread(values) ? loadParser() : null;
