/**
 * `ds-elements.js`, the module that a page names in its one script tag. Fetches the code of the elements that the page
 * uses, when they come near the viewport. Importable where there is no document; it does nothing there.
 */
import type * as Tools from '../elements/base/page/retry-import.ts';
import { importFrom, modulesIn, namedFolder } from './beside.ts';
import { companions, importers } from './elements.ts';
import { loadFences } from './fences.ts';
import { watch as watchFor } from './watch.ts';

/**
 * Fetches what imports by another address; that may have been asked for in vain itself. It needs nothing else, so that a query
 * is enough, but not where a page pins its code: there it must not be asked for without a network.
 */
async function anew(error: unknown, tries: number, slug: string): Promise<unknown> {
  const pinned = document.querySelector('[type=importmap]');
  if (pinned && !navigator.onLine) throw error;
  const found = await import('../elements/base/page/retry-import.ts').catch((lost: unknown) => {
    if (pinned) throw lost;
    return import(`${/https?:\S+/.exec(String(lost))}?${tries}`) as Promise<typeof Tools>;
  });
  return found.retryImport(error, slug);
}

/** Watches one more root: closed shadow roots, and those that come late, are not found from the document. Returns what stops it. */
export function watch(root: Document | ShadowRoot): () => void {
  const folder = namedFolder();
  return watchFor(root, folder ? modulesIn(folder) : new Map([...importers, ...companions]), anew);
}

if (typeof document !== 'undefined') {
  watch(document);
  const folder = namedFolder();
  loadFences(() => (folder ? importFrom(folder, 'fences') : import('../fences/page.ts')));
}
