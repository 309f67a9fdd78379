/**
 * A participant locks the transaction's item, forces its vote to disk and replies. After voting yes, it must keep the
 * lock and can neither commit nor abort until it learns the decision.
 */
import { recordApplied, recordVote } from './invariants.ts';
import { outcomeAt } from './outcomes.ts';
import { force, send, startTimer, stop } from './process.ts';
import type { Context } from './process.ts';
import type { Decision, Message, Participant, Prepare, Prepared } from './state.ts';

type Received<Kind extends Message['kind']> = Extract<Message, { readonly kind: Kind }>;

const setPrepared = (participant: Participant, transaction: string, prepared: Prepared | null): void => {
  const log = new Map(participant.log);
  if (prepared === null) log.delete(transaction);
  else log.set(transaction, prepared);
  participant.log = log;
};

export function onPrepare(context: Context, participant: Participant, prepare: Prepare): void {
  const { state, world } = context;
  const { transaction, item, from } = prepare;
  world.emit('tpc.prepare', { node: participant.id, peer: from, transaction });
  const refuses = world.random(`votes ${participant.id}`).chance(state.config.abortShare) || participant.votesNo;
  if (refuses) {
    participant.votesNo = false;
    voteNo(context, participant, prepare);
  } else if (participant.locks.has(item)) {
    participant.waiting.push(prepare);
    startTimer(context, participant, state.config.timeoutUs, 'lock', transaction);
  } else prepareFor(context, participant, prepare);
}

/** A participant can abort unilaterally before it has voted yes. */
function voteNo(context: Context, participant: Participant, { transaction, from }: Prepare): void {
  const vote = { kind: 'vote', transaction, yes: false, to: from } as const;
  if (context.state.config.protocol === 'presumed-nothing') force(context, participant, vote, transaction);
  else sendVote(context, participant, vote);
}

/** Votes no if the transaction is still waiting for its lock. */
export function onLockTimeout(context: Context, participant: Participant, transaction: string): void {
  const prepare = participant.waiting.find((each) => each.transaction === transaction);
  if (prepare === undefined) return;
  participant.waiting = participant.waiting.filter((each) => each !== prepare);
  voteNo(context, participant, prepare);
}

/** Takes the lock and votes yes, which hands the decision to the coordinator. */
function prepareFor(context: Context, participant: Participant, { transaction, item, from, term }: Prepare): void {
  participant.locks.set(item, { transaction, sinceUs: context.world.nowUs });
  setPrepared(participant, transaction, {
    item,
    coordinator: from,
    term,
    decision: null,
    byOperator: false,
    isDecided: false,
  });
  const vote = { kind: 'vote', transaction, yes: true, to: from } as const;
  force(context, participant, vote, transaction);
  if (!context.rules.writesBeforeVoting) sendVote(context, participant, vote);
}

/** Sends a vote, after any required write has finished. */
export function sendVote(
  context: Context,
  participant: Participant,
  { transaction, yes, to }: { readonly transaction: string; readonly yes: boolean; readonly to: string },
): void {
  const { state, world, rules } = context;
  if (yes) {
    // The coordinator may have decided without this vote while it was being written.
    if (participant.log.get(transaction)?.isDecided !== false) return;
    if (participant.disk.has(transaction)) recordVote(state, participant, transaction);
    startTimer(context, participant, state.config.timeoutUs, 'doubt', transaction);
    if (!rules.locksUntilDecision) unlock(context, participant, transaction);
  } else recordApplied(state, participant, transaction, 'abort');
  send(context, { kind: 'vote', from: participant.id, to, transaction, yes });
  world.emit('tpc.vote', { node: participant.id, peer: to, transaction, vote: yes ? 'yes' : 'no' });
}

/** No decision has arrived after a yes vote. Asks the next coordinator in turn, and keeps waiting. */
export function onDoubt(context: Context, participant: Participant, transaction: string): void {
  const { state, world, rules } = context;
  const prepared = participant.log.get(transaction);
  if (prepared === undefined || prepared.isDecided) return;
  if (prepared.decision === null && !participant.inDoubt.has(transaction)) {
    participant.inDoubt.add(transaction);
    state.stats.doubts += 1;
    world.emit('tpc.in-doubt', { node: participant.id, transaction });
  }
  if (rules.decidesAlone !== null && prepared.decision === null) {
    finish(context, participant, transaction, { ...prepared, decision: rules.decidesAlone });
    return;
  }
  const coordinators = [...state.coordinators.keys()];
  const first = Math.max(0, coordinators.indexOf(prepared.coordinator));
  const asked = participant.inquiries.get(transaction) ?? 0;
  const to = coordinators[(first + asked) % coordinators.length]!;
  participant.inquiries.set(transaction, asked + 1);
  send(context, { kind: 'inquiry', from: participant.id, to, transaction, term: prepared.term });
  startTimer(context, participant, state.config.timeoutUs, 'doubt', transaction);
}

