/**
 * `npm run check:hosts`: publishes one post through WordPress and each recipe in docs/markdown.md, from the packed
 * package, and checks it in both themes. A figure from the Share menu goes through those, TinyMCE, a plain page
 * and a frame. Screenshots go to `shots/hosts/`.
 *
 * - `npm run check:hosts -- hugo wordpress`: only these hosts
 * - `npm run check:hosts -- --built`: reuses the existing build
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { launchBrowser } from '../browser/browser.mjs';
import { root } from '../paths.mjs';
import { checkGenerator, generators } from './generators.mjs';
import { pages } from './pages.mjs';
import { checkWordPress } from './wordpress.mjs';
import { cache, NotInstalled, run } from './workspace.mjs';

const { values, positionals } = parseArgs({ allowPositionals: true, options: { built: { type: 'boolean' } } });
const hosts = [...Object.keys(generators), ...Object.keys(pages), 'wordpress'];
const unknown = positionals.find((name) => !hosts.includes(name));
if (unknown) {
  console.error(`Unknown host "${unknown}". Choose from ${hosts.join(', ')}.`);
  process.exit(2);
}

function fail(name, error) {
  console.error(`${error instanceof NotInstalled ? 'NOT RUN' : 'FAILED'} ${name}\n${error.message}`);
  process.exitCode = 1;
}

function step(name, work) {
  const start = Date.now();
  return work().then(
    () => console.log(`ok ${name} (${Math.round((Date.now() - start) / 1000)} s)`),
    (error) => fail(name, error),
  );
}

if (!values.built) run(root, 'npm', 'run', 'build');
mkdirSync(cache, { recursive: true });
const packed = run(root, 'npm', 'pack', '--ignore-scripts', '--silent', '--pack-destination', cache);
const tarball = join(cache, packed.trim().split('\n').at(-1));
// Block requests to other hosts, which themes make for fonts and icons.
const browser = await launchBrowser({
  args: ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1'],
});
for (const name of positionals.length > 0 ? positionals : hosts) {
  if (name === 'wordpress') await checkWordPress(browser, step).catch((error) => fail(name, error));
  else if (name in pages) await step(name, () => pages[name](browser));
  else await step(name, () => checkGenerator(name, browser, tarball));
}
await browser.close();
