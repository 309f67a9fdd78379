/**
 * Tests each rule of the protocol. Costs are from Mohan, Lindsay and Obermarck (1986), for transactions that write at
 * every participant.
 */
import { assert } from '../../../test/assert.ts';
import type { ModelEvent } from '../kernel/model.ts';
import { Timeline } from '../kernel/timeline.ts';
import { twoPhaseCommitConfig } from './config.ts';
import { twoPhaseCommit } from './model.ts';
import { readoutsOf } from './readouts.ts';
import type { Rules } from './rules.ts';
import { commitRules } from './rules.ts';
import type { Scenario } from '../kernel/scenario.ts';
import { twoPhaseCommitScenarios } from '../../elements/two-phase-commit/stories/scenarios.ts';
import { play, scenarioSystem, systemOf } from '../../../test/models/two-phase-commit.ts';
import type { System } from '../../../test/models/two-phase-commit.ts';

type Acts = Scenario['actions'];

const quiet = { transactionRate: 0 } as const;
const begin = (timeMs: number, item = 'a'): Acts[number] => ({ timeMs, action: 'begin', args: { item } });
const at = (timeMs: number, action: string, target?: string): Acts[number] => ({
  timeMs,
  action,
  ...(target && { target }),
});
const all = (system: System, type: string): readonly ModelEvent[] =>
  system.events(0, system.nowUs + 1).filter((event) => event.type === type);
const decisions = (system: System): readonly string[] =>
  all(system, 'tpc.decide').map(({ data }) => `${String(data['transaction'])} ${String(data['decision'])}`);
const costOf = (system: System): readonly (number | null)[] => {
  const { messages, forcedWrites } = readoutsOf(system.state, system.nowUs);
  return [messages, forcedWrites];
};