export function onDecision(context: Context, participant: Participant, message: Received<'decision'>): void {
  const { transaction, decision, acked, from } = message;
  participant.waiting = participant.waiting.filter((prepare) => prepare.transaction !== transaction);
  const prepared = participant.log.get(transaction);
  if (prepared === undefined) {
    // With no record, the participant has either finished the transaction or never voted yes.
    if (acked) send(context, { kind: 'ack', from: participant.id, to: from, transaction });
    return;
  }
  if (prepared.isDecided) return;
  participant.inDoubt.delete(transaction);
  if (prepared.byOperator) compareWithOperator(context, participant, transaction, prepared, decision);
  const decided: Prepared = { ...prepared, decision: prepared.decision ?? decision, isDecided: true };
  setPrepared(participant, transaction, decided);
  if (acked) force(context, participant, { kind: 'finish', transaction, to: from }, transaction);
  // This write is not forced. After a crash, it would ask again and get the same answer.
  else finish(context, participant, transaction, decided);
}

/** Applies the final decision and releases the lock. */
function finish(context: Context, participant: Participant, transaction: string, prepared: Prepared): void {
  const known = context.state.transactions.get(transaction);
  if (!prepared.byOperator || (known?.mixed && prepared.decision === known.outcome))
    recordApplied(context.state, participant, transaction, prepared.decision ?? 'abort');
  // A crash can undo an unforced abort, and an operator may since have decided differently.
  else if (prepared.decision !== known?.outcome) known?.applied.delete(participant.id);
  setPrepared(participant, transaction, null);
  participant.inquiries.delete(transaction);
  unlock(context, participant, transaction);
}

/** The decision is on disk, so acknowledge it and let the coordinator forget it. */
export function onFinished(context: Context, participant: Participant, transaction: string, to: string): void {
  const prepared = participant.log.get(transaction);
  if (prepared !== undefined) finish(context, participant, transaction, prepared);
  send(context, { kind: 'ack', from: participant.id, to, transaction });
}

/** Releases the transaction's lock and grants it to the next waiter. */
function unlock(context: Context, participant: Participant, transaction: string): void {
  const { state, world } = context;
  for (const [item, lock] of participant.locks) {
    if (lock.transaction !== transaction) continue;
    participant.locks.delete(item);
    state.stats.longestLockUs = Math.max(state.stats.longestLockUs, world.nowUs - lock.sinceUs);
    const next = participant.waiting.find((prepare) => prepare.item === item);
    if (next === undefined) continue;
    participant.waiting = participant.waiting.filter((prepare) => prepare !== next);
    prepareFor(context, participant, next);
  }
}

/**
 * Applies an operator's heuristic decision to an in-doubt transaction. This frees the lock, but may prove wrong later.
 */
export function resolve(context: Context, participant: Participant, transaction: string, decision: Decision): void {
  const { state, world } = context;
  const prepared = participant.log.get(transaction)!;
  recordVote(state, participant, transaction);
  participant.inDoubt.delete(transaction);
  setPrepared(participant, transaction, { ...prepared, decision, byOperator: true });
  force(context, participant, { kind: 'resolve' }, transaction);
  world.emit('tpc.heuristic', { node: participant.id, transaction, decision });
  unlock(context, participant, transaction);
}

function compareWithOperator(
  { state, world }: Context,
  { id }: Participant,
  transaction: string,
  prepared: Prepared,
  decision: Decision,
): void {
  const known = state.transactions.get(transaction);
  if (prepared.decision === decision || known?.mixed !== false) return;
  for (const other of state.participants.values())
    if (!other.log.has(transaction) && outcomeAt(state, other, transaction) === decision)
      recordApplied(state, other, transaction, decision);
  known.mixed = true;
  state.stats.mixed += 1;
  world.emit('tpc.heuristic', { node: id, transaction, decision: prepared.decision ?? decision, decided: decision });
}

/** A crash keeps the log on disk, and with it the locks of all prepared transactions. */
export function stopParticipant(context: Context, participant: Participant): void {
  stop(context, participant);
  participant.waiting = [];
  participant.inDoubt.clear();
  participant.inquiries.clear();
  const since = new Map([...participant.locks.values()].map((lock) => [lock.transaction, lock.sinceUs]));
  // A lock whose vote was not on disk yet ends here.
  const { state, world } = context;
  for (const sinceUs of since.values())
    state.longestCrashedLockUs = Math.max(state.longestCrashedLockUs, world.nowUs - sinceUs);
  participant.locks.clear();
  for (const [transaction, { item, byOperator }] of participant.log)
    if (!byOperator)
      participant.locks.set(item, { transaction, sinceUs: since.get(transaction) ?? context.world.nowUs });
}

/** On recovery, finishes the decided transactions and inquires about the rest. */
export function restartParticipant(context: Context, participant: Participant): void {
  for (const [transaction, prepared] of participant.log) {
    if (prepared.isDecided) finish(context, participant, transaction, prepared);
    else startTimer(context, participant, 0, 'doubt', transaction);
  }
}
