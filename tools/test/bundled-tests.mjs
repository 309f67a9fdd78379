/** Serves the files of a browser run as one bundle, each after `test/setup.ts`. */
import { relative } from 'node:path';
import { root, toPosix } from '../paths.mjs';
import { cachedBundle, send } from '../serve/bundler.mjs';
import { bundlePath, bundleTests } from './bundle.mjs';
import { needsRealModules } from './files.mjs';
import { options } from './options.mjs';

/** Returns a reporter, middleware and plugin for the runner. */
export function bundledTests() {
  const flags = `globalThis.dsOptions = ${JSON.stringify(options)};`;
  let files = [];
  let watcher;
  const bundled = cachedBundle(() => bundleTests(files, 'browser'));

  /** Only reporters are told which files run. */
  const reporter = {
    start({ testFiles }) {
      files = testFiles.map((file) => toPosix(relative(root, file))).filter((file) => !needsRealModules(file));
    },
  };

  async function middleware(context, next) {
    const path = context.path.slice(1);
    if (files.includes(path)) {
      context.type = 'js';
      context.body = `import { load } from '/${bundlePath}'; ${flags} await load('test/setup.ts'); await load('${path}');`;
    } else if (path.startsWith(bundlePath)) {
      // Watch the test files first, so that a change to them triggers a retry if bundling fails.
      watcher?.add(files.map((file) => root + file));
      const result = await (watcher ? bundled.fresh() : bundled.current());
      watcher?.add(result.inputs);
      send(context, result.files.get(path));
    } else await next();
  }

  const plugin = {
    name: 'bundled-tests',
    serverStart({ config, fileWatcher }) {
      if (!config.disableFileWatcher) watcher = fileWatcher;
    },
    transform: ({ path, body }) =>
      path.endsWith('.test.ts') ? { body: `import '/test/setup.ts'; ${body}` } : undefined,
  };
  return { reporter, middleware, plugin };
}
