/** The URLs of the playground, the system editor and the embed page open with their content. */
import { builtInFigures, fullName } from '../../src/document/source/figure-source.ts';
import type { Diagram } from '../../src/document/source/diagram.ts';
import { pageOf } from '../../src/editor/check/read.ts';
import { textOfFragment } from '../../src/editor/links/open.ts';
import { diagramSlugs } from '../../src/story/markup/tags.ts';
import { momentOf } from '../../src/story/moment.ts';
import { runInSlices } from '../../src/story/run/slices.ts';
import { readSnapshot } from '../../src/story/run/read-snapshot.ts';
import { fromBase64Url, takeSnapshot, toBase64Url } from '../../src/story/run/snapshot.ts';
import type { Snapshot } from '../../src/story/run/snapshot.ts';
import { startRun } from '../../src/story/story.ts';
import type { Story } from '../../src/story/story.ts';
import { sourceOf } from '../acceptance/guide/page.ts';
import { assert } from '../assert.ts';
import { sample } from '../sample.ts';

/** Copied with the playground's Link button, after crashing a node. */
const recorded = JSON.parse(await sourceOf('../test/fixtures/playground-links.json')) as string[];

const open = async (parameters: Record<string, string>) =>
  (await textOfFragment(String(new URLSearchParams(parameters))))!;

async function diagramIn(text: string): Promise<Diagram> {
  const { page } = await pageOf(text);
  assert.deepEqual(
    [page.diagrams.size, ...page.problems, ...page.prepared.flatMap(({ problems }) => problems)],
    [1],
    text,
  );
  return [...page.diagrams.values()][0]!;
}

async function hashOf(story: Story, timeMs: number) {
  const run = startRun(story);
  await runInSlices(run, timeMs, () => true);
  return run.timeline.hash();
}

async function assertReplays(text: string, snapshot: Snapshot): Promise<void> {
  const { story, settings, stillMs } = await diagramIn(text);
  const { recipe, timeMs } = readSnapshot(snapshot, snapshot.tag, settings.specs, settings.values, story.concept);
  assert.equal(stillMs, timeMs, text);
  assert.deepEqual(await hashOf(story, timeMs), await hashOf({ ...story, recipe }, timeMs), text);
}

describe('a playground link', () => {
  for (const [at, fragment] of recorded.entries()) {
    const {
      element = '',
      story = '',
      'ds-figure': run = '',
    } = Object.fromEntries(new URLSearchParams(fragment.slice(1)));
    it(`opens recorded run ${at + 1}, of <${element}>, with and without its story`, async () => {
      const snapshot = JSON.parse(fromBase64Url(run)!) as Snapshot;
      const text = (await textOfFragment(fragment))!;
      for (const line of story.split('\n')) assert.ok(text.includes(line), text);
      await assertReplays(text, snapshot);
      await assertReplays(await open({ element, 'ds-figure': run }), snapshot);
    });
  }

  const simulated = builtInFigures.filter(({ script }) => !script);
  for (const figure of sample(simulated, 8, 'permalinks'))
    it(`opens a permalink of ${fullName(figure)}`, async () => {
      const { tag, scenario } = figure;
      const {
        story,
        concept,
        stillMs: timeMs,
      } = await diagramIn(await open({ element: tag, ...(scenario && { scenario }) }));
      const { actions } = startRun(story);
      const snapshot = takeSnapshot({ ...story, concept, tag, actions, timeMs, branch: 'b0', hash: '0' });
      const text = await open({ element: tag, 'ds-figure': toBase64Url(JSON.stringify(snapshot)) });
      assert.ok(!text.includes('<!--'), text);
      await assertReplays(text, snapshot);
    });

  it('opens every element, and rejects other names', async () => {
    for (const element of diagramSlugs) assert.match(await open({ element }), new RegExp(`^<ds-${element}>\n  \\w`));
    assert.match(await open({ element: '../x' }).catch(String), /no element "..\/x"/);
  });

  it('keeps attributes, colours, the strip and a half-typed story', async () => {
    const story = '<ds-note time="1s>Half';
    const text = await open({
      element: 'hash-ring',
      label: '"><b>',
      paused: '',
      '--ds-owner-1': '#f80',
      strip: 'chart',
      story,
    });
    assert.ok(text.startsWith('<ds-hash-ring label="&quot;&gt;&lt;b&gt;" paused style="--ds-owner-1: #f80">'), text);
    assert.ok(text.endsWith(`${story}\n  <ds-chart></ds-chart>\n</ds-hash-ring>\n`), text);
  });

  it('lists what it cannot use in comments', async () => {
    const text = await open({ element: 'hash-ring', onclick: '--><b>', '--ds-text': 'red;top:0', 'ds-figure': 'eyJm' });
    assert.match(text, /^<!-- [^>]*onclick=[^>]*red;top:0 -->\n<!-- The saved run [^>]* -->\n<ds-hash-ring>/);
  });
});

describe('a system editor link', () => {
  const crash = '<ds-at time="1s" do="crash" target="db"></ds-at>';

  it('keeps its text', async () => {
    for (const text of [
      'a > b + c, 100% & d',
      `users > db\n${crash}\n`,
      `flowchart LR\n  %% <ds-node name="db" kind="cache"></ds-node>\n  a[A<br>B] --> db\n${crash}`,
      `<ds-system flow="users > db">${crash}</ds-system>`,
    ])
      assert.equal(await open({ text }), text);
  });

  for (const [name, text] of Object.entries({
    'tags before the flow': `${crash}\nusers > api > db`,
    'tags between two flows': `users > api\n${crash}\napi > db`,
    'a flowchart in <pre>': `<pre>flowchart LR\nusers --> api --> db</pre>${crash}`,
    'tags that close themselves': `<ds-system flow="users > api > db"><ds-node name="db" />${crash}</ds-system>`,
    'only tags': `<ds-node name="users"/><ds-node name="api"/><ds-node name="db"/><ds-link from="users" to="api"/><ds-link from="api" to="db"/>${crash}`,
  }))
    it(`opens the same system from ${name}`, async () => {
      const { story, concept } = await diagramIn(await open({ text }));
      assert.deepEqual([...concept.nodes(momentOf(story, startRun(story)).state)].sort(), ['api', 'db', 'users']);
      assert.equal(story.recipe.actions.at(-1)?.action, 'crash');
    });
});
