/** A diagram has one picture at rest: in a still, with reduced motion, in print and with `time="end"`. */
import { FakeMachine } from '../../../src/cli/testing.ts';
import { checkPage } from '../../../src/document/check/page.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { keyMoment } from '../../../src/document/still/key-moment.ts';
import { StoryControls } from '../../../src/elements/base/playback/figure/story-controls.ts';
import { goToKeyMoment } from '../../../src/elements/base/playback/printed-moment.ts';
import { Replay } from '../../../src/elements/base/sharing/replay.ts';
import { markupOf } from '../../../src/elements/base/sharing/run-markup.ts';
import { RunExport } from '../../../src/elements/base/sharing/run-export.ts';
import { snapshotOf } from '../../../src/elements/observability/observability.imports.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { BareDiagram, useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf, modelSlugs } from '../../golden.ts';

type Bare = BareDiagram<object, unknown>;

const tag = (slug: string, attributes = '', children = ''): string =>
  `<ds-${slug} ${attributes}>Text${children}</ds-${slug}>`;
const atEnd = (html: string, word = 'end'): string => html.replace(/ /, ` time="${word}" `);
const note = '<ds-note>Our own words.</ds-note>';
const crash = '<ds-at time="1s" do="crash leader"></ds-at>';
const talk = '<pre>sequenceDiagram\nA->>B: One\nB->>C: Two\nC->>A: Three</pre>';

async function opened(html: string, reduced = false, file?: unknown): Promise<Bare> {
  const diagram = new BareDiagram(await conceptOf(/<ds-([\w-]+)/.exec(html)![1]!), html, { reduced });
  await diagram.settled();
  if (file) await new Replay(diagram.context, diagram.session).open(file, 'src', () => true);
  await diagram.settled();
  return diagram;
}

const pageOf = (html: string, file = '') => readPage('a.html', new FakeMachine({ 'a.html': html, 'run.json': file }));

async function stillsOf(html: string, file?: string): Promise<number[]> {
  const diagrams = [...(await pageOf(html, file)).diagrams.values()];
  return diagrams.map((diagram) => keyMoment(diagram, diagrams));
}

/** Also checks that the diagram goes back afterwards. */
function printedMs({ session }: Bare): number {
  const before = [session.nowMs, session.clock.playing];
  const leave = goToKeyMoment(session, false);
  session.clock.finishSeek();
  const { nowMs } = session;
  leave?.();
  session.clock.finishSeek();
  assert.deepEqual([session.nowMs, session.clock.playing], before);
  return nowMs;
}

/** As playback does, if nobody interrupts it. Without a time, it plays until it stops by itself. */
function play({ session: { clock, playhead } }: Bare, toMs?: number): void {
  const player = clock as unknown as { readonly stopMs: number; ended(): void };
  clock.finishSeek();
  playhead.advance(toMs ?? player.stopMs);
  if (toMs === undefined) player.ended();
}

const withEndings: Record<string, string> = {
  'a tag': tag('hash-ring'),
  'a tag with a note': tag('two-phase-commit', '', note),
  'a figure': tag('raft-cluster', 'scenario="leader-election"', note),
  'a figure that waits': tag('raft-cluster', 'scenario="leader-election" seed="5"'),
  'a fault': tag('cap-theorem', 'fault="cut"', note),
  'a script': tag('script', '', talk),
  'a script with `auto-pace`': tag('script', 'auto-pace', talk + note),
  'an author’s actions up to `until`': tag('raft-cluster', 'scenario="none" until="2s"', crash + note),
};
const endless: Record<string, string> = {
  'an author’s actions': tag('raft-cluster', 'scenario="none"', crash + note),
  'an author’s fault in a built-in story': tag('raft-cluster', '', crash),
  'an author’s actions in a protocol': tag('gossip', 'scenario="none"', '<ds-at time="0.1s" do="crash n1"></ds-at>'),
};
const searched = tag(
  'system',
  'until="8s"',
  `<ds-node name="users" kind="clients" rate="20" calls="api"></ds-node><ds-node name="api"></ds-node>
  <ds-at time="2s" do="crash api"></ds-at><ds-at time="5s" do="recover api"></ds-at>`,
);

