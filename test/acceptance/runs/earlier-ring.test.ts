import type { HashRingState } from '../../../src/models/hash-ring/state.ts';
import { readSnapshot } from '../../../src/story/run/read-snapshot.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { opened } from '../play/experiments.ts';

/** Saved by a build with revision 2, in which pins at time 0 counted as moving keys. */
const snapshot = {
  format: 'ds-snapshot',
  version: '0.1.0',
  revision: 2,
  tag: 'ds-hash-ring',
  config: {
    servers: 3,
    vnodes: 1,
    keys: 12,
    algorithm: 'ring',
    compare: 'none',
    hash: 'murmur3',
    replicas: 1,
    weights: '1',
    loadFactor: 1.25,
    keySkew: 0,
    lookupRate: 0,
  },
  seed: '1',
  scenario: 'none',
  actions: [
    { time: 0, action: 'pin', target: 's1', args: { at: 0.15 }, by: 'scenario' },
    { time: 0, action: 'pin', target: 's2', args: { at: 0.45 }, by: 'scenario' },
    { time: 0, action: 'pin', target: 's3', args: { at: 0.8 }, by: 'scenario' },
    { time: 2000, action: 'lookup', target: 'user:123', by: 'user' },
    { time: 5000, action: 'crash', target: 's3', by: 'user' },
  ],
  time: 9000,
  branch: 'b0',
  hash: 'b6e3e4fb6497a40f',
};

/** The owner of each key in that build, before and after the crash. */
const ownersAt = [
  [4000, '113311311133'],
  [snapshot.time, '111111111111'],
] as const;

describe('a run of the hash ring that was saved with pins under earlier rules', () => {
  useIdleObservers();

  it('opens with all its actions, its pins and the same owner for every key', async () => {
    const session = await opened('hash-ring');
    const { specs, values } = session.settings;
    const saved = readSnapshot(snapshot, snapshot.tag, specs, values, session.concept);
    assert.deepEqual(saved.skipped, []);

    for (const [timeMs, owners] of ownersAt) {
      session.restore(saved.recipe, timeMs);
      await session.playhead.seeking.arrived();
      const { servers, placement, lastLookup } = session.state as HashRingState;

      assert.equal(session.run.actions.length, snapshot.actions.length);
      assert.deepEqual(
        servers.map(({ pinned }) => pinned),
        [0.15, 0.45, 0.8],
      );
      assert.equal(placement.owners.join(''), owners);
      assert.equal(lastLookup?.key, 'user:123');
    }
    assert.equal(session.run.timeline.hash(), snapshot.hash);
  });
});
