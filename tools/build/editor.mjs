/** Bundles the editor. It is part of the site, and not of the package. */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { root } from '../paths.mjs';
import { bundle } from '../serve/bundler.mjs';

const entries = 'src/editor/entries';

export const editorEntries = () =>
  readdirSync(join(root, entries))
    .filter((file) => /^[\w-]+\.ts$/.test(file))
    .map((file) => basename(file, '.ts'));

/** The entry that an output file belongs to. */
export const editorEntryOf = (path) => /^demo\/editor\/([\w-]+)\./.exec(path)?.[1];

/** The site's protocols are bundled only for workers, which have no custom elements to define. */
const protocolsWithoutElements = {
  name: 'protocols-without-elements',
  setup: (bundler) =>
    bundler.onResolve({ filter: /^(\.\.|\/cdn)\/protocol\.js$/ }, ({ resolveDir }) =>
      basename(resolveDir) === 'protocols' ? { path: join(root, 'src/editor/check/definitions.ts') } : undefined,
    ),
};

/** Each entry runs in its own page or worker. Sharing chunks between them would only add requests. */
export const bundleEditor = (name, options) =>
  bundle(
    { [`demo/editor/${name}.js`]: `export * from './${entries}/${name}.ts';` },
    {
      splitting: true,
      chunkNames: `demo/editor/${name}.[hash]`,
      ignoreAnnotations: false,
      plugins: [protocolsWithoutElements],
      ...options,
    },
  );
