/** How the concept imports its optional code. The element adds retries, which need a page. */
type Importer = (load: () => Promise<unknown>) => Promise<unknown>;

let importer: Importer = (load) => load();

export function useImporter(given: Importer): void {
  importer = given;
}

export const lazyImport: Importer = (load) => importer(load);