describe('the key moment', () => {
  useIdleObservers();

  for (const [what, html] of Object.entries({ ...withEndings, ...endless, 'a system’s worst moment': searched }))
    it(`of ${what} is the same in a still, with reduced motion and in print`, async () => {
      const [stillMs] = await stillsOf(html);
      const reduced = await opened(html, true);
      const diagram = await opened(html);
      assert.ok(stillMs! > diagram.session.nowMs);

      const times = [reduced.session.nowMs, printedMs(reduced), printedMs(diagram)];
      play(diagram, (diagram.session.nowMs + stillMs!) / 2);
      times.push(printedMs(diagram));
      play(diagram, what in endless ? stillMs! + 100 : undefined);
      times.push(printedMs(diagram));
      assert.deepEqual(times, Array(5).fill(stillMs));
    });

  it('of every tag is the ending on which playback rests', async () => {
    for (const slug of modelSlugs) {
      const [diagram] = (await pageOf(tag(slug))).diagrams.values();
      assert.equal(keyMoment(diagram!, []), diagram!.span!.endMs, slug);
    }
  });

  it('is not printed once the reader has paused, chosen another moment or acted', async () => {
    const deeds: ((session: Bare['session']) => unknown)[] = [
      ({ clock }) => clock.pause('user'),
      ({ clock }) => clock.step(1, 'user'),
      ({ actions }) => actions.act('crash', 's1', undefined, 'user'),
    ];
    for (const deed of deeds) {
      const diagram = await opened(tag('hash-ring'));
      deed(diagram.session);
      assert.equal(printedMs(diagram), diagram.session.nowMs, String(deed));
    }
  });

  for (const [what, other] of [
    ['a diagram with reading steps', ''],
    ['a scene', `${tag('hash-ring', 'id="b"')}<p data-ds-for="b">Another scene.</p>`],
  ])
    it(`of ${what} is printed at every step that the reader has only scrolled to`, async () => {
      const steps = ['time="0s"', 'time="2s" data-ds-do="crash s2"', 'time="8s" data-ds-until="9s"'];
      const paragraphs = steps.map((each) => `<p data-ds-for="a" data-ds-${each}>Text.</p>`).join('');
      const own = tag('hash-ring', 'id="a" scenario="none"');
      const html = `<ds-steps>${own}${paragraphs}${other}</ds-steps>`;
      const [still] = (await pageOf(html)).diagrams.values();
      const diagram = new BareDiagram(await conceptOf('hash-ring'), html);
      const { session } = diagram;
      session.useSteps(still!.steps);
      for (const index of steps.keys()) {
        session.stepDriver.goTo(index, false);
        play(diagram);
        assert.deepEqual([printedMs(diagram), session.stepDriver.index], [keyMoment(still!, []), index]);
        assert.ok(session.stepDriver.isInStep);
      }
    });

  it('of a synchronized pair is the later of its endings', async () => {
    const [first, second] = ['id="a" fault="crash s2"', 'sync="a" fault="crash s2 then recover"'];
    const [aloneMs] = await stillsOf(tag('hash-ring', first));
    const stills = await stillsOf(tag('hash-ring', first) + tag('hash-ring', second));
    assert.ok(stills[0]! > aloneMs!);

    for (const leader of [await opened(tag('hash-ring', first), true), await opened(atEnd(tag('hash-ring', first)))]) {
      const follower = await opened(tag('hash-ring', second));
      leader.session.figure.followers.add(follower.session.figure);
      follower.session.follow(leader.session, []);
      await follower.settled();
      await leader.settled();
      assert.deepEqual([leader.session.nowMs, leader.session.nowMs], stills);
      assert.ok(leader.session.clock.isAtEnding);
    }
  });

  for (const count of [2, 500])
    it(`of an imported trace of ${count} spans has all of them`, async () => {
      const spans = Array.from({ length: count }, (_, at) => ({
        traceId: 'a'.repeat(32),
        id: (at + 1).toString(16).padStart(16, '0'),
        ...(at > 0 && { parentId: '1'.padStart(16, '0') }),
        name: 'get',
        timestamp: 1e15 + at,
        duration: 90_000 - 2 * at,
        localEndpoint: { serviceName: at > 0 ? 'db' : 'web' },
      }));
      const file = JSON.stringify(spans);
      const html = tag('observability', 'src="run.json"');
      const [diagram] = (await pageOf(html, file)).diagrams.values();
      const stillMs = keyMoment(diagram!, []);
      const run = startRun(diagram!.story);
      const wordsAt = (ms: number) => (run.seek(ms), diagram!.concept.sentence(momentOf(diagram!.story, run)).strong);
      assert.equal(wordsAt(stillMs), wordsAt(stillMs + 5000));
      assert.ok(wordsAt(stillMs) !== wordsAt(0));

      const snapshot = snapshotOf(file);
      const playing = await opened(html, false, snapshot);
      const resting = [await opened(html, true, snapshot), await opened(atEnd(html), false, snapshot)];
      assert.equal(playing.session.nowMs, 0);
      assert.deepEqual([printedMs(playing), ...resting.map(({ session }) => session.nowMs)], Array(3).fill(stillMs));
    });
});

