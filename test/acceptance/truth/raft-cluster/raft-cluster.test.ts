/** Captions that a random reader rarely defeats, because that takes several actions at the right times. */
import { captions } from '../../../../src/elements/raft-cluster/stories/conditions.ts';
import type { Id, RaftMoment } from '../../../../src/elements/raft-cluster/raft-cluster.types.ts';
import { reachedBy } from '../../../../src/elements/raft-cluster/raft-cluster.words.ts';
import { assert } from '../../../assert.ts';
import { loadOracle } from '../support/oracles.ts';
import { at } from '../support/scripts.ts';
import type { Timed } from '../support/scripts.ts';
import { playScript } from '../support/verify.ts';

async function holds(id: Id, actions: readonly Timed[], untilMs: number): Promise<boolean> {
  const { concept, oracle } = await loadOracle('raft-cluster');
  const moment = playScript(concept, oracle, { settings: { nodes: '3', clientRate: '0' }, actions, untilMs });
  return captions[id]!(moment as RaftMoment);
}

describe('a Raft caption', () => {
  it('says that the leader crashes only if there was one', async () => {
    const elect = at(1, 'timeout', 'n1');
    assert.equal(await holds('raft-cluster.note.crash', [elect], 10), false);
    assert.equal(await holds('raft-cluster.note.crash', [elect, at(100, 'crash', 'n1')], 110), true);
  });

  it('says that the old leader steps down only until it leads again', async () => {
    const deposed = [at(1, 'timeout', 'n1'), at(100, 'cut', 'n1'), at(130, 'timeout', 'n2'), at(300, 'heal')];
    assert.equal(await holds('raft-cluster.note.steps-down', deposed, 500), true);
    const returns = [at(500, 'crash', 'n2'), at(510, 'timeout', 'n1')];
    assert.equal(await holds('raft-cluster.note.steps-down', [...deposed, ...returns], 650), false);
  });

  it('counts a follower as reached only if its replies reach the leader too', async () => {
    const { concept, oracle } = await loadOracle('raft-cluster');
    const actions = [at(1, 'timeout', 'n1'), at(100, 'cut', 'n2>n1')];
    const { state } = playScript(concept, oracle, { settings: { nodes: '3' }, actions, untilMs: 110 }) as RaftMoment;
    assert.deepEqual(reachedBy(state, state.members.get('n1')!), ['n1', 'n3']);
  });
});
