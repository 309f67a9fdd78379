/**
 * Imports element modules by URL from the build's output folder.
 *
 * An update may have replaced that folder since the browser cached some of its files. A tag cannot be defined twice, so
 * it is too late to change builds once a lazy part turns out to be gone. A loader that may be out of date therefore asks
 * the server for `elements/<slug>.js`, a small file that names the current build's code. Without an answer, it uses its
 * own build, which the reader may have cached.
 */
import { buildHash, builtUrl } from '../elements/base/page/built-url.ts';
import { companions, importers, type Importer } from './elements.ts';
import { whenParsed } from './when-parsed.ts';

/** The folder set by `<script data-ds-files="/cdn/">`, for a loader that was bundled or inlined. */
export function namedFolder(): string | undefined {
  const script = document.querySelector<HTMLScriptElement>('script[data-ds-files]');
  return script
    ? new URL(script.getAttribute('data-ds-files')!.replace(/\/?$/, '/'), document.baseURI).href
    : undefined;
}

/** No cache has a URL with this query. Unlike `fetch()`, an import of it needs no `connect-src` in the page's policy. */
const uncached = `?${Date.now()}`;

/** How long a reader waits for the server's answer before the cached build starts. */
const patienceMs = 1500;
/** While one answer is overdue, later modules do not wait for theirs. */
let isStalled = false;

/** Whether an import map names the files. Its hashes and addresses would not apply to a URL with a query. */
const isMapped = (): boolean =>
  [...document.scripts].some(({ type, text }) => type === 'importmap' && text.includes('chunks/'));

/** An update adds a folder beside one such as `/ds-elements/1.0.0-rc.1/` or `/ds-elements@0.1.0/cdn/`. */
export const isVersioned = (folder: string): boolean =>
  /[/@v-]\d+\.\d+\.\d+([-+][\w.+-]+)?\/(cdn\/)?[^/]*$/.test(folder);

function hasServiceWorker(): boolean {
  try {
    return !!navigator.serviceWorker.controller;
  } catch {
    // Insecure pages lack the property, and sandboxed frames may not read it.
    return false;
  }
}

/** A request has a timing once it has ended. */
const timingOf = (url: string) => performance.getEntriesByName(url)[0] as PerformanceResourceTiming | undefined;

/** Another origin hides its timing unless it sends `Timing-Allow-Origin`. Its file then counts as downloaded. */
function isFromCache(url: string): boolean {
  const timing = timingOf(url);
  return !timing || (timing.responseStart > 0 && !timing.transferSize);
}

/** Imports `url`, or `cached` if that fails or stalls. The time limit does not apply to the code that `url` imports. */
function askServer<Module>(url: string, cached: () => Promise<Module>): Promise<Module> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      isStalled = !timingOf(url);
      // If the cache lacks the module, the answer may still come.
      if (isStalled) cached().then(resolve, () => undefined);
    }, patienceMs);
    const stopWaiting = (): void => {
      clearTimeout(timer);
      isStalled = false;
    };
    (import(url) as Promise<Module>).finally(stopWaiting).catch(cached).then(resolve, reject);
  });
}

/**
 * Imports one module of the build that is on the server. It falls back to cached files, since the reader may be offline.
 *
 * @param folder - The URL of the folder, or of the loader in it.
 * @param own - Imports the module of the loader's own build, if the loader has such an import.
 * @param isUpToDate - Whether that build should be the current one.
 */
export async function importFrom<Module>(
  folder: string | undefined,
  name: string,
  own?: () => Promise<Module>,
  isUpToDate?: boolean,
): Promise<Module> {
  if (!folder) throw new Error('the loader cannot find its own URL');
  await whenParsed();

  const fixedUrl = new URL(`elements/${name}.js`, folder).href;
  const fixed = (): Promise<Module> => import(fixedUrl);
  const current = (): Promise<Module> => import(fixedUrl + uncached);
  if (isMapped()) return (own ?? fixed)();
  if (isVersioned(folder)) return (own ?? fixed)().catch(current);

  // An earlier visit has cached this chunk, whichever URL led to it.
  const hashed = (): Promise<Module> => import(new URL(`chunks/${name}.entry-${buildHash}.js`, folder).href);
  const cached = own ?? (buildHash ? hashed : fixed);
  // A service worker decides for itself what is current, and would store a new URL on every visit.
  if (hasServiceWorker()) return cached().catch(fixed);
  return isUpToDate || isStalled ? cached().catch(current) : askServer(fixedUrl + uncached, cached);
}

/** A loader that was just downloaded imports its own build's module with `load`, which saves a round trip. */
export const importOwn = <Module>(name: string, load: () => Promise<Module>): Promise<Module> =>
  builtUrl ? importFrom(builtUrl, name, load, !isFromCache(builtUrl)) : load();

/** Importers for the elements in a folder. */
export function modulesIn(folder: string | undefined): ReadonlyMap<string, Importer> {
  const importerOf = (slug: string): Importer => ({
    element: () => importFrom(folder, slug),
    firstPicture: importers.has(slug) ? () => importFrom(folder, `${slug}.preview`) : undefined,
  });
  return new Map([...importers.keys(), ...companions.keys()].map((slug) => [slug, importerOf(slug)]));
}

/** Importers for the elements that were built or bundled with the loader. */
export function ownModules(): ReadonlyMap<string, Importer> {
  const importerOf = (slug: string, { element, firstPicture }: Importer): Importer => ({
    element: () => importOwn(slug, element),
    firstPicture: firstPicture && ((target) => importOwn(`${slug}.preview`, () => firstPicture(target))),
  });
  return new Map([...importers, ...companions].map(([slug, own]) => [slug, importerOf(slug, own)]));
}
