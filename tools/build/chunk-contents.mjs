/** Records which source modules each built file holds, and which files it may import, for `npm run size`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { root, toPosix } from '../paths.mjs';

export const chunkContentsFile = join(root, '.cache/chunk-contents.json');

export const chunkContents = {
  name: 'chunk-contents',
  writeBundle(_options, bundle) {
    const contents = Object.values(bundle).map(({ fileName, moduleIds = [], imports = [], dynamicImports = [] }) => [
      fileName,
      { modules: moduleIds.map((id) => toPosix(relative(root, id))), imports: [...imports, ...dynamicImports] },
    ]);
    mkdirSync(dirname(chunkContentsFile), { recursive: true });
    writeFileSync(chunkContentsFile, JSON.stringify(Object.fromEntries(contents)));
  },
};
