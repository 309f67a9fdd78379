/** Bundles test files, for Node and for browsers. */
import { relative } from 'node:path';
import { root, toPosix } from '../paths.mjs';
import { bundle, forNode, sourceUrls } from '../serve/bundler.mjs';

export const bundlePath = 'bundled-tests.js';

const platforms = {
  browser: {
    // An import such as `/demo/dom.js` is a request to the server.
    external: ['/__web-dev-server__web-socket.js', '/demo/*', '/cdn/*', 'node:*'],
    plugins: [sourceUrls((path) => `new URL('/${toPosix(relative(root, path))}', import.meta.url).href`)],
  },
  node: forNode,
};

/** One module that exports `load(file)`. Nothing in it runs until a file that needs it is loaded. */
export function bundleTests(files, platform) {
  const importers = ['test/setup.ts', ...files].map((file) => `'${file}': () => import('./${file}'),`);
  const source = `const importers = {\n${importers.join('\n')}\n};\nexport const load = (file) => importers[(globalThis.dsTestFile = file)]();`;
  return bundle({ [bundlePath]: source }, platforms[platform]);
}