describe('Two-phase commit', () => {
  it('commits on a unanimous vote, costing 4n messages and 2n + 1 forced writes for n participants', () => {
    for (const protocol of ['presumed-abort', 'presumed-nothing'])
      for (const participants of [1, 3, 8]) {
        const system = systemOf({ ...quiet, protocol, participants }, [begin(0)]);
        const { transactions } = play(system, 1000);
        assert.deepEqual(decisions(system), ['t1 commit']);
        assert.deepEqual([...transactions.get('t1')!.applied.values()], Array(participants).fill('commit'));
        assert.deepEqual(costOf(system), [4 * participants, 2 * participants + 1]);
      }
  });

  it('aborts on one no vote, with fewer forced writes and messages under presumed abort', () => {
    const acts = [at(0, 'vote-no', 'p2'), begin(10)];
    const presumed = systemOf(quiet, acts);
    play(presumed, 1000);
    assert.deepEqual(decisions(presumed), ['t1 abort']);
    assert.deepEqual(costOf(presumed), [3 + 3 + 2, 2], 'two had written their yes');
    const written = systemOf({ ...quiet, protocol: 'presumed-nothing' }, acts);
    play(written, 1000);
    assert.deepEqual(decisions(written), ['t1 abort']);
    assert.deepEqual(costOf(written), [3 + 3 + 2 + 2, 3 + 1 + 2], 'every vote, the decision, and two that undo');
  });

  it('aborts when a vote is missing at the timeout', () => {
    const system = systemOf(quiet, [at(0, 'crash', 'p3'), begin(10)]);
    play(system, 409);
    assert.deepEqual(decisions(system), []);
    play(system, 1000);
    assert.deepEqual(
      all(system, 'tpc.decide').map(({ timeUs, data }) => [timeUs, data['decision'], data['reason']]),
      [[410_000, 'abort', 'timeout']],
    );
    assert.equal(all(system, 'tpc.in-doubt').length, 0);
  });

  it('keeps participants in doubt and holding their locks while the coordinator is down', () => {
    const system = systemOf(quiet, [begin(0), at(40, 'crash', 'c1')]);
    const { participants, stats } = play(system, 600_000);
    assert.deepEqual(
      [...participants.values()].map(({ inDoubt, locks }) => [[...inDoubt], [...locks.keys()]]),
      Array(3).fill([['t1'], ['a']]),
    );
    assert.equal(stats.committed + stats.aborted, 0);
    const { inDoubt, longestLock, unblocked, atomic } = readoutsOf(system.state, system.nowUs);
    assert.deepEqual([inDoubt, longestLock, unblocked, atomic], [3, 600_000 - 20, false, true]);
  });

  it('presumes abort if the recovered coordinator has no decision on disk', () => {
    // The votes arrive after 45 ms, and the decision is on disk after 50 ms.
    const before = systemOf(quiet, [begin(0), at(48, 'crash', 'c1'), at(900, 'recover', 'c1')]);
    play(before, 3000);
    assert.deepEqual(decisions(before), ['t1 abort']);
    const after = systemOf(quiet, [begin(0), at(51, 'crash', 'c1'), at(900, 'recover', 'c1')]);
    play(after, 3000);
    assert.deepEqual(decisions(after), ['t1 commit']);
    for (const { state } of [before, after])
      assert.ok([...state.participants.values()].every(({ locks, log }) => locks.size + log.size === 0));
  });

  it("keeps a crashed participant's lock, and completes the commit after it recovers", () => {
    const system = systemOf(quiet, [begin(0), at(46, 'crash', 'p1'), at(2000, 'recover', 'p1')]);
    play(system, 1999);
    assert.deepEqual([...system.state.participants.get('p1')!.locks.keys()], ['a']);
    const { transactions } = play(system, 3000);
    assert.deepEqual([...transactions.get('t1')!.applied.values()], ['commit', 'commit', 'commit']);
    assert.equal(transactions.get('t1')!.done, true);
  });

  it('queues a transaction behind a lock, and aborts it if the holder stays in doubt too long', () => {
    const free = systemOf(quiet, [begin(0), begin(10)]);
    play(free, 1000);
    assert.deepEqual(decisions(free), ['t1 commit', 't2 commit']);
    const stuck = systemOf(quiet, [begin(0), { timeMs: 46, action: 'cut', target: 'c1-p1' }, begin(100)]);
    play(stuck, 1000);
    assert.deepEqual(decisions(stuck), ['t1 commit', 't2 abort']);
    assert.equal(readoutsOf(stuck.state, stuck.nowUs).inDoubt, 1);
  });

  it('completes each transaction despite 40% message loss, and applies commits at every participant', () => {
    const system = systemOf(
      { ...quiet, loss: 0.4 },
      Array.from({ length: 20 }, (_, n) => begin(n * 2000)),
      3,
    );
    const { transactions, stats } = play(system, 60_000);
    assert.ok(stats.committed > 0 && stats.aborted > 0);
    for (const { outcome, done, applied } of transactions.values()) {
      assert.ok(done);
      if (outcome === 'commit') assert.equal(applied.size, 3);
    }
  });

  it('lets an operator resolve an in-doubt transaction, and reports a wrong decision', () => {
    const acts = [begin(0), at(51, 'crash', 'c1')];
    const resolve = (decision: string): Acts[number] => ({ timeMs: 1000, action: 'resolve', args: { decision } });
    for (const [decision, atomic] of [
      ['commit', true],
      ['abort', false],
    ] as const) {
      const system = systemOf(quiet, [...acts, resolve(decision), at(2000, 'recover', 'c1')]);
      const { participants } = play(system, 1500);
      assert.equal(participants.get('p1')!.locks.size, 0, 'its lock is free');
      play(system, 4000);
      assert.equal(readoutsOf(system.state, system.nowUs).atomic, atomic);
      assert.deepEqual(
        all(system, 'tpc.heuristic').map(({ node, data }) => [node, data['decision'], data['decided'] ?? null]),
        [['p1', decision, null], ...(atomic ? [] : [['p1', decision, 'commit']])],
      );
    }
  });

  it('rejects invalid actions with a reason', () => {
    const system = systemOf(quiet, []);
    const reason = (action: string, target?: string, args = {}): string => {
      const result = system.act({ action, ...(target && { target }), args }, 'user');
      return result.ok ? 'done' : result.reason;
    };
    assert.equal(reason('resolve', 'p1'), 'p1 has no transaction in doubt');
    assert.equal(reason('resolve'), 'there is no node in-doubt');
    assert.equal(reason('resolve', 'p1', { decision: 'perhaps' }), 'the decision must be commit or abort');
    assert.equal(reason('vote-no', 'coordinator'), 'c1 does not vote');
    assert.equal(reason('vote-no', 'p1'), 'done');
    assert.equal(reason('vote-no', 'p1'), 'p1 is already set to vote no');
    assert.equal(reason('crash', 'coordinator'), 'done');
    assert.equal(reason('begin'), 'no coordinator is active');
    assert.equal(reason('elect'), 'two-phase commit has no action elect');
  });

  it('keeps its state bounded over a long run', () => {
    const system = systemOf({ transactionRate: 20, abortShare: 0.2, loss: 0.01 });
    play(system, 1_200_000);
    const { transactions, participants, coordinators } = system.state;
    assert.equal(transactions.size, 128);
    assert.ok([...participants.values()].every(({ log, inquiries }) => log.size < 8 && inquiries.size < 8));
    assert.ok(coordinators.get('c1')!.log.decisions.size < 16);
  });
});

