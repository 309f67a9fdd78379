/** Readouts in situations that random runs rarely reach. The oracles check every moment of these runs too. */
import type { CapState } from '../../../src/models/cap-theorem/state.ts';
import { assert } from '../../assert.ts';
import type { Script } from './support/oracle.ts';
import { loadOracle } from './support/oracles.ts';
import { playScript } from './support/verify.ts';
import { at, play, setAt } from './support/scripts.ts';
import { Simulation } from '../../../src/models/kernel/simulation.ts';
import { messageQueue, queueConfig } from '../../../src/models/message-queue/model.ts';

describe('a Raft cluster', () => {
  it('does not count a split vote that one candidate wins after all', async () => {
    const { readouts } = await play('raft-cluster', {
      settings: {},
      actions: [at(1, 'cut', 'n1'), at(2, 'timeout', 'n1'), at(2, 'timeout', 'n2'), at(5, 'timeout', 'n1')],
      untilMs: 100,
    });
    assert.deepEqual([readouts['leader'], readouts['term'], readouts['splitVotes']], ['n2', 1, 0]);
  });

  it('remembers that it had a leader after dozens of failed elections', async () => {
    const crashes = ['n1', 'n2', 'n3'].map((node) => at(1000, 'crash', node));
    const { sentence, readouts } = await play('raft-cluster', {
      settings: { nodes: '3', clientRate: '0' },
      actions: [...crashes, at(1000, 'recover', 'n1'), at(11_000, 'crash', 'n1'), at(11_001, 'recover')],
      untilMs: 11_001,
      everyMs: 1000,
    });
    assert.ok(Number(readouts['elections']) > 33);
    assert.ok(!sentence.includes('yet'), sentence);
  });

  it('does not call its first leader a successor', async () => {
    const { concept, oracle } = await loadOracle('raft-cluster');
    const isSuccession = (...actions: Script['actions']) =>
      concept.captions!['raft-cluster.note.successor']!(
        playScript(concept, oracle, { settings: {}, actions, untilMs: 1000, everyMs: 500 }),
      );
    assert.deepEqual([isSuccession(at(1, 'crash', 'n3')), isSuccession(at(450, 'crash', 'leader'))], [false, true]);
  });

  it('shows a candidate the refusal of its own term, not an earlier one', async () => {
    const { answers } = await play('raft-cluster', {
      settings: { nodes: '3', clientRate: '0', latency: '15', jitter: '0' },
      actions: [
        at(0, 'arrange', undefined, { logs: '1|1 1|1' }),
        at(1, 'crash', 'n3'),
        at(2, 'timeout', 'n1'),
        at(2, 'timeout', 'n2'),
        at(40, 'timeout', 'n1'),
        // n2 refuses at 55 ms, and sends a request of its own that is still in flight at the end.
        at(55, 'slow', 'n2'),
        at(55, 'timeout', 'n2'),
      ],
      untilMs: 70,
    });
    assert.equal(answers.find(({ node }) => node === 'n1')?.text, 'Rejected: log behind');
  });
});

describe('two-phase commit', () => {
  it('remembers a long lock that a crash released', async () => {
    const { readouts } = await play('two-phase-commit', {
      settings: { transactionRate: '0', latency: '20', jitter: '0' },
      actions: [at(100, 'begin'), at(122, 'freeze', 'p1'), at(3120, 'crash', 'p1')],
      untilMs: 3120,
    });
    assert.equal(readouts['longestLock'], 3000);
  });

  it('does not say that a deposed leader collects votes for a transaction that its successor aborted', async () => {
    const { sentence, readouts } = await play('two-phase-commit', {
      settings: { transactionRate: '0', latency: '20', jitter: '0', coordinatorReplicas: '3' },
      actions: [at(100, 'begin'), at(110, 'freeze', 'c1'), at(5000, 'crash', 'c2'), at(5000, 'crash', 'c3')],
      untilMs: 5001,
    });
    assert.equal(readouts['aborted'], 1);
    assert.ok(sentence.includes('No transaction is in progress.'), sentence);
  });
});

