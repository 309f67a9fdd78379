/** Sequence diagrams, checked against runs that have no recorder. */
import { drawMarks } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { conceptOf, modelSlugs, slugs } from '../../golden.ts';
import { storyOf } from '../../stories.ts';
import type { Networked } from '../../../src/story/notation.ts';
import { startRun } from '../../../src/story/story.ts';
import type { Story } from '../../../src/story/story.ts';
import { keyOf, summaryOf, tableOf } from '../../../src/elements/sequence/descriptions.ts';
import { drawInFlight } from '../../../src/elements/sequence/message-marks.ts';
import { contains, overlaps, typeOf } from '../../../src/elements/sequence/recording.ts';
import { maxRecorded, Replay } from '../../../src/elements/sequence/replay.ts';
import { routeOf, wallsOf } from '../../../src/elements/sequence/routes.ts';
import { readSheet } from '../../../src/elements/sequence/sequence.poster.ts';
import { Sheet } from '../../../src/elements/sequence/sheet.ts';
import { Stream } from '../../../src/models/kernel/random.ts';
import type { TimedAction } from '../../../src/models/kernel/scenario.ts';
import { overlaps as intersects } from '../../../src/scene/layout/boxes.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import { momentOf } from '../../../src/story/moment.ts';

const seeds = 2;

const sheetOf = (story: Story, nowMs: number, attributes = {}, width = 696): Promise<Sheet> =>
  readSheet({ stories: [story], attributes: new Map(Object.entries(attributes)), width, nowMs, text: story.text });

const labelsOf = ({ labels }: Sheet): string[] => labels.map(({ text }) => text);

/** A random scenario with random faults. */
async function troubledStory(slug: string, seed: number): Promise<Story> {
  const random = Stream.named(seed, slug);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random.next() * items.length)]!;
  const { concept } = await storyOf(slug);
  const untilMs = (slug === 'system' ? 3 : 20) * concept.pace;
  // A protocol sends nothing until it is asked to.
  const scenarios = [...concept.scenarios.keys()].filter((name) => name !== 'none' || modelSlugs.includes(slug));
  const written = { scenario: pick(scenarios), seed: String(seed), until: `${untilMs}ms` };
  const run = startRun(await storyOf(slug, written));
  const actions: TimedAction[] = [];
  for (let step = 1; step < 16; step += 1) {
    const timeMs = Math.floor((step * untilMs) / 16);
    run.seek(timeMs);
    const state = run.timeline.state as Networked;
    const [node, message] = [pick(concept.nodes(state)), pick([...state.network.inFlight.keys()])];
    const action = pick([
      ...['crash', 'freeze', 'thaw', 'cut'].map((name) => ({ action: name, target: node })),
      { action: 'recover' },
      { action: 'heal' },
      { action: 'drop', target: message },
      { action: 'delay', target: message, args: { by: concept.pace } },
    ]);
    if (run.act(action, 'user').ok) actions.push({ ...action, timeMs });
  }
  return storyOf(slug, written, actions);
}

/**
 * Stops an unrecorded run at each message's start, just before its end and at its end, and compares the network with
 * the recording.
 */
function checkMessages({ story, recording, notation, run: recorded }: Replay): void {
  const { timeline } = startRun(story);
  const { network } = timeline.state as Networked;
  const byId = new Map(recording.messages.map((message) => [message.id, message]));
  const times = new Set(
    recording.messages.flatMap(({ fromUs, untilUs }) => [fromUs, Math.max(0, untilUs - 1), untilUs]),
  );
  for (const timeUs of [...times].filter((time) => time <= recording.untilUs).sort((a, b) => a - b)) {
    timeline.advance(timeUs);
    const drawn = recording.messages.filter(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs);
    const actual = [...network.inFlight.values()].filter(
      ({ message, dueUs, lostUs }) =>
        (lostUs ?? dueUs) > timeUs && notation.message(message, timeline.state as Networked),
    );
    assert.equal(
      drawn.map(({ id, sender, receiver, fromUs }) => [id, sender, receiver, fromUs]).join(' '),
      actual.map(({ id, message, sentUs }) => [id, message.from, message.to, sentUs]).join(' '),
    );
    for (const { id, lostUs, reason } of network.lost)
      if (byId.get(id)?.untilUs === lostUs) assert.equal(byId.get(id)!.loss, reason, id);
  }
  timeline.advance(recording.untilUs);
  assert.equal(recorded.timeline.hash(), timeline.hash());
}

