/** What a status says about progress is true under any two faults. The model proves it, by running a request. */
import type { ProtocolConcept } from '../../../../src/elements/protocol/protocol.concept.ts';
import type { GivenSettings } from '../../../../src/models/kernel/settings.ts';
import { isRunning } from '../../../../src/models/protocol/state.ts';
import { simulate } from '../../../../src/models/protocol/testing.ts';
import { assert } from '../../../assert.ts';
import { conceptOf } from '../../../golden.ts';
import { playScript } from '../support/verify.ts';
import { watchedOracle } from './watched-oracle.ts';

type Command = readonly [action: string, target: string];

const nodeFaults = (ids: readonly string[]): Command[] =>
  ids.flatMap((id) => ['crash', 'freeze', 'cut'].map((action) => [action, id] as const));
const linkFaults = (ids: readonly string[]): Command[] =>
  ids.flatMap((from) => ids.flatMap((to) => (from === to ? [] : [['cut', `${from}>${to}`] as const])));

/** Each fault alone, and with each later one. */
const combinations = (faults: readonly Command[]): Command[][] =>
  faults.flatMap((first, at) => [[first], ...faults.slice(at + 1).map((second) => [first, second])]);

const actionOf = ([action, target]: Command) => ({
  action,
  target,
  args: action === 'cut' && !target.includes('>') ? { add: true } : {},
});

interface Promises {
  readonly settings?: GivenSettings;
  /** The first two nodes are the clients. Nodes that are left out are like others in the list. */
  readonly nodes: readonly string[];
  readonly request: string;
  /** The log line of a request that has finished. */
  readonly finished: RegExp;
  /** The statuses that say that every client can go on, that none can, and that those named cannot. */
  readonly all: RegExp;
  readonly none: RegExp;
  readonly some?: RegExp;
}

const pbft = {
  nodes: ['n1', 'n3', 'n4', 'n6'],
  request: 'append',
  finished: /has enough matching replies/,
  all: /^Enough honest|no other client is affected/,
  none: /^No new request can finish|^Without the primary/,
  some: /^No new request from/,
};

const protocols: readonly (readonly [slug: string, promises: Promises])[] = [
  [
    'abd',
    {
      nodes: ['n1', 'n2', 'n3', 'n4'],
      request: 'write',
      finished: /has written/,
      all: /all that reads and writes need|no other client is affected/,
      none: /must wait/,
      some: /another client can/,
    },
  ],
  [
    'paxos',
    {
      nodes: ['n1', 'n2', 'n3', 'n4'],
      request: 'propose',
      finished: /learns that/,
      all: /all that a proposal needs/,
      none: /must wait/,
      some: /another proposer can/,
    },
  ],
  ['pbft', { ...pbft, settings: { clients: 2, liar: 'none' } }],
  ['pbft', { ...pbft, settings: { clients: 2, replicas: 5, liar: 'backup' }, nodes: ['n1', 'n3', 'n4', 'n7'] }],
  // The heartbeats are so rare that the master changes nothing while the request runs.
  [
    'chain-replication',
    {
      settings: { heartbeat: '10s' },
      nodes: ['n1', 'n3', 'n4', 'n5'],
      request: 'write',
      finished: /confirms the write/,
      all: /^The chain leads/,
      none: /^No new write can finish|^New writes must wait|data is lost/,
    },
  ],
];

describe('a status about progress', () => {
  for (const [slug, { settings = {}, nodes, request, finished, all, none, some }] of protocols)
    it(`of ${slug} ${JSON.stringify(settings)} says which clients can finish a request`, async () => {
      const { definition } = ((await conceptOf(slug)) as unknown as ProtocolConcept).protocol;
      const kinds = [all, none, ...(some ? [some] : [])];
      const unseen = new Set(kinds);

      for (const faults of combinations([...nodeFaults(nodes), ...linkFaults(nodes)]))
        for (const client of ['n1', 'n2']) {
          const run = simulate(definition, settings);
          for (const fault of faults) run.act(actionOf(fault), 'script');
          const { status = '', members } = run.state;
          const kind = kinds.find((each) => each.test(status));
          if (!kind || !isRunning(members.get(client)!)) continue;
          unseen.delete(kind);

          run.do(request, client);
          run.wait(550);
          const isPromised = kind === all || (kind === some && !status.includes(client));
          const hasFinished = finished.test(run.state.lastLog?.text ?? '');
          assert.equal(hasFinished, isPromised, `${client} after ${faults.join('; ')}: ${status}`);
        }
      assert.deepEqual([...unseen], []);
    });
});

/** The request that gives a protocol something to say, and the statuses that only a fault brings about. */
const statuses: Readonly<Record<string, readonly [request: string, keys: string, settings?: Record<string, string>]>> =
  {
    abd: ['write', 'blocked divided tolerated client-stopped'],
    'causal-broadcast': ['broadcast', 'stranded pending down'],
    'chain-replication': ['write', 'status-broken status-paused status-severed status-stranded'],
    'chandy-lamport': ['take-snapshot', 'down cut lost'],
    checkout: ['order', 'shop-down silent bank-down stock-down'],
    chord: ['lookup', 'status-gap status-no-detour'],
    gossip: ['start-rumor', 'status-stranded status-except status-safe', { nodes: '3' }],
    'logical-clocks': ['work', 'down'],
    paxos: ['propose', 'blocked divided tolerated proposer-stopped'],
    pbft: ['append', 'blocked divided no-primary liar-decides tolerated', { clients: '2' }],
    swim: ['heal', 'status-unnoticed'],
  };

describe('a status under one or two faults', () => {
  for (const [slug, [request, keys, settings = {}]] of Object.entries(statuses))
    it(`of ${slug} passes its oracle`, async () => {
      const { concept, oracle, checked } = await watchedOracle(slug);
      const ids = concept.nodes(playScript(concept, oracle, { settings, actions: [], untilMs: 0 }).state);
      const faults: Command[] = [
        ...nodeFaults([
          'n1',
          ...ids
            .slice(-4)
            .filter((id) => id !== 'n1')
            .slice(0, 2),
        ]),
        ['cut', 'n1>n3'],
        ['cut', 'n3>n2'],
      ];

      // The faults come while the request is in flight, or after it has finished.
      for (const [at, each] of combinations(faults).entries()) {
        const timeMs = at % 4 === 0 ? 1000 : 50;
        const actions = [
          { action: request, target: 'n1', timeMs: 0 },
          ...each.map((fault) => ({ ...actionOf(fault), timeMs })),
        ];
        playScript(concept, oracle, { settings, actions, untilMs: timeMs + 250 });
      }
      assert.deepEqual(
        keys.split(' ').filter((key) => !checked.has(`${slug}.text.${key}`)),
        [],
      );
    });
});
