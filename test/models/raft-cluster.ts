/**
 * Test helpers: a clockless cluster whose messages wait in a list until the test delivers or drops them, and factories
 * for full simulations.
 */
import type { LogEntry } from '../../src/models/raft-cluster/log.ts';
import { append, emptyLog, entriesFrom } from '../../src/models/raft-cluster/log.ts';
import type { RaftMessage } from '../../src/models/raft-cluster/messages.ts';
import { changeMembership } from '../../src/models/raft-cluster/leadership.ts';
import { membershipOf } from '../../src/models/raft-cluster/membership-state.ts';
import type { RaftNode } from '../../src/models/raft-cluster/node.ts';
import { loseVolatileState, makeNode } from '../../src/models/raft-cluster/node.ts';
import type { Outbox, ProtocolSettings, Report } from '../../src/models/raft-cluster/outbox.ts';
import { electionTimeout, heartbeat, propose, receive } from '../../src/models/raft-cluster/protocol.ts';
import type { Rules } from '../../src/models/raft-cluster/rules.ts';
import { raftRules } from '../../src/models/raft-cluster/rules.ts';
import type { ModelEvent, Plain } from '../../src/models/kernel/model.ts';
import { Simulation } from '../../src/models/kernel/simulation.ts';
import { Timeline } from '../../src/models/kernel/timeline.ts';
import type { ClusterConfig, ClusterState } from '../../src/models/raft-cluster/cluster.ts';
import { leaderOf } from '../../src/models/raft-cluster/cluster.ts';
import { clusterConfig } from '../../src/models/raft-cluster/config.ts';
import type { ClusterSettings } from '../../src/models/raft-cluster/config.ts';
import { raftCluster } from '../../src/models/raft-cluster/model.ts';
import { raftScenarios } from '../../src/elements/raft-cluster/stories/scenarios.ts';

/** Applies a live setting change from a schedule. */
export function reconfigure(config: ClusterConfig, name: string, value: Plain | undefined): ClusterConfig {
  return name in config && Reflect.get(config, name) !== value ? { ...config, [name]: value } : config;
}

export interface Reported {
  readonly node: string;
  readonly what: Report;
  readonly peer: string | null;
  readonly data: { readonly [key: string]: string | number | boolean | null };
}

export class Bench implements Outbox {
  /** The clock of the node that is currently running. */
  nowUs = 0;
  /** Per-node clocks that a test has advanced, in µs. */
  readonly clocks = new Map<string, number>();
  readonly settings: ProtocolSettings;
  readonly nodes = new Map<string, RaftNode>();
  readonly down = new Set<string>();
  readonly reports: Reported[] = [];
  readonly rules: Rules;
  waiting: RaftMessage[] = [];
  /** The sides of a partition. Empty means fully connected. */
  groups: readonly (readonly string[])[] = [];

  /** Creates nodes `n1`… with entries of the given terms in their logs, after a shared snapshot. */
  constructor(
    logs: readonly (readonly number[])[],
    options: Partial<ProtocolSettings> & {
      snapshotIndex?: number;
      snapshotTerm?: number;
      learners?: readonly string[];
      rules?: Rules;
    } = {},
  ) {
    this.settings = {
      batch: 64,
      maxInflight: 512,
      preVote: false,
      checkQuorum: false,
      reads: 'read-index',
      electionTimeoutUs: [150_000, 300_000],
      leaseSinceUs: -1,
      ...options,
    };
    this.rules = options.rules ?? raftRules;
    const ids = logs.map((_, at) => `n${at + 1}`);
    const learners = options.learners ?? [];
    const membership = membershipOf(
      ids.filter((id) => !learners.includes(id)),
      learners,
    );
    logs.forEach((terms, at) => {
      const log = emptyLog(options.snapshotIndex ?? 0, options.snapshotTerm ?? 0);
      for (const term of terms)
        append(log, { index: log.lastIndex + 1, term, command: `t${term}`, previousTerm: log.lastTerm });
      const node = makeNode(ids[at] ?? '', membership, log);
      node.durable.currentTerm = terms.length > 0 ? log.lastTerm : 0;
      this.nodes.set(node.id, node);
    });
  }

  node(id: string): RaftNode {
    const node = this.nodes.get(id);
    if (!node) throw new RangeError(`no node ${id}`);
    return node;
  }

  terms(id: string): readonly number[] {
    const { log } = this.node(id).durable;
    return entriesFrom(log, log.snapshotIndex + 1, log.lastIndex).map((entry) => entry.term);
  }

