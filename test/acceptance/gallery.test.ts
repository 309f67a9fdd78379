import { readFile } from 'node:fs/promises';
import { runCommand } from '../../src/cli/main.ts';
import { FakeMachine } from '../../src/cli/testing.ts';
import { diagramSlugs } from '../../src/story/markup/tags.ts';
import { assert } from '../assert.ts';

const page = await readFile(new URL('../../demo/elements.html', import.meta.url), 'utf8');

describe('the gallery, demo/elements.html', () => {
  it('shows every diagram, with links to its reference page and to the same diagram in the playground', () => {
    const sections = page.split('<section');
    for (const tag of diagramSlugs.map((slug) => `ds-${slug}`)) {
      const section = sections.find((each) => each.includes(`<${tag} id="${tag}"`));
      assert.ok(section, `a section with <${tag} id="${tag}">`);
      const written = new RegExp(`<${tag} id="${tag}"((?:\\s+[\\w-]+="[^"]*")*)`).exec(section)![1]!;
      const attributes = [...written.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, name, value]) => [name, value]);
      const query = /href="playground\.html#([^"]*)"/.exec(section)?.[1]?.replaceAll('&amp;', '&');
      assert.deepEqual([...new URLSearchParams(query)], [['element', tag], ...attributes]);
      assert.ok(section.includes(`href="docs/${tag}.html"`), `a link to the reference of ${tag}`);
      const heading = /<h2 id="([^"]*)"/.exec(section)![1];
      assert.ok(page.includes(`<li><a href="#${heading}">`), `${tag} in the list of contents`);
    }
  });

  it('passes ds-elements check', async () => {
    const machine = new FakeMachine({ 'elements.html': page });
    assert.equal(await runCommand(['check', 'elements.html'], machine), 0, machine.complaints.join('\n'));
  });
});
