/** The test files. Those named `*.browser.test.ts` run in a browser, and all others in Node. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

/** Paths relative to the root, with `/` on every platform. */
export const tests = ['test', 'src'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true })
    .filter((name) => name.endsWith('.test.ts'))
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .sort(),
);

export const testsForBrowser = tests.filter((file) => file.endsWith('.browser.test.ts'));
export const testsForNode = tests.filter((file) => !testsForBrowser.includes(file));

/** These test how modules load, so they are not bundled. */
export const needsRealModules = (file) => /\/(load-part|retry-import)\./.test(file);

/** The test files whose path contains `part`. */
export const testsBelow = (part) => tests.filter((file) => file.includes(part));
