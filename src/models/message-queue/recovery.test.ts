/** Commit, election and redelivery behaviour, following Kafka 4.2 and RabbitMQ. */
import { assert } from '../../../test/assert.ts';
import type { Action } from '../kernel/model.ts';
import { Simulation } from '../kernel/simulation.ts';
import type { QueueConfig, QueueState } from './cluster.ts';
import type { QueueSettings } from './config.ts';
import { queueConfig } from './config.ts';
import { messageQueue } from './model.ts';
import { LATEST } from './offsets.ts';

const ms = 1000;

function start(settings: QueueSettings): Simulation<QueueConfig, QueueState> {
  const config = queueConfig({ groups: 'A:1', partitions: 1, latency: 20, ...settings });
  return new Simulation({
    model: messageQueue(),
    config,
    seed: 1,
    reconfigure: (before, name, value) => ({ ...before, [name]: value }),
  });
}
const part = ({ state }: Simulation<QueueConfig, QueueState>) => state.controller.parts[0]!;
function act(run: Simulation<QueueConfig, QueueState>, atMs: number, ...actions: readonly Action[]): void {
  run.runTo(atMs * ms);
  for (const action of actions) assert.ok(run.act(action).ok, `${action.action} ${action.target ?? ''}`);
}

describe('A partition with fewer in-sync replicas than required', () => {
  it('stops committing, even with acks=1, until enough replicas return (KIP-966)', () => {
    const run = start({ acks: '1' });
    act(run, 4000, { action: 'crash', target: 'b2' }, { action: 'crash', target: 'b3' });
    run.runTo(12_000 * ms);
    const { log, highWatermark } = run.state.brokers.get('b1')!.replicas.get(0)!;
    run.runTo(16_000 * ms);
    const later = run.state.brokers.get('b1')!.replicas.get(0)!;
    assert.deepEqual([part(run).isr, later.highWatermark], [['b1'], highWatermark]);
    assert.ok(later.log.endOffset >= log.endOffset && later.log.endOffset > highWatermark + 5, 'writes go on');
    act(run, 16_000, { action: 'recover' });
    run.runTo(26_000 * ms);
    assert.ok(run.state.brokers.get('b1')!.replicas.get(0)!.highWatermark > highWatermark + 20);
  });

  it('elects an eligible replica when the last in-sync one fails', () => {
    const run = start({});
    act(run, 4000, { action: 'crash', target: 'b3' });
    act(run, 9000, { action: 'freeze', target: 'b2' });
    run.runTo(15_000 * ms);
    assert.deepEqual([part(run).isr, part(run).eligible], [['b1'], ['b2']]);
    act(run, 15_000, { action: 'crash', target: 'b1' });
    run.runTo(20_000 * ms);
    assert.deepEqual([part(run).leader, part(run).eligible], [null, ['b1', 'b2']]);
    act(run, 20_000, { action: 'thaw', target: 'b2' });
    run.runTo(25_000 * ms);
    assert.deepEqual([part(run).leader, run.state.ledger.losses], ['b2', 0]);
  });

  it('stops treating a replica as eligible once a lower minimum lets the leader commit without it', () => {
    const run = start({});
    act(run, 4000, { action: 'crash', target: 'b3' });
    act(run, 9000, { action: 'freeze', target: 'b2' });
    act(run, 15_000, { action: 'set', args: { name: 'minInsyncReplicas', value: 1 } });
    const highWatermark = (): number => run.state.brokers.get('b1')!.replicas.get(0)!.highWatermark;
    const before = highWatermark();
    run.runTo(18_000 * ms);
    assert.deepEqual([part(run).eligible, highWatermark() > before], [undefined, true]);
    act(run, 18_000, { action: 'crash', target: 'b1' }, { action: 'thaw', target: 'b2' });
    run.runTo(28_000 * ms);
    assert.deepEqual([part(run).leader, run.state.ledger.losses], [null, 0]);
  });

  it('waits for the last leader after all brokers crash, because restarted brokers are not eligible', () => {
    const run = start({});
    act(run, 4000, { action: 'crash', target: 'b3' });
    act(run, 9000, { action: 'crash', target: 'b2' });
    act(run, 14_000, { action: 'crash', target: 'b1' });
    act(run, 19_000, { action: 'recover', target: 'b3' }, { action: 'recover', target: 'b2' });
    run.runTo(25_000 * ms);
    assert.deepEqual([part(run).leader, part(run).lastLeader, part(run).eligible], [null, 'b1', ['b1']]);
    act(run, 25_000, { action: 'recover', target: 'b1' });
    run.runTo(35_000 * ms);
    assert.deepEqual([part(run).leader, run.state.ledger.losses], ['b1', 0]);
  });
});

