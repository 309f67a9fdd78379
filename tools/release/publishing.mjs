/**
 * Readies the package for a registry, in the workflow that publishes it: `node tools/release/publishing.mjs https://github.com/OWNER/NAME`.
 * The repository's address is known only there. Provenance needs it, and so do the links and the picture of the README, which
 * a registry shows on a page of its own. `private` keeps everybody else from publishing a clone, built or not.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isMain, root } from '../paths.mjs';

/** Relative addresses made full, and without what holds only until the version is published. */
export function published(readme, address, version) {
  return readme
    .replace(/^Until version .*\n\n/m, '')
    .replace(/(!?)\[([^\]]*)\]\((?!https?:|#)([^)]+)\)/g, (_all, picture, text, path) => {
      const kind = picture ? 'raw' : 'blob';
      return `${picture}[${text}](${address}/${kind}/v${version}/${path})`;
    });
}

if (isMain(import.meta)) {
  const address = process.argv[2]?.replace(/\/$|\.git$/, '');
  if (!address?.startsWith('https://')) throw new Error('Name the address of the repository.');
  const read = (name) => readFileSync(join(root, name), 'utf8');
  const packed = JSON.parse(read('package.json'));
  const repository = { type: 'git', url: `git+${address}.git` };
  const described = { ...packed, private: undefined, repository, homepage: `${address}#readme` };
  writeFileSync(join(root, 'package.json'), `${JSON.stringify(described, null, 2)}\n`);
  writeFileSync(join(root, 'README.md'), published(read('README.md'), address, packed.version));
}
