import { assert } from '../../../test/assert.ts';
import { parseGroups, queueConfig } from './config.ts';

describe('Message queue settings', () => {
  it('parse group names, sizes and reset policies, skipping malformed items', () => {
    assert.deepEqual(parseGroups('A:3,B:1@latest C:0@earliest'), [
      { name: 'A', members: 3, reset: 'earliest' },
      { name: 'B', members: 1, reset: 'latest' },
      { name: 'C', members: 0, reset: 'earliest' },
    ]);
    assert.deepEqual(parseGroups('A, B:, :2, C:x, D:99, E:2@noon, <b>:1, F:2'), [
      { name: 'F', members: 2, reset: 'earliest' },
    ]);
    assert.deepEqual(
      parseGroups('A:1,A:2').map(({ members }) => members),
      [1],
    );
    assert.equal(parseGroups('a:1,b:1,c:1,d:1,e:1,f:1,g:1,h:1,i:1').length, 8);
    assert.deepEqual(parseGroups(''), []);
  });

  it('cap replicas at the broker count, and required in-sync replicas at the replica count', () => {
    const { brokers, replicationFactor, minInsyncReplicas } = queueConfig({
      brokers: 2,
      replicationFactor: 5,
      minInsyncReplicas: 4,
    });
    assert.deepEqual([brokers, replicationFactor, minInsyncReplicas], [2, 2, 2]);
  });

  it('default to committing before processing for at-most-once, and after it otherwise', () => {
    assert.equal(queueConfig({ delivery: 'at-most-once' }).commit, 'before');
    assert.equal(queueConfig({ delivery: 'at-least-once' }).commit, 'after');
    assert.equal(queueConfig({ delivery: 'exactly-once' }).commit, 'after');
    assert.equal(queueConfig({ delivery: 'at-most-once', commit: 'auto' }).commit, 'auto');
  });

  it('are clamped to their bounds, with durations in whole microseconds', () => {
    const config = queueConfig({
      latency: 0.0004,
      processTime: 1e30,
      retention: 0,
      partitions: 1e9,
      produceRate: -3,
      loss: 7,
      mode: 'sideways',
    });
    for (const [name, value] of Object.entries(config))
      if (name.endsWith('Us')) assert.ok(Number.isSafeInteger(value) && value >= 0, `${name}: ${String(value)}`);
    assert.deepEqual(
      [config.partitions, config.produceRate, config.loss, config.mode, config.retentionUs],
      [256, 0, 1, 'stream', 1_000_000],
    );
  });
});
