/**
 * Fails on a broken link in the docs, a reference that differs from the doc comments, an invalid example, or a version
 * that differs from the package's. Writes nothing.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { transform } from 'esbuild';
import { root } from '../paths.mjs';
import { readManifest } from '../docs/manifest.mjs';
import { pages } from '../docs/pages.mjs';
import { reference } from '../docs/reference.mjs';

const read = (name) => readFile(join(root, name), 'utf8');
const { version } = JSON.parse(await read('package.json'));
const names = ['README.md', ...(await readdir(join(root, 'docs'))).map((name) => `docs/${name}`)];
const documents = await Promise.all(
  names.filter((name) => name.endsWith('.md')).map(async (name) => [name, await read(name)]),
);

/** What a compiler says of the examples; their types are checked where packages are installed, by `npm run check:install`. */
async function mistakes([name, text]) {
  const examples = [...text.matchAll(/^```(js|jsx|ts|tsx|css)\n(.*?)^```$/gms)];
  const found = await Promise.all(
    examples.map(([, loader, code]) =>
      transform(code, { loader, logLevel: 'silent' }).then(
        () => [],
        ({ errors }) => errors.map((error) => `${name}: ${error.text} in\n${code}`),
      ),
    ),
  );
  return found.flat();
}

const versions = [
  ['src/elements/base/page/define.ts', /version = '([^']+)'/g],
  ...documents.map(([name]) => [name, /ds-elements@(\d[\w.-]*)/g]),
];
const otherVersions = await Promise.all(
  versions.map(async ([name, pattern]) =>
    [...(await read(name)).matchAll(pattern)]
      .filter(([, named]) => named !== version)
      .map(([, named]) => `${name} names version ${named}; that of the package is ${version}`),
  ),
);
// Throws on a broken link.
await pages();
const lines = [
  ...((await read('docs/elements.md')) === reference(await readManifest())
    ? []
    : ['docs/elements.md is not what the docstrings say: run npm run manifest']),
  ...(await Promise.all(documents.map(mistakes))).flat(),
  ...otherVersions.flat(),
];
for (const line of lines) console.error(line);
process.exitCode = lines.length === 0 ? 0 : 1;
