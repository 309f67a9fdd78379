/**
 * Imports by another address what could not be fetched before. Itself fetched only then.
 *
 * Browsers of before autumn 2026 remember a module that failed for as long as the page lives, and whatever imports it fails
 * with it. By another spelling of the address the same file is a new module to them.
 */

/** Addresses asked for so far; a browser answers for one that failed without asking. */
let asked = 0;
/** Folders that were spelled otherwise. */
let folders = 0;

/**
 * `/cdn/elements/x.js` → `/%63dn/elements/x.js`: the same to a server (RFC 3986, §6.2.2.2), another folder to the browser, and
 * so for everything that modules below it import from each other. The bits of `nth` choose the letters; an address without
 * such a folder stays as it is.
 */
export function respelled(address: string, nth: number): string {
  const [, before = '', folder = '', file = ''] = /^(\w+:\/\/.*\/)(.+)(\/.+\/.+)$/.exec(address) ?? ['', address];
  const letters = folder.replace(/\w/g, (letter) => {
    const chosen = nth & 1;
    nth >>= 1;
    return chosen ? `%${letter.charCodeAt(0).toString(16)}` : letter;
  });
  return before + letters + file;
}

/** Whether a script can be had just now, which leaves no trace among the modules. */
function isThere(href: string, integrity = ''): Promise<boolean> {
  const link = document.createElement('link');
  return new Promise<boolean>((resolve) => {
    Object.assign(link, { rel: 'preload', as: 'script', crossOrigin: '', integrity, href });
    link.onload = () => resolve(true);
    link.onerror = () => resolve(false);
    document.head.append(link);
  }).finally(() => link.remove());
}

/** Up to the folder above that of a file. */
const folderOf = (address: string): string => address.replace(/[^/]+\/[^/]+$/, '');

/** Sums that the page pins by import maps, as they hold for the other address, and the nonce that a further map needs. */
function pinned(
  address: string,
  other: string,
): { readonly integrity: Record<string, string>; readonly nonce: string } {
  const integrity: Record<string, string> = {};
  let nonce = '';
  for (const map of document.querySelectorAll<HTMLScriptElement>('script[type="importmap"]')) {
    ({ nonce } = map);
    const sums = (JSON.parse(map.text) as { readonly integrity?: { readonly [address: string]: string } }).integrity;
    for (const [relative, sum] of Object.entries(sums ?? {})) {
      const { href } = new URL(relative, document.baseURI);
      integrity[href === address ? other : href.replace(folderOf(address), folderOf(other))] = sum;
    }
  }
  return { integrity, nonce };
}

/**
 * The URL of an element's module. Chromium's error names that module, but Firefox's names the shared chunk that failed.
 * An app's bundler may put the element itself into `chunks/`, under the name of its source file.
 */
function elementUrl(failed: string, slug: string): string {
  return failed.replace(/\/chunks\/[^/]+$/, (chunk) => (chunk.includes(`ds-${slug}`) ? chunk : `/elements/${slug}.js`));
}

/**
 * Retries a failed import: the element `slug` with all its dependencies, or else only the file that failed. What the page
 * pins stays pinned: the other address gets an import map with the same sums, under a name that means nothing without that
 * map. Where a browser or a policy refuses the map, nothing is loaded rather than anything.
 */
export async function retryImport(error: unknown, slug?: string): Promise<unknown> {
  const failed = /https?:[^\s?]+/.exec(String(error))?.[0];
  if (!failed) throw error;
  const address = slug ? elementUrl(failed, slug) : failed;
  asked += 1;
  const other = `${slug ? respelled(address, folders + 1) : address}?${asked}`;
  const { integrity, nonce } = pinned(address, other);
  if (!(await isThere(other, integrity[other]))) throw error;
  if (slug) folders += 1;
  if (!integrity[other]) return import(other);
  const name = `ds-again-${asked}`;
  const map = document.createElement('script');
  Object.assign(map, { type: 'importmap', nonce, text: JSON.stringify({ imports: { [name]: other }, integrity }) });
  document.head.append(map);
  return import(name);
}
