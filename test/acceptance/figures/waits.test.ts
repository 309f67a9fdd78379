/** Actions and captions that wait for an event. */
import { checkStory } from '../../../src/document/check/story.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { playedSpan } from '../../../src/story/figure/span.ts';
import { writeSource } from '../../../src/story/source/write-source.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { isDeep } from '../../options.ts';
import { pairs, sample } from '../../sample.ts';
import { open, positionsOf, sharedFigure, tagOf } from './support.ts';
import { Sweep } from '../../../src/elements/chart/sweep.ts';
import { findParameter } from '../../../src/story/run/parameters.ts';

const slow = 'election-timeout="10s 11.5s" heartbeat="2s"';
const raft = (children: string, attributes = 'auto-pace'): string =>
  tagOf('raft-cluster', 'none', `nodes="3" client-rate="0" ${slow} ${attributes}`, children);
const failover = `<ds-note when="leader!=none">Leads.</ds-note><ds-at id="fault" time="+3s" do="crash leader"></ds-at>
  <ds-note when="leader=none">Down.</ds-note><ds-note when="leader!=none; term>1">Replaced.</ds-note>`;

/** From the model's log, in µs. */
function timesOf({ story }: Diagram, type: string): number[] {
  const { events } = startRun(story).advance(60_000, () => false);
  return events.filter((event) => event.type === type).map(({ timeUs }) => timeUs);
}
const textsOf = ({ rehearsal }: Diagram): string[] => rehearsal!.beats.flatMap(({ text }) => text || []);
const problemsOf = async (diagram: Diagram): Promise<string[]> =>
  [...diagram.problems, ...(await checkStory(diagram))].map(({ line, text }) => `${line}: ${text}`);
const copyOf = async (diagram: Diagram): Promise<Diagram> =>
  open(await writeSource(diagram, diagram.story, { tag: diagram.figure.element.localName }));

describe('a wait', () => {
  for (const child of [
    '<ds-at when="leader!=none" do="crash leader"></ds-at>',
    '<div data-ds="at" data-ds-when="term>99 or elected" data-ds-do="crash leader"></div>',
  ])
    it(`ends at its event: ${child}`, async () => {
      const diagram = await open(raft(`${child}<ds-at time="+2s" do="recover"></ds-at>`, ''));
      const electedUs = timesOf(diagram, 'raft.leader')[0]!;
      assert.deepEqual(timesOf(diagram, 'fault.crash'), [electedUs]);
      assert.deepEqual(timesOf(diagram, 'fault.recover'), [electedUs + 2e6]);
      assert.deepEqual(await problemsOf(diagram), []);
    });

  it('opens and ends a figure that has no times, and its copy', async () => {
    const written = await open(raft(failover));
    for (const diagram of [written, await copyOf(written)]) {
      const [openMs, endMs] = timesOf(diagram, 'raft.leader').map((us) => us / 1000);
      assert.deepEqual(playedSpan(diagram), { openMs, endMs });
      assert.equal(diagram.stillMs, endMs);
      assert.deepEqual(textsOf(diagram), ['Leads.', 'Down.', 'Replaced.']);
      assert.deepEqual(await problemsOf(diagram), []);
    }
  });

  it('may be for one position of the switch', async () => {
    const diagram = await open(
      raft(`${failover}<ds-slider target="fault" name="time" values="never 3s">Crash</ds-slider>`),
    );
    assert.deepEqual((await positionsOf(diagram)).map(textsOf), [['Leads.', 'Down.', 'Replaced.'], ['Leads.']]);
    assert.deepEqual(await problemsOf(diagram), []);
  });

  it('leaves out an action whose event never comes, and says why', async () => {
    const diagram = await open(
      raft('\n<ds-at when="elected; term>5" do="crash n1"></ds-at><ds-at time="2s" do="crash n2"></ds-at>', ''),
    );
    assert.deepEqual(timesOf(diagram, 'fault.crash'), [2e6]);
    assert.match((await problemsOf(diagram)).join('\n'), /^2: .*did not come true .* it ends with term=1\. Change .*$/);
  });

  it('is found again for each value and seed of a sweep', async () => {
    const { story } = await open(raft('<ds-at when="elected" do="crash leader"></ds-at>', ''));
    const parameter = findParameter(story, undefined, { attribute: 'name', name: 'latency', target: '' });
    const sweep = new Sweep({ story, parameter, entries: ['term'], seeds: 3, timeMs: 30_000 }, [30]);
    sweep.work(() => true);
    assert.equal(sweep.resultOf(30, 'term')!.low, 2);
  });

  it('postpones a heal by its own length, but not one that is written on the tag', async () => {
    const split = (more = '') => open(tagOf('network-partition', 'split-brain', `detect-timeout="10s" ${more}`));
    const diagram = await split();
    const writtenMs = diagram.story.recipe.actions.find(({ args }) => args?.['value'] === '€8')!.timeMs;
    assert.deepEqual(timesOf(diagram, 'fault.heal'), [Math.round(1000 * (writtenMs + 2000))]);
    assert.deepEqual(timesOf(await split('heal-at="30s"'), 'fault.heal'), [30e6]);
  });

  it('reports a setting that it cannot postpone', async () => {
    const diagram = await open(
      tagOf('network-partition', 'none', '', '<ds-at when="one-primary" postpones="heal"></ds-at>'),
    );
    assert.match((await problemsOf(diagram)).join('\n'), /^.*postpones="heal".*partition-at, heal-at.*$/);
  });

  it('reports an unknown condition once', async () => {
    const diagram = await open(raft('<ds-at when="term>5 or electd" do="crash n1"></ds-at>', ''));
    assert.match((await problemsOf(diagram)).join('\n'), /^.*“electd” is not .*elected.*$/);
  });

  it('neither blocks nor moves a built-in figure', async () => {
    const plain = await open(tagOf('raft-cluster', 'heartbeats', slow));
    const edited = await open(tagOf('raft-cluster', 'heartbeats', slow, '<ds-note when="replaced">Mine.</ds-note>'));
    for (const diagram of [edited, await copyOf(edited)]) {
      assert.deepEqual(timesOf(diagram, 'fault.crash'), timesOf(plain, 'fault.crash'));
      assert.deepEqual(textsOf(diagram), [...textsOf(plain).slice(0, -1), 'Mine.']);
    }
  });
});

