/** Path helpers that work on every platform, and in folders with spaces or non-ASCII names. */
import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** Uses `/` as the separator, for paths that are matched against patterns or written into source code. */
export const toPosix = (path) => path.replaceAll('\\', '/');

/** Imports a path, absolute or relative to the root. `import()` itself takes URLs, which `C:\…` is not. */
export const importFile = (path) => import(pathToFileURL(resolve(root, path)).href);

/** Whether Node was started with this module. Node resolves symbolic links in `import.meta.url` but not in `argv`. */
export function isMain({ url }) {
  const script = process.argv[1] ?? '';
  return existsSync(script) && realpathSync(script) === fileURLToPath(url);
}
