import { assert } from '../../../../test/assert.ts';
import { vectors } from '../../../../test/vectors.ts';
import type { RaftMessage } from '../../../models/raft-cluster/messages.ts';
import { Bench } from '../../../../test/models/raft-cluster.ts';

type After = [
  id: number,
  role: string,
  term: number,
  votedFor: number,
  leader: number,
  commitIndex: number,
  lastIndex: number,
  firstIndex: number,
  terms: number[],
];
interface Step {
  op: string;
  node?: number;
  nodes?: number[];
  drop?: number[];
  value?: string;
  change?: string;
  args?: string[];
  timeout?: string;
  quiet: boolean;
  after?: After[];
}
interface Initial {
  nodes: number;
  learners: number[];
  snapshotIndex: number;
  snapshotTerm: number;
  electionTicks: number;
  preVote: boolean;
  checkQuorum: boolean;
  maxInflight: number | null;
}
interface EtcdScenario {
  name: string;
  initial: Initial;
  steps: Step[];
  finalLogs: Record<string, string[]>;
}

const id = (number: number): string => `n${number}`;

/**
 * etcd's nodes persist and send only on `process-ready` (part of `stabilize`), but ours send immediately. So a message
 * is held until the transcript lets its sender send it, and only held messages can be lost.
 */
class Transcript {
  readonly bench: Bench;
  readonly #electionUs: number;
  readonly #checkQuorum: boolean;
  /** Ticks until each node's election timeout, if the transcript set one. */
  readonly #patience = new Map<string, number>();

