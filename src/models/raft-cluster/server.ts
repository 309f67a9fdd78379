/** Wraps a Raft node with timers, client responses and event reporting. */
import type { World } from '../kernel/model.ts';
import { send } from '../kernel/network.ts';
import type { ClientReply, ClusterState, Member, Operation } from './cluster.ts';
import { continueLeading, changeMembership, read, transferTo } from './leadership.ts';
import type { LogEntry } from './log.ts';
import type { RaftMessage } from './messages.ts';
import type { PendingRead, RaftNode } from './node.ts';
import type { Outbox, ProtocolSettings, Report } from './outbox.ts';
import { electionTimeout, heartbeat, propose } from './protocol.ts';
import { takeSnapshot } from './replication.ts';
import type { Rules } from './rules.ts';
import { isSoldOut } from './state-machine.ts';
import { countCandidate, countFailedBallot, countLeader } from './stats.ts';
import { armElectionTimer, armHeartbeat, resetElectionTimer } from './timers.ts';
import { recordAppend, recordCommit, recordLeader, recordTruncate, recordVote } from './invariants.ts';

/** The maximum number of applied entries kept after compaction. A follower that lags further gets a snapshot. */
const COMPACT_TO = 32;

/** Routes one node's output to the network, the invariant checker and the stats. An instance lasts for one event. */
export class Server implements Outbox {
  readonly nowUs: number;
  readonly settings: ProtocolSettings;
  readonly #state: ClusterState;
  readonly #member: Member;
  readonly #world: World;
  readonly #rules: Rules;

  constructor(state: ClusterState, member: Member, world: World, rules: Rules) {
    this.nowUs = world.nowUs + member.skewUs;
    this.settings = state.settings;
    this.#state = state;
    this.#member = member;
    this.#world = world;
    this.#rules = rules;
  }