describe('a primary with replicas', () => {
  it('does not put hundreds of lost writes at risk when a replica that has them is promoted', async () => {
    const { readouts } = await play('replication', {
      settings: { mode: 'async', replicas: '3', writeRate: '32', failover: 'manual' },
      actions: [
        at(1000, 'cut', 'r3'),
        at(12_000, 'crash', 'p1'),
        at(12_000, 'wipe', 'r2'),
        at(12_000, 'promote', 'r3'),
        at(12_000, 'promote', 'r1'),
      ],
      untilMs: 12_200,
      everyMs: 1000,
    });
    const [lost, atRisk] = [Number(readouts['lostInAll']), Number(readouts['atRisk'])];
    assert.ok(lost > 300, `${lost} lost`);
    assert.equal(lost + atRisk, readouts['writesConfirmed']);
  });
});

describe('a replicated register', () => {
  const quiet = { readRate: '0', writeRate: '0', partitionAt: 'never', healAt: 'never', jitter: '0' };

  it('does not lose the winner of a conflict when its node overwrites it', async () => {
    const write = (timeMs: number, node: string) => at(timeMs, 'write', node);
    const { readouts } = await play('cap-theorem', {
      settings: { ...quiet, choose: 'ap' },
      actions: [at(1, 'cut', 'n2>n1'), write(100, 'n2'), write(110, 'n1'), write(500, 'n1'), write(900, 'n1')],
      untilMs: 1200,
    });
    assert.deepEqual([readouts['conflicts'], readouts['lostWrites']], [1, 1]);
  });

  it('does not lose an overwritten write when a node on which it won a conflict is wiped', async () => {
    const cuts = ['n1>n2', 'n1>n3', 'n3>n1', 'n3>n2'].map((link) => at(1, 'cut', link));
    const { readouts } = await play('cap-theorem', {
      settings: { ...quiet, choose: 'ap' },
      actions: [
        ...cuts,
        at(100, 'write', 'n3'),
        at(110, 'write', 'n2'),
        at(400, 'cut', 'n2>n3'),
        at(500, 'write', 'n2'),
        at(900, 'wipe', 'n3'),
      ],
      untilMs: 900,
    });
    assert.deepEqual([readouts['conflicts'], readouts['lostWrites']], [1, 1]);
  });

  it('does not let a write that was retried on another node conflict with itself', async () => {
    const { state, readouts } = await play<CapState>('cap-theorem', {
      settings: { ...quiet, choose: 'ca', timeout: '2s' },
      actions: [at(1, 'cut', 'n1>n2'), at(1, 'cut', 'n1>n3'), at(100, 'write', 'n2'), at(1000, 'heal')],
      untilMs: 2000,
    });
    assert.deepEqual([...state.replicas.get('n3')!.copies.get('x')![0]!.clock.keys()].sort(), ['n1', 'n2']);
    assert.deepEqual([readouts['answered'], readouts['conflicts'], readouts['lostWrites']], [1, 0, 0]);
  });

  it('does not say that errors keep reads correct after a stale read', async () => {
    const wipes = ['n1', 'n2', 'n3'].map((node) => at(500, 'wipe', node));
    const { sentence, readouts } = await play('cap-theorem', {
      settings: quiet,
      actions: [at(1, 'write', 'n1'), ...wipes, at(501, 'recover'), at(600, 'read', 'n1'), at(1000, 'cut', 'n1')],
      untilMs: 1000,
    });
    assert.equal(readouts['staleReads'], 1);
    assert.ok(!sentence.includes('correct'), sentence);
  });

  for (const [from, to] of [
    ['cp', 'ca'],
    ['ca', 'ap'],
  ] as const)
    it(`stores a write that began under ${from} before ${to} confirms it`, async () => {
      const { state, readouts } = await play<CapState>('cap-theorem', {
        settings: { ...quiet, choose: from, timeout: '2s' },
        actions: [at(1, 'cut', 'n3'), at(100, 'write', 'n3', { value: 'a' }), at(150, 'choose', to)],
        untilMs: 1000,
      });
      assert.deepEqual([readouts['answered'], state.replicas.get('n3')!.copies.get('x')?.[0]?.value], [1, 'a']);
    });
});

