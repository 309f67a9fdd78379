import { assert } from '../../../test/assert.ts';
import type { Simulation } from '../kernel/simulation.ts';
import type { ClusterConfig, ClusterState } from './cluster.ts';
import { leaderOf } from './cluster.ts';
import type { ClusterSettings } from './config.ts';
import { hearsLeader } from './election.ts';
import { ms, simulate } from '../../../test/models/raft-cluster.ts';

describe('Non-disruptive elections', () => {
  /** Returns the highest term after one server has been cut off from the leader, but not its peers, for two seconds. */
  function termAfterReturn(settings: ClusterSettings): number {
    const run = simulate({ ...settings, clientRate: 0 });
    run.runTo(600 * ms);
    const away =
      [...run.state.members.keys()].find((id) => id !== leaderOf(run.state)?.node.id) ?? assert.fail('nobody');
    run.act({ action: 'cut', target: `${leaderOf(run.state)?.node.id ?? ''}>${away}` });
    run.runTo(2_600 * ms);
    run.act({ action: 'heal' });
    run.runTo(3_200 * ms);
    return Math.max(...[...run.state.members.values()].map(({ node }) => node.durable.currentTerm));
  }

  it('keep the term stable when one server cannot hear the leader, but only with pre-vote', () => {
    const calm = termAfterReturn({ preVote: true, checkQuorum: true });
    assert.ok(termAfterReturn({}) > calm);
    // Without writes its log is up to date, so the others reject it only because they still hear from a leader.
    assert.equal(termAfterReturn({ preVote: true }), calm, 'pre-vote alone');
  });

  it('ignore a candidate only for the shortest election timeout after the leader’s last message (§4.2.3)', () => {
    const follower = { volatile: { role: 'follower', heardUs: 0 } };
    const hearsAt = (nowUs: number) =>
      hearsLeader(follower as never, { settings: { electionTimeoutUs: [150 * ms, 300 * ms] }, nowUs } as never);
    assert.deepEqual([hearsAt(149 * ms), hearsAt(150 * ms)], [true, false]);
  });

  it('transfer leadership without waiting for a timeout', () => {
    const run = simulate({ preVote: true, checkQuorum: true });
    run.runTo(900 * ms);
    const old = leaderOf(run.state)?.node ?? assert.fail('no leader');
    const heir = [...run.state.members.keys()].find((id) => id !== old.id) ?? assert.fail('nobody');
    assert.deepEqual(run.act({ action: 'transfer', target: heir }), { ok: true });
    run.runTo(1_050 * ms);
    assert.equal(leaderOf(run.state)?.node.id, heir);
    assert.equal(old.volatile.role, 'follower');
    assert.match(JSON.stringify(run.act({ action: 'transfer', target: heir })), /is already the leader/);
  });
});

describe('A Raft membership change', () => {
  const voters = (run: Simulation<ClusterConfig, ClusterState>): string =>
    leaderOf(run.state)?.node.membership.voters.join(' ') ?? '';

  it('adds a server through the catch-up, joint and final phases', () => {
    const run = simulate({ nodes: 3 });
    run.runTo(900 * ms);
    assert.deepEqual(run.act({ action: 'add' }), { ok: true });
    run.runTo(1_500 * ms);
    assert.equal(voters(run), 'n1 n2 n3 n4');
    const phases = run
      .takeEvents()
      .filter(({ type }) => type === 'raft.config')
      .map(({ data }) => data['phase']);
    assert.deepEqual(phases, ['catch-up', 'joint', 'final']);
    assert.ok((run.state.members.get('n4')?.node.volatile.commitIndex ?? 0) > 5);
  });

  it('skips joint consensus for a single server if joint is false', () => {
    const run = simulate({ nodes: 3 });
    run.runTo(900 * ms);
    run.act({ action: 'add', args: { joint: false } });
    run.runTo(1_500 * ms);
    assert.deepEqual(
      run
        .takeEvents()
        .filter(({ type }) => type === 'raft.config')
        .map(({ data }) => data['phase']),
      ['final'],
    );
  });

  it('shuts down a removed leader and elects another', () => {
    const run = simulate({ nodes: 3 });
    run.runTo(900 * ms);
    const old = leaderOf(run.state)?.node.id ?? assert.fail('no leader');
    assert.deepEqual(run.act({ action: 'remove', target: 'leader' }), { ok: true });
    run.runTo(2_500 * ms);
    assert.ok(!run.state.members.has(old));
    assert.equal(voters(run).split(' ').length, 2);
    assert.deepEqual(run.act({ action: 'remove', target: 'n9' }).ok, false);
  });

  it('follows the nodes setting up and down, and never reuses an id', () => {
    const run = simulate({ nodes: 3 });
    run.runTo(900 * ms);
    run.act({ action: 'set', args: { name: 'nodes', value: 5 } });
    run.runTo(1_900 * ms);
    assert.equal(voters(run), 'n1 n2 n3 n4 n5');
    run.act({ action: 'set', args: { name: 'nodes', value: 3 } });
    run.runTo(2_900 * ms);
    run.act({ action: 'set', args: { name: 'nodes', value: 4 } });
    run.runTo(3_900 * ms);
    assert.equal(voters(run).split(' ').at(-1), 'n6');
    assert.equal(run.state.members.size, 4);
  });

  it('replicates to learners, which are not candidates after the quorum is lost', () => {
    const run = simulate({ nodes: 3, learners: 2 });
    run.runTo(2_000 * ms);
    assert.ok((run.state.members.get('n5')?.node.volatile.commitIndex ?? 0) > 10);
    run.act({ action: 'crash', target: 'n1' });
    run.act({ action: 'crash', target: 'n2' });
    run.runTo(5_000 * ms);
    assert.deepEqual(
      [...run.state.members.values()].filter(
        ({ node }) => node.volatile.role === 'candidate' && ['n4', 'n5'].includes(node.id),
      ),
      [],
    );
  });
});