  send(message: RaftMessage): void {
    this.#state.stats.messages += 1;
    send(this.#state.network, this.#state.config, message, this.#world);
  }

  report(
    node: RaftNode,
    what: Report,
    peer: string | null,
    data: { readonly [key: string]: string | number | boolean | null },
  ): void {
    const { stats, counters, witness } = this.#state;
    const term = node.durable.currentTerm;
    if (what === 'candidate') countCandidate(stats, term);
    else if (what === 'timeout' && data['role'] === 'candidate') {
      if (countFailedBallot(stats, term)) counters.splitVotes += 1;
    } else if (what === 'leader') {
      if (countLeader(stats, term)) counters.splitVotes -= 1;
      recordLeader(witness, node);
    }
    this.#world.emit(`raft.${what}`, peer === null ? { node: node.id } : { node: node.id, peer }, data);
  }

  restartElectionTimer(): void {
    resetElectionTimer(this.#state.config, this.#member, this.#world);
  }

  startHeartbeats(): void {
    this.#member.electionDeadlineUs = -1;
    armHeartbeat(this.#state, this.#member, this.#world);
  }

  appended(node: RaftNode, entry: LogEntry): void {
    recordAppend(this.#state.witness, node, entry);
  }
  truncated(node: RaftNode, removed: readonly LogEntry[]): void {
    recordTruncate(this.#state.witness, node, removed);
  }
  voted(node: RaftNode, candidate: string): void {
    recordVote(this.#state.witness, node, candidate);
  }

  committed(node: RaftNode, before: number): void {
    if (node.volatile.role === 'leader') this.#state.stats.committed += node.volatile.commitIndex - before;
    recordCommit(this.#state.witness, node, before);
  }

  applied(node: RaftNode, entry: LogEntry): void {
    this.#world.emit('raft.apply', { node: node.id }, { index: entry.index });
    const { pending } = this.#member;
    const waiting = pending.get(entry.index);
    if (waiting === undefined) return;
    pending.delete(entry.index);
    if (waiting.term !== entry.term) this.#answer(waiting.request, { reason: 'overwritten' });
    else if (isSoldOut(node.volatile.data, entry, this.settings.stock))
      this.#answer(waiting.request, { reason: 'sold-out' });
    else
      this.#answer(waiting.request, {
        ok: true,
        index: entry.index,
        held: waiting.op === 'read' ? this.#held(waiting.key) : null,
      });
  }

  readDone(_node: RaftNode, { request, key }: PendingRead, ok: boolean): void {
    this.#answer(request, ok ? { ok, held: this.#held(key) } : { reason: 'not-the-leader' });
  }

  /** Handles a client request, or rejects it with a leader hint. */
  takeRequest(request: number, op: Operation, command: string): void {
    const { node, pending } = this.#member;
    const { role, transfer } = node.volatile;
    if (op === 'read' && this.settings.reads === 'stale') {
      this.#answer(request, { ok: true, held: this.#held(command) });
    } else if (role !== 'leader' || transfer !== null) {
      this.#answer(request, { reason: 'not-the-leader' });
    } else if (op === 'read' && this.settings.reads !== 'log') {
      read(node, request, command, this.#rules, this);
    } else {
      // Register the request first, because a single-node cluster commits during the append.
      pending.set(node.durable.log.lastIndex + 1, { request, term: node.durable.currentTerm, op, key: command });
      if (op === 'read') read(node, request, command, this.#rules, this);
      else propose(node, command, this.#rules, this, request);
    }
    continueLeading(node, this.#rules, this);
  }

  /** Starts transferring leadership to another voter. */
  transfer(to: string): void {
    transferTo(this.#member.node, to, this);
    continueLeading(this.#member.node, this.#rules, this);
  }

  /** Takes the next step of the requested membership change. */
  change(joint = true): void {
    const { node } = this.#member;
    if (changeMembership(node, this.#state.wanted, this.#rules, this, joint)) continueLeading(node, this.#rules, this);
  }

  #held(key: string): ClientReply['held'] {
    return this.#member.node.volatile.data.get(key) ?? null;
  }

  #answer(request: number, reply: Partial<Pick<ClientReply, 'ok' | 'index' | 'held' | 'reason'>>): void {
    const { node } = this.#member;
    send(
      this.#state.network,
      this.#state.config,
      {
        kind: 'client-reply',
        from: node.id,
        to: this.#state.client.id,
        request,
        leader: node.volatile.leader,
        ok: reply.ok ?? false,
        index: reply.index ?? 0,
        held: reply.held ?? null,
        reason: reply.reason ?? null,
      },
      this.#world,
    );
  }
}

export function onElectionTimer(state: ClusterState, member: Member, world: World, rules: Rules): void {
  if (member.timerUs !== world.nowUs) return;
  member.timerUs = -1;
  if (!member.up || member.frozen || member.electionDeadlineUs < 0) return;
  if (world.nowUs < member.electionDeadlineUs) armElectionTimer(member, world);
  else electionTimeout(member.node, rules, new Server(state, member, world, rules));
}

export function onHeartbeat(state: ClusterState, member: Member, world: World, rules: Rules): void {
  if (member.heartbeatUs !== world.nowUs) return;
  member.heartbeatUs = -1;
  if (!member.up || member.frozen || member.node.volatile.role !== 'leader') return;
  const server = new Server(state, member, world, rules);
  heartbeat(member.node, rules, server);
  if (state.wanted !== null) server.change();
  armHeartbeat(state, member, world);
}

/** Takes a snapshot once `snapshotAfter` entries have been applied since the last one. */
export function compactIfLong(state: ClusterState, member: Member, world: World, rules: Rules): void {
  const { snapshotAfter } = state.config;
  const {
    durable: { log },
    volatile: { lastApplied },
  } = member.node;
  if (snapshotAfter === 0 || lastApplied - log.snapshotIndex < snapshotAfter) return;
  takeSnapshot(
    member.node,
    lastApplied - Math.min(COMPACT_TO, Math.floor(snapshotAfter / 4)),
    new Server(state, member, world, rules),
  );
}
