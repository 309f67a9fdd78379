/** The causes and counts of losses and duplicates. The oracle checks every sentence of these runs too. */
import type { QueueState } from '../../../../src/models/message-queue/cluster.ts';
import { assert } from '../../../assert.ts';
import type { Script } from '../support/oracle.ts';
import { loadOracle } from '../support/oracles.ts';
import type { Timed } from '../support/scripts.ts';
import { at, play } from '../support/scripts.ts';
import { playScript } from '../support/verify.ts';

const run = (settings: Script['settings'], actions: readonly Timed[], untilMs: number) =>
  play<QueueState>('message-queue', { settings, actions, untilMs, everyMs: 250 });
const drop = (timeMs: number, link: string, type: string, count = 1): Timed =>
  at(timeMs, 'drop', link, { type, count });

const single = { producers: '1', produceRate: '0', partitions: '1', groups: 'A:1@earliest' };
const queue = { ...single, mode: 'queue' };
const produce = at(3000, 'produce');

describe('a duplicate in a message queue', () => {
  const cases: readonly (readonly [string, Script['settings'], readonly Timed[], number, RegExp])[] = [
    [
      'a late acknowledgement',
      { ...queue, visibilityTimeout: '2s' },
      [produce, at(3000, 'delay', 'g1-1>b1', { type: 'settle', by: 3000 })],
      8000,
      /visibility timeout ended before an acknowledgement arrived/,
    ],
    [
      'a lost acknowledgement',
      { ...queue, visibilityTimeout: '2s' },
      [produce, drop(3000, 'g1-1>b1', 'settle')],
      8500,
      /acknowledgement never reached the queue/,
    ],
    [
      'a frozen consumer that finishes last',
      { ...queue, groups: 'A:2', sessionTimeout: '3s' },
      [produce, at(3600, 'freeze', 'g1-1'), at(10_000, 'thaw', 'g1-1')],
      10_500,
      /gave up its consumer’s connection/,
    ],
    [
      'a retry of a message that is already deleted',
      queue,
      [produce, drop(3000, 'b1>p1', 'produce-reply')],
      8000,
      /sent the record again/,
    ],
    [
      'a first attempt that arrives after its retry',
      { ...single, acks: '1' },
      [produce, at(3000, 'delay', 'p1>b1', { type: 'produce', by: 6000 })],
      9500,
      /sent the record again/,
    ],
    [
      'an offset that was not committed yet',
      { ...single, commit: 'auto', autoCommitInterval: '60s' },
      [produce, at(6000, 'crash', 'g1-1'), at(6000, 'recover', 'g1-1')],
      9000,
      /reassigned before its offset was committed/,
    ],
    [
      'an offset reset during a transaction',
      { ...single, delivery: 'exactly-once' },
      [produce, at(6500, 'seek-offset', 'A', { offset: 0 })],
      12_000,
      /went back to an earlier offset/,
    ],
  ];
  for (const [cause, settings, actions, untilMs, expected] of cases)
    it(`is explained by ${cause}`, async () => {
      const { sentence, readouts } = await run(settings, actions, untilMs);
      assert.equal(readouts['duplicates'], 1);
      assert.match(sentence, expected);
    });

  it('cannot be blamed on anything else when the acknowledgement was late', async () => {
    const { concept, oracle } = await loadOracle('message-queue');
    const [, settings, actions, untilMs] = cases[0]!;
    for (const reason of ['ack-lost', 'disconnected', 'resent', 'uncommitted', 'reread']) {
      const sentence: typeof concept.sentence = ({ state, text }) => ({
        strong: '',
        rest: (state as QueueState).ledger.duplicates > 0 ? text(`message-queue.repeated.${reason}` as never) : '',
      });
      const script = { settings, actions, untilMs, everyMs: 2000 };
      assert.throws(() => playScript({ ...concept, sentence }, oracle, script), /possible causes are: timeout\n/);
    }
  });
});

