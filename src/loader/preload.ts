/**
 * Requests all the code that a diagram on screen needs to play, at once. Left alone, the diagram would ask for it in up
 * to five round trips, each after the last. The loader fetches this file beside the diagram's first code.
 */
import { preloadLists } from './preload-lists.ts';

/** A first picture may wait for a download of its own. On a fast network, that arrives within this time. */
const headStartMs = 100;

/** On a busy device, the page may never be idle. */
const mostWaitMs = 3000;

const requested = new Set<string>();

/** The script that is the loader, or that imports it. An empty tag only names the folder. */
const loaderTag = (): HTMLScriptElement | undefined =>
  document.querySelector<HTMLScriptElement>('script[data-ds-files]:is([src],:not(:empty))') ??
  [...document.scripts].find(({ src }) => /\/ds-elements(?:[.@][^/?]*)?(?:\?|$)/.test(src)) ??
  [...document.scripts].find(({ type, text }) => type === 'module' && text.includes('ds-elements'));

/** The best guess if another file imports the loader. */
const anyNonce = (): string => document.querySelector<HTMLScriptElement>('script[nonce]')?.nonce ?? '';

/** Downloads and compiles a module. Unlike `import()`, this does not run it, which would hold up the first picture. */
function request(file: string): void {
  // This follows an import map.
  const href = import.meta.resolve(file);
  // WebKit would ask the server again for a module that it already has.
  if (requested.has(href) || performance.getEntriesByName(href).length > 0) return;
  requested.add(href);
  const link = document.createElement('link');
  const remove = (): void => link.remove();
  // A failure is left to the import that needs the file.
  Object.assign(link, { rel: 'modulepreload', href, onload: remove, onerror: remove });
  link.setAttribute('fetchpriority', 'low');
  // An import inherits these from its script, but a link does not.
  const { crossOrigin = null, referrerPolicy = '', nonce = anyNonce() } = loaderTag() ?? {};
  Object.assign(link, { crossOrigin, referrerPolicy, nonce });
  document.head.append(link);
}

/** A loader that reached this file through `elements/` will ask there for the diagram too, with the same query. */
function requestFixedUrl({ localName }: Element): void {
  const folder = import.meta.resolve('../elements/');
  const own = `${folder}preload.js`;
  const asked = performance.getEntriesByType('resource').find(({ name }) => name.startsWith(own));
  if (asked) request(asked.name.replace(own, `${folder}${localName.slice(3)}.js`));
}

/** Whether reading steps or a challenge may decide what the diagram shows, and when. */
const mayBeGuided = (diagram: Element): boolean =>
  diagram.matches('ds-steps *,ds-challenge *') ||
  (diagram.id !== '' && !!(diagram.getRootNode() as ParentNode).querySelector('[data-ds-for],ds-challenge'));

/** Waits until the page is idle: then the first picture is painted, or waits for a slow network. */
export function preload(diagram: Element): void {
  if (mayBeGuided(diagram)) return;
  const requestAll = (): void => {
    if (diagram.localName in preloadLists) requestFixedUrl(diagram);
    // Each request has a task of its own, because twenty of them together block a phone.
    for (const [selector, files] of preloadLists[diagram.localName] ?? [])
      if (diagram.matches(selector)) for (const file of files) setTimeout(request, 0, file);
  };
  const whenIdle = (): unknown =>
    'requestIdleCallback' in globalThis
      ? requestIdleCallback(requestAll, { timeout: mostWaitMs })
      : setTimeout(requestAll);
  setTimeout(whenIdle, headStartMs);
}
