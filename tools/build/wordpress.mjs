/** Writes `ds-elements-wordpress.zip`, a WordPress plugin that contains the built files. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { root } from '../paths.mjs';
import { bundleBlock } from './wordpress-block.mjs';
import { allowedTags, guideProtocols } from './wordpress-tags.mjs';

const read = (path) => readFileSync(join(root, path));
const { version } = JSON.parse(read('package.json'));
const manifest = JSON.parse(read('custom-elements.json'));

/** The files that the classic loader and the protocols need. */
const files = readdirSync(join(root, 'cdn'), { recursive: true })
  .map((name) => `cdn/${name.replaceAll('\\', '/')}`)
  .filter((name) =>
    /^cdn\/(ds-elements\.classic|elements\/.+|chunks\/.+|integrity|protocol|protocols\/.+)\.js$/.test(name),
  )
  .sort();
const block = await bundleBlock();
const entries = [
  ...readdirSync(join(root, 'wordpress'))
    .sort()
    .map((name) => [name, Buffer.from(read(`wordpress/${name}`).toString().replaceAll('{{version}}', version))]),
  ['block.js', block.script],
  ['THIRD-PARTY.md', Buffer.from(`${read('THIRD-PARTY.md')}\n# Packages in block.js\n\n${block.notices}\n`)],
  ['tags.json', Buffer.from(JSON.stringify(allowedTags(manifest)))],
  ...Object.keys(guideProtocols).map((tag) => [
    `protocols/${tag}.js`,
    Buffer.from(read(`demo/protocols/${tag}.js`).toString().replace("'/cdn/", "'../cdn/")),
  ]),
  ...['LICENSE', ...files].map((name) => [name, read(name)]),
];
writeFileSync(
  join(root, 'ds-elements-wordpress.zip'),
  // A fixed date keeps the archive reproducible. ZIP stores local time.
  zipSync(Object.fromEntries(entries.map(([name, bytes]) => [`ds-elements/${name}`, bytes])), {
    level: 9,
    mtime: new Date(1980, 0, 2),
  }),
);
