import { concept } from '../../../../src/elements/replication/replication.concept.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import type { PeerState } from '../../../../src/models/replication/peers/state.ts';
import type { ReplicationState } from '../../../../src/models/replication/state.ts';
import { assert } from '../../../assert.ts';
import { isDeep } from '../../../options.ts';
import { at, faultsThenRepair, play, setAt } from '../support/scripts.ts';
import type { Timed } from '../support/scripts.ts';

const modes = [
  ['multi-leader', 'l'],
  ['leaderless', 'r'],
] as const;

async function playPeers(
  settings: { readonly [name: string]: string },
  actions: readonly Timed[],
  seed = 1,
  untilMs = 30_000,
) {
  const script = { settings: { mode: 'multi-leader', writeRate: '0', ...settings }, actions, untilMs };
  const end = await play<PeerState>('replication', script, seed);
  const values = [...end.state.peers.values()].map(({ store }) =>
    (store.get('x') ?? []).map(({ value }) => value).join('|'),
  );
  return { ...end, values };
}

describe('replication after faults', () => {
  it('offers Rejoin only if the old primary can reach a running one', async () => {
    const { when } = concept.actions.find(({ action }) => action === 'rejoin')!.verb!;
    const isOffered = async (...faults: Timed[]) => {
      const script = { settings: {}, actions: [at(500, 'promote', 'r1'), ...faults], untilMs: 600 };
      return when!((await play<ReplicationState>('replication', script)).state);
    };
    assert.ok(await isOffered());
    for (const fault of ['cut', 'freeze', 'crash'])
      for (const id of ['p1', 'r1']) assert.equal(await isOffered(at(510, fault, id)), false, `${fault} ${id}`);
  });

  for (const [mode, letter] of modes) {
    it(`converges despite a skewed clock (${mode})`, async () => {
      const writes = [1, 2, 3].map((n) => at(n * 100, 'write', `${letter}${n}`));
      const { values } = await playPeers({ mode }, [at(100, 'skew', `${letter}1`, { by: 500 }), ...writes]);
      assert.equal(new Set(values).size, 1, values.join());
    });

    it(`converges with no hints left after random faults (${mode})`, async function () {
      for (let seed = 1; seed <= 18; seed += 1) {
        const random = Stream.named(seed, mode);
        const nodes = Array.from({ length: random.integer(2, 5) }, (_, n) => `${letter}${n + 1}`);
        const resolve = (): string => pick(random, ['lww', 'siblings']);
        const { actions, repairedMs } = faultsThenRepair(random, nodes, (ms, node) => [
          at(ms, 'write', node),
          at(ms, 'write'),
          at(ms, 'read', node),
          at(ms, 'recover'),
          at(ms, 'skew', node, { by: random.integer(-900, 900) }),
          ...(seed % 2 === 0 ? [at(ms, 'wipe', node)] : []),
          ...(seed % 3 === 0 ? [setAt(ms, 'resolve', resolve())] : []),
        ]);
        const settings = {
          mode,
          replicas: String(nodes.length),
          resolve: resolve(),
          writeQuorum: pick(random, ['0', '1']),
          jitter: pick(random, ['0ms', '200ms']),
          loss: pick(random, ['0', '0.2']),
        };
        // Once the peers agree, the rest of the run only repeats their idle exchanges.
        const untilMs = isDeep ? 30_000 : repairedMs + 6000;
        const { values, sentence, readouts } = await playPeers(settings, actions, seed, untilMs);
        assert.equal(new Set(values).size, 1, `seed ${seed}: ${values.join()}`);
        assert.equal(readouts['hints'], 0, `seed ${seed}`);
        assert.ok(!sentence.includes('does not have'), `seed ${seed}: ${sentence}`);
      }
    });
  }

  it('keeps a write made right after a wipe', async () => {
    const afterWipe = ['wipe', 'recover', 'write'].map((action) => at(500, action, 'l1'));
    const actions = [at(100, 'write', 'l1'), at(200, 'write', 'l1'), ...afterWipe];
    assert.deepEqual((await playPeers({ latency: '40ms' }, actions)).values, ['3', '3', '3']);
    assert.deepEqual((await playPeers({ latency: '40ms', resolve: 'siblings' }, actions)).values, [
      '2|3',
      '2|3',
      '2|3',
    ]);
  });

  it('counts a wiped write once as lost if its node was cut off, but not if it was already in flight', async () => {
    const actions = [at(100, 'write', 'l1'), at(110, 'wipe', 'l1'), at(900, 'wipe', 'l1'), at(950, 'recover')];
    const saved = await playPeers({}, actions);
    assert.deepEqual([saved.values, saved.readouts['lostInAll']], [['1', '1', '1'], 0]);
    const lost = await playPeers({}, [at(0, 'cut', 'l1'), ...actions, at(1000, 'heal')]);
    assert.match(lost.sentence, /^1 confirmed write has been lost/);
  });

  it('does not reject a write that has enough replies for a quorum that was lowered meanwhile', async () => {
    const actions = [at(0, 'cut', 'r1'), at(100, 'write', 'r1'), setAt(200, 'writeQuorum', 1)];
    const { readouts } = await playPeers({ mode: 'leaderless' }, actions);
    assert.deepEqual([readouts['writesConfirmed'], readouts['writesRefused']], [1, 0]);
  });

  it('keeps reporting a write that lost a conflict', async () => {
    const { sentence } = await playPeers({}, [at(100, 'write', 'l1'), at(110, 'write', 'l3'), at(5000, 'read', 'l1')]);
    assert.match(sentence, /^1 confirmed write has been lost/);
  });

  it('keeps reporting the writes that a failover lost', async () => {
    const actions = [at(2000, 'cut', 'p1'), at(5000, 'heal'), setAt(7000, 'writeRate', 0)];
    const { sentence } = await play('replication', { settings: { failover: 'auto' }, actions, untilMs: 9000 });
    assert.match(sentence, /^11 confirmed writes have been lost/);
  });

  it('reports blocked writes, and none at risk, while the only synchronous replica is down', async () => {
    const settings = { mode: 'sync', replicas: '1', writeRate: '0' };
    const actions = [at(100, 'write'), at(500, 'crash', 'r1'), at(2000, 'write')];
    const idle = await play('replication', { settings, actions: actions.slice(0, 2), untilMs: 1500 });
    assert.match(idle.sentence, /^r1 is down. Every confirmed write is on a replica./i);
    const { sentence, readouts } = await play('replication', { settings, actions, untilMs: 3500 });
    assert.match(sentence, /^r1 is down\. Writes are blocked/);
    assert.deepEqual([readouts['atRisk'], readouts['blockedWrites']], [0, 1]);
  });

  it('converges on one primary and one log after random faults', async function () {
    for (let seed = 1; seed <= 6; seed += 1) {
      const random = Stream.named(seed, 'primary');
      const { actions, repairedMs } = faultsThenRepair(random, ['p1', 'r1', 'r2', 'r3'], (ms, node) => [
        at(ms, 'write'),
        at(ms, 'write', node),
        at(ms, 'recover'),
        at(ms, pick(random, ['promote', 'cut', 'rejoin']), node),
      ]);
      const settings = {
        failover: 'auto',
        writeRate: '0',
        latency: '40ms',
        mode: pick(random, ['async', 'semi-sync', 'sync']),
      };
      const { state } = await play<ReplicationState>(
        'replication',
        { settings, actions, untilMs: repairedMs + 15_000, everyMs: 20 },
        seed,
      );
      const servers = [...state.servers.values()];
      assert.equal(servers.filter(({ role }) => role === 'primary').length, 1, `seed ${seed}`);
      const ends = servers.map(({ applied, log }) => `${applied} ${log.records.at(-1)?.write}`);
      assert.equal(new Set(ends).size, 1, `seed ${seed}: ${ends.join()}`);
    }
  });
});