describe('A group without a committed offset', () => {
  const drop = (target: string, type: string, count = 1): Action => ({ action: 'drop', target, args: { type, count } });
  const withDefaults = (settings: QueueSettings): Simulation<QueueConfig, QueueState> =>
    new Simulation({ model: messageQueue(), config: queueConfig(settings), seed: 1 });

  it('gets no latest offset from a new leader whose high watermark lags (KIP-207)', () => {
    const run = withDefaults({ delivery: 'exactly-once', groups: 'A:3@latest,B:1@latest,C:1' });
    const position = (member: string) => run.state.members.get(member)!.claims.get(1)!.position;
    act(run, 0, drop('g1-2>b1', 'join-group'));
    act(run, 100, { action: 'produce' });
    act(run, 1250, drop('b2>b1', 'fetch-reply'));
    act(run, 1400, { action: 'cut', args: { groups: 'p1,b2,b3,g1-2,g1-3,g2-1,g3-1|p2,b1,g1-1' } });
    act(run, 6200, { action: 'heal' });
    assert.equal(position('g1-1'), 1);
    run.runTo(10_000 * ms);
    assert.deepEqual([run.state.brokers.get('b1')!.replicas.get(1)!.highWatermark, position('g1-2')], [0, LATEST]);
    run.runTo(25_000 * ms);
    assert.ok(run.state.groups.get('A')!.committed.get(1)! > 1, 'the group goes on');
    assert.equal(run.state.ledger.duplicates, 0);
  });

  it('loses nothing by default if it crashes before the first commit, with exactly-once delivery', () => {
    for (const crashMs of [2500, 3500, 9000]) {
      const run = withDefaults({ groups: 'billing:2', delivery: 'exactly-once' });
      act(run, crashMs, { action: 'crash', target: 'g1-1' });
      run.runTo(40_000 * ms);
      const { losses, duplicates, processed } = run.state.ledger;
      assert.deepEqual([losses, duplicates, processed > 20], [0, 0, true], `a crash at ${crashMs} ms`);
    }
  });

  it('skips records when it rejoins at the latest offset, but not at the earliest', () => {
    for (const [reset, reason] of [
      ['latest', 'skipped'],
      ['earliest', undefined],
    ] as const) {
      const run = withDefaults({ groups: `A:3,B:1@${reset},C:1@earliest`, sessionTimeout: 4000 });
      act(run, 1750, drop('g2-1>b3', 'consume'));
      act(run, 4500, drop('g2-1>b2', 'group-heartbeat', 2));
      run.runTo(10_250 * ms);
      assert.equal(run.state.ledger.latestLoss?.reason, reason, reset);
    }
  });
});

describe('Producer retries', () => {
  it('create duplicates with acks=1, but not with the idempotent acks=all', () => {
    for (const [acks, repeats] of [
      ['all', false],
      ['1', true],
    ] as const) {
      const run = start({ acks, groups: '', loss: 0.15, produceRate: 10 });
      run.runTo(60_000 * ms);
      const ids = run.state.brokers
        .get(part(run).leader!)!
        .replicas.get(0)!
        .log.sealed.flatMap(({ records }) => records.map(({ id }) => id));
      assert.ok(ids.length > 50, String(ids.length));
      assert.equal(new Set(ids).size < ids.length, repeats, `acks=${acks}`);
      assert.equal(run.state.ledger.duplicates > 0, repeats);
    }
  });
});

describe('A queue whose consumer dies', () => {
  const until = (receive: string): number => {
    const run = start({ mode: 'queue', groups: 'A:2', receive, processTime: 5000, visibilityTimeout: 20_000 });
    act(run, 4000, { action: 'crash', target: 'g1-1' });
    const held = (): boolean => [...run.state.queue.messages.values()].some(({ member }) => member === 'g1-1');
    assert.ok(held());
    while (held()) run.step();
    return run.nowUs / ms - 4000;
  };

  it('requeues its messages as soon as the connection closes, as in RabbitMQ', () => {
    assert.ok(until('push') < 100, String(until('push')));
  });

  it('waits for the visibility timeout if the consumer was polling, as in Amazon SQS', () => {
    assert.ok(until('poll') > 10_000, String(until('poll')));
  });
});
