/** How the concept imports its optional code. The element adds retries, which need a page. */
type Importer = (load: () => Promise<unknown>) => Promise<unknown>;
type Waiter = (retry: () => void) => void;

let importer: Importer = (load) => load();
let waiter: Waiter = (retry) => retry();

export function useImporter(given: Importer, waitForChance: Waiter): void {
  importer = given;
  waiter = waitForChance;
}

export const lazyImport: Importer = (load) => importer(load);

/** Calls back when a failed import is worth another try. Without a page, that is at once. */
export const whenRetryIsDue: Waiter = (retry) => waiter(retry);
