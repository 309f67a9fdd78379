/**
 * Prepares the package in the publishing workflow: `node tools/release/publishing.mjs https://github.com/OWNER/NAME`.
 * Only the workflow knows the repository URL. Provenance needs it, as do the links of the README and the changelog to
 * the manual, which the package lacks. Run this before the build, which links the manifest and the WordPress plugin to
 * the repository. Everywhere else, `private` prevents a clone from being published.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { isMain, root } from '../paths.mjs';
import { withAbsoluteLinks } from './links.mjs';

/** `package.json`, and the README with absolute URLs. */
export function published(packed, readme, address) {
  const repository = { type: 'git', url: `git+${address}.git` };
  const described = { ...packed, private: undefined, repository, homepage: `${address}#readme` };
  const text = readme.replace(/(<img src=")(?!https?:)/g, `$1${address}/raw/v${packed.version}/`);
  return { described, readme: withAbsoluteLinks(text, described) };
}

if (isMain(import.meta)) {
  const address = parseArgs({ allowPositionals: true }).positionals[0]?.replace(/\/$|\.git$/, '');
  if (!address?.startsWith('https://')) throw new Error('Name the address of the repository.');
  const read = (name) => readFileSync(join(root, name), 'utf8');
  const { described, readme } = published(JSON.parse(read('package.json')), read('README.md'), address);
  writeFileSync(join(root, 'package.json'), `${JSON.stringify(described, null, 2)}\n`);
  writeFileSync(join(root, 'README.md'), readme);
  writeFileSync(join(root, 'CHANGELOG.md'), withAbsoluteLinks(read('CHANGELOG.md'), described));
}
