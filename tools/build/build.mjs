/**
 * `npm run build`: writes `cdn/`, `dist/`, `custom-elements.json`, `llms.txt` and the WordPress plugin, and no file
 * that Git tracks.
 *
 * - `npm run build -- --maps`: also the archive of source maps, for a release
 * - `npm run build -- --package`: only what the npm package contains
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../paths.mjs';

const { values: options } = parseArgs({ options: { maps: { type: 'boolean' }, package: { type: 'boolean' } } });

// `cdn/` and `dist/` do not depend on each other, so Rollup runs beside the rest.
const rollup = spawn(process.execPath, ['node_modules/rollup/dist/bin/rollup', '--config'], {
  cwd: root,
  stdio: 'inherit',
  env: { ...process.env, ...(options.maps && { DS_MAPS: '1' }) },
});
const bundled = once(rollup, 'exit');
process.on('exit', () => rollup.kill());

// These share one process, so that the diagrams' sources are loaded once.
await import('./dist.mjs');
const manifest = await (await import('../docs/manifest.mjs')).writeManifest();
writeFileSync(join(root, 'llms.txt'), (await import('../docs/llms.mjs')).llmsText(manifest, 'package'));
await import('./tag-types.mjs');
await import('./html-data.mjs');

const [status] = await bundled;
if (status !== 0) process.exit(1);
if (!options.package) await import('./wordpress.mjs');
console.error('The build is complete. To host the library, copy cdn/ to your site.');
