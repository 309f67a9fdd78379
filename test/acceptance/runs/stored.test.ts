/**
 * What users stored still opens. The data was made by the named builds, so never make it again with this one. Editor
 * links and drafts are tested in `src/editor`, and the URLs of the playground in `test/editor/earlier-links.test.ts`.
 */
import { readPost } from '../../../src/editor/post/post.ts';
import { textOfFragment } from '../../../src/editor/links/open.ts';
import { readSnapshot } from '../../../src/story/run/read-snapshot.ts';
import { recipeInAddress } from '../../../src/story/run/snapshot.ts';
import type { Snapshot } from '../../../src/story/run/snapshot.ts';
import { editableForm, fencedTextOf, savedForm } from '../../../src/wordpress/markup.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { sourceOf } from '../guide/page.ts';
import { opened } from '../play/experiments.ts';

type Link = Record<'build' | 'slug' | 'attributes' | 'opensAs' | 'permalink', string> & { migrated?: object };

const links = JSON.parse(await sourceOf('../test/fixtures/stored-runs.json')) as Link[];
const oldPost = await sourceOf('../tools/hosts/wordpress-old-post.txt');

/**
 * Opens a saved run on a tag, and checks that it has all its settings and actions.
 *
 * @param migrated - The settings that are now spelled differently.
 */
async function restored(slug: string, attributes: string, text: string, migrated = {}) {
  const stored = JSON.parse(text) as Snapshot;
  const session = await opened(slug, attributes);
  const { specs, values, mode } = session.settings;
  const saved = readSnapshot(text, `ds-${slug}`, specs, values, session.concept);
  session.restore({ ...saved.recipe, mode }, saved.timeMs);
  await session.playhead.seeking.arrived();

  const { run, concept } = session;
  const tagSettings = stored.tagSettings && { ...stored.tagSettings, ...migrated };
  assert.deepEqual([saved.skipped, saved.savedTag?.settings, run.nowMs], [[], tagSettings, stored.time]);
  assert.deepEqual(
    run.actions.map(({ action, timeMs }) => [action, timeMs]),
    stored.actions.map(({ action, time }) => [action, time]),
  );
  for (const [name, value] of Object.entries({ ...stored.config, ...migrated }))
    assert.equal(String(run.recipe.settings[name]), value === 'never' ? 'Infinity' : String(value), name);
  // A run from earlier rules may end differently, and then gets a note that says so.
  const isSame = run.timeline.hash() === stored.hash;
  assert.ok(isSame || saved.revision < (concept.model.revision ?? 1), 'It differs under the same rules.');
  return session;
}

