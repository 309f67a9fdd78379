/** A saved run leaves the author's page, so it has none of the comments in a flowchart or a script. */
import '../../../src/elements/script/ds-script.ts';
import { fromBase64Url } from '../../../src/story/run/snapshot.ts';
import type { Snapshot } from '../../../src/story/run/snapshot.ts';
import { assert } from '../../assert.ts';
import { clear, messagesOf, put, until } from '../support.ts';
import type { Figure } from '../support.ts';

const chart = [
  '%% A secret plan',
  'flowchart LR',
  '  users --> api["API # 1"]',
  '  %% The secret database',
  '  api --> store',
  '  %% &lt;ds-node name="store" kind="database">&lt;/ds-node>',
].join('\n');
const script = [
  '%% A secret plan',
  'sequenceDiagram',
  '  %% ds state',
  '  participant A %% A secret name',
  '  rect rgb(1, 2, 3) %% A secret colour',
  '  end',
  '  # A secret step',
  '  A->>B: 50 %% more',
  '  Note over B: price = 12',
  '  B->>A: Done; %% A secret end',
].join('\n');
const otherScript = '<pre>sequenceDiagram\nX->>Y: Hello</pre>';

const tags: readonly (readonly [what: string, slug: string, attributes: string, children: string])[] = [
  ['a flowchart', 'system', '', `<pre>${chart}</pre>`],
  ['a flowchart with a fault', 'system', 'fault="crash store"', `<pre>${chart}</pre>`],
  ['a flowchart in `flow`', 'system', `flow='${chart}'`, ''],
  ['a flow', 'system', 'flow="users > api %% A secret plan\napi > db # The secret database"', ''],
  ['a script', 'script', '', `<pre>${script}</pre>`],
];

async function opened(markup: string): Promise<Figure> {
  clear();
  const figure = put(markup).firstElementChild as Figure;
  await figure.ready;
  return figure;
}

/** What tells the tag's own story from a bare run of the same system. */
function storyOf(figure: Figure) {
  const { run, concept, moment } = figure.engine.session;
  const { settings, scenario, mode } = run.recipe;
  return { settings, scenario, mode, hash: run.timeline.hash(), sentence: concept.sentence(moment) };
}

describe('a saved run with comments in its tag', () => {
  const { fetch } = globalThis;
  const leaveLink = () => history.replaceState(null, '', location.href.split('#', 1)[0]);

  afterEach(() => {
    globalThis.fetch = fetch;
    clear();
    leaveLink();
  });

  for (const [what, slug, attributes, children] of tags)
    it(`leaves out those of ${what}, and opens as it was`, async () => {
      const tag = (own: string, content = ''): string => `<ds-${slug} paused view="2d" ${own}>${content}</ds-${slug}>`;
      const figure = await opened(tag(attributes, children));
      await figure.seek(2500);
      const [story, snapshot, file, link] = [storyOf(figure), figure.snapshot(), figure.export(), figure.permalink()];
      const inLink = fromBase64Url(link.split('=').at(-1)!)!;
      for (const saved of [JSON.stringify(snapshot), file, inLink]) assert.ok(!saved.includes('secret'), saved);

      history.replaceState(null, '', link);
      const linked = await opened(tag(attributes, children));
      await until(() => linked.currentTime === 2500, 'the linked run');
      assert.deepEqual(storyOf(linked), story);
      leaveLink();

      globalThis.fetch = () => Promise.resolve(new Response(file));
      const elsewhere = await opened(tag('src="run.json"', slug === 'script' ? otherScript : ''));
      await until(() => elsewhere.currentTime === 2500, 'the run in the file');
      assert.deepEqual({ ...storyOf(elsewhere), settings: story.settings }, story);
      assert.deepEqual(messagesOf(elsewhere), []);

      // Earlier versions saved the comments.
      const texts = Object.entries(story.settings).filter(([, value]) => String(value).includes('secret'));
      const older = { ...snapshot, config: { ...snapshot.config, ...Object.fromEntries(texts) } };
      await elsewhere.restore(older);
      assert.equal(elsewhere.snapshot().hash, story.hash);
      assert.deepEqual(messagesOf(elsewhere), []);
      assert.ok(!elsewhere.export().includes('secret'));
    });

  it('reaches the hash of a script that 3c3bcb03 saved with them, and no other hash', async () => {
    const stored = JSON.parse(
      String.raw`{"format":"ds-snapshot","formatVersion":2,"version":"0.1.0","revision":1,"tag":"ds-script","tagSettings":{"source":"sequenceDiagram\n%% A remark\nA->>B: Hello\nB->>A: Hi"},"config":{"fault":"","source":"sequenceDiagram\n%% A remark\nA->>B: Hello\nB->>A: Hi","state":false},"seed":"1","scenario":"default","actions":[],"time":1500,"branch":"b0","hash":"54d308e43533905c"}`,
    ) as Snapshot;
    const figure = await opened('<ds-script paused><pre>sequenceDiagram\nC->>D: Other</pre></ds-script>');
    assert.equal(await figure.restore(stored), true);
    assert.equal(await figure.restore({ ...stored, time: 2500 }), false);
    assert.equal(await figure.restore(figure.snapshot()), true);
  });
});