describe('the losses of a message queue', () => {
  for (const delivery of ['at-least-once', 'exactly-once'])
    it(`include an expired record that a consumer holds when it dies, with ${delivery}`, async () => {
      const settings = { ...single, delivery, retention: '1s', processTime: '20s' };
      assert.equal((await run(settings, [produce], 30_000)).readouts['losses'], 0);
      const { readouts, sentence } = await run(settings, [produce, at(12_000, 'crash', 'g1-1')], 12_500);
      assert.deepEqual([readouts['losses'], readouts['processed']], [1, 0]);
      assert.match(sentence, /missed at least one record\. Retention deleted it/);
    });

  it('include an expired record whose response is never used', async () => {
    const actions = [produce, at(3900, 'delay', 'b1>g1-1', { type: 'consume-reply', by: 10_000, count: 2 })];
    const { readouts } = await run({ ...single, retention: '1s' }, actions, 20_000);
    assert.deepEqual([readouts['losses'], readouts['processed']], [1, 0]);
  });

  it('include what a consumer holds or has not read when it dies, with acks="0"', async () => {
    const settings = { ...queue, acks: '0', prefetch: '2', processTime: '5s' };
    const actions = [produce, at(4000, 'freeze', 'g1-1'), at(4000, 'produce'), at(5000, 'crash', 'g1-1')];
    assert.equal((await run(settings, actions, 5500)).readouts['losses'], 2);
  });

  it('include a record that a replaced leader appends, with acks="0"', async () => {
    const actions = [at(2900, 'freeze', 'b1'), produce, at(10_000, 'thaw', 'b1')];
    const { readouts } = await run({ ...single, acks: '0' }, actions, 15_000);
    assert.deepEqual([readouts['losses'], readouts['processed']], [1, 0]);
  });

  it('do not blame an acknowledgement that was never sent, with acks="0"', async () => {
    const { sentence } = await run(
      { ...single, acks: '0' },
      [produce, at(3300, 'crash', 'b1'), drop(3000, 'b1>b2', 'fetch-reply')],
      7000,
    );
    assert.match(sentence, /record is lost\. Its producer did not wait/);
  });

  it('leave out an unreplicated record whose producer missed the acknowledgement and will retry', async () => {
    const settings = { ...single, acks: '1', brokerSession: '1500ms' };
    const failure = [produce, drop(3000, 'b1>b2', 'fetch-reply'), at(3300, 'crash', 'b1')];
    assert.equal((await run(settings, failure, 6500)).readouts['losses'], 1);
    const unheard = [...failure, drop(3000, 'b1>p1', 'produce-reply')];
    assert.equal((await run(settings, unheard, 6500)).readouts['losses'], 0);
    assert.equal((await run(settings, unheard, 20_000)).readouts['processed'], 1);
  });

  it('leave out a delivery that the queue still has when acknowledgements are turned off', async () => {
    const actions = [produce, at(3300, 'set-delivery', 'at-most-once'), drop(3300, 'b1>g1-1', 'deliver')];
    const { readouts } = await run(queue, actions, 20_000);
    assert.deepEqual([readouts['losses'], readouts['processed']], [0, 1]);
  });

  for (const [link, losses] of [
    ['p1>b1', 1],
    ['b1>p1', 0],
  ] as const)
    it(`count a record that its producer gives up only if it was not stored, with ${link} cut`, async () => {
      const script = { settings: single, actions: [at(0, 'cut', link), produce], untilMs: 124_000, everyMs: 4000 };
      const { readouts } = await play('message-queue', script);
      assert.deepEqual([readouts['losses'], readouts['processed']], [losses, 1 - losses]);
    });
});

describe('the status of a message queue', () => {
  const crash = (member: string): Timed => at(3000, 'crash', member);

  it('names a consumer that stays down', async () => {
    const queued = await run({ mode: 'queue', groups: 'A:2' }, [crash('g1-1')], 10_000);
    assert.match(queued.sentence, /^g1-1 is down\. 1 of 2 consumers is working\. When a connection closes/);
    const streamed = await run({ groups: 'A:3', sessionTimeout: '2s' }, [crash('g1-1'), crash('g1-2')], 12_000);
    assert.match(
      streamed.sentence,
      /^g1-1 and g1-2 are down\. g1-3 has taken over from g1-1\. Group A has 1 of 3 consumers working\./,
    );
  });

  it('names a consumer that is stuck on a record', async () => {
    const poison = at(3000, 'produce', undefined, { value: 'poison' });
    const { sentence } = await run({ ...single, maxDeliveries: '1000' }, [poison], 20_000);
    assert.match(sentence, /^g1-1 is stuck on record 0 of P0\./);
  });

  for (const [cause, settings, actions, untilMs] of [
    ['frozen', single, [produce, at(3000, 'freeze', 'g1-1')], 5000],
    ['cut off', { ...single, sessionTimeout: '60s' }, [produce, at(3000, 'cut', 'b1>g1-1')], 9000],
    ['too slow', { ...single, produceRate: '1', processTime: '2s' }, [], 4000],
  ] as const)
    it(`does not say that a group keeps up while its consumer is ${cause}`, async () => {
      assert.match(
        (await run(settings, actions, untilMs)).sentence,
        /Group A is behind\.|No consumer has taken over P0/,
      );
    });

  it('mentions it after other trouble', async () => {
    const { sentence } = await run({ groups: 'A:3' }, [crash('g1-1'), at(3000, 'crash', 'b1')], 4000);
    assert.match(sentence, /^b1 and g1-1 are down\. P0 cannot be read/);
  });
});

describe('the buttons of a message queue', () => {
  const crashes = (...ids: string[]) => ids.map((id) => at(100, 'crash', id));
  for (const [label, actions, untilMs] of [
    ['crash-leader', crashes('b1'), 200],
    ['elect-unclean', crashes('b1', 'b2', 'b3'), 6000],
    ['poison', crashes('p1'), 200],
    ['add-member', Array.from({ length: 63 }, () => at(100, 'add-member')), 200],
  ] as const)
    it(`leave out ${label} when the model would refuse it`, async () => {
      const { concept } = await loadOracle('message-queue');
      const { verb } = concept.actions.find((each) => each.verb?.label === `message-queue.${label}`)!;
      assert.equal(verb!.when?.((await run(single, actions, untilMs)).state, {}), false);
    });
});
