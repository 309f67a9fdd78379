import * as fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { sample } from '../../../test/sample.ts';
import { playedSlugs } from '../../story/markup/tags.ts';
import { reportOn, vocabularyIn } from '../check/read.ts';
import { manifestOf } from '../manifest.ts';
import { cursorAt } from './cursor.ts';
import { explanationAt, insertion, offerAt } from './offer.ts';
import type { Sources } from './offer.ts';

const { readManifest } = await import(new URL('../../../tools/docs/manifest.mjs', import.meta.url).href);
const sources: Sources = {
  manifest: manifestOf(await readManifest()),
  figuresIn: async (text) => (await vocabularyIn(text)).figures,
};

/** `‸` marks the cursor. */
const split = (marked: string) => [marked.replace('‸', ''), marked.indexOf('‸')] as const;
const offered = async (marked: string) => (await offerAt(...split(marked), sources)).words;
const raft = (children = ''): string =>
  `<ds-raft-cluster id="r" nodes="3" scenario="none" names="n1=Oslo">\n${children}\n</ds-raft-cluster>\n`;
const slow = '<ds-at id="lag" time="1s" do="slow n1 factor=3"></ds-at>';

describe('completion', () => {
  for (const [marked, wanted, unwanted] of [
    ['<‸', 'ds-raft-cluster'],
    [raft('<ds-‸'), 'ds-at', 'ds-node'],
    ['<ds-hash-ring><ds-note time="1s">Hi</‸', 'ds-note'],
    ['<ds-raft-cluster nodes="3" ‸', 'heartbeat', 'nodes'],
    ['<ds-raft-cluster ‸ nodes="3">', 'heartbeat', 'nodes'],
    ['<ds-raft-cluster scenario="‸', 'leader-crash'],
    ['<ds-raft-cluster scenario="‸', 'none'],
    ['<ds-raft-cluster ‸', 'fault'],
    ['<ds-paxos ‸', 'names', 'fault'],
    ['<ds-two-phase-commit ‸', 'names', 'fault'],
    ['<ds-raft-cluster fault="‸', 'none', 'then'],
    ['<ds-raft-cluster fault="cr‸', 'crash', 'pace'],
    ['<ds-load-balancer fault="‸', 'crash Backend 2', 'recover'],
    ['<ds-raft-cluster names="Oslo, New York, Rome" fault="crash New‸', 'New York'],
    ['flowchart LR\n%% ds fault="‸\n u[Users] --> a[API] --> r[(Redis)]', 'crash Redis', 'crash r'],
    ['<ds-raft-cluster nodes="3" fault="crash ‸', 'follower', 'n4'],
    ['<ds-raft-cluster fault="crash n2 th‸', 'then', 'n3'],
    ['<ds-raft-cluster fault="crash n2; ‸', 'cut', 'none'],
    ['<ds-raft-cluster fault="crash n2 then ‸', 'recover', 'none'],
    ['<ds-raft-cluster fault="crash n2 then recover ‸', 'n2'],
    ['<ds-raft-cluster fault="cut then slow n1 ‸', 'factor'],
    ['<ds-raft-cluster fault="cut groups=n1|‸', 'n2', 'then'],
    ['flowchart LR\n%% ds fault="crash ‸\n users --> api', 'api', 'redis'],
    ['<ds-raft-cluster show="‸', 'none', 'n1'],
    ['<ds-raft-cluster mention="changes, ‸', 'pre-vote', 'speed'],
    ['<ds-raft-cluster view=‸', '2d'],
    ['<ds-raft-cluster nodes="7">\n<ds-at do="crash ‸', 'n7', 'n8'],
    [raft('<ds-at do="heal; cr‸\n<ds-at time="1s" do="heal"></ds-at>'), 'crash'],
    [raft("<ds-at do='slow n1 ‸'></ds-at>"), 'factor', 'n2'],
    [raft('<ds-at do="slow n1" ‸'), 'factor'],
    [raft('<ds-at target="‸" do="crash">'), 'leader'],
    [raft('<ds-at do="cut groups=n1|‸'), 'n2'],
    [raft('<ds-at do="set ‸'), 'latency'],
    [raft('<ds-at when="‸'), 'elected', 'election'],
    [raft('<ds-note time="1s" expect="‸'), 'elected'],
    [raft('<ds-at when="term>1; leader=‸'), 'n3'],
    [raft('<ds-note time="1s">Now {‸'), 'n1'],
    [`${raft()}<button commandfor="‸`, 'r'],
    [`${raft()}<ds-hash-ring></ds-hash-ring><button command="‸" commandfor="r">`, '--transfer', '--lookup'],
    [`<p data-ds-for="r" data-ds-readout="‸">Text</p>\n${raft()}`, 'term'],
    [`${raft()}<div data-ds-for="r"><b data-ds-point="‸`, 'n2'],
    [`${raft()}<p data-ds-for="r" ‸`, 'data-ds-until', 'data-ds-turn'],
    [`${raft()}<p data-ds-for="r" data-ds-time="0" ‸`, 'data-ds-pace', 'data-ds-moment'],
    [`${raft()}<p data-ds-for="r"><span ‸`, 'data-ds-moment', 'data-ds-until'],
    [`${raft()}<section ‸`, 'data-ds-pace', 'data-ds-until'],
    [`${raft()}<ds-slider for="r" name="‸`, 'seed'],
    ['<ds-hash-ring servers="3" scenario="none"><ds-at time="1s" do="add"></ds-at><ds-at do="crash ‸', 's4', 's5'],
    ['<ds-raft-cluster scenario="none" client-rate="5" names="‸', 'c1'],
    ['<ds-raft-cluster scenario="none" client-rate="5"><ds-at do="crash ‸', 'n1', 'c1'],
    [raft('<ds-at do="drop ‸'), 'n1', 'leader'],
    [raft('<ds-at do="delay n1>‸'), 'n2', 'n1'],
    [raft('<ds-at do="drop" target="n2>‸'), 'n1', 'n2'],
    ['users > api > db\n<ds-at do="drop ‸', 'api>db', 'api'],
    [`${raft(slow)}<ds-slider for="r" target="‸`, 'lag'],
    [`${raft(slow.replace('1s', 'never'))}<ds-slider for="r" target="lag" name="‸`, 'factor', 'seed'],
    ['users > api > db\n<ds-slider target="‸', 'api > db'],
    ['<div data-ds="‸', 'hash-ring'],
    ['<div data-ds="hash-ring" ‸', 'data-ds-vnodes', 'vnodes'],
    ['<div data-ds="hash-ring">\n<div data-ds="at" data-ds-do="crash ‸\n</div>', 's1'],
    ['Use `<script>`.\n\n```ds\nusers > api\n<ds-at do="crash ‸\n```\n', 'api', 'users'],
    ['```ds\na > b\n```\n\n```ds readout="‸\nusers > api\n```\n', 'waiting.api', 'waiting.b'],
    ['flowchart LR\n%% ds ‸\n a --> b', 'until'],
    ['flowchart LR\n%% ds readout="‸\n users --> api', 'waiting.api'],
    ['flowchart LR\n users --> api\n%% <ds-node name="‸', 'api'],
    ['```mermaid\nsequenceDiagram\n%% ds ‸\nA->>B: Hi\n```', 'speed', 'flow'],
  ] as const)
    it(`offers ${wanted} in ${JSON.stringify(marked)}`, async () => {
      const labels = (await offered(marked)).map(({ label }) => label);
      assert.deepEqual(
        labels.filter((label) => label === wanted || label === unwanted),
        [wanted],
        labels.join(),
      );
    });

  it('offers nothing in prose, comments and other code', async () => {
    for (const marked of [
      'One < ‸',
      '<!-- <ds-‸',
      '```js\n<ds-‸\n```',
      '<a target="‸',
      'graph LR\na --> b{‸',
      'graph LR\na <‸',
    ])
      assert.deepEqual(await offered(marked), [], marked);
  });

  it('adds only what is missing after a word', async () => {
    for (const [marked, label, expected] of [
      ['<ds-sw‸', 'ds-swim', '<ds-swim‸></ds-swim>'],
      ['<ds-s‸x id="a">', 'ds-swim', '<ds-swim‸ id="a">'],
      ['<ds-swim se‸>', 'seed', '<ds-swim seed="‸">'],
      ['<ds-swim s‸peed="2">', 'seed', '<ds-swim seed‸="2">'],
      ['<ds-swim pa‸>', 'paused', '<ds-swim paused‸>'],
      ['<ds-swim ‸speed="2">', 'seed', '<ds-swim seed="‸" speed="2">'],
    ] as const) {
      const [text, offset] = split(marked);
      const { typed, words } = await offerAt(text, offset, sources);
      const { from, to, insert, cursor } = insertion(
        text,
        offset - typed.length,
        offset,
        words.find((word) => word.label === label)!,
      );
      assert.deepEqual([text.slice(0, from) + insert + text.slice(to), cursor], split(expected));
    }
  });

  it('replaces only what stands before the cursor, in any text', () => {
    const pieces = [
      '<ds-at',
      '</ds-at',
      '<div',
      '>',
      '/',
      ' ',
      ' do',
      '=',
      '"',
      "'",
      '\n',
      '```',
      '```ds ',
      '%% ds ',
      'a',
      '&amp;',
      '<!--',
    ];
    const text = fc.array(fc.constantFrom(...pieces), { maxLength: 14, size: 'max' }).map((all) => all.join(''));
    fc.assert(
      fc.property(text, text, (before, after) => before.endsWith(cursorAt(before + after, before.length)?.typed ?? '')),
      { seed: 1, numRuns: 5000 },
    );
  });

  for (const slug of playedSlugs)
    it(`offers what the check accepts in <ds-${slug}>`, async () => {
      const content = slug === 'script' ? '<pre>sequenceDiagram; A->>B: Ask</pre>' : '';
      const tag = (attributes: string): string => `<ds-${slug} id="d" ${attributes}>${content}</ds-${slug}>\n`;
      const diagram = tag(slug === 'script' ? '' : 'scenario="none" until="1s"');
      const found: string[] = [];
      /** @param wrong - For a word that needs more text to work, the problems that are about the word itself. */
      async function check(text: string, wrong = /./): Promise<void> {
        found.push(...(await reportOn(text)).problems.map((each) => each.text).filter((each) => wrong.test(each)));
      }
      const labels = async (marked: string) => (await offered(marked)).map(({ label }) => label);
      const each = async (line: string) =>
        diagram + (await labels(diagram + line)).map((label) => line.replace('‸', label)).join('\n');

      await check(await each('<ds-value for="d" name="‸"></ds-value>'));
      await check(await each('<p data-ds-for="d" data-ds-time="0" data-ds-hide="‸">Text</p>'));
      await check(await each('<button commandfor="d" command="--crash ‸">Go</button>'));
      await check(await each('<button commandfor="d" command="‸">Go</button>'), /no action|Choose from|Did you mean/);
      const [end = ''] = (await offered(`${diagram}<button commandfor="d" command="--drop ‸`)).flatMap(
        ({ label, isPartial }) => (isPartial ? label : []),
      );
      if (end) await check(await each(`<button commandfor="d" command="--drop ${end}>‸">Go</button>`));
      await check(await each('<ds-slider for="d" name="‸">Go</ds-slider>'), /name=/);
      const attributes = await labels(tag('‸'));
      assert.ok(attributes.includes('speed'));
      await check(tag(attributes.join(' ')), /has no attribute/);
      const keywords = sources.manifest.elements
        .get(`ds-${slug}`)!
        .attributes.filter(({ grammar }) => grammar.kind === 'enum');
      for (const { name } of sample(keywords, 2, slug))
        for (const label of sample(await labels(tag(`${name}="‸"`)), 1, name))
          await check(tag(`${name}="${label}"`), new RegExp(`${name}="${label}" is not`));
      assert.deepEqual(found, []);
    });
});

