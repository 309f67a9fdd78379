/** What the search of the docs site finds, in the real index. */
import MiniSearch from 'minisearch';
import { assert } from '../../assert.ts';

type Search = (query: string) => { readonly id: string; readonly terms: readonly string[] }[];

// These files have no types. A computed URL stops the compiler from looking for them.
const load = (path: string) => import(new URL(`../../../${path}`, import.meta.url).href);
const { createSearch } = await load('demo/docs-ranking.js');
const { siteFile } = await load('tools/docs/pages.mjs');
const { searchWords } = await load('tools/docs/search-words.mjs');

describe('the ranking of the docs', () => {
  let search: Search;
  const idsFor = (query: string): string[] => search(query).map(({ id }) => id);

  before(async () => {
    search = await createSearch(MiniSearch, JSON.parse(siteFile('search.json')));
  });

  for (const [id, queries] of Object.entries({
    'appearance.html#dark-mode': ['dark mode', 'Dark theme', 'night mode', 'color scheme'],
    'appearance.html#colours-and-background': ['colors', 'color', 'background', 'How do I change the colors?'],
    'appearance.html#width-and-height': ['height', 'width', 'size', 'center'],
    'appearance.html#fonts-and-text-size': ['font', 'font size', 'make text bigger'],
    'appearance.html#stop-a-diagram-from-playing-automatically': ['autoplay', 'auto play', 'start automatically'],
    'appearance.html#change-the-speed-or-loop': ['loop', 'slow down animation'],
    'faults.html#usual-faults-and-targets': ['list of faults'],
    'faults.html#crash-cut-off-freeze-or-slow-a-node': ['kill a node'],
    'install.html#host-the-files-yourself': ['self-host', 'self host', 'subfolder', 'sub-folder'],
    'stills.html': ['export a gif'],
    'elements.html#attributes-speed': ['speed'],
    'ds-load-balancer.html#keep-each-client-on-one-backend-with-sticky-sessions': ['sticky sessions', 'sticky session'],
    'languages.html': ['translate', 'localization'],
  }))
    for (const query of queries) it(`puts ${id} first for "${query}"`, () => assert.equal(idsFor(query)[0], id));

  for (const [question, id] of [
    ['CSP', 'publishing.html#content-security-policy-csp'],
    ['how to crash a node', 'faults.html#crash-cut-off-freeze-or-slow-a-node'],
    ['disable interaction', 'appearance.html#disable-interaction'],
    ['force 3D', 'appearance.html#force-3d-or-2d'],
    ['How do I stop a diagram from playing by itself?', 'appearance.html#stop-a-diagram-from-playing-automatically'],
    ['How do I export a PNG or GIF of a diagram?', 'stills.html#export-a-png-or-gif-from-the-menu'],
    ['How do I translate the interface into German?', 'languages.html'],
    ['How do I rename the servers?', 'appearance.html#rename-servers-roles-and-labels'],
    ['My diagram is blank. Why?', 'troubleshooting.html#the-diagram-is-blank-or-shows-only-its-text'],
    ['How many diagrams can one page hold?', 'hosting-reference.html#how-many-diagrams-one-page-can-hold'],
    ['How do I pin a version, and what may change on upgrade?', 'install.html#pin-a-version-and-upgrade'],
    ['How much will this slow down my page load?', 'install.html#download-size-and-performance'],
    ['How do I make every reader see exactly the same run each time?', 'stories.html#every-reader-sees-the-same-run'],
    ['How do I walk readers through it step by step with my own explanations?', 'reading-steps.html'],
    ['How do I change the camera angle the diagram starts with?', 'authors-guide.html#highlight-nodes-and-zoom-in'],
  ] as const)
    it(`has the answer to "${question}" among its first three results`, () => {
      assert.ok(idsFor(question).slice(0, 3).includes(id), idsFor(question).slice(0, 3).join());
    });

  it('does not take an unknown abbreviation for a misspelling', () => assert.deepEqual(idsFor('CQP'), []));

  it('puts each section first for all of its everyday words', () => {
    for (const [id, words] of Object.entries<string[]>(searchWords))
      for (const query of words) assert.equal(idsFor(query)[0], id, query);
  });

  for (const [american, british] of [
    ['colored', 'coloured'],
    ['gray', 'grey'],
    ['centers', 'centres'],
    ['behavior', 'behaviour'],
    ['recognized', 'recognised'],
    ['labeled', 'labelled'],
    ['catalog', 'catalogue'],
    ['license', 'licence'],
  ] as const)
    it(`finds the same for "${american}" as for "${british}", and highlights the word as it is written`, () => {
      assert.deepEqual(idsFor(american), idsFor(british));
      assert.ok(search(american).some(({ terms }) => terms.includes(british)));
    });

  it('puts a page for authors before one for contributors', () => {
    assert.match(idsFor('write a caption')[0] ?? '', /^(?!adding-|developing|architecture|vocabulary)\w/);
  });

  it('finds a heading that starts with a filler word', () => {
    assert.equal(idsFor('The trail')[0], 'reading-steps.html#the-trail');
  });

  for (const [word, other] of [
    ['string', 'stream'],
    ['speed', 'speech'],
    ['state', 'status'],
  ] as const)
    it(`does not find "${other}" for "${word}", which only starts like it`, () => {
      const terms = search(word).flatMap((result) => result.terms);
      assert.deepEqual([terms.includes(word), terms.includes(other)], [true, false]);
    });

  it('finds a British word that is only half typed', () => {
    assert.equal(idsFor('colou')[0], 'appearance.html#colours-and-background');
  });
});
