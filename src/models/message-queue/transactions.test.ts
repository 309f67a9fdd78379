/** Transactions under late and repeated messages, following Kafka 4.2 (KIP-890, KIP-1228). */
import { assert } from '../../../test/assert.ts';
import type { Action } from '../kernel/model.ts';
import { Simulation } from '../kernel/simulation.ts';
import type { QueueState } from './cluster.ts';
import { messageQueue, queueConfig } from './model.ts';
import { read } from './partition-log.ts';
import type { Rules } from './rules.ts';
import { queueRules } from './rules.ts';
import { checkMarker } from './sequences.ts';

type Timed = readonly [timeMs: number, action: Action];

const on = (action: string, target: string, args = {}): Action => ({ action, target, args });

/** `b1` coordinates the only member, and `b2` leads its output. */
function play(actions: readonly Timed[], rules: Rules = queueRules): QueueState {
  const settings = { delivery: 'exactly-once', groups: 'A:1', partitions: 1, produceRate: 1, producers: 1 };
  const run = new Simulation({ model: messageQueue(rules), config: queueConfig(settings), seed: 1 });
  for (const [timeMs, action] of actions) {
    run.runTo(timeMs * 1000);
    assert.ok(run.act(action).ok, action.action);
  }
  run.runTo(50_000_000);
  assert.equal(run.state.network.rules, undefined, 'every drop and delay found its message');
  return run.state;
}

function assertExactlyOnce({ ledger }: QueueState): void {
  const output = ledger.history[1]!;
  const markers = read(output, 0, output.endOffset).filter(({ control }) => control !== null);
  const epochs = markers.map(({ producerEpoch }) => producerEpoch);
  assert.ok(
    epochs.every((epoch, at) => at === 0 || epoch > epochs[at - 1]!),
    `marker epochs: ${epochs.join()}`,
  );
  assert.deepEqual([ledger.duplicates, ledger.losses], [0, 0]);
  assert.ok(ledger.processed > 25, `${ledger.processed} records were processed`);
}

/** Long enough for a retry, and spread over the phases of the next transactions. */
const delaysMs = [4500, 5000, 5500, 6000, 6500, 7000, 7500, 8000, 12_000];

describe('A transaction marker', () => {
  it('is appended only with a newer epoch, and is a retry only if no transaction is open', () => {
    const verdicts = (openFrom: number) =>
      [3, 4, 5].map((epoch) => checkMarker({ epoch: 4, batches: [], openFrom }, epoch));
    assert.deepEqual(verdicts(-1), ['stale-epoch', 'duplicate', 'append']);
    assert.deepEqual(verdicts(7), ['stale-epoch', 'stale-epoch', 'append']);
    assert.equal(checkMarker(undefined, 0), 'append');
  });

  it('would expose an open transaction if a broker accepted it late', () => {
    const marker: Rules['marker'] = (state, epoch) =>
      state && state.openFrom >= 0 ? 'append' : checkMarker(state, epoch);
    assert.throws(() => {
      for (const by of delaysMs)
        play([[4000, on('delay', 'b1>b2', { type: 'write-marker', by })]], { ...queueRules, marker });
    }, /read_committed hides open and aborted transactions/);
  });

  it('is written once if its response is lost', () => {
    assertExactlyOnce(play([[4000, on('drop', 'b2>b1', { type: 'marker-reply' })]]));
  });

  it('ends no later transaction on a new leader', () => {
    for (const by of delaysMs)
      assertExactlyOnce(
        play([
          [4000, on('crash', 'b2')],
          [4000, on('delay', 'b1>b3', { type: 'write-marker', by })],
          [20_000, on('recover', 'b2')],
        ]),
      );
  });
});

describe('Exactly-once processing', () => {
  for (const [type, link] of [
    ['write-marker', 'b1>b2'],
    ['marker-reply', 'b2>b1'],
    ['produce', 'g1-1>b2'],
    ['commit', 'g1-1>b1'],
    ['end-transaction', 'g1-1>b1'],
    ['end-reply', 'b1>g1-1'],
  ] as const)
    it(`survives a late ${type}, also across a restart of the consumer`, () => {
      for (const by of delaysMs) {
        const delay: Timed = [4000, on('delay', link, { type, by })];
        assertExactlyOnce(play([delay]));
        assertExactlyOnce(play([delay, [7000, on('crash', 'g1-1')], [7000, on('recover', 'g1-1')]]));
      }
    });
});
