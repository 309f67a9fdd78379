/** Each chapter's whole system rests on the harm, and its switch replays the story with the other design. */
import { serialize } from 'parse5';
import type { Player } from '../../../src/elements/base/playback/player.ts';
import type { QueueState } from '../../../src/models/message-queue/cluster.ts';
import type { ServiceMeshState } from '../../../src/models/service-mesh/state.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { nextTask } from '../../../src/story/run/slices.ts';
import { assert } from '../../assert.ts';
import { BareDiagram, useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf } from '../../golden.ts';
import { seenAt } from '../legibility/moments.ts';
import { offersOf, opened, play, press } from '../play/experiments.ts';
import { loadOracle } from '../truth/support/oracles.ts';
import { verifyFigure } from '../truth/support/verify.ts';
import { attribute, diagramsIn, guide, tagsIn, textOf, withClass } from './page.ts';

/** The scene at its ending, and a function that flips its switch and plays to the other one. */
async function sceneOf(id: string) {
  const whole = withClass(guide, 'whole').find((each) => attribute(each, 'id') === id)!;
  const { tagName, attrs } = diagramsIn(whole)[0]!;
  const attributes = attrs.map(({ name, value }) => `${name}="${value}"`).join(' ');
  const html = `<${tagName} ${attributes}>${serialize(diagramsIn(whole)[0]!)}</${tagName}>`;
  const diagram = new BareDiagram(await conceptOf(tagName.slice(3)), html);
  const { session } = diagram;
  const control = () => (session.figure.switch ?? session.whatIf.switch)!;

  async function playToEnding() {
    await diagram.settled();
    await session.descriptions.loadInspector();
    await session.concept.growth?.load(session.moment);
    session.playhead.advance(session.figure.span!.endMs);
    assert.ok(session.clock.isAtEnding);
  }
  async function flip() {
    await control().choose(1 - control().position);
    await playToEnding();
  }
  await playToEnding();

  const picture = () => pictureOf(session.concept, session.moment);
  const paragraph = textOf(tagsIn(whole).find((tag) => tag.tagName === 'p')!).replace(/\s+/g, ' ');
  return { session, control, flip, picture, paragraph };
}

/** The strongest words in the picture at rest, before and after the switch. */
const endings = {
  'cap-whole': ['Request rejected', 'Stale read: x=1'],
  'consensus-whole': ['No majority: 1 of 3', 'A majority: 3 of 5'],
  'replication-whole': ['1 confirmed write lost', 'Write 2 was not confirmed'],
  'partitions-whole': ['Split brain: 2 primaries', 'Rejected: no primary'],
  'observability-whole': ['database took 425 of 590 ms', 'Too slow, but in which service?'],
  'mesh-whole': ['5 calls failed', 'No failures, 5 retries'],
  'hashing-whole': ['B crashed: 9 keys move', 'B crashed: 32 keys move'],
  'balancing-whole': ['6 requests failed', '2 requests failed'],
  'queues-whole': ['Record 2 was processed twice', 'Record 2 was never processed'],
  'commit-whole': ['Locked, waiting for a decision', 'Decided: abort'],
  'yours-whole': ['Retries keep the queue from draining', undefined],
};