/** A lifeline is dashed exactly when the picture shows its node as crashed or frozen. */
function checkFaults({ story, recording }: Replay): void {
  const run = startRun(story);
  // The picture of a system greys out a frozen part without changing its role.
  const stopped = story.concept.slug === 'system' ? ['crashed'] : ['crashed', 'frozen'];
  const isStopped = (role: string): boolean => stopped.includes(role);
  for (let step = 0.5; step < 8; step += 1) {
    const timeUs = Math.floor((step * recording.untilUs) / 8);
    run.timeline.advance(timeUs);
    const builder = new PictureBuilder();
    drawMarks(story.concept, momentOf(story, run), builder);
    for (const { id, role } of builder.picture().nodes) {
      const span = recording.lifelines
        .get(id)
        ?.spans.find(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs);
      if (span) assert.equal(isStopped(span.role), isStopped(role), `${id} at ${timeUs} µs: ${span.role}, ${role}`);
    }
  }
}

function checkLayout(sheet: Sheet, isProtocol = false): void {
  const { excerpt, frame, labels, options } = sheet;
  const { room, nowUs } = options;
  const output = JSON.stringify([sheet.draw(nowUs), keyOf(sheet), summaryOf(sheet), tableOf(sheet)]);
  assert.equal(/NaN|Infinity|null|undefined|sequence\.|\{\w+\}/.exec(output)?.[0], undefined);
  assert.ok(contains(excerpt.valid, nowUs), 'the window is not chosen again in the next frame');
  assert.ok(excerpt.request ?? contains(excerpt, nowUs), 'the playhead is in view');
  for (const message of excerpt.messages) {
    assert.ok(!frame.folds.some((fold) => overlaps(fold, message)), 'no fold crosses a message');
    const { from, to } = routeOf(frame, message);
    assert.equal(from.across, frame.laneOf(message.from));
    assert.equal(frame.timeAt(from.along), Math.max(message.fromUs, excerpt.fromUs));
    assert.equal(frame.timeAt(to.along), Math.min(message.untilUs, excerpt.untilUs));
  }
  // A protocol labels every message.
  assert.ok(labels.length <= (isProtocol ? 36 : room.width < 480 && !room.vertical ? 4 : 7));
  for (const [index, { box, text }] of labels.entries()) {
    assert.ok(box.left >= 0 && box.top >= 0 && box.right <= room.width + 0.01, `${text} is inside`);
    assert.ok(!labels.slice(index + 1).some((other) => intersects(box, other.box)), `${text} is clear`);
  }
}

const concepts = await Promise.all(slugs.map((slug) => conceptOf(slug)));

