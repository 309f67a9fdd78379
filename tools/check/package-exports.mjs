/** Resolves the package's model paths as an app would, in Node and in TypeScript. Needs `dist/`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { root } from '../paths.mjs';
import { firstPictureSlugs } from '../build/entries.mjs';

const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const options = { module: ts.ModuleKind.NodeNext, moduleResolution: ts.ModuleResolutionKind.NodeNext };

/** What importing a path gives, and whether the compiler finds its declarations. */
async function outcomeOf(path) {
  const specifier = `ds-elements/${path}`;
  const { resolvedModule } = ts.resolveModuleName(specifier, join(root, 'app.mts'), options, ts.sys);
  const imported = await import(specifier).then(
    () => 'imports',
    (error) => error.code ?? error.message,
  );
  return `${imported}, ${resolvedModule?.extension === '.d.ts' ? 'with' : 'without'} types`;
}

/** Returns the paths that do not resolve as they should, or null. */
export async function modelPathProblems() {
  const listed = Object.keys(exports)
    .filter((path) => /^\.\/models\/kernel\/[^*]+$/.test(path))
    .map((path) => path.slice('./'.length));
  const unlisted = readdirSync(join(root, 'src/models/kernel'))
    .map((name) => `models/kernel/${name.replace(/(\.ts)?$/, '.js')}`)
    .filter((path) => !listed.includes(path));
  const problems = [];
  for (const [paths, expected] of [
    [[...listed, ...firstPictureSlugs().map((slug) => `models/${slug}.js`)], 'imports, with types'],
    [unlisted, 'ERR_PACKAGE_PATH_NOT_EXPORTED, without types'],
  ])
    for (const path of paths) {
      const outcome = await outcomeOf(path);
      if (outcome !== expected) problems.push(`${path}: ${outcome}`);
    }
  return problems.join('\n') || null;
}