describe('with the numbers of real products', () => {
  it('consumer-failover waits for the session timeout, at a pace that a reader can sit through', async () => {
    const diagram = await open(tagOf('message-queue', 'consumer-failover', 'session-timeout="45s"'));
    assert.match(textsOf(diagram).at(-1)!, /^The group gave/);
    assert.ok(diagram.stillMs > 45_000 && startRun(diagram.story).paceAt(30_000) > 10_000);
  });

  it('lost-write waits for an automatic failover, and promotes no second replica', async () => {
    const diagram = await open(tagOf('replication', 'lost-write', 'replicas="2" failover="auto" failover-after="30s"'));
    const run = startRun(diagram.story);
    const failovers = run.advance(40_000, () => false).events.filter(({ type }) => type === 'replication.failover');
    assert.deepEqual(
      failovers.map(({ timeUs }) => timeUs > 30e6),
      [true],
    );
    assert.match(textsOf(diagram).at(-1)!, /that write is lost/);
  });

  const copies = ['replication-lag', 'lost-write', 'synchronous-replication', 'semi-synchronous', 'stale-profile'];
  it('health-checks waits for probes that are 30 s apart', async () => {
    const plain = await sharedFigure('load-balancer', 'health-checks');
    const source = await writeSource(plain, plain.story, { tag: 'ds-load-balancer' });
    const diagram = await open(source.replace('550ms', '30s'));
    assert.deepEqual(textsOf(diagram), textsOf(plain));
    assert.ok(diagram.stillMs > 60_000);
  });

  it('queue-absorbs does not call workers of different speeds identical', async () => {
    const diagram = await open(tagOf('system', 'queue-absorbs', 'overrides="packing.time=200ms"'));
    assert.match(textsOf(diagram)[0]!, /^Suddenly/);
  });

  it('blocked-write calls no write blocked if the primary gives up within one latency', async () => {
    const [off, on] = (await positionsOf(await sharedFigure('replication', 'blocked-write'))).map(textsOf);
    const distant = await open(tagOf('replication', 'blocked-write', 'latency="2s" failover-after="30s"'));
    assert.deepEqual((await positionsOf(distant)).map(textsOf), [off, on!.filter((text) => !text.includes('blocked'))]);
    assert.deepEqual(await problemsOf(distant), []);
  });

  it('heartbeats calls a crash unnoticed only after several heartbeats were due', async () => {
    const [, patient] = await positionsOf(await open(tagOf('raft-cluster', 'heartbeats', slow)));
    assert.ok(patient!.rehearsal!.beats.at(-1)!.fromMs > 20_000);
  });

  const commits = ['atomic-commit', 'coordinator-crash', 'one-votes-no', 'replicated-coordinator'];
  const elections = ['heartbeats', 'leader-election', 'majority-commit', 'election-restriction', 'deposed-leader'];
  for (const [slug, names, ...variants] of [
    ['cap-theorem', ['stale-read', 'majority-quorum', 'single-point-of-failure'], 'latency="200ms" timeout="10s"'],
    ['cap-theorem', ['overlapping-quorums', 'concurrent-versions'], 'latency="500ms"'],
    [
      'network-partition',
      ['split-brain', 'vector-clocks', 'crdt'],
      'detect-timeout="10s" heal-at="30s"',
      'detect-timeout="10s"',
    ],
    [
      'network-partition',
      ['failure-detection', 'majority-vote', 'fencing', 'last-write-wins', 'clock-skew'],
      'detect-timeout="10s"',
    ],
    ['message-queue', ['consumer-failover'], 'session-timeout="45s"'],
    ['message-queue', ['consumer-failover'], 'session-timeout="10s"'],
    // The other server wins the race.
    ['network-partition', ['fencing'], 'detect-timeout="3s"'],
    ['raft-cluster', ['tied-votes'], 'election-timeout="10s 10s"'],
    ['checkout', ['dual-write', 'outbox', 'saga'], 'latency="200ms"'],
    ['checkout', ['saga'], 'latency="20ms"'],
    ['load-balancer', ['horizontal-scaling'], 'latency="200ms"'],
    ['load-balancer', ['health-checks'], 'health-timeout="5s" unhealthy-after="2" healthy-after="5"'],
    ['observability', ['distributed-tracing', 'correlation-id'], 'latency="80ms"'],
    ['service-mesh', ['canary-release', 'mutual-tls', 'sidecar-proxy'], 'latency="200ms"'],
    ['service-mesh', ['outlier-detection'], 'timeout="15s" ejection-time="30s" outlier-interval="10s"'],
    ['system', ['breaker'], 'overrides="web>advice.timeout=30s; web>advice.breaker-time=60s"'],
    ['system', ['thundering-herd'], 'overrides="customers.backoff=5s"'],
    ['two-phase-commit', commits, 'timeout="60s" latency="200ms"'],
    ['two-phase-commit', ['atomic-commit'], 'latency="1ms"'],
    ['message-queue', ['redelivery'], 'receive="poll" visibility-timeout="30s"'],
    ['message-queue', ['at-least-once-delivery', 'exactly-once-processing'], 'session-timeout="45s"'],
    ['message-queue', ['visibility-timeout'], 'process-time="90s"'],
    ['overview', ['fault-tolerance'], 'latency="80ms"'],
    ['overview', ['fault-tolerance'], 'latency="600ms"'],
    [
      'raft-cluster',
      elections,
      'latency="1ms"',
      slow,
      'election-timeout="10s"',
      'election-timeout="1s 2s" heartbeat="100ms"',
    ],
    ['replication', copies, 'latency="200ms"', 'latency="2s" failover-after="30s"', 'apply-time="2s"'],
    ['replication', ['blocked-write'], 'latency="200ms"', 'apply-time="2s"'],
  ] as const) {
    // The same code copies every figure, so one copy stands for those in its row. The breaker has a minute of
    // traffic, so the other system stands for it.
    const copied = sample<string>(names, 1, variants[0]).filter((name) => isDeep || name !== 'breaker');
    for (const [name, attributes] of pairs<string, string>(names, variants, slug))
      it(`${name} tells the same stories with ${attributes}`, async () => {
        const usual = (await positionsOf(await sharedFigure(slug, name))).map(textsOf);
        const tag = await open(tagOf(slug, name, attributes));
        for (const diagram of copied.includes(name) ? [tag, await copyOf(tag)] : [tag]) {
          assert.deepEqual((await positionsOf(diagram)).map(textsOf), usual);
          assert.deepEqual(await problemsOf(diagram), []);
        }
      });
  }
});
