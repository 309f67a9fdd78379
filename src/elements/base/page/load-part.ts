/** Parts of a diagram that come after its first picture, each by an import() of its own. */

/** Between one try and the next, in ms. */
const patience = [1000, 4000];
let elsewhere = 0;

/** What could not be fetched, and why. Asked for later it may be there. */
export class PartUnavailable extends Error {}

/** Fetches a part, with a little patience. Rejects with `Missing`, and may then be called again. */
export async function loadPart<Module>(load: () => Promise<Module>, pauses = patience): Promise<Module> {
  try {
    return await load().catch((error: unknown) => byAnotherAddress(error, load));
  } catch (error) {
    const [pause, ...rest] = pauses;
    if (pause === undefined) throw new PartUnavailable(error instanceof Error ? error.message : String(error));
    await new Promise((resolve) => setTimeout(resolve, pause));
    return loadPart(load, rest);
  }
}

/**
 * Browsers of before autumn 2026 remember a module that failed for as long as the page lives. What else a part needs is
 * there, so that a query is enough to make it another one.
 */
async function byAnotherAddress<Module>(error: unknown, load: () => Promise<Module>): Promise<Module> {
  const address = / module: ([^\s?]+)/.exec(String(error))?.[1];
  if (address === undefined) throw error;
  // Firefox names the dependency that failed. Importing that would return the wrong module.
  const wanted = /import\(["'][^"']*(\/[^"'?]+)/.exec(String(load))?.[1];
  if (wanted && !address.endsWith(wanted)) throw error;
  elsewhere += 1;
  const found = document.querySelector('script[type="importmap"]')
    ? // Where the page pins its code, the sum must hold for the other address as well.
      (await import('./retry-import.ts')).retryImport(error)
    : import(/* @vite-ignore */ /* webpackIgnore: true */ `${address}?${elsewhere}`);
  return found as Promise<Module>;
}
