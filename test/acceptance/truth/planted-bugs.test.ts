/** Plants false sentences and readouts, one at a time, and checks that the oracles catch each. */
import { hasCuts } from '../../../src/models/kernel/network-state.ts';
import type { Moment, Readouts, Sentence } from '../../../src/story/concept.ts';
import { reachOf } from '../../../src/models/cap-theorem/service.ts';
import type { CapState } from '../../../src/models/cap-theorem/state.ts';
import type { PartitionState } from '../../../src/models/network-partition/state.ts';
import { regionsOf } from '../../../src/models/overview/readouts.ts';
import type { OverviewState } from '../../../src/models/overview/state.ts';
import type { ReplicationState } from '../../../src/models/replication/state.ts';
import type { SystemState } from '../../../src/models/system/state.ts';
import { assert } from '../../assert.ts';
import type { AnyConcept } from './support/verify.ts';
import { firstUntruth, verifyRun } from './support/verify.ts';
import { loadOracle } from './support/oracles.ts';
import { Sensitivity } from './support/readouts.ts';

interface Plant {
  readonly slug: string;
  /** The id of the false sentence, or the entry of the false readout. */
  readonly of: string;
  /** The seed to start searching from, for bugs that few seeds expose. */
  readonly from?: number;
  readonly spoil: (concept: AnyConcept) => Partial<AnyConcept>;
}

/** Overrides a concept's status sentence. If `say` returns null, the original is used. */
const saying =
  <State>(
    say: (moment: Omit<Moment<State>, 'settings'>) => Sentence | null,
  ): ((concept: AnyConcept) => Partial<AnyConcept>) =>
  ({ sentence }) => ({ sentence: (moment) => say(moment as Moment<State>) ?? sentence(moment) });

/** Overrides some of a concept's readouts. */
const reading =
  (change: (all: Readouts) => Readouts): Plant['spoil'] =>
  ({ readouts }) => ({ readouts: (moment) => ({ ...readouts(moment), ...change(readouts(moment)) }) });

