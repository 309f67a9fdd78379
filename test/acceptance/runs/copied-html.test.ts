/** Copy HTML gives markup that passes `check` and reaches the same state, whatever has been done with the diagram. */
import { FakeMachine } from '../../../src/cli/testing.ts';
import { checkPage } from '../../../src/document/check/page.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { tagToSave } from '../../../src/story/settings/saved-tag.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { copyOf, htmlOf, opened, press } from '../play/experiments.ts';
import type { Played } from '../play/experiments.ts';

async function actAt(
  session: Played,
  timeMs: number,
  action: string,
  target?: string,
  by: 'user' | 'script' = 'script',
) {
  await session.clock.seek(timeMs);
  assert.deepEqual(session.actions.act(action, target, undefined, by), { ok: true });
}

/** Returns the markup. It must have the same state now, and at a later time. */
async function assertCopies(session: Played, laterMs: number): Promise<string> {
  session.clock.pause('author');
  const html = await htmlOf(session);
  const { problems } = await checkPage(await readPage('copy.html', new FakeMachine({ 'copy.html': html })));
  assert.deepEqual(
    problems.map(({ text }) => text),
    [],
    html,
  );

  const copy = await copyOf(session);
  assert.equal(copy.run.timeline.hash(), session.run.timeline.hash(), html);
  for (const { clock } of [session, copy]) await clock.seek(laterMs);
  assert.deepEqual([copy.nowMs, copy.run.timeline.hash()], [laterMs, session.run.timeline.hash()], html);
  return html;
}

