/** Checks the answer to each quiz in the guide by running its example on the real model. */
import { startRun } from '../../../src/story/story.ts';
import type { Action, ModelEvent } from '../../../src/models/kernel/model.ts';
import { assert } from '../../assert.ts';
import { attribute, examples, guide, readDiagram, tagsIn, textOf, withClass } from './page.ts';
import type { Tag } from './page.ts';
import { momentOf } from '../../../src/story/moment.ts';

interface Ran {
  /** Readouts at the example's start time, with its actions applied. */
  readonly asked: Readouts;
  /** Advances to the given time and returns the readouts. */
  at(ms: number): Readouts;
  /** Applies an action that is not part of the page's story. */
  act(action: Action): void;
  /** Model events of one type since the start time. */
  heard(type: string): readonly ModelEvent[];
}
// Untyped because the shape differs by concept. A wrong name fails the check.
type Readouts = ReturnType<typeof JSON.parse>;

async function run(diagram: Tag, keeps = (_action: Action) => true): Promise<Ran> {
  const { story, startMs } = await readDiagram(diagram);
  const played = startRun({ ...story, recipe: { ...story.recipe, actions: story.recipe.actions.filter(keeps) } });
  const readouts = (): Readouts => structuredClone(story.concept.readouts(momentOf(story, played)));
  played.seek(startMs);
  const events: ModelEvent[] = [];
  return {
    asked: readouts(),
    at: (ms) => {
      events.push(...played.advance(ms, () => false).events);
      return readouts();
    },
    act: (action) => assert.ok(played.act(action, 'script').ok),
    heard: (type) => events.filter((event) => event.type === type),
  };
}