const plants: { readonly [fault: string]: Plant } = {
  'a readout that no entry covers': { slug: 'load-balancer', of: 'extra', spoil: reading(() => ({ extra: [1] })) },
  'a member of a readout that no entry covers': {
    slug: 'observability',
    of: 'bytesPerSecond.profiles',
    spoil: reading((all) => ({ bytesPerSecond: { ...(all['bytesPerSecond'] as Readouts), profiles: 1 } })),
  },
  'open requests on every backend, though one is missing': {
    slug: 'load-balancer',
    of: 'active.<backend>',
    spoil: reading((all) => ({ active: Object.fromEntries(Object.entries(all['active'] as Readouts).slice(1)) })),
  },
  'open requests on a backend that does not exist': {
    slug: 'load-balancer',
    of: 'active.<backend>',
    spoil: reading((all) => ({ active: { ...(all['active'] as Readouts), b99: 0 } })),
  },
  'keys that have owners elsewhere, though there is one owner each': {
    slug: 'overview',
    of: 'overview.say-owned',
    spoil: saying<OverviewState>(({ state, text }) =>
      state.upCount > 0 && regionsOf(state).some(({ up }) => up === 0)
        ? { strong: '', rest: text('overview.say-owned') }
        : null,
    ),
  },
  'sides that need nothing of each other, though their quorums overlap': {
    slug: 'cap-theorem',
    of: 'cap-theorem.cp-both-rest',
    from: 145,
    spoil: saying<CapState>(({ state, text }) => {
      const { readQuorum: read, writeQuorum: write, replicas, corner } = state;
      const needed = Math.max(read, write);
      return corner === 'cp' && hasCuts(state) && [...replicas.keys()].every((id) => reachOf(state, id) >= needed)
        ? { strong: '', rest: text('cap-theorem.cp-both-rest', { read, write, copies: replicas.size }) }
        : null;
    }),
  },
  'nothing to give up without a partition, though nodes are down': {
    slug: 'cap-theorem',
    of: 'cap-theorem.whole.cp',
    spoil: saying<CapState>(({ state, text }) =>
      state.corner === 'cp' && !hasCuts(state) && [...state.replicas.values()].some(({ up }) => up)
        ? { strong: text('cap-theorem.whole.cp'), rest: '' }
        : null,
    ),
  },
  'one side that can write, though a machine is off and both can': {
    slug: 'network-partition',
    of: 'network-partition.fenced-rest',
    from: 16,
    spoil: saying<PartitionState>(({ state, text }) => {
      const count = [...state.nodes.values()].filter(({ fencedBy }) => fencedBy !== null).length;
      return count > 0 ? { strong: '', rest: text('network-partition.fenced-rest', { count }) } : null;
    }),
  },
  'storage that refuses a token which is the highest it has seen': {
    slug: 'network-partition',
    of: 'network-partition.stale-holder-rest',
    from: 95,
    spoil: saying<PartitionState>(({ state, text }) => {
      const { highest } = state.storage;
      const stale = [...state.nodes.values()].find(
        ({ up, volatile }) => up && volatile.role === 'primary' && volatile.epoch < Math.max(highest, state.lock.token),
      );
      return state.config.policy === 'fencing-token' && stale !== undefined
        ? {
            strong: '',
            rest: text('network-partition.stale-holder-rest', { token: stale.volatile.epoch, highest }),
          }
        : null;
    }),
  },
  'a write that no server took, though some had stored it': {
    slug: 'raft-cluster',
    of: 'raft-cluster.say.write-failed',
    from: 50,
    spoil: ({ events }) => ({
      events: new Map(events).set('raft.client', {
        say: ({ data }, text) =>
          data['op'] === 'write' && data['outcome'] === 'failed'
            ? text('raft-cluster.say.write-failed', { value: String(data['value']) })
            : '',
      }),
    }),
  },
  'a confirmed write that no replica had, though others had it than the one that was promoted': {
    slug: 'replication',
    of: 'replication.gone-rest',
    from: 23,
    spoil: saying<ReplicationState>(({ state, text, name }) =>
      (state.stats.lastLost ?? 0) > 1
        ? { strong: '', rest: text('replication.gone-rest', { primary: name(state.primary) }) }
        : null,
    ),
  },
  'writes at risk that are on the disk of a stopped replica': {
    slug: 'replication',
    of: 'replication.risk',
    from: 59,
    spoil: saying<ReplicationState>(({ state: { servers, ledger, config }, text }) =>
      config.mode === 'sync' &&
      ledger.confirmed > 0 &&
      servers.size > 1 &&
      [...servers.values()].every(({ role, up }) => up === (role === 'primary'))
        ? { strong: text('replication.risk', { count: ledger.confirmed }), rest: '' }
        : null,
    ),
  },
  'that every request is answered, though some were not': {
    slug: 'system',
    of: 'system.steady',
    spoil: saying<SystemState>(({ state: { outcomes }, text }) =>
      outcomes.refused + outcomes.failed + outcomes.timedOut > 0 ? { strong: text('system.steady'), rest: '' } : null,
    ),
  },
};

describe('the oracles', () => {
  for (const [fault, { slug, of, from = 1, spoil }] of Object.entries(plants)) {
    it(`catch a claim by ${slug} of ${fault}`, async function () {
      const { concept, oracle } = await loadOracle(slug);
      const found = firstUntruth({ ...concept, ...spoil(concept) }, oracle, { seeds: 400, from, of });
      assert.ok(found !== null, 'it got away');
    });
  }

  it('report checks that accept wrong values, or see only blank ones', async () => {
    const { concept, oracle: own } = await loadOracle('load-balancer');
    const readouts: typeof own.readouts = {
      ...own.readouts,
      backends: () => true,
      responses: (value) => Number(value) >= 0,
      noBackend: (value) => value === 0,
    };
    const oracle = { ...own, readouts };
    const sensitivity = new Sensitivity(oracle);
    assert.equal(
      verifyRun({ ...concept, readouts: (moment) => ({ ...concept.readouts(moment), noBackend: 0 }) }, oracle, {
        seed: 1,
        sensitivity,
      }),
      null,
    );
    assert.deepEqual(
      ['backends', 'responses', 'noBackend', 'healthy'].map((entry) => sensitivity.unproven.includes(entry)),
      [true, true, true, false],
    );
  });
});