describe('copied HTML', () => {
  useIdleObservers();

  it('leaves out the story’s crash of a server that a script has crashed first', async () => {
    const session = await opened('hash-ring');
    await actAt(session, 1200, 'crash', 'A');
    const html = await assertCopies(session, session.figure.span!.endMs);
    assert.equal(html.match(/do="crash/g)?.length, 1, html);
  });

  for (const [what, attributes, children] of [
    ['`fault`', 'fault="crash s2"', ''],
    ['child', 'scenario="none"', '<ds-at time="4s" do="crash s2"></ds-at>'],
  ])
    it(`leaves out the author’s ${what} if a script has taken its effect`, async () => {
      const session = await opened('hash-ring', attributes, children);
      await actAt(session, 1200, 'crash', 's2');
      assert.equal((await assertCopies(session, 4500)).match(/do="crash/g)?.length, 1);
    });

  for (const attributes of ['', 'mode="semi-sync"', 'read-from="replica"'])
    it(`has the system of <ds-replication ${attributes}> after a reader’s crash`, async () => {
      const session = await opened('replication', attributes);
      await actAt(session, session.nowMs + 200, 'crash', 'p1', 'user');
      await assertCopies(session, 6000);
    });

  it('keeps the times of a figure whose waits the same action would move as a child', async () => {
    const session = await opened('chain-replication');
    await actAt(session, 932, 'crash', 'n3');
    await assertCopies(session, session.figure.span!.endMs);
  });

  it('opens at its own moment, although a script’s fault would give the story an earlier opening', async () => {
    const session = await opened('network-partition', '', '<ds-at time="2900ms" do="freeze primary"></ds-at>');
    await actAt(session, session.nowMs, 'crash', 'n1');
    await assertCopies(session, 4000);
  });

  it('has the actions that came with the tag of a `src` file', async () => {
    const saving = await opened('hash-ring', 'scenario="none"', '<ds-at time="1s" do="crash s2"></ds-at>');
    const session = await opened('hash-ring');
    session.markup.useSavedTag(tagToSave(saving.settings.written.copy(), saving.markup.authored));
    session.restore(saving.run.recipe, 500, true);
    assert.match(await assertCopies(session, 2000), /do="crash" target="s2"/);
  });

  it('names a server that was removed at time 0', async () => {
    const session = await opened('hash-ring', 'scenario="none"');
    await actAt(session, 0, 'remove', 's1');
    await assertCopies(session, 1000);
  });

  it('goes on after `until` once a reader has acted', async () => {
    const session = await opened('hash-ring', 'scenario="none" until="2s"');
    await actAt(session, 1000, 'crash', 's1', 'user');
    await actAt(session, 3000, 'crash', 's2', 'user');
    await assertCopies(session, 5000);
  });

  const drop = '<ds-at time="1s" do="drop n1>n2"></ds-at>';

  it('leaves out a `drop` whose message never comes after a script’s crash', async () => {
    const session = await opened('raft-cluster', 'scenario="none"', drop);
    await actAt(session, 900, 'crash', 'n1');
    assert.ok(!(await assertCopies(session, 950)).includes('drop'));
  });

  it('keeps a `drop` whose message comes only after `until`', async () => {
    const session = await opened('raft-cluster', 'scenario="none" until="2s"', drop);
    await actAt(session, 900, 'crash', 'n2', 'user');
    await actAt(session, 900, 'crash', 'n1', 'user');
    for (const id of ['n1', 'n2']) await actAt(session, 3000, 'recover', id, 'user');
    for (const id of ['n3', 'n4', 'n5']) await actAt(session, 3000, 'crash', id, 'user');
    await session.clock.seek(4000);
    assert.match(await assertCopies(session, 5000), /drop/);
  });

  it('says that a cut is meant to replace an earlier one', async () => {
    const session = await opened('raft-cluster', 'scenario="none"');
    for (const groups of ['n1|n2,n3,n4,n5', 'n2|n1,n3,n4,n5'])
      assert.ok(session.actions.act('cut', undefined, { groups }, 'script').ok);
    assert.match(await assertCopies(session, 1000), /groups="n2\|[^"]+" add="false"/);
  });

  it('leaves out a note that a reader ended before it could be read', async () => {
    const session = await opened('raft-cluster', '', '<ds-note time="400ms" until="900ms">Too brief.</ds-note>');
    await actAt(session, 401, 'crash', 'n1', 'user');
    assert.ok(!(await assertCopies(session, 1000)).includes('Too brief.'));
  });

  it('keeps a note without a time where it was, although the action that placed it is left out', async () => {
    const children = '<ds-at time="4s" do="crash s2"></ds-at><ds-note>It is down.</ds-note>';
    const session = await opened('hash-ring', 'scenario="none"', children);
    await actAt(session, 1000, 'crash', 's2');
    assert.match(await assertCopies(session, 5000), /<ds-note time="4s">It is down/);
  });

  it('does not name a node whose arrival a reader has called off', async () => {
    const session = await opened('service-mesh', 'scenario="mutual-tls"');
    await actAt(session, session.nowMs, 'crash', 'p1', 'user');
    assert.ok(!(await assertCopies(session, 1000)).includes('o1='));
  });

  it('names the picture that is drawn after the run has outgrown its own', async () => {
    const session = await opened('network-partition', 'scenario="crdt"');
    await session.clock.seek(2900);
    assert.ok(press(session, { action: 'set', args: { name: 'writeRate', value: 1 } }).ok);
    const { name } = choosePicture(session.concept, session.moment);
    assert.match(await assertCopies(session, 9000), new RegExp(` picture="${name}"`));
  });

  it('has no switch if it opens after the ending that answers it', async () => {
    const session = await opened('raft-cluster', 'scenario="heartbeats"');
    await session.figure.switch!.choose(1 - session.figure.switch!.position);
    await session.clock.seek(session.figure.span!.endMs + 100);
    assert.ok(!(await assertCopies(session, session.nowMs + 100)).includes('<ds-slider'));
  });

  const flowchart = 'flowchart LR\n  %% Secret\n  users --> api --> db';
  for (const [place, slug, attributes, children] of [
    ['a flowchart', 'system', '', `<pre>${flowchart}</pre>`],
    ['a flowchart without <pre>', 'system', '', flowchart],
    ['a flow', 'system', 'flow="users > api > db\n# Secret"', ''],
    ['a script', 'script', '', '<pre>sequenceDiagram\n  %% Secret\n  A->>B: One\n  B->>A: Two</pre>'],
    ['the children', 'hash-ring', '', 'A ring.<!-- Secret --><ds-note time="0">Keys <!-- Secret -->move.</ds-note>'],
  ] as const)
    it(`has no comment from ${place}`, async () => {
      const session = await opened(slug, attributes, children);
      assert.ok(!(await assertCopies(session, 500)).includes('Secret'));
      if (session.figure.span) assert.ok(!(await htmlOf(session, true)).includes('Secret'));
    });
});