describe('the whole system of a chapter', () => {
  useIdleObservers();

  for (const [id, expected] of Object.entries(endings))
    it(`rests on the harm in #${id}, and on another result after the switch that its paragraph names`, async () => {
      const { control, flip, picture, paragraph } = await sceneOf(id);
      const callout = () =>
        picture().labels.find(
          ({ priority, strong, ground }) => strong && ground === 'pill' && /cause|answer/.test(priority),
        )?.text;

      const { label, labels } = control();
      assert.match(paragraph, /Watch /);
      assert.ok(paragraph.includes(labels ? `Switch to ${labels[1]}` : `Turn on ${label}`), paragraph);

      const before = callout();
      await flip();
      assert.deepEqual([before, callout()], expected);
    });

  for (const id of Object.keys(endings).slice(0, 9))
    it(`says only what is true in #${id}, in both positions of its switch, and after a reader’s actions`, async () => {
      const { session, flip } = await sceneOf(id);
      const { concept, oracle } = await loadOracle(session.concept.slug);
      for (const button of [0, 1]) {
        const { recipe, paces } = session.run;
        const played = { recipe: { ...recipe, paces }, span: session.figure.span!, presses: [0.9999], button };
        assert.equal(verifyFigure(concept, oracle, played)?.message, undefined);
        if (button === 0) await flip();
      }
    });

  for (const id of Object.keys(endings))
    it(`comes to rest within half a minute of a reader’s action in #${id}`, async () => {
      const { session } = await sceneOf(id);
      const clock = session.clock as Player;
      const { nowMs } = session;
      assert.ok(press(session, offersOf(session)[0]!).ok);

      await import('../../../src/story/fault/rehearse.ts');
      for (let tasks = 0; tasks < 5000 && clock.stopMs === Infinity; tasks += 1) await nextTask();
      const seconds = (clock.stopMs - nowMs) / session.run.paceAt(Infinity);
      assert.ok(seconds > 0 && seconds <= 30, `${seconds} s`);
    });

  it('repeats one record, or else loses one, among three groups of consumers', async () => {
    const { session, flip } = await sceneOf('queues-whole');
    const harm = () => {
      const { ledger, groups } = session.state as QueueState;
      return [ledger.duplicates, ledger.losses, groups.size];
    };
    assert.deepEqual(harm(), [1, 0, 3]);
    await flip();
    assert.deepEqual(harm(), [0, 1, 3]);
  });

  it('shows a p95 that lies below the slow request, a cause in the log, and the waiting of the callers', async () => {
    const { session, picture } = await sceneOf('observability-whole');
    const { latencyP95, traceDuration, alerts } = session.readouts;
    assert.ok(Number(latencyP95) < Number(traceDuration), `${latencyP95} ms`);
    assert.deepEqual(alerts, ['HighLatency']);

    const { labels, solids, paints } = picture();
    assert.match(labels.find(({ id }) => id === 'logs/line')!.text, /table scan/);
    assert.ok(paints.some(({ id }) => id === 'metrics/limit'));
    const spans = solids.filter(({ id }) => id.startsWith('traces/span-'));
    const longestSolid = spans.filter(({ opacity }) => !opacity).sort((a, b) => b.width - a.width)[0]!;
    assert.match(labels.find(({ id }) => id === `${longestSolid.id}/text`)!.text, /^database/);
  });

  it('keeps each backend’s load under the heading of its column, however wide the stage is', async () => {
    const { session } = await sceneOf('balancing-whole');
    for (const width of [720, 1216, 1600]) {
      const { texts } = seenAt(pictureOf(session.concept, session.moment), width, '').layout;
      const cells = texts.filter(({ id }) => /^head\/shares$|\/share$/.test(id));
      assert.equal(cells.length, 4);
      assert.equal(new Set(cells.map(({ x }) => x)).size, 1);
    }
  });

  it('does not praise the mesh’s retries while the calls to another service fail', async () => {
    const { session, flip, picture } = await sceneOf('mesh-whole');
    await flip();
    assert.ok(press(session, { action: 'fail', target: 'stock' }).ok);
    play(session, 8);
    assert.ok(!picture().labels.some(({ text }) => text.includes('No failures')));
  });

  for (const [target, proxy] of [
    ['stock', 'h2'],
    ['h2', 'h1'],
  ] as const)
    it(`counts only the retries of the proxy that its callout points at, while ${target} fails now and then`, async () => {
      const { session, flip, picture } = await sceneOf('mesh-whole');
      await flip();
      const { nowMs } = session;
      assert.ok(press(session, { action: 'fail', target, args: { share: 0.2 } }).ok);
      play(session, 8);
      // A call counts once it has ended.
      const isRetrying = () => [...(session.state as ServiceMeshState).calls.values()].some(({ retrying }) => retrying);
      while (isRetrying()) play(session, 0.25);
      const retries = session.run.events(nowMs, session.nowMs).filter(({ type }) => type === 'mesh.retry');
      assert.deepEqual([...new Set(retries.map(({ node }) => node))], [proxy]);
      const said = picture().labels.find(({ id }) => id === 'harm')?.text;
      assert.equal(said, proxy === 'h2' ? `No failures, ${retries.length} retries` : undefined);
    });

  it('credits no ztunnel with the retries of the waypoint in an ambient mesh', async () => {
    const attributes = 'scenario="default" picture="whole" mode="ambient" retries="2" fault="fail h3"';
    const session = await opened('service-mesh', attributes);
    session.playhead.advance(session.figure.span!.endMs);
    assert.equal(session.moment.last!('mesh.retry')?.node, 'w1');
    assert.ok(!pictureOf(session.concept, session.moment).labels.some(({ id }) => id === 'harm'));
  });

  it('does not blame a harmless fault of a backend for the failures of an earlier one', async () => {
    const { session, picture } = await sceneOf('balancing-whole');
    press(session, { action: 'recover', target: 'b3' });
    play(session, 8);
    assert.ok(press(session, { action: 'slow', target: 'b1', args: { factor: 2 } }).ok);
    play(session, 4);
    assert.ok(!picture().labels.some(({ id }) => id === 'harm'));
  });

  it('stays on the abort once the reader has restarted the coordinator', async () => {
    const { session } = await sceneOf('commit-whole');
    assert.ok(press(session, { action: 'recover', target: 'c1' }).ok);
    play(session, 20);
    const { committed, aborted, inDoubt } = session.readouts;
    assert.deepEqual([committed, aborted, inDoubt], [0, 1, 0]);
  });

  it('blames no service while it collects only metrics', async () => {
    const { flip, picture } = await sceneOf('observability-whole');
    await flip();
    const { paints, solids } = picture();
    assert.deepEqual(
      [...paints, ...solids].filter(({ id }) => /culprit|thread|^traces\/span/.test(id)),
      [],
    );
  });
});

describe('the logs of replication’s whole picture', () => {
  useIdleObservers();

  it('keep each write in one column, also those that a failover has lost', async () => {
    const fault = 'cut primary then crash primary; promote';
    const session = await opened('replication', `scenario="default" picture="whole" fault="${fault}"`);
    session.playhead.advance(session.figure.span!.endMs);

    for (const tall of [false, true]) {
      const { solids } = pictureOf(session.concept, { ...session.moment, tall });
      const records = solids.filter(({ text }) => /^\d+$/.test(text ?? ''));
      assert.equal(records.filter(({ role }) => role === 'fail').length, session.readouts['lostInAll']);
      for (const { text, x } of records)
        for (const other of records.filter((each) => each.text === text)) assert.closeTo(other.x, x, 0.2, text);
    }
  });
});