  timeout(id: string): void {
    electionTimeout(this.#at(id), this.rules, this);
  }
  heartbeat(id: string): void {
    heartbeat(this.#at(id), this.rules, this);
  }
  propose(id: string, command: string): number {
    return propose(this.#at(id), command, this.rules, this);
  }
  change(id: string, voters: readonly string[], joint = true): boolean {
    return changeMembership(this.#at(id), voters, this.rules, this, joint);
  }
  give(message: RaftMessage): void {
    receive(this.#at(message.to), message, this.rules, this);
  }

  /** Returns the node and switches `nowUs` to its clock. */
  #at(id: string): RaftNode {
    this.nowUs = this.clocks.get(id) ?? 0;
    return this.node(id);
  }

  crash(id: string): void {
    this.down.add(id);
  }
  restart(id: string): void {
    this.down.delete(id);
    const node = this.node(id);
    node.durable = this.rules.afterRestart(node.durable);
    loseVolatileState(node);
  }

  /** Delivers the oldest message, or drops it if its receiver is unreachable. Returns false if there was none. */
  deliverOne(): boolean {
    const message = this.waiting.shift();
    if (!message) return false;
    if (this.hears(message.from, message.to)) this.give(message);
    return true;
  }

  /**
   * Delivers until nothing is in flight, then repeats heartbeats from the leaders in `within` until nothing changes.
   */
  settle(heartbeats = true, within: readonly string[] = [...this.nodes.keys()]): void {
    for (let round = 0; round < 100; round += 1) {
      for (let count = 0; this.deliverOne(); count += 1) if (count > 10_000) throw new Error('never quiet');
      if (!heartbeats) return;
      const before = this.#summary();
      for (const id of within) if (!this.down.has(id)) this.heartbeat(id);
      for (let count = 0; this.deliverOne(); count += 1) if (count > 10_000) throw new Error('never quiet');
      if (this.#summary() === before) return;
    }
    throw new Error('never settled');
  }

  hears(from: string, to: string): boolean {
    if (this.down.has(from) || this.down.has(to)) return false;
    return this.groups.length === 0 || this.groups.some((side) => side.includes(from) && side.includes(to));
  }

  #summary(): string {
    return [...this.nodes.values()]
      .map(({ durable, volatile }) =>
        [
          durable.currentTerm,
          durable.votedFor,
          durable.log.lastIndex,
          durable.log.lastTerm,
          volatile.role,
          volatile.commitIndex,
        ].join(),
      )
      .join(';');
  }

  // Outbox
  send(message: RaftMessage): void {
    this.waiting.push(message);
  }
  report(node: RaftNode, what: Report, peer: string | null, data: Reported['data']): void {
    this.reports.push({ node: node.id, what, peer, data });
  }
  restartElectionTimer(): void {
    /* Tests trigger timeouts explicitly. */
  }
  startHeartbeats(): void {
    /* As above. */
  }
  appended(_node: RaftNode, _entry: LogEntry): void {
    /* Checked by comparing logs. */
  }
  truncated(): void {
    /* As above. */
  }
  committed(): void {
    /* As above. */
  }
  applied(): void {
    /* As above. */
  }
  voted(): void {
    /* As above. */
  }
  readDone(): void {
    /* As above. */
  }
}

export const ms = 1000;

function fail(why: string): never {
  throw new Error(why);
}

export function simulate(
  settings: ClusterSettings = {},
  seed = 1,
  rules: Rules = raftRules,
): Simulation<ClusterConfig, ClusterState> {
  return new Simulation({ model: raftCluster(rules), config: clusterConfig(settings), seed, reconfigure });
}

export function scenario(name: string, rules: Rules = raftRules): Timeline<ClusterConfig, ClusterState> {
  const known = raftScenarios.get(name) ?? fail(`no scenario ${name}`);
  const commands = known.actions.map((action) => ({ ...action, timeUs: action.timeMs * ms, by: 'scenario' as const }));
  return new Timeline({
    model: raftCluster(rules),
    config: clusterConfig((known.settings ?? {}) as ClusterSettings),
    seed: known.seed ?? 1,
    commands,
    reconfigure,
  });
}

/** Partitions the leader, waits for a new one while writes continue, then reads x from the old leader. */
export function readAtOldLeader(
  settings: ClusterSettings,
  rules: Rules = raftRules,
): { readonly state: ClusterState; readonly answer: ModelEvent | undefined } {
  const run = simulate(settings, 1, rules);
  run.runTo(900 * ms);
  const old = leaderOf(run.state)?.node.id ?? fail('no leader');
  run.act({ action: 'cut' });
  run.runTo(2_500 * ms);
  if (leaderOf(run.state)?.node.id === old) fail('nobody else leads');
  run.takeEvents();
  run.act({ action: 'read', args: { node: old } });
  run.runTo(3_500 * ms);
  return {
    state: run.state,
    answer: run.takeEvents().find(({ type, data }) => type === 'raft.client' && data['op'] === 'read'),
  };
}
