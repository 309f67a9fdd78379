/** Serves `/cdn/…`, which a build normally writes, from bundles of the sources. Each is built on first request. */
import { createHash } from 'node:crypto';
import {
  allSource,
  companionSlugs,
  fences,
  firstPictureSlugs,
  loaderMap,
  loadingOf,
  moduleOf,
  protocolFiles,
  services,
  shippedProtocol,
  slugsOnly,
} from '../build/entries.mjs';
import { bundle, cachedBundle, send } from './bundler.mjs';

const reexport = (path) => `export * from './${path}';`;

/** These share their modules, and load them on demand as the built files do. */
const modules = {
  'cdn/ds-elements.js': reexport('src/loader/loader.ts'),
  'cdn/protocol.js': reexport('src/protocol.ts'),
  'cdn/elements/fences.js': reexport(fences),
  ...Object.fromEntries(Object.entries(services).map(([slug, path]) => [`cdn/elements/${slug}.js`, reexport(path)])),
  ...Object.fromEntries(
    [...firstPictureSlugs(), ...companionSlugs()].map((slug) => [`cdn/elements/${slug}.js`, reexport(moduleOf(slug))]),
  ),
  ...Object.fromEntries(
    firstPictureSlugs().map((slug) => [`cdn/elements/${slug}.preview.js`, reexport(loadingOf(slug))]),
  ),
};
const chunks = 'cdn/chunks/';

const slugsOnlyPlugin = {
  name: 'slugs-only',
  setup: (bundler) =>
    bundler.onLoad({ filter: /[\\/]loader[\\/]elements\.ts$/ }, ({ path }) =>
      path === loaderMap ? { contents: slugsOnly(), loader: 'js' } : undefined,
    ),
};

/** Each of these is one file: path, source and options. */
const standalone = [
  ['cdn/ds-elements.classic.js', "import './src/loader/classic.ts';", { format: 'iife', plugins: [slugsOnlyPlugin] }],
  ['cdn/ds-elements.all.js', allSource('./')],
  ['cdn/gallery-search.js', reexport('src/story/catalogue/search.ts')],
];

/** A file of the protocol collection, in the form of a bundle. */
async function asWritten(name) {
  const { text, inputs } = shippedProtocol(name);
  const contents = Buffer.from(text);
  const hash = createHash('sha1').update(contents).digest('hex');
  return { files: new Map([[`cdn/${name}`, { path: name, contents, hash }]]), inputs };
}

/**
 * Returns the middleware, and a plugin that registers the sources with the server's file watcher.
 * Unless `fixed` is set, each request for an entry point checks its sources for changes.
 */
export function cdnFromSources({ fixed = false } = {}) {
  const shared = cachedBundle(() => bundle(modules, { splitting: true, chunkNames: `${chunks}[name]-[hash]` }));
  const bundles = new Map([
    ...Object.keys(modules).map((path) => [path, shared]),
    ...standalone.map(([path, source, options]) => [path, cachedBundle(() => bundle({ [path]: source }, options))]),
    ...protocolFiles.map((name) => [`cdn/${name}`, cachedBundle(() => asWritten(name))]),
  ]);
  let watcher;

  /** The output file at a path such as `cdn/protocol.js`, if there is one. */
  async function fileAt(path) {
    const isChunk = path.startsWith(chunks);
    const cached = isChunk ? shared : bundles.get(path.replace(/\.map$/, ''));
    const result = await (isChunk || fixed ? cached?.current() : cached?.fresh());
    const file = result?.files.get(path);
    if (file && !isChunk) watcher?.add(result.inputs);
    return file;
  }

  async function middleware(context, next) {
    const path = context.path.slice(1);
    const file = await fileAt(path);
    if (!file) return next();
    // A chunk's name contains its content hash.
    return send(context, file, { immutable: path.startsWith(chunks) });
  }

  const plugin = {
    name: 'cdn-from-sources',
    serverStart({ config, fileWatcher }) {
      if (!config.disableFileWatcher) watcher = fileWatcher;
    },
  };
  return { fileAt, middleware, plugin };
}
