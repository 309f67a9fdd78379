/**
 * Raft as a deterministic state machine: messages, timeouts and commands go in, and messages and reports come out. It
 * has no clock, randomness or network. It follows Ongaro and Ousterhout, In Search of an Understandable Consensus
 * Algorithm, extended version (2014), §5–§8, figures 2 and 13; and Ongaro, Consensus: Bridging Theory and Practice
 * (dissertation, 2014): §3.10 leadership transfer, §6.2 and §6.4 check-quorum and reads, §9.6 pre-vote. Where these
 * leave a choice (who receives pre-vote requests, what check-quorum rejects), it follows etcd's Raft library.
 */
import { hearsLeader, receiveVoteReply, receiveVoteRequest, startElection } from './election.ts';
import { adoptTerm, continueLeading, checkQuorum } from './leadership.ts';
import type { RaftMessage, RequestVote } from './messages.ts';
import type { RaftNode } from './node.ts';
import { mayCampaign } from './node.ts';
import type { Outbox } from './outbox.ts';
import { appendEntry, broadcast, receiveAppendEntries, receiveAppendReply, receiveSnapshot } from './replication.ts';
import type { Rules } from './rules.ts';

/** Handles one incoming message. */
export function receive(node: RaftNode, message: RaftMessage, rules: Rules, out: Outbox): void {
  const { kind } = message;
  if ((kind === 'request-vote' || kind === 'pre-vote') && ignores(node, message, out)) return;
  // Pre-vote requests and grants carry a future term, which must not be adopted.
  const isAhead = kind === 'pre-vote' || (kind === 'pre-vote-reply' && message.granted);
  if (message.term > node.durable.currentTerm && !isAhead) adoptTerm(node, message, out);
  switch (kind) {
    case 'request-vote':
    case 'pre-vote':
      receiveVoteRequest(node, message, rules, out);
      break;
    case 'vote-reply':
    case 'pre-vote-reply':
      receiveVoteReply(node, message, rules, out);
      break;
    case 'append-entries':
      receiveAppendEntries(node, message, rules, out);
      break;
    case 'append-reply':
      receiveAppendReply(node, message, rules, out);
      break;
    case 'install-snapshot':
      receiveSnapshot(node, message, rules, out);
      break;
    case 'timeout-now':
      if (message.term === node.durable.currentTerm) electionTimeout(node, rules, out, true);
      break;
  }
  continueLeading(node, rules, out);
}

function ignores(node: RaftNode, request: RequestVote, out: Outbox): boolean {
  const { currentTerm } = node.durable;
  if (request.term <= currentTerm || request.transfer || !out.settings.checkQuorum || !hearsLeader(node, out))
    return false;
  out.report(node, 'vote', request.from, {
    term: currentTerm,
    granted: false,
    reason: 'leader-alive',
    ...(request.kind === 'pre-vote' ? { pre: true } : {}),
  });
  return true;
}

/** Handles an election timeout. Leaders and non-voters never start an election. */
export function electionTimeout(node: RaftNode, rules: Rules, out: Outbox, transfer = false): void {
  if (node.volatile.role === 'leader') return;
  if (!transfer) out.report(node, 'timeout', null, { role: node.volatile.role });
  if (mayCampaign(node)) startElection(node, rules, out, transfer);
  else out.restartElectionTimer(node);
}

/** Runs check-quorum, then sends a heartbeat to all followers. */
export function heartbeat(node: RaftNode, rules: Rules, out: Outbox): void {
  checkQuorum(node, out);
  if (node.volatile.role !== 'leader') return;
  broadcast(node, out);
  continueLeading(node, rules, out);
}

/**
 * Appends a command to the log. Returns its index, or 0 if this node is not the leader or is transferring leadership.
 */
export function propose(node: RaftNode, command: string, rules: Rules, out: Outbox, request?: number): number {
  if (node.volatile.role !== 'leader' || node.volatile.transfer !== null) return 0;
  return appendEntry(node, request === undefined ? { command } : { command, request }, rules, out);
}
