/** When a queue takes a message back, following RabbitMQ for push and Amazon SQS for poll. */
import { assert } from '../../../test/assert.ts';
import type { Action } from '../kernel/model.ts';
import { Simulation } from '../kernel/simulation.ts';
import type { QueueSettings } from './config.ts';
import { messageQueue, queueConfig } from './model.ts';

type Timed = readonly [timeMs: number, action: Action];

const set = (name: string, value: string | number): Action => ({ action: 'set', args: { name, value } });

/** The whole seconds between the first two deliveries of a message that is produced at 2 s. */
function redeliveredAfter(given: QueueSettings, ...actions: readonly Timed[]): number | null {
  let settings = { mode: 'queue', brokers: 1, groups: 'A:2', produceRate: 0, latency: 10, ...given };
  const run = new Simulation({
    model: messageQueue(),
    config: queueConfig(settings),
    seed: 1,
    reconfigure: (_, name, value) => queueConfig((settings = { ...settings, [name]: value })),
  });
  for (const [timeMs, action] of [[2000, { action: 'produce' }] as const, ...actions].sort(([a], [b]) => a - b)) {
    run.runTo(timeMs * 1000);
    assert.ok(run.act(action).ok, action.action);
  }
  while (run.state.queue.expired === 0 && run.state.queue.settled === 0) run.step();
  return run.state.queue.expired === 0 ? null : Math.floor(run.nowUs / 1e6) - 2;
}

describe('A message that takes an hour to process', () => {
  const slow = { processTime: 3_600_000 };

  it('is requeued after 30 minutes with push, and after 30 seconds with poll', () => {
    assert.equal(redeliveredAfter(slow), 1800);
    assert.equal(redeliveredAfter({ ...slow, receive: 'poll' }), 30);
  });

  it('is requeued after the author’s timeout, also if `receive` changes', () => {
    assert.equal(redeliveredAfter({ ...slow, visibilityTimeout: 30_000 }), 30);
    const polled = { ...slow, receive: 'poll', visibilityTimeout: 30_000 };
    assert.equal(redeliveredAfter(polled, [1000, set('receive', 'push')]), 30);
    assert.equal(redeliveredAfter({ ...slow, visibilityTimeout: 90_000 }, [3000, set('receive', 'poll')]), 90);
  });

  it('follows a change of settings if there was no such timeout', () => {
    assert.equal(redeliveredAfter({ ...slow, receive: 'poll' }, [1000, set('receive', 'push')]), 1800);
    assert.equal(redeliveredAfter(slow, [4000, set('receive', 'poll')]), 32);
    assert.equal(redeliveredAfter(slow, [4000, set('visibilityTimeout', 5000)]), 7);
  });
});

describe('A push queue with the default timeout', () => {
  const settings = { processTime: 3000, sessionTimeout: 6000 };
  const drop = (target: string, type: string): Timed => [2000, { action: 'drop', target, args: { type } }];

  it('waits for a frozen consumer only until it has missed its heartbeats', () => {
    const freeze: Timed = [2500, { action: 'freeze', target: 'g1-1' }];
    assert.equal(redeliveredAfter(settings, freeze), 7);
    assert.equal(redeliveredAfter(settings, freeze, [6000, { action: 'thaw', target: 'g1-1' }]), null);
  });

  it('requeues a message one session timeout after its delivery or acknowledgement is lost', () => {
    assert.equal(redeliveredAfter(settings, drop('b1>g1-1', 'deliver')), 6);
    assert.equal(redeliveredAfter(settings, drop('g1-1>b1', 'settle')), 9);
    assert.equal(redeliveredAfter({ ...settings, visibilityTimeout: 20_000 }, drop('g1-1>b1', 'settle')), 20);
  });

  it('does the same if it missed that a consumer restarted', () => {
    const restart = ['crash', 'recover'].map((action): Timed => [3000, { action, target: 'g1-1' }]);
    assert.equal(redeliveredAfter(settings, drop('g1-1>b1', 'close'), ...restart), 7);
  });
});