const answers: { readonly [question: string]: (ran: Ran) => void | Promise<void> } = {
  overlap: ({ at }) => {
    const outcomes = ({ sinceCut }: Readouts) =>
      ['n1', 'n3'].map((id) => `${sinceCut[id].answered} of ${sinceCut[id].asked}`);
    assert.deepEqual(outcomes(at(890)), ['1 of 1', '1 of 1'], 'the reads');

    const later = at(2500);
    assert.deepEqual(outcomes(later), ['1 of 2', '1 of 2'], 'the writes');
    assert.deepEqual([later.failed, later.staleReads], [2, 0]);
  },
  'all-alone': ({ at, act, asked }) => {
    at(700);
    act({ action: 'read', target: 'n3' });
    const later = at(2000);
    assert.deepEqual(
      ['n1', 'n2', 'n3'].map((node) => later.sinceCut[node].asked),
      [1, 1, 1],
    );
    assert.equal(later.answered, asked.answered);
    assert.ok(later.consistent);
  },
  minority: ({ at, heard }) => {
    assert.equal(at(599).writesAcknowledged, 1);

    const later = at(1300);
    assert.equal(heard('raft.candidate')[0]!.node, 'n4');
    assert.deepEqual(
      heard('raft.leader').map(({ node }) => node),
      ['n3'],
    );
    assert.equal(later.newestAcks, 3);
  },
  'two-left': ({ at, asked, heard }) => {
    const before = at(530);
    const later = at(1600);
    assert.equal(later.commitIndex, before.commitIndex);
    assert.equal(later.leader, asked.leader);
    assert.ok(heard('raft.client').length > 0, 'a client writes');
  },
  'hand-over': ({ at, asked, heard }) => {
    const later = at(450);
    assert.deepEqual([asked.leader, later.leader], ['n1', 'n4']);
    const [took] = heard('raft.leader');
    const [gave] = heard('raft.step-down');
    assert.ok(took && gave && took.timeUs - gave.timeUs < 60_000, 'less than an election timeout');
    assert.ok(at(600).commitIndex > asked.commitIndex);
  },
  'all-standbys': ({ at }) => {
    const before = at(599);
    const later = at(2500);
    assert.deepEqual([before.writeLatencyP50, later.writeLatencyP50], [140, 820]);
    assert.ok(later.writesConfirmed > before.writesConfirmed + 5);
  },
  'one-is-enough': ({ at, asked }) => {
    const later = at(4000);
    assert.ok(later.writesConfirmed > asked.writesConfirmed + 5);
    assert.equal(later.blockedWrites, 0);
    assert.ok(later.writeLatencyP99 > 40);
  },
  'one-way': ({ at }) => {
    const later = at(4000);
    assert.deepEqual(later.primaries, ['n2']);
    assert.equal(later.sides[0].served, false);
  },
  fenced: ({ at }) => {
    const later = at(5900);
    assert.deepEqual(later.primaries, ['n2']);
    assert.equal(later.lostUpdates, 0);
    assert.ok(at(16_000).conflicts > 0);
  },
  'rare-delays': async ({ at, asked }) => {
    const later = at(3000);
    assert.deepEqual([asked.alerts, later.alerts], [[], ['HighLatency']]);
    assert.ok(later.latencyP50 < 100);

    const oneService = await run(examples.get('rare-delays')!, ({ target }) => target === 'Cart');
    assert.deepEqual(oneService.at(3000).alerts, []);
  },
  'lost-context': ({ at, asked }) => {
    const later = at(2500);
    assert.ok(later.contextsLost > 10);
    assert.equal(later.errors, 0);
    assert.ok(later.tracesStarted - asked.tracesStarted > later.requests - asked.requests, 'more traces than requests');
  },
  sampled: async ({ at, asked }) => {
    const later = at(2500);
    const unsampled = (await run(examples.get('sampled')!, ({ action }) => action !== 'set')).at(2500);
    assert.deepEqual([asked.alerts, later.alerts], [['HighLatency'], ['HighLatency']]);
    assert.equal(later.latencyP95, unsampled.latencyP95);
    assert.ok(later.sampledOutByHead > 15);
  },
  'no-plane': ({ at, asked }) => {
    const later = at(6500);
    assert.equal(later.failed, asked.failed);
    assert.equal(later.mode, 'sidecar');
    assert.ok(
      later.configVersion > Math.max(...(Object.values(later.proxyVersions) as number[])),
      'the new weights do not arrive',
    );
  },
  'no-retries': ({ at }) => {
    const later = at(1000);
    assert.ok(later.failed >= 5 && later.failed <= 7, String(later.failed));
    assert.deepEqual(later.ejectedHosts, ['h3']);
    assert.equal(at(2400).failed, later.failed);
  },
  joins: ({ at, asked }) => {
    const { lastMove, tokens } = at(3500);
    assert.equal(tokens, 2 * asked.tokens);
    assert.ok(lastMove.share > 0.4 && lastMove.share < 0.6, String(lastMove.share));
    assert.ok(lastMove.pairs.every(({ to }: { to: string }) => to === 's5'));
  },
  'one-token': ({ at }) => {
    const { lastMove, keyShare } = at(3500);
    assert.deepEqual(
      lastMove.pairs.map(({ from, to }: { from: string; to: string }) => [from, to]),
      [['s2', 's3']],
    );
    assert.ok(lastMove.share > 0.5 && keyShare.s3 > 0.6 && keyShare.s3 < 0.7);
  },
  'third-backend': ({ at, asked }) => {
    const filled = at(16_000);
    const later = at(24_000);
    assert.deepEqual([asked.backends, later.backends], [2, 3]);
    assert.ok(Math.abs(later.latencyP50 / asked.latencyP50 - 1) < 0.1, `${asked.latencyP50}, then ${later.latencyP50}`);
    assert.ok(later.dropped - filled.dropped < asked.dropped, 'fewer are rejected than in the first eight seconds');
  },
  'slow-one': ({ at, act, heard }) => {
    at(7990);
    const picks = (backend: string) => heard('lb.pick').filter(({ data }) => data?.['backend'] === backend).length;
    assert.ok(Math.abs(picks('b2') - picks('b1')) <= 1, `${picks('b2')} and ${picks('b1')}`);
    assert.equal(heard('lb.down').length, 0);
    const before = ['b1', 'b2'].map(picks);
    act({ action: 'set-algorithm', target: 'least-connections' });
    at(14_000);
    assert.ok(picks('b2') - before[1]! < (picks('b1') - before[0]!) / 2, 'fewer by least connections');
  },
  'fourth-worker': ({ at }) => {
    const joined = at(8000);
    const later = at(14_000);
    assert.ok(later.produced > joined.produced);
    assert.equal(later.processed - joined.processed, 2 * (later.produced - joined.produced));
  },
  'two-brokers': ({ at }) => {
    const soon = at(9000);
    const later = at(14_000);
    assert.equal(later.produced, soon.produced);
    const lag = ({ groups }: { groups: readonly { lag: number }[] }) => groups.reduce((sum, each) => sum + each.lag, 0);
    assert.ok(lag(soon) > 0);
    assert.equal(lag(later), 0, 'what lies below the high watermark is read');
    assert.equal(later.losses, 0);
    assert.deepEqual(
      later.partitions.map(({ leader, inSync }: { leader: string; inSync: number }) => `${leader} ${inSync}`),
      ['b3 1', 'b3 1', 'b3 1'],
    );
  },
  'by-hand': ({ at, asked }) => {
    assert.ok(asked.atomic);
    assert.deepEqual([at(1400).atomic, at(1400).committed], [false, 1]);
  },
  'one-is-down': ({ at }) => {
    const { committed, aborted, unblocked } = at(522);
    assert.deepEqual([committed, aborted, unblocked], [0, 1, true]);
  },
  'one-retry': ({ at }) => {
    assert.equal(at(7000).success, 1);
    const later = at(39_000);
    assert.ok(later.success < 0.05 && later.attempts > 1.8 && later.attempts < 2.2);
  },
  'half-the-load': ({ at, act, asked }) => {
    const later = at(60_000);
    assert.deepEqual([asked.success, later.success, later.capacity], [0, 0, 200]);
    assert.ok(later.attempts > 3.9 && later.offered > later.capacity, `${later.attempts} attempts`);
    act({ action: 'set', target: 'customers', args: { name: 'rate', value: '40' } });
    assert.equal(at(90_000).success, 1);
  },
};