  constructor({ initial }: EtcdScenario) {
    const { nodes, learners, snapshotIndex, snapshotTerm, electionTicks, preVote, checkQuorum, maxInflight } = initial;
    this.#electionUs = electionTicks * 1000;
    this.#checkQuorum = checkQuorum;
    this.bench = new Bench(
      Array.from({ length: nodes }, () => []),
      {
        snapshotIndex,
        snapshotTerm,
        preVote,
        checkQuorum,
        learners: learners.map(id),
        maxInflight: maxInflight ?? 256,
        electionTimeoutUs: [this.#electionUs, 2 * this.#electionUs],
      },
    );
  }

  /** Delivers the messages already sent to these nodes. */
  deliver(nodes: readonly string[]): void {
    for (const message of this.bench.waiting.filter((each) => nodes.includes(each.to) && this.sent.has(each))) {
      this.bench.waiting.splice(this.bench.waiting.indexOf(message), 1);
      this.bench.give(message);
    }
  }

  processReady(node: string): void {
    for (const message of this.bench.waiting) if (message.from === node) this.sent.add(message);
  }

  setTimeout(node: string, ticks: number): void {
    this.#patience.set(node, ticks);
  }

  tickHeartbeat(node: string): void {
    if (this.bench.node(node).volatile.role === 'leader') this.bench.heartbeat(node);
    const left = (this.#patience.get(node) ?? Infinity) - 1;
    this.#patience.set(node, left);
    if (left === 0) this.bench.timeout(node);
  }

  /**
   * Starts an election as if an election timeout had passed. Transcripts have no clock. etcd honours a recent leader
   * only with check-quorum, but the dissertation (§9.6) does for every pre-vote, so expire the other nodes' timeouts
   * here.
   */
  campaign(node: string): void {
    if (!this.#checkQuorum)
      for (const each of this.bench.nodes.keys())
        this.bench.clocks.set(each, (this.bench.clocks.get(each) ?? 0) + this.#electionUs);
    this.bench.timeout(node);
  }

  /** Advances only this node's clock by an election timeout. */
  tickElection(node: string): void {
    const behind = this.bench.clocks.get(node) ?? 0;
    this.bench.clocks.set(node, behind + this.#electionUs);
    this.bench.heartbeat(node);
  }

  /** Delivers messages among these nodes until none are left. */
  stabilize(nodes: readonly string[]): void {
    for (let guard = 0; guard < 10_000; guard += 1) {
      const at = this.bench.waiting.findIndex(
        (message) => nodes.includes(message.to) && (nodes.includes(message.from) || this.sent.has(message)),
      );
      if (at < 0) break;
      const [message] = this.bench.waiting.splice(at, 1);
      if (message) this.bench.give(message);
    }
    // Their messages to other nodes count as sent, but are not delivered yet.
    for (const message of this.bench.waiting) if (nodes.includes(message.from)) this.sent.add(message);
  }

  readonly sent = new Set<RaftMessage>();

  drop(nodes: readonly string[]): void {
    this.bench.waiting = this.bench.waiting.filter((message) => !nodes.includes(message.to));
  }
}

function run(scenario: EtcdScenario): void {
  const transcript = new Transcript(scenario);
  const { bench } = transcript;
  const everybody = [...bench.nodes.keys()];
  scenario.steps.forEach((step, at) => {
    const nodes = step.nodes?.map(id) ?? everybody;
    switch (step.op) {
      case 'campaign':
        transcript.campaign(id(step.node ?? 0));
        break;
      case 'propose':
        bench.propose(id(step.node ?? 0), step.value ?? '');
        break;
      case 'stabilize': {
        transcript.stabilize(nodes);
        // etcd broadcasts a commit immediately, while the paper waits for the next message. A heartbeat emulates etcd.
        for (const node of nodes) bench.heartbeat(node);
        transcript.stabilize(nodes);
        break;
      }
      case 'deliver-msgs':
        transcript.drop((step.drop ?? []).map(id));
        transcript.deliver((step.nodes ?? []).map(id));
        break;
      case 'process-ready':
        transcript.processReady(id(step.node ?? 0));
        break;
      case 'tick-heartbeat':
        transcript.tickHeartbeat(id(step.node ?? 0));
        break;
      case 'tick-election':
        transcript.tickElection(id(step.node ?? 0));
        break;
      case 'set-randomized-election-timeout':
        transcript.setTimeout(id(Number(step.args?.[0])), Number(step.timeout));
        break;
      case 'forget-leader': {
        const { volatile } = bench.node(id(step.node ?? 0));
        if (volatile.role === 'follower') volatile.leader = null;
        break;
      }
      // etcd adds a single server without joint consensus.
      case 'propose-conf-change':
        bench.change(
          id(step.node ?? 0),
          [...bench.node(id(step.node ?? 0)).membership.voters, id(Number(step.change?.slice(1)))],
          false,
        );
        break;
      default:
        assert.fail(`unknown operation ${step.op}`);
    }
    if (!step.quiet || !step.after) return;
    for (const [number, role, term, votedFor, , commitIndex, lastIndex, , terms] of step.after) {
      const node = bench.node(id(number));
      const is: string = `${scenario.name}, step ${at} ${step.op}, ${node.id}`;
      if (!(role === 'follower' && node.volatile.role === 'candidate'))
        assert.equal(node.volatile.role, role === 'precandidate' ? 'pre-candidate' : role, is);
      assert.equal(node.durable.currentTerm, term, `${is} term`);
      assert.equal(node.durable.votedFor, votedFor === 0 ? null : id(votedFor), `${is} votedFor`);
      assert.equal(node.volatile.commitIndex, commitIndex, `${is} commitIndex`);
      assert.equal(node.durable.log.lastIndex, lastIndex, `${is} lastIndex`);
      assert.deepEqual(bench.terms(node.id), terms, `${is} log`);
    }
  });
  for (const [number, entries] of Object.entries(scenario.finalLogs)) {
    assert.deepEqual(
      bench.terms(id(Number(number))),
      entries.map((entry) => Number(/\/(\d+)/.exec(entry)?.[1])),
      `${scenario.name} ${number}`,
    );
  }
}

describe("Raft, replaying etcd's test transcripts,", () => {
  let scenarios: EtcdScenario[] = [];
  before(async () => {
    ({ scenarios } = await vectors<{ scenarios: EtcdScenario[] }>('raft-scenarios.json'));
  });

  it('elects a leader in three-node and single-node clusters', () => {
    for (const name of ['campaign', 'single_node'])
      run(scenarios.find((scenario) => scenario.name === name) ?? assert.fail(name));
  });

  it('produces the seven logs of figure 7, which a new leader then repairs', () => {
    run(scenarios.find((scenario) => scenario.name === 'probe_and_replicate') ?? assert.fail('absent'));
  });

  it('deposes a leader that loses its quorum, but not a healthy one (check-quorum)', () => {
    run(scenarios.find((scenario) => scenario.name === 'checkquorum') ?? assert.fail('absent'));
  });

  it('does not increment the term for a candidate that cannot win (pre-vote)', () => {
    run(scenarios.find((scenario) => scenario.name === 'prevote') ?? assert.fail('absent'));
  });

  it('lets a learner vote before it knows that it has been promoted', () => {
    run(scenarios.find((scenario) => scenario.name === 'campaign_learner_must_vote') ?? assert.fail('absent'));
  });

  it('keeps its term when a follower forgets the leader', () => {
    run(scenarios.find((scenario) => scenario.name === 'forget_leader') ?? assert.fail('absent'));
  });

  it('pauses replication to a follower with too many appends in flight, and catches it up later', () => {
    run(scenarios.find((scenario) => scenario.name === 'replicate_pause') ?? assert.fail('absent'));
  });

  it('has eight transcripts to replay', () => {
    assert.equal(scenarios.length, 8);
  });
});