describe('sequence diagrams', () => {
  for (const slug of concepts.filter(({ notation }) => notation).map((concept) => concept.slug))
    for (let seed = 1; seed <= seeds; seed += 1)
      it(`match the run of ${slug} under random faults, seed ${seed}`, async () => {
        const { replay, options } = await sheetOf(await troubledStory(slug, seed), 0);
        assert.ok(replay.recording.messages.length > 0);
        checkMessages(replay);
        checkFaults(replay);
        if (replay.notation.types)
          for (const type of new Set(replay.recording.messages.map(typeOf)))
            assert.ok(replay.notation.types.split(' ').includes(type), `${type} is a declared type`);
        for (const room of [
          { width: 288, height: 200, vertical: false },
          { width: 358, height: 540, vertical: true },
          { width: 992, height: 232, vertical: false },
        ])
          for (const share of [0, 0.4, 1])
            checkLayout(
              new Sheet(replay, { ...options, room, nowUs: share * options.endUs }),
              !modelSlugs.includes(slug),
            );
      });

  it('mark what became of each write of a network-partition, and leave out random traffic', async () => {
    const marksOf = async (written: { readonly [name: string]: string }): Promise<string[]> => {
      const { replay } = await sheetOf(await storyOf('network-partition', written), 9000);
      return replay.recording.remarks.map(({ lane, label, values }) => `${lane} ${label} ${values!['value']}`);
    };
    const first = 'n1 accepts-value €10';
    assert.deepEqual(await marksOf({ scenario: 'split-brain' }), [
      first,
      'n1 accepts-value €12',
      'n2 accepts-value €8',
      'n2 discards-value €12',
    ]);
    assert.deepEqual(await marksOf({ scenario: 'split-brain', policy: 'quorum' }), [
      first,
      'n1 rejects-value €12',
      'n2 rejects-value €8',
    ]);
    assert.deepEqual(await marksOf({ scenario: 'default' }), []);
  });

  it('name the values of a read repair and of a hint in replication', async () => {
    const toThird = async (scenario: string): Promise<string[]> => {
      const { replay } = await sheetOf(await storyOf('replication', { scenario }), 0, { from: '0', until: '3s' });
      return replay.recording.messages
        .filter(({ from, to, loss, style }) => [from, to].includes('r3') && !loss && style.weight === 'story')
        .map(({ style }) => `${style.label} ${style.values!['value']}`);
    };
    assert.deepEqual((await toThird('read-repair')).slice(0, 2), ['has-value €10', 'repair-value €12']);
    assert.deepEqual(await toThird('hinted-handoff'), ['hint-value €12']);
  });

  it('keep a crash and the election that follows in one window at three widths', async () => {
    const story = await storyOf('raft-cluster');
    for (const width of [358, 696, 992]) {
      const { excerpt, frame } = await sheetOf(story, 785, {}, width);
      assert.ok(contains(excerpt, 620_000) && contains(excerpt, 815_000));
      assert.equal(excerpt.arrows.size, 11);
      assert.equal(excerpt.timeouts.length, 4);
      assert.ok(frame.pxPerHop >= 20);
    }
    assert.deepEqual(labelsOf(await sheetOf(story, 785)), [
      'S1 crashes',
      'S2 leads term 2',
      'S2 times out first',
      'requests votes',
      '3 yes votes',
      'last heartbeat',
    ]);
  });

  it('do not count votes or rank timeouts when nodes are hidden or tied', async () => {
    const some = labelsOf(await sheetOf(await storyOf('raft-cluster'), 785, { nodes: 'S2 S3' }));
    assert.ok(some.includes('vote yes') && some.includes('S2 times out'), some.join());
    const tied = labelsOf(await sheetOf(await storyOf('raft-cluster', { scenario: 'split-vote' }), 230));
    assert.match(tied.join(), /\d timeouts at once/);
  });

  it('collapse idle periods while a coordinator is down', async () => {
    const sheet = await sheetOf(await storyOf('two-phase-commit', { scenario: 'coordinator-crash' }), 1315);
    assert.ok(contains(sheet.excerpt, 100_000) && sheet.frame.folds.length >= 3);
    assert.match(summaryOf(sheet), /9 lost\. At 152\sms: C1 crashes\. At 1,300\sms: C1 recovers\./);
  });

  it('draw a wall for a clean split, but not for a bridge or a one-way partition', async () => {
    for (const [scenario, walls] of [
      ['default', 1],
      ['bridge', 0],
      ['one-way', 0],
    ] as const) {
      const { frame, replay } = await sheetOf(await storyOf('network-partition', { scenario }), 3000);
      assert.equal(wallsOf(frame, replay.recording.partitions[0]!).length, walls, scenario);
    }
  });

  it('distinguish a fenced node from a crashed one', async () => {
    const story = await storyOf('network-partition', { scenario: 'stonith-race' });
    const summary = summaryOf(await sheetOf(story, 0, { from: '0', until: '6s' }));
    assert.ok(summary.includes('is fenced') && !summary.includes('crashes'), summary);
  });

  it('show the request that overloads a machine as delivered', async () => {
    const { recording } = (await sheetOf(await storyOf('overview', { scenario: 'cascade', until: '20s' }), 0)).replay;
    const fatal = recording.messages.filter(({ to, untilUs }) =>
      recording.lifelines.get(to)!.spans.some(({ role, fromUs }) => role === 'crashed' && fromUs === untilUs),
    );
    assert.ok(fatal.length > 0);
    assert.deepEqual(
      fatal.filter(({ loss }) => loss),
      [],
    );
  });

  it('draw a message that is dropped as it is sent on the lifeline of its sender', async () => {
    const written = { until: '500ms' };
    const plain = await storyOf('raft-cluster', written);
    const { id, from, fromUs } = (await sheetOf(plain, 0)).excerpt.messages[0]!;
    const timeMs = fromUs / 1000;
    const run = startRun(plain);
    run.seek(timeMs);

    const dropped = await storyOf('raft-cluster', written, [{ action: 'drop', target: id, timeMs }]);
    const { frame } = await sheetOf(dropped, timeMs);
    const [dot] = drawInFlight(frame, fromUs, run.timeline.state as Networked);
    assert.equal(dot?.attributes['cy'], frame.laneOf(from));
  });

  it('follow one request through a system, or the selected one', async () => {
    const { excerpt, replay, options } = await sheetOf(await storyOf('system', { until: '2s' }), 1000);
    assert.deepEqual([...new Set(excerpt.messages.map(({ exchange }) => exchange))], [excerpt.request]);
    assert.equal(excerpt.messages[0]!.from, 'shoppers');
    const request = replay.recording.messages.at(-1)!.exchange;
    assert.equal(new Sheet(replay, { ...options, request }).excerpt.request, request);
  });

  it('use the window and nodes that the author sets', async () => {
    const { excerpt } = await sheetOf(await storyOf('raft-cluster'), 0, {
      from: '2s',
      until: '2200ms',
      nodes: 's3,  N1 Clients',
    });
    assert.deepEqual([excerpt.fromUs, excerpt.untilUs], [2_000_000, 2_200_000]);
    assert.deepEqual(
      excerpt.lifelines.map(({ id }) => id),
      ['n3', 'n1', 'clients'],
    );
    const mesh = await sheetOf(await storyOf('service-mesh', { until: '200ms' }), 0, { nodes: 'h1 control plane' });
    assert.deepEqual(
      mesh.excerpt.lifelines.map(({ id }) => id),
      ['h1', 'p1'],
    );
  });

  it('explain invalid attributes', async () => {
    const story = await storyOf('raft-cluster');
    await assert.rejects(sheetOf(story, 0, { nodes: 'S1 S9' }), /no node "S9". Choose from: Clients, S1, S2/);
    await assert.rejects(sheetOf(story, 0, { from: '1s', until: '1s' }), /must be later/);
    await assert.rejects(sheetOf(story, 0, { from: '5h' }), /too late/);
    await assert.rejects(sheetOf(story, 0, { from: 'soon' }), /from="soon"/);
    await assert.rejects(sheetOf(story, 0, { from: '0', until: '10s' }), /more than 2,?000 messages/);
    await assert.rejects(sheetOf(await storyOf('hash-ring'), 0), /sends no messages/);
  });

  it('draw the lifelines of a run that ends at once, without blaming a `from` that nobody wrote', async () => {
    const story = await storyOf('raft-cluster', { until: '0' });
    const sheet = await sheetOf(story, 0);
    assert.ok(sheet.excerpt.lifelines.length > 1);
    assert.equal(/NaN|Infinity/.exec(JSON.stringify(sheet.draw(0))), null);
    await assert.rejects(sheetOf(story, 0, { from: '1s' }), /too late/);
  });

  it('keep a bounded number of messages around the playhead in a long run', async () => {
    const story = await storyOf('raft-cluster');
    const replay = new Replay(story, await story.concept.notation!());
    for (const focusUs of [0, 40_000_000]) {
      replay.record(focusUs, 3_600_000_000);
      assert.ok(contains(replay.recording, focusUs));
      assert.ok(replay.recording.messages.length < 1.1 * maxRecorded);
    }
    assert.ok(replay.recording.fromUs > 0);
  });
});
