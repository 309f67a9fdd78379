import { readFile } from 'node:fs/promises';
import { runCommand } from '../../src/cli/main.ts';
import { FakeMachine } from '../../src/cli/testing.ts';
import { diagramSlugs } from '../../src/story/markup/tags.ts';
import { assert } from '../assert.ts';
import { open } from './figures/support.ts';

interface Figure {
  readonly title: string;
  readonly markup: string;
  readonly scenario?: string;
}

// These have no types. A computed URL stops the compiler from looking for them.
const root = new URL('../../', import.meta.url);
const load = (path: string) => import(new URL(path, root).href);
const { readTopics } = await load('tools/gallery/figures.mjs');
const { cardsOf } = await load('tools/gallery/cards.mjs');
const { matches } = await load('demo/gallery-search.js');
const { fenced } = await load('demo/snippets.js');
const { execFileSync } = await import('node:child_process' as string);

const page = await readFile(new URL('demo/elements.html', root), 'utf8');
const figures = (readTopics() as { figures: Figure[] }[]).flatMap((topic) => topic.figures);

describe('the gallery, demo/elements.html', () => {
  it('has at least 40 figures besides the bare tags', () => {
    const { length } = figures.filter(({ scenario }) => scenario);
    assert.ok(length >= 40, `${length} figures`);
  });

  it('gives each figure a title of its own', () => {
    const repeated = figures.map(({ title }) => title).filter((title, at, titles) => titles.indexOf(title) !== at);
    assert.deepEqual(repeated, []);
  });

  it('names the scenario that each bare tag plays', async () => {
    for (const { markup } of figures.filter(({ scenario }) => !scenario)) {
      const bare = await open(markup.replace(/ scenario="[^"]+"/, ''));
      assert.ok(markup.includes(` scenario="${bare.story.recipe.scenario}"`), markup);
    }
  });

  it('keeps the anchor of a card that another replaces', () => {
    const [topic] = readTopics();
    const cards = cardsOf([{ ...topic, figures: [{ ...topic.figures[0], replaces: 'old-name' }] }]);
    assert.ok(cards.includes(` id="${topic.tag}-old-name"`));
  });

  it('has up-to-date cards and stills', () => {
    const command = ['tools/gallery/gallery.mjs', '--check'];
    execFileSync(process.execPath, command, { cwd: root, stdio: 'pipe' });
  });

  it('has every bare tag, and keeps its published anchors', () => {
    const headings =
      'overview cap raft replication partition observability mesh ring balancer queue commit system common';
    const ids = [...headings.split(' ').map((name) => `${name}-title`), ...diagramSlugs.map((slug) => `ds-${slug}`)];
    for (const id of ids) assert.equal(page.split(` id="${id}"`).length, 2, id);
  });

  for (const [file, copy] of [
    ['tags.html', String],
    ['fences.md', fenced],
  ] as const)
    it(`passes ds-elements check with every figure in ${file}`, async () => {
      const machine = new FakeMachine({ [file]: figures.map(({ markup }) => copy(markup)).join('\n\n') });
      assert.equal(await runCommand(['check', file], machine), 0, machine.complaints.join('\n'));
    });

  it('searches regardless of case, punctuation, order and plurals', () => {
    const text = 'Split brain: two primaries, a retry, failover, crash, cache, CRDT, Little’s law';
    const found = 'SPLIT-BRAIN,splitbrain,brain split,spl,primary,retries,fail over,crashes,caches,CRDTs,littles law';
    for (const query of [...found.split(','), 'the cache', '(cache']) assert.ok(matches(text, query), query);
    for (const query of ['rain', 'split vote', 'the', '脑裂']) assert.ok(!matches(text, query), query);
  });
});