describe('a partitioned network', () => {
  const settings = { writeRate: '0', partitionAt: 'never', healAt: 'never' };

  it('stops serving a side as soon as `kind` closes the bridge', async () => {
    const { readouts } = await play('network-partition', {
      settings: { ...settings, partition: 'n1,n2|n3,n4', kind: 'partial', policy: 'quorum' },
      actions: [at(100, 'cut'), setAt(110, 'kind', 'full')],
      untilMs: 110,
    });
    assert.deepEqual(
      (readouts['sides'] as readonly { readonly served: boolean }[]).map(({ served }) => served),
      [false, false],
    );
  });

  it('counts a write once if it outlives one wipe and is lost in another', async () => {
    const { readouts } = await play('network-partition', {
      settings: { ...settings, resolve: 'crdt' },
      actions: [
        at(1, 'cut', undefined, { groups: 'n1|n2,n3,n4' }),
        at(100, 'write', 'n1'),
        // The copies have not reached the wall yet, so they arrive after all.
        at(350, 'wipe', 'n1'),
        at(351, 'heal'),
        ...['n2', 'n3', 'n4'].map((node) => at(900, 'crash', node)),
        ...['n1', 'n2', 'n3', 'n4'].map((node) => at(2000, 'wipe', node)),
      ],
      untilMs: 2100,
    });
    assert.equal(readouts['lostUpdates'], 1);
  });

  it('blames the wipe that lost a write, after a wipe that lost nothing', async () => {
    const { sentence } = await play('network-partition', {
      settings,
      actions: [
        at(1, 'cut', undefined, { groups: 'n1|n2,n3,n4' }),
        at(100, 'write', 'n1'),
        at(500, 'wipe', 'n1'),
        at(600, 'wipe', 'n4'),
        at(700, 'heal'),
        at(700, 'recover'),
      ],
      untilMs: 6000,
    });
    assert.equal(sentence, 'One accepted write is lost. The disk that held it is lost.');
  });

  for (const crdt of ['lww-register', 'g-counter', 'pn-counter', 'or-set'])
    it(`counts a write to a ${crdt} as lost when its only copy is wiped`, async () => {
      const { readouts } = await play('network-partition', {
        settings: { ...settings, resolve: 'crdt', crdt },
        actions: [at(1, 'cut', undefined, { groups: 'n1|n2,n3,n4' }), at(100, 'write', 'n1'), at(900, 'wipe', 'n1')],
        untilMs: 900,
      });
      assert.equal(readouts['lostUpdates'], 1);
    });
});

describe('a stream that leaves exactly-once', () => {
  it('counts no duplicate when a transaction shows the first effects of expired records', async () => {
    const slow = { groups: 'A:1@latest', partitions: '1', retention: '1000', processTime: '1000', produceRate: '4' };
    const { readouts } = await play('message-queue', {
      settings: { ...slow, delivery: 'exactly-once', latency: '250', jitter: '0' },
      actions: [at(8500, 'set-delivery', 'at-least-once')],
      untilMs: 10_500,
      everyMs: 1000,
    });
    assert.ok(Number(readouts['processed']) >= 4);
    assert.equal(readouts['duplicates'], 0);
  });
});

describe('a queue whose consumer is down', () => {
  const settings = { mode: 'queue', groups: 'A:1', receive: 'poll', processTime: '5000', visibilityTimeout: '4000' };
  const crash = at(3000, 'crash', 'g1-1');

  it('says that the visibility timeout has ended while the broker is frozen', async () => {
    const actions = [crash, at(4000, 'freeze', 'b1')];
    const { sentence } = await play('message-queue', { settings, actions, untilMs: 6500 });
    assert.ok(sentence.includes('timeout has ended'), sentence);
  });

  it('does not promise another delivery after the last one', async () => {
    const { sentence } = await play('message-queue', {
      settings: { ...settings, maxDeliveries: '1' },
      actions: [crash],
      untilMs: 3500,
    });
    assert.ok(sentence.includes('will be dead-lettered'), sentence);
  });
});

describe('a queue without acknowledgements', () => {
  it('counts no duplicate while consumers hold over a thousand messages', () => {
    const settings = { mode: 'queue', delivery: 'at-most-once', groups: 'A:12', prefetch: 100, produceRate: 100 };
    const config = queueConfig({ ...settings, processTime: 1000 });
    const simulation = new Simulation({ model: messageQueue(), config, seed: 1 });
    simulation.runTo(25_000_000);
    const { ledger, queue } = simulation.state;
    assert.ok(queue.unprocessed.size > 1100 && ledger.processed > 200);
    assert.equal(ledger.duplicates, 0);
  });
});