describe('a stored run', () => {
  useIdleObservers();

  it('opens from a file of c1e6357', async () => {
    const session = await restored(
      'raft-cluster',
      '',
      '{"format":"ds-snapshot","version":"0.1.0","tag":"ds-raft-cluster","config":{"nodes":5,"electionTimeout":"150ms 300ms","heartbeat":50,"latency":15,"jitter":5,"loss":0,"clientRate":20,"batch":8,"preVote":false,"checkQuorum":false,"reads":"read-index","learners":0,"snapshotAfter":1000,"partition":""},"seed":"2695","scenario":"default","actions":[{"time":620,"action":"crash","target":"leader","by":"scenario"},{"time":1200,"action":"crash","target":"leader","by":"script"},{"time":1250,"action":"recover","target":"crashed","by":"scenario"}],"time":6000,"branch":"b0","hash":"74e5414cc4a76706"}',
    );
    assert.equal(session.run.recipe.scenario, 'default');
  });

  it('opens from a file of 3c3bcb03, with its author’s fault', async () => {
    const session = await restored(
      'raft-cluster',
      '',
      '{"format":"ds-snapshot","formatVersion":2,"version":"0.1.0","revision":5,"tag":"ds-raft-cluster","tagSettings":{},"config":{"fault":"none","nodes":5,"electionTimeout":"150ms 300ms","heartbeat":50,"latency":15,"jitter":0,"loss":0,"clientRate":0,"batch":8,"preVote":false,"checkQuorum":false,"reads":"read-index","learners":0,"snapshotAfter":1000,"partition":"","stock":0},"seed":"2695","scenario":"intro","actions":[{"time":600,"action":"cut","target":"leader","by":"scenario"}],"time":650,"branch":"b0","hash":"4f04f108a2a3987a"}',
    );
    assert.equal(session.scenario?.notes?.[0]?.untilMs, 600);
  });

  it('opens from a file of ecc3b174, with its consumer group at the latest offset', async () => {
    const session = await restored(
      'message-queue',
      '',
      '{"format":"ds-snapshot","formatVersion":3,"version":"0.1.0","revision":6,"tag":"ds-message-queue","tagSettings":{"delivery":"exactly-once","groups":"billing:2, audit:1@earliest","scenario":"none"},"config":{"fault":"","mode":"stream","topic":"orders","brokers":3,"partitions":3,"replicationFactor":3,"minInsyncReplicas":2,"acks":"all","delivery":"exactly-once","producers":2,"groups":"billing:2, audit:1@earliest","assignor":"range","partitioner":"round-robin","produceRate":4,"processTime":300,"commit":"","autoCommitInterval":5000,"retention":60000,"compaction":false,"sessionTimeout":10000,"brokerSession":3000,"replicaLag":5000,"uncleanElection":false,"visibilityTimeout":-1,"maxDeliveries":5,"prefetch":1,"receive":"push","latency":250,"jitter":0,"loss":0},"seed":"1","scenario":"none","actions":[{"time":3500,"action":"crash","target":"g1-1","by":"user"}],"time":20000,"branch":"b0","hash":"b0232b896b476c0e"}',
      { groups: 'billing:2@latest,audit:1@earliest' },
    );
    assert.equal(session.run.timeline.hash(), 'b0232b896b476c0e');
  });

  for (const { build, slug, attributes, opensAs, permalink, migrated } of links)
    it(`opens from a permalink of ${build} as ${opensAs} on <ds-${slug} ${attributes}>`, async () => {
      const session = await restored(slug, attributes, recipeInAddress(permalink, 'a')!, migrated);
      assert.equal(session.run.recipe.scenario, opensAs);
      if (opensAs === 'default') return;

      const fresh = await opened(slug, `${attributes}`);
      assert.equal(session.moment.settings['picture'], fresh.moment.settings['picture']);
      assert.equal(session.run.recipe.mode, fresh.run.recipe.mode);
    });
});

describe('a stored draft URL', () => {
  it('opens from the system editor of 58b1333a', async () => {
    assert.equal(await textOfFragment('#text=users+%3E+api%0Aapi+%3E+db%2C+cache'), 'users > api\napi > db, cache');
  });
});

describe('a stored WordPress block', () => {
  const tagsIn = (text: string): string[] => readPost(text).figures.map(({ tag }) => tag);

  it('opens from a post of 58b1333a, with every word and its diagram', () => {
    const blocks = [...oldPost.matchAll(/<!-- wp:\S+ -->\n([^]*?)\n<!-- \/wp:/g)].map(([, content]) => content!);
    const wordsIn = (text: string) => text.replace(/&[gl]t;/g, '').match(/\w+/g)!;
    assert.deepEqual(
      blocks.map((content) => tagsIn(fencedTextOf(content) || editableForm(content))),
      ['replication', 'raft-cluster', 'raft-cluster', 'system', 'system', 'script', 'system'].map((slug) => [
        `ds-${slug}`,
      ]),
    );
    for (const content of blocks) assert.deepEqual(wordsIn(savedForm(editableForm(content))), wordsIn(content));
  });

  // WordPress rejects a block that would be saved differently.
  it('opens from a post of 2e591888, and is saved as it was', () => {
    for (const content of [
      '<ds-system><pre>flowchart LR\n  guests &lt;--&gt; api</pre></ds-system>',
      '<ds-system flow="readers &gt; cdn &gt; api">Readers &amp; a CDN.</ds-system>',
    ]) {
      assert.deepEqual(tagsIn(editableForm(content)), ['ds-system']);
      assert.equal(savedForm(editableForm(content)), content);
    }
  });
});
