/** What the package and the WordPress plugin say about files that only the repository has. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import { assert } from './assert.ts';

const root = new URL('../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const { withAbsoluteLinks } = await import(new URL('tools/release/links.mjs', root).href);
const { published } = await import(new URL('tools/release/publishing.mjs', root).href);

const address = 'https://example.com/owner/name';
const clone = { version: '1.2.3', private: true };
const { described: release } = published(clone, '', address);

describe('links in published files', () => {
  const text = 'See [cuts](../guide.md#cuts), [below](#below) and [Lit](https://lit.dev).';

  it('lead to the tag of a release', () => {
    assert.equal(withAbsoluteLinks(text, release, 'docs/reference'), text.replace('..', `${address}/blob/v1.2.3/docs`));
    assert.equal(
      published(clone, '![A](a.png) <img src="b.png">', address).readme,
      `![A](${address}/raw/v1.2.3/a.png) <img src="${address}/raw/v1.2.3/b.png">`,
    );
  });

  it('are plain text if the repository is unknown', () => {
    assert.equal(withAbsoluteLinks(text, clone), 'See cuts, [below](#below) and [Lit](https://lit.dev).');
  });
});

describe('the README in the package', () => {
  const readme = read('README.md');
  const packed = globSync(JSON.parse(read('package.json')).files, { cwd: fileURLToPath(root) });

  it('has all its pictures, and the package has no other picture of the manual', () => {
    const pictures = [...readme.matchAll(/(?:<img src="|!\[.*?\]\()([^")]+)/g)].map(([, path]) => path);
    assert.ok(pictures.length > 0);
    assert.deepEqual(packed.filter((path) => path.startsWith('docs/')).sort(), pictures.sort());
  });

  it('links to a file that the package lacks only where it says so, and names that file', () => {
    const linksOut = (text: string): RegExpExecArray[] =>
      [...text.matchAll(/\[([^\]]*)\]\((?!https:|#)([^)]+)\)/g)].filter(([, , path]) => !packed.includes(path!));
    const manual = /^## Documentation\n.*?(?=^## )/ms.exec(readme)![0];
    assert.match(manual, /The package does not include it/);
    assert.deepEqual(
      linksOut(readme.replace(manual, '')).map(([link]) => link),
      [],
    );
    for (const [, words, path] of linksOut(manual)) assert.equal(words, path);
  });
});

describe('the readme of the WordPress plugin', () => {
  const readme = read('wordpress/readme.txt');

  it('links to the source of its minified code', () => {
    assert.ok(withAbsoluteLinks(readme, release).includes(`(${address}/blob/v1.2.3/src)`));
    for (const [, path] of readme.matchAll(/\]\((?!https:)([^)#]+)/g))
      assert.ok(existsSync(new URL(path!, root)), path);
  });

  it('has its own changelog entry for this version', () => {
    const { version } = JSON.parse(read('package.json'));
    assert.ok(readme.includes(`\n= ${version} =\n`), `add ${version} to wordpress/readme.txt`);
    assert.equal(readme.includes('CHANGELOG'), false);
  });
});