describe('A replicated coordinator', () => {
  const three = { ...quiet, coordinatorReplicas: '3' } as const;

  it('fails over after a crash, so that participants do not block', () => {
    const system = systemOf(three, [begin(0), at(95, 'crash', 'c1'), begin(2000)]);
    const { participants } = play(system, 3000);
    assert.deepEqual(decisions(system), ['t1 commit', 't2 commit']);
    assert.ok([...participants.values()].every(({ locks }) => locks.size === 0));
    assert.ok(all(system, 'tpc.leader').every(({ node }) => node !== 'c1'));
  });

  it('decides nothing without a majority', () => {
    const system = systemOf(three, [{ timeMs: 0, action: 'cut', args: { groups: 'c1,p1,p2,p3|c2,c3' } }, begin(10)]);
    play(system, 5000);
    assert.deepEqual(decisions(system), []);
    system.act({ action: 'heal' }, 'user');
    play(system, 10_000);
    assert.deepEqual(decisions(system), ['t1 abort'], 'its successor knows nothing of it');
  });

  it("does not presume abort for its successor's transactions after being deposed", () => {
    const link = (timeMs: number, target: string): Acts[number] => ({ timeMs, action: 'cut', target });
    const acts = [
      link(0, 'c1-c2'),
      link(0, 'c1-c3'),
      begin(2000),
      // The vote gets through but the decision does not, so p1 asks each coordinator in turn.
      ...[2085, 2086].map((timeMs, n) => link(timeMs, `c${n + 2}-p1`)),
    ];
    const run = (rules: Rules): Timeline<ReturnType<typeof twoPhaseCommitConfig>, unknown> => {
      const commands = acts.map(({ timeMs, ...act }) => ({ ...act, timeUs: timeMs * 1000, by: 'user' as const }));
      const timeline = new Timeline({
        model: twoPhaseCommit(rules),
        config: twoPhaseCommitConfig(three),
        seed: 1,
        commands,
      });
      while (timeline.nowUs < 6_000_000) timeline.advance(6_000_000);
      return timeline;
    };
    run(commitRules);
    assert.throws(() => run({ ...commitRules, mayPresume: () => true }), /commits everywhere or nowhere|never changes/);
  });
});

describe('Two-phase commit scenarios', () => {
  const endOf = (name: string): readonly unknown[] => {
    const system = scenarioSystem(name);
    play(system, 2700);
    const { atomic, unblocked, inDoubt } = readoutsOf(system.state, system.nowUs);
    return [...decisions(system), atomic, unblocked, inDoubt];
  };

  it('end with the expected decisions, atomicity and blocking', () => {
    assert.deepEqual(
      Object.fromEntries(
        // Background transactions never end.
        [...twoPhaseCommitScenarios]
          .filter(([, { settings }]) => settings?.['transactionRate'] === 0)
          .map(([name]) => [name, endOf(name)]),
      ),
      {
        default: ['t1 commit', 't2 abort', 't3 commit', true, false, 0],
        'one-votes-no': ['t1 abort', 't2 commit', true, true, 0],
        'coordinator-crash': ['t1 commit', 't2 commit', true, false, 0],
        'participant-crash': ['t1 commit', true, false, 0],
        'replicated-coordinator': ['t1 commit', 't2 commit', true, true, 0],
        'heuristic-decision': ['t1 commit', false, false, 0],
        'atomic-commit': ['t1 commit', true, true, 0],
      },
    );
  });
});
