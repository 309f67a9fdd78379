/**
 * `ds-elements.classic.js`: the loader for pages that can only use classic scripts. It creates no globals, ignores
 * `define` and `module`, and resolves element modules relative to its own URL rather than the page's base URL.
 */
import { retryImport } from '../elements/base/page/retry-import.ts';
import { importFrom, modulesIn, namedFolder } from './module-urls.ts';
import { loadFences } from './fences.ts';
import { watch } from './watch.ts';

const script =
  (document.currentScript as HTMLScriptElement | null) ??
  document.querySelector<HTMLScriptElement>('script[src*="ds-elements.classic"]');
const folder = namedFolder() ?? script?.src;

// Each snippet in a post brings its own tag. A browser runs a module only once, but this script every time.
const hasRun = Symbol.for(`ds-elements.classic ${folder}`);
if (!(hasRun in document)) {
  Object.assign(document, { [hasRun]: true });
  loadFences(() => importFrom(folder, 'fences'));
  watch(document, modulesIn(folder), (error, _tries, slug) => retryImport(error, slug));
}