describe('explanations', () => {
  for (const [marked, expected] of [
    ['<ds-ra‸ft-cluster>', /Leader election/],
    ['<ds-raft-cluster no‸des="3">', /voting servers.*Default: `5`/],
    ['<ds-raft-cluster nodes="‸3">', /voting servers/],
    ['<ds-raft-cluster scenario="lea‸der-crash">', /Its actions: .*`crash`/],
    ['<ds-raft-cluster scenario="lea‸der-election">', /^leader-election (?!A built-in)/],
    [raft('<ds-at do="time‸out n1"></ds-at>'), /election timeout/],
    [raft('<ds-at do="crash n‸1"></ds-at>'), /Oslo/],
    [raft('<ds-at do="crash Os‸lo"></ds-at>'), /^n1/],
    [raft('<ds-at when="out‸numbered"></ds-at>'), /cannot reach a majority/],
    [raft('<ds-at when="te‸rm>1"></ds-at>'), /leader’s term/],
    ['<ds-system flow="users > api" readout="wai‸ting.api"></ds-system>', /^waiting\.api .{12}/],
  ] as const)
    it(`explains ${JSON.stringify(marked)}`, async () => {
      const found = await explanationAt(...split(marked), sources);
      assert.match(`${found?.label} ${found?.info}`, expected);
    });
});