describe("the guide's quizzes", () => {
  it('come two or three to a chapter, each with options, a button and an answer', () => {
    const names = withClass(guide, 'chapter').flatMap((chapter) => {
      const quizzes = withClass(chapter, 'quiz');
      assert.ok(quizzes.length >= 2 && quizzes.length <= 3, attribute(chapter, 'id'));
      return quizzes.map((quiz) => {
        const name = attribute(withClass(quiz, 'run')[0]!, 'data-example');
        const options = tagsIn(quiz).filter((tag) => attribute(tag, 'name') === name);
        assert.equal(options.length, 4, name);
        assert.equal(options.filter((option) => attribute(option, 'data-correct') === '').length, 1, name);
        assert.ok(textOf(tagsIn(quiz).find(({ tagName }) => tagName === 'details')!).length > 100, name);
        return name;
      });
    });
    assert.deepEqual(names.sort(), Object.keys(answers).sort());
  });

  for (const [name, check] of Object.entries(answers))
    it(`give the same answer to ${name} as the model of ${examples.get(name)?.tagName}`, async () =>
      check(await run(examples.get(name)!)));

  it('are supplemented by six examples of <ds-raft-cluster> that each emit their expected event', async () => {
    const expected: readonly (readonly [name: string, event: string, untilMs: number])[] = [
      ['hand-over', 'raft.leader', 450],
      ['membership', 'raft.config', 610],
      ['snapshots', 'raft.snapshot', 600],
      ['read-index', 'raft.client', 500],
      ['check-quorum', 'raft.step-down', 1900],
      ['pre-vote', 'raft.pre-vote', 1700],
    ];
    for (const [name, event, untilMs] of expected) {
      const { at, heard } = await run(examples.get(name)!);
      const later = at(untilMs);
      assert.ok(heard(event).length > 0, event);
      if (event === 'raft.client') assert.equal(later.readsStale, 0);
      if (event === 'raft.step-down') assert.equal(heard(event)[0]?.data?.['reason'], 'no-quorum');
      if (event === 'raft.pre-vote') assert.equal(heard('raft.candidate').length, 0);
    }
  });
});
