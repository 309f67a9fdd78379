import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import type { TwoPhaseCommitState } from '../../../../src/models/two-phase-commit/state.ts';
import { assert } from '../../../assert.ts';
import { loadOracle } from '../support/oracles.ts';
import { at, faultsThenRepair, play, setAt } from '../support/scripts.ts';
import type { Timed } from '../support/scripts.ts';

const afterBegin = (untilMs: number, ...actions: readonly Timed[]) =>
  play('two-phase-commit', {
    settings: { transactionRate: '0' },
    actions: [at(100, 'begin'), ...actions],
    untilMs,
    everyMs: untilMs / 40,
  });
const byHand = (ms: number, ...decisions: readonly string[]): readonly Timed[] =>
  decisions.map((decision, n) => at(ms, 'resolve', `p${n + 1}`, { decision }));

describe('two-phase commit after faults', () => {
  const overruled = [at(152, 'crash', 'c1'), ...byHand(700, 'abort', 'abort', 'abort'), at(900, 'recover')];

  it('says that a decision was lost, and that it was sent again only once it was', async () => {
    const drop = (ms: number, link: string, type: string) => at(ms, 'drop', link, { type });
    const told = async (untilMs: number, ...actions: Timed[]) =>
      (await afterBegin(untilMs, ...actions, at(untilMs, 'heal'))).answers
        .map(({ node, text }) => `${node}: ${text}`)
        .join();
    assert.equal(await told(190, drop(110, 'c1>p2', 'decision')), 'p2: Decision lost on the way');
    assert.equal(await told(2000, drop(110, 'c1>p2', 'decision')), 'p2: Decision lost, sent again');
    // Only a repeat is lost, after the decision has arrived.
    assert.equal(await told(2000, drop(110, 'p2>c1', 'ack'), drop(200, 'c1>p2', 'decision')), 'c1: Decided: commit');
  });

  it('points out a no that never arrived, and a participant that was aborted manually', async () => {
    const told = async (untilMs: number, ...actions: Timed[]) =>
      (await afterBegin(untilMs, ...actions, at(untilMs, 'heal'))).answers.map(({ text }) => text).join();
    const veto = at(101, 'vote-no', 'p2');
    assert.equal(await told(900, veto), 'Voted no');
    assert.equal(await told(900, veto, at(101, 'drop', 'p2>c1')), 'Voted no, but the vote was lost');
    assert.equal(await told(900, at(152, 'crash', 'c1'), ...byHand(700, 'abort')), 'Aborted manually');
  });

  it('is atomic when every participant is aborted manually', async () => {
    const { sentence, readouts } = await afterBegin(3000, ...overruled);
    assert.match(sentence, /aborted manually at every participant, so the databases agree/);
    assert.deepEqual([readouts['atomic'], readouts['committed'], readouts['aborted']], [true, 0, 1]);
  });

  it('is not atomic as soon as two participants differ, even without a coordinator', async () => {
    const { sentence, readouts } = await afterBegin(
      701,
      at(152, 'crash', 'c1'),
      ...byHand(700, 'commit', 'abort', 'abort'),
    );
    assert.match(sentence, /^c1 is down\. The databases differ/);
    assert.equal(readouts['atomic'], false);
  });

  it('counts a participant as awaiting the decision from its yes vote on', async () => {
    const { readouts } = await afterBegin(200, at(152, 'crash', 'c1'), at(200, 'heal'));
    assert.deepEqual([readouts['awaitingDecision'], readouts['inDoubt']], [3, 0]);
  });

  it('tells coordinators without a leader from none that are running', async () => {
    const settings = { transactionRate: '0', coordinatorReplicas: '3' };
    const without = async (...ids: string[]) =>
      (await play('two-phase-commit', { settings, actions: ids.map((id) => at(10, 'crash', id)), untilMs: 50 }))
        .sentence;
    assert.match(await without('c1'), /^c1 is down\. The coordinators have no leader/);
    assert.match(await without('c1', 'c2', 'c3'), /are down\. No coordinator is running/);
  });

  it('offers no button that a frozen node would refuse', async () => {
    const { concept } = await loadOracle('two-phase-commit');
    const { state } = await afterBegin(700, at(130, 'freeze', 'c1'), at(700, 'freeze', 'p1'));
    assert.deepEqual(
      concept.actions.flatMap(({ action, verb }) => (verb?.when?.(state) ? action : [])),
      ['crash'],
    );
  });

  it('names a crashed participant that still holds its lock', async () => {
    const { sentence } = await afterBegin(2000, at(100, 'vote-no', 'p1'), at(130, 'crash', 'p2'));
    assert.match(sentence, /^p2 is down\. p2 still holds its lock for t1/);
  });

  it('still reports atomicity correctly after 11 s of later transactions', async function () {
    const busy = setAt(1000, 'transactionRate', 20);
    assert.equal((await afterBegin(12_000, ...overruled, busy)).readouts['atomic'], true);
    const late = await afterBegin(12_000, at(148, 'cut', 'p1'), busy, ...byHand(11_000, 'abort'));
    assert.equal(late.readouts['atomic'], false);
  });

  it("releases every lock and clears every participant's log after random faults", async function () {
    for (let seed = 1; seed <= 15; seed += 1) {
      const random = Stream.named(seed, 'operators');
      const nodes = ['c1', 'p1', 'p2', 'p3'].slice(0, random.integer(3, 4));
      const resolve = (ms: number): Timed =>
        at(ms, 'resolve', 'in-doubt', { decision: pick(random, ['commit', 'abort']) });
      const { actions, repairedMs } = faultsThenRepair(random, nodes, (ms, node) => [
        at(ms, 'begin'),
        at(ms, 'begin'),
        at(ms, 'crash', 'c1'),
        at(ms, 'recover'),
        resolve(ms),
        resolve(ms),
        at(ms, pick(random, ['vote-no', 'crash', 'recover']), node),
      ]);
      const settings = {
        transactionRate: '0',
        participants: String(nodes.length - 1),
        protocol: pick(random, ['presumed-abort', 'presumed-nothing']),
        loss: pick(random, ['0', '0.2']),
      };
      const { state } = await play<TwoPhaseCommitState>(
        'two-phase-commit',
        { settings, actions, untilMs: repairedMs + 10_000 },
        seed,
      );
      for (const { id, locks, log } of state.participants.values())
        assert.equal(locks.size + log.size, 0, `seed ${seed}: ${id}`);
    }
  });
});
