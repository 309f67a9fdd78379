import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../assert.ts';

// These have no types. A computed URL stops the compiler from looking for them.
const root = new URL('../../', import.meta.url);
const { guidePaths, joinGuide, writtenGuide } = await import(new URL('tools/guide/join.mjs', root).href);

const read = (name: string) => readFileSync(new URL(`demo/chapters/${name}`, root), 'utf8');
const files = readdirSync(new URL('demo/chapters', root)).filter((name) => name.endsWith('.html'));

/** Joins a guide that has one chapter, and whose page was `previous` until now. */
function joined(chapter: string, previous = '', include = 'one.html'): string {
  const project = mkdtempSync(join(tmpdir(), 'guide-'));
  try {
    mkdirSync(join(project, 'demo/chapters'), { recursive: true });
    writeFileSync(join(project, 'demo/chapters/page.html'), `<!-- include ${include} -->`);
    writeFileSync(join(project, 'demo/chapters/one.html'), chapter);
    if (previous) writeFileSync(join(project, 'demo/index.html'), previous);
    return joinGuide(project).full.trimEnd();
  } finally {
    rmSync(project, { recursive: true });
  }
}

describe('the chapters of the guide', () => {
  it('join into the committed pages', () => {
    for (const [version, page] of Object.entries<string>(joinGuide())) {
      const [wanted, written] = [page, writtenGuide(version)].map((each: string) => each.split('\n'));
      for (const [at, line] of wanted!.entries())
        assert.equal(
          written![at],
          line,
          `${guidePaths[version]}:${at + 1} differs from its chapter; run npm run guide`,
        );
      assert.equal(written!.length, wanted!.length);
    }
  });

  it('leave out of the full guide what is only for the short version', () => {
    assert.equal(joined('<p data-only="short">Short</p><p data-only="full" id="a">Full</p>'), '<p id="a">Full</p>');
  });

  it('are all included, in the order of their names', () => {
    const included = [...read('page.html').matchAll(/<!-- include (\S+) -->/g)].map(([, name]) => name);
    assert.deepEqual(included, files.filter((name) => name !== 'page.html').sort());
  });

  it('each link to their own source', () => {
    for (const name of files.filter((each) => each !== 'page.html'))
      assert.ok(read(name).includes(`href="source.html#${name.replace('.html', '')}"`), name);
  });

  it('have no generated stills or labels', () => {
    const withGenerated = files.filter((name) => /ds-poster|data-ds-position/.test(read(name)));
    assert.deepEqual(withGenerated, []);
  });

  it('keep a still with its diagram when another diagram is put before it', () => {
    const previous = '<ds-hash-ring id="b"><img class="ds-poster" src="b.svg">Old</ds-hash-ring>';
    assert.equal(
      joined('<ds-hash-ring id="a">A</ds-hash-ring><ds-hash-ring id="b">New</ds-hash-ring>', previous),
      `<ds-hash-ring id="a">A</ds-hash-ring>${previous.replace('Old', 'New')}`,
    );
  });

  it('keep the label of an answer only while its condition is the same', () => {
    const answer = (servers: number, text: string) => `<p data-ds-answer data-ds-when="servers=${servers}">${text}</p>`;
    const label = '<b data-ds-position>Servers 3:</b>';
    assert.equal(joined(answer(3, 'New'), answer(3, `${label} Old`)), answer(3, `${label} New`));
    assert.equal(joined(answer(4, 'New'), answer(3, `${label} Old`)), answer(4, 'New'));
  });

  it('may have a byte order mark, Windows line endings and dollar signs', () => {
    assert.equal(joined('\uFEFF<p>$&\r\n$1</p>\r\n'), '<p>$&\n$1</p>');
  });

  it('are named in the error if they are missing', () => {
    assert.throws(() => joined('', '', 'two.html'), /demo\/chapters\/two\.html does not exist/);
  });
});
