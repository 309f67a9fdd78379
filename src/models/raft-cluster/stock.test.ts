import { assert } from '../../../test/assert.ts';
import type { Action } from '../kernel/model.ts';
import type { ClusterSettings } from './config.ts';
import { ms, simulate } from '../../../test/models/raft-cluster.ts';

const order = (command: string): Action => ({ action: 'write', args: { command, node: 'leader' } });

/** What the client hears, with a second for each action. */
function answers(settings: ClusterSettings, actions: readonly Action[]): string {
  const run = simulate({ nodes: 3, clientRate: 0, ...settings });
  run.act({ action: 'timeout', target: 'n1' });
  run.runTo(1000 * ms);
  return actions
    .flatMap((action, at) => {
      assert.ok(run.act(action).ok, action.action);
      run.runTo((at + 2) * 1000 * ms);
      return run
        .takeEvents()
        .flatMap(({ type, data }) => (type === 'raft.client' ? String(data['failure'] ?? data['outcome']) : []));
    })
    .join(' ');
}

describe('the stock of a Raft cluster', () => {
  it('goes to the first orders in the log, and has no limit by default', () => {
    const orders = ['Paris', 'Paris', 'Tokyo'].map(order);
    assert.equal(answers({ stock: 2 }, orders), 'acknowledged acknowledged sold-out');
    assert.equal(answers({}, orders), 'acknowledged acknowledged acknowledged');
  });

  it('has nothing to do with reads and keys', () => {
    const others = [order('x=1'), { action: 'read' }];
    assert.match(
      answers({ stock: 1, reads: 'log' }, [...others, order('Paris'), order('Tokyo'), ...others]),
      /^(acknowledged ){3}sold-out( acknowledged){2}$/,
    );
  });

  it('is known to a new leader that caught up from the log or from a snapshot', () => {
    const actions = [
      { action: 'crash', target: 'n2' },
      order('Paris'),
      { action: 'recover' },
      { action: 'transfer', target: 'n2' },
      order('Tokyo'),
      order('Lima'),
    ];
    for (const snapshotAfter of [0, 1])
      assert.equal(answers({ stock: 2, snapshotAfter }, actions), 'acknowledged acknowledged sold-out');
  });

  it('is not used by an order that never commits', () => {
    const stranded = { action: 'write', args: { command: 'Paris', node: 'n1' } };
    assert.equal(
      answers({ stock: 1 }, [{ action: 'cut', target: 'n1' }, stranded, { action: 'heal' }, order('Tokyo')]),
      'unknown acknowledged',
    );
  });
});