describe('`time="end"`', () => {
  useIdleObservers();

  for (const [what, written] of Object.entries({ ...withEndings, ...endless }))
    it(`opens ${what} at rest on its ending, and Replay plays the whole story`, async () => {
      const html = atEnd(written);
      const diagram = await opened(html);
      const { session } = diagram;
      const endMs = session.nowMs;
      assert.ok(new StoryControls(diagram.context, session).isAtEnding);
      if (html.includes(note)) assert.equal(session.narration.caption?.text, 'Our own words.');
      const reduced = await opened(html, true);
      assert.deepEqual([...(await stillsOf(html)), reduced.session.nowMs, printedMs(diagram)], Array(3).fill(endMs));
      assert.match(await markupOf(diagram.context, session, false, false), /^<ds-[^>]* time="end">/);
      const problemsOf = async (each: string) => (await checkPage(await pageOf(each))).problems.map(({ text }) => text);
      assert.deepEqual(await problemsOf(html), await problemsOf(written));

      const usual = await opened(written);
      session.clock.replay('opening');
      await diagram.settled();
      assert.deepEqual([session.nowMs, session.clock.playing], [usual.session.nowMs, true]);
      play(diagram);
      play(usual, what in endless ? endMs : undefined);
      assert.deepEqual([session.nowMs, session.run.timeline.hash()], [endMs, usual.session.run.timeline.hash()]);
    });

  it('is written in any case', async () => {
    for (const word of ['End', 'END', ' end '])
      assert.deepEqual(await stillsOf(atEnd(tag('hash-ring'), word)), [10_999.999]);
  });

  it('shows nothing until a rehearsal has found the ending', async () => {
    const diagram = new BareDiagram(await conceptOf('cap-theorem'), atEnd(withEndings['a fault']!));
    diagram.session.figure.hostUpdate();
    assert.ok(diagram.session.rest.isAwaited);
    await diagram.settled();
    assert.ok(!diagram.session.rest.isAwaited);
  });

  it('is not waited for with an empty stage if the search for a key moment is slow', async () => {
    const children = `<ds-node name="users" rate="300" calls="api"></ds-node><ds-node name="api"></ds-node>
      <ds-at time="2s" do="crash" target="api"></ds-at>`;
    const html = tag('system', 'scenario="none" until="10s"', children);
    const { context, session } = await opened(html, true);
    let now = 0;
    context.ticker.now = () => now;
    session.rest.update();
    assert.ok(session.rest.isAwaited);

    const whileSearching: boolean[] = [];
    context.changes.listen(() => session.rest.search && whileSearching.push(session.rest.isAwaited));
    now = 1000;
    await session.rest.search;
    assert.deepEqual(whileSearching, [false]);
  });

  it('follows an edit that moves the ending', async () => {
    const longer = atEnd(tag('hash-ring', 'fault="crash s2 then recover"'));
    const diagram = await opened(atEnd(tag('hash-ring', 'fault="crash s2"')));
    diagram.edit(longer);
    await diagram.settled();
    assert.deepEqual([diagram.session.nowMs], await stillsOf(longer));
  });

  it('rests on the key moment if nothing ever happens', async () => {
    const html = tag('hash-ring', 'scenario="none"');
    const { session } = await opened(atEnd(html));
    assert.deepEqual([session.nowMs, session.clock.playing], [...(await stillsOf(html)), false]);
  });

  it('opens a saved run on its story’s ending, or where it was saved if a reader had acted', async () => {
    const html = atEnd(tag('cap-theorem', 'src="run.json"'));
    const source = await opened(tag('cap-theorem', 'fault="cut"'));
    const expectAt = async (timeMs: number): Promise<void> => {
      const file = new RunExport(source.context, source.session).toText('ds-json');
      const { session } = await opened(html, false, file);
      assert.deepEqual([session.nowMs, ...(await stillsOf(html, file))], [timeMs, timeMs]);
      assert.ok(!session.clock.playing);
    };
    await expectAt(source.session.figure.span!.endMs);
    source.session.actions.act('crash', 'n2', undefined, 'user');
    play(source, source.session.nowMs + 100);
    await expectAt(source.session.nowMs);
  });
});
