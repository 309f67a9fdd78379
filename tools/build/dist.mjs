/** Writes `dist/`: the modules and types for npm. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { root } from '../paths.mjs';
import { protocolFiles, shippedProtocol } from './entries.mjs';
import { withSetters } from './setting-types.mjs';

const dist = join(root, 'dist');
rmSync(dist, { recursive: true, force: true });
const compiler = join(root, 'node_modules/typescript-7/bin/tsc');
// Each further thread would check the shared types again.
const options = ['-p', 'tsconfig.dist.json', '--singleThreaded'];
const { status } = spawnSync(process.execPath, [compiler, ...options], { cwd: root, stdio: 'inherit' });
if (status !== 0) process.exit(1);

const preview = 'preview';
for (const name of readdirSync(join(root, 'src', preview)).filter((name) => /\.(html|css)$/.test(name)))
  copyFileSync(join(root, 'src', preview, name), join(dist, preview, name));

const protocolTypes = "export declare const definition: import('../protocol.js').ProtocolOptions;\n";
mkdirSync(join(dist, 'protocols'), { recursive: true });
for (const name of protocolFiles) {
  const { text, inputs } = shippedProtocol(name);
  writeFileSync(join(dist, name), text);
  // The compiler leaves out JavaScript, such as the definition that the built-in element imports.
  const definition = join(dist, relative(join(root, 'src'), inputs[1]));
  mkdirSync(dirname(definition), { recursive: true });
  copyFileSync(inputs[1], definition);
  writeFileSync(join(dist, name.replace(/js$/, 'd.ts')), protocolTypes);
}

/**
 * The compiler rewrites `.ts` to `.js` in most imports, but not in declarations, where some tools need it, or in an
 * `import()` in a class field.
 */
const withScripts = (text) => text.replace(/((?:from|import)\s*\(?\s*['"]\.{1,2}\/[^'"]+)\.ts(['"])/g, '$1.js$2');

// Tell bundlers to ignore imports of URLs that are computed at runtime, or they would warn about them.
for (const name of readdirSync(dist, { recursive: true }).filter((name) => name.endsWith('.js'))) {
  const file = join(dist, name);
  const text = readFileSync(file, 'utf8');
  const rewritten = withScripts(text).replace(
    /\bimport\((?=[^'")])/g,
    'import(/* webpackIgnore: true */ /* @vite-ignore */ ',
  );
  if (rewritten !== text) writeFileSync(file, rewritten);
}

for (const name of readdirSync(dist, { recursive: true }).filter((name) => name.endsWith('.d.ts'))) {
  const file = join(dist, name);
  // No public declaration refers to these, and they would require three's types.
  if (/^scene[\\/]webgl[\\/]/.test(name)) {
    rmSync(file);
    continue;
  }
  const text = withScripts(readFileSync(file, 'utf8'))
    // These interfaces only check the sources, and the members that `HasSettings` requires are stripped.
    .replace(/ implements (HasSettings, )?SettingProperties<typeof \w+>| implements HasSettings/, '');
  writeFileSync(file, withSetters(text, name));
}
