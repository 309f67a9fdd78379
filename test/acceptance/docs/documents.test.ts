/** Checks the docs in Node. documents.browser.test.ts runs the examples that need a browser. */
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { entries } from '../../../src/story/catalogue/entries.ts';
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { examplesIn, needsBrowser, runnableExamplesIn, tagsIn } from './docs-examples.ts';

const fs = (await import('node:fs' as string)) as {
  readdirSync(path: URL, options: { readonly recursive: true }): string[];
  readFileSync(path: URL, encoding: 'utf8'): string;
};
const root = new URL('../../../', import.meta.url);
const read = (file: string): string => fs.readFileSync(new URL(file, root), 'utf8');
const files = fs
  .readdirSync(new URL('docs/', root), { recursive: true })
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name.replaceAll('\\', '/')}`)
  .concat('README.md');

/** The attributes whose value contains a `>`, which WordPress treats as the end of the tag. */
const withBareGreaterThan = (markup: string): string[] =>
  [...markup.matchAll(/<[a-z](?:[^>"']|"[^"]*"|'[^']*')*>/gi)]
    .flatMap(([tag]) => tag.match(/[\w-]+=(?:"[^"]*"|'[^']*')/g) ?? [])
    .filter((attribute) => attribute.includes('>'));

describe('the examples in the docs', () => {
  it('escape > as &gt; in attributes, so that they can be pasted into WordPress', () => {
    assert.deepEqual(withBareGreaterThan(`<ds-system id="a" flow="a > b" label='c>d'>e > f`), [
      'flow="a > b"',
      "label='c>d'",
    ]);
    const found = files.flatMap((file) =>
      examplesIn(read(file)).flatMap(({ markup, line }) =>
        withBareGreaterThan(markup).map((attribute) => `${file}:${line}: ${attribute}`),
      ),
    );
    assert.equal(found.join('\n'), '');
  });

  it('advise the classic loader, which is safe above an import map, as the guide does', () => {
    const loadersIn = (file: string): string[] =>
      read(file).match(/(?<=src(?:=|: )["'][^\n]*)ds-elements(?:\.classic)?\.js/g) ?? [];
    const hero = /<code>&lt;script src="([^"]+)"&gt;/.exec(read('demo/index.html'))![1];
    assert.equal(hero, '/cdn/ds-elements.classic.js');
    assert.ok(loadersIn('README.md').length > 0);
    // These describe the module loader's own uses: `blocking="render"`, and hashes in an import map.
    assert.deepEqual(files.filter((file) => loadersIn(file).includes('ds-elements.js')).sort(), [
      'docs/install.md',
      'docs/publishing.md',
    ]);
  });

  for (const file of files)
    for (const { heading, markup } of runnableExamplesIn(read(file)).filter((example) => !needsBrowser(example)))
      it(`${file}, ${heading} (${tagsIn(markup)}): passes ds-elements check`, async () => {
        const desk = new FakeMachine({ 'example.html': markup });
        const exitCode = await runCommand(['check', 'example.html'], desk);
        assert.equal(desk.complaints.join('\n'), '');
        assert.equal(exitCode, 0);
        if (!markup.startsWith('<style>')) assert.match(desk.said.join('\n'), /\b\d+ diagrams?\b/);
      });
});

describe('the README', () => {
  const readme = read('README.md');

  it('has fewer than 900 words, with its code and the descriptions of its pictures', () => {
    const { length } = readme.split(/\s+/).filter((word) => /\w/.test(word));
    assert.ok(length < 900, `It has ${length} words.`);
  });

  it('lists every chapter of the guide, with a tag that the chapter uses', () => {
    const topics = [...readme.matchAll(/^\| (.+?) +\| `(<ds-[\w-]+)>` +\|$/gm)];
    const chapters = fs
      .readdirSync(new URL('demo/chapters/', root), { recursive: true })
      .filter((name) => /^\d+-/.test(name))
      .sort()
      .map((name) => read(`demo/chapters/${name}`));
    const titles = chapters.map((chapter) => /<h2.*?>(.+?)</.exec(chapter)![1]!.replace('&amp;', 'and'));
    assert.deepEqual(
      topics.map(([, topic]) => topic!.toLowerCase()),
      titles.map((title) => title.toLowerCase()),
    );
    for (const [at, [, topic, tag]] of topics.entries()) assert.ok(chapters[at]!.includes(tag!), topic);
  });

  it('does not overstate the number of figures in the gallery', () => {
    const stated = Number(/over (\d+) figures/.exec(readme)![1]);
    assert.ok(entries.filter(({ kind }) => kind === 'figure' || kind === 'script').length > stated);
  });
});

describe('the docs', () => {
  it('list the usual faults of exactly the elements that take fault', async () => {
    const rows = [...read('docs/faults.md').matchAll(/^\| \[`<ds-([\w-]+)>`\]\S+ +\| (.+?) +\|/gm)];
    const listed = rows.map(([, slug, faults]) => `${slug}: ${faults!.replaceAll('`', '')}`);
    const concepts = await Promise.all(slugs.map(conceptOf));
    const usual = concepts.flatMap(({ slug, usualFaults }) =>
      usualFaults ? `${slug}: ${usualFaults.join(', ')}` : [],
    );
    assert.deepEqual(listed.sort(), usual.sort());
  });

  it('give a fault that passes ds-elements check for each ordinary task', async () => {
    const tags = [...read('docs/faults.md').matchAll(/\| `(<(ds-[\w-]+) [^`]+>)` +\|$/gm)];
    const markup = tags.map(([, start, name]) => `${start!.replaceAll('\\|', '|')}</${name}>`);
    const desk = new FakeMachine({ 'tasks.html': markup.join('\n') });
    await runCommand(['check', 'tasks.html'], desk);
    assert.match([...desk.complaints, ...desk.said].join('\n'), /^tasks\.html: \d+ diagrams, no problems$/);
  });

  it('describe every model, and its reference page lists every verdict', async () => {
    const models = read('docs/models.md');
    for (const slug of slugs) {
      const tag = `ds-${slug}`;
      assert.ok(models.includes(`\n## \`${tag}\`\n`), `${tag} in models.md`);
      const concept = await conceptOf(slug);
      const guarantees = read(`docs/reference/${tag}.md`)
        .split('\n## ')
        .find((section) => section.startsWith('Guarantees'));
      assert.ok(
        (concept.expects ?? []).every((name) => guarantees?.includes(`| \`${name}\` |`)),
        `verdicts of ${tag}`,
      );
    }
  });
});
