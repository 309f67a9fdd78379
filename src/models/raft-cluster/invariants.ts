/**
 * Checks Raft's safety properties from a global view. Nodes and the protocol never read this state. Each check takes
 * constant time per change, regardless of log length.
 *
 * Log matching follows by induction. Only a term's leader creates entries in that term, one per index (checked on
 * creation). Each entry records the previous entry's term, and is only stored after an entry of that term (checked on
 * append). So the same index and term imply the same prefix.
 *
 * @see Ongaro and Ousterhout, extended version (2014), figure 3.
 */
import type { Violation } from '../kernel/history-state.ts';
import { InvariantViolation } from '../kernel/model.ts';
import type { Log, LogEntry } from './log.ts';
import { append, compact, emptyLog, entryAt, termAt } from './log.ts';
import type { RaftNode } from './node.ts';
import type { Invariants } from './invariants-state.ts';

/** The number of committed entries retained for comparison with lagging nodes. */
const KEPT = 128;
const KEPT_TERMS = 32;

function reportViolation(invariants: Invariants, rule: string, detail: string): void {
  invariants.broken ??= { rule, detail };
}

/** Maps keep insertion order and terms only increase, so the first key is the oldest. */
function forgetOldest<V>(map: Map<number, V>, keep: number): void {
  while (map.size > keep) map.delete(map.keys().next().value!);
}

/** Checks that a node votes once per term, even across crashes. */
export function recordVote(invariants: Invariants, node: RaftNode, candidate: string): void {
  const term = node.durable.currentTerm;
  const ballot = invariants.ballots.get(node.id);
  if (ballot !== undefined && (term < ballot.term || (term === ballot.term && candidate !== ballot.candidate))) {
    reportViolation(
      invariants,
      'one vote per term',
      `${node.id} voted for ${ballot.candidate} in term ${ballot.term}, then for ${candidate} in term ${term}`,
    );
  }
  invariants.ballots.set(node.id, { term, candidate });
}

/** Checks that a term has at most one leader, which has every entry committed in earlier terms. */
export function recordLeader(invariants: Invariants, node: RaftNode): void {
  const { currentTerm, log } = node.durable;
  const known = invariants.terms.get(currentTerm);
  if (known !== undefined)
    reportViolation(invariants, 'one leader per term', `${known.leader} and ${node.id} both lead term ${currentTerm}`);
  invariants.terms.set(currentTerm, { leader: node.id, lastIndex: log.lastIndex });
  forgetOldest(invariants.terms, KEPT_TERMS);
  invariants.tenures.set(node.id, { term: currentTerm, lastIndex: log.lastIndex, lastTerm: log.lastTerm });
  const committed = committedBefore(invariants, currentTerm);
  if (committed > log.snapshotIndex && termAt(log, committed) !== termAt(invariants.committed, committed)) {
    reportViolation(
      invariants,
      'leader completeness',
      `${node.id} leads term ${currentTerm} without the committed entry ${committed}`,
    );
  }
}

/** Checks that an entry follows its original predecessor, and that a leader creates each index once. */
export function recordAppend(invariants: Invariants, node: RaftNode, entry: LogEntry): void {
  const { log } = node.durable;
  if (termAt(log, entry.index - 1) !== entry.previousTerm) {
    reportViolation(
      invariants,
      'log matching',
      `${node.id} stored entry ${entry.index} of term ${entry.term} after a mismatched one`,
    );
  }
  if (node.volatile.role !== 'leader') return;
  const known = invariants.terms.get(entry.term);
  if (known === undefined || known.leader !== node.id || entry.index !== known.lastIndex + 1) {
    reportViolation(
      invariants,
      'log matching',
      `${node.id} made entry ${entry.index} of term ${entry.term} out of order`,
    );
    return;
  }
  known.lastIndex = entry.index;
}

/** Highest index known to be committed by leaders of terms before `term`. */
function committedBefore(invariants: Invariants, term: number): number {
  let highest = 0;
  for (const [of, index] of invariants.commitsOfTerm) if (of < term) highest = Math.max(highest, index);
  return highest;
}

/**
 * Checks that a follower never truncates entries committed in or before its current term. (A deposed leader can still
 * make it drop an entry that a later leader committed on a majority without this follower.)
 */
export function recordTruncate(invariants: Invariants, node: RaftNode, removed: readonly LogEntry[]): void {
  const committed = committedBefore(invariants, node.durable.currentTerm + 1);
  for (const entry of removed) {
    if (entry.index <= committed && termAt(invariants.committed, entry.index) === entry.term) {
      reportViolation(
        invariants,
        'committed entries are never removed',
        `${node.id} discarded entry ${entry.index}, which is committed`,
      );
    }
  }
}

/** Checks that no two nodes commit, and therefore apply, different entries at the same index. */
export function recordCommit(invariants: Invariants, node: RaftNode, before: number): void {
  const {
    durable: { log, currentTerm },
    volatile: { commitIndex, role },
  } = node;
  const { committed } = invariants;
  if (commitIndex < before)
    reportViolation(invariants, 'commit index', `of ${node.id} fell from ${before} to ${commitIndex}`);
  for (let index = before + 1; index <= commitIndex; index += 1) {
    const entry = entryAt(log, index);
    if (entry === undefined) {
      if (index > log.lastIndex)
        reportViolation(invariants, 'state machine safety', `${node.id} committed entry ${index} without having it`);
    } else if (index === committed.lastIndex + 1) {
      if (role !== 'leader')
        reportViolation(
          invariants,
          'state machine safety',
          `${node.id} committed entry ${index} before any leader did`,
        );
      append(committed, entry);
    } else {
      compareWithCommitted(invariants, node, entry);
    }
  }
  if (role === 'leader') {
    invariants.commitsOfTerm.set(currentTerm, commitIndex);
    forgetOldest(invariants.commitsOfTerm, KEPT_TERMS);
  }
  if (committed.lastIndex - committed.snapshotIndex > KEPT + 64) compact(committed, committed.lastIndex - KEPT);
}

function compareWithCommitted(invariants: Invariants, node: RaftNode, entry: LogEntry): void {
  const known = entryAt(invariants.committed, entry.index);
  if (known === undefined || (known.term === entry.term && known.command === entry.command)) return;
  reportViolation(invariants, 'state machine safety', `${node.id} committed a conflicting entry ${entry.index}`);
}

/** Checks that an acknowledged write is committed. The checks above then ensure that it survives. */
export function recordAcknowledgement(invariants: Invariants, index: number, command: string): void {
  const entry = entryAt(invariants.committed, index);
  const gone = index <= invariants.committed.snapshotIndex;
  if (!gone && entry?.command !== command)
    reportViolation(
      invariants,
      'acknowledged writes survive',
      `"${command}" was acknowledged at ${index} and is not committed there`,
    );
}

/** Reports a linearizability violation seen by the client. */
export function recordStaleRead(invariants: Invariants, { key, witness: operations }: Violation): void {
  reportViolation(
    invariants,
    'linearizable reads',
    `of ${key}: ${operations.map(({ id, kind, value }) => `${kind} ${id} ${String(value)}`).join(', ')}`,
  );
}

/** Records a restart. The commit index is volatile, so it can go back down. */
export function recordStart(invariants: Invariants, node: RaftNode): void {
  invariants.commitIndex.set(node.id, node.volatile.commitIndex);
  invariants.tenures.delete(node.id);
}

/** Records the loss of a disk, after which the node's term can go back down. */
export function recordDiskLoss(invariants: Invariants, node: RaftNode): void {
  invariants.currentTerm.delete(node.id);
  recordStart(invariants, node);
}

/** Records logs that `arrange` set up at time 0. */
export function recordArrangement(invariants: Invariants, committed: readonly LogEntry[]): void {
  invariants.committed = emptyLog();
  for (const entry of committed) append(invariants.committed, entry);
  const last = committed.at(-1);
  if (last !== undefined) invariants.commitsOfTerm.set(last.term, last.index);
}

/** Checks the invariants that the last event could have broken on one node, in constant time. */
export function observe(invariants: Invariants, node: RaftNode): void {
  const {
    durable: { log, currentTerm },
    volatile: { commitIndex, lastApplied, role },
  } = node;
  const earlier = invariants.commitIndex.get(node.id) ?? 0;
  if (commitIndex < earlier)
    reportViolation(invariants, 'commit index', `of ${node.id} fell from ${earlier} to ${commitIndex}`);
  if (commitIndex !== earlier) invariants.commitIndex.set(node.id, commitIndex);
  if (lastApplied !== commitIndex)
    reportViolation(
      invariants,
      'state machine',
      `${node.id} applied up to ${lastApplied} and committed up to ${commitIndex}`,
    );
  if (log.lastIndex < commitIndex)
    reportViolation(
      invariants,
      'committed entries are never removed',
      `${node.id} has ${log.lastIndex} entries and committed ${commitIndex}`,
    );
  const term = invariants.currentTerm.get(node.id) ?? 0;
  if (currentTerm < term)
    reportViolation(invariants, 'terms never decrease', `${node.id} went from term ${term} back to ${currentTerm}`);
  if (currentTerm !== term) invariants.currentTerm.set(node.id, currentTerm);
  if (role === 'leader') observeLeader(invariants, node);
}

/** Checks the Leader Append-Only property. */
function observeLeader(invariants: Invariants, node: RaftNode): void {
  const { log, currentTerm } = node.durable;
  const tenure = invariants.tenures.get(node.id);
  if (tenure === undefined || tenure.term !== currentTerm) {
    reportViolation(invariants, 'one leader per term', `${node.id} leads term ${currentTerm} and was never elected`);
    return;
  }
  const same = tenure.lastIndex < log.snapshotIndex || termAt(log, tenure.lastIndex) === tenure.lastTerm;
  if (log.lastIndex < tenure.lastIndex || !same)
    reportViolation(invariants, 'leader append-only', `${node.id} lost or changed entry ${tenure.lastIndex}`);
  tenure.lastIndex = log.lastIndex;
  tenure.lastTerm = log.lastTerm;
}

/** Throws the first recorded violation, if any. */
export function throwViolation(invariants: Invariants): void {
  if (invariants.broken !== null) throw new InvariantViolation(invariants.broken.rule, invariants.broken.detail);
}

/** Cross-checks every entry of every log, and throws on a mismatch. */
export function compareEverything(invariants: Invariants, nodes: Iterable<RaftNode>): void {
  throwViolation(invariants);
  const compared: Log[] = [];
  const digests = new Map<number, number>();
  for (const node of nodes) {
    const { log } = node.durable;
    let previousTerm = log.snapshotTerm;
    for (let index = log.snapshotIndex + 1; index <= log.lastIndex; index += 1) {
      const entry = entryAt(log, index);
      if (entry === undefined || entry.index !== index)
        throw new InvariantViolation('log', `${node.id} has a gap at ${index}`);
      if (entry.previousTerm !== previousTerm)
        throw new InvariantViolation('log matching', `${node.id} has a mismatched entry before ${index}`);
      previousTerm = entry.term;
      compareWithLogs(entry, compared);
      const settled = entryAt(invariants.committed, index);
      if (index <= node.volatile.commitIndex && settled !== undefined && settled.term !== entry.term) {
        throw new InvariantViolation(
          'state machine safety',
          `${node.id} has an entry ${index} that differs from the committed one`,
        );
      }
    }
    compared.push(log);
    const { lastApplied, digest } = node.volatile;
    const twin = digests.get(lastApplied);
    if (twin !== undefined && twin !== digest)
      throw new InvariantViolation('state machine safety', `${node.id} applied other commands up to ${lastApplied}`);
    digests.set(lastApplied, digest);
  }
}

/** The logs already agree with each other, so the first entry with the same index and term stands for all of them. */
function compareWithLogs(entry: LogEntry, logs: readonly Log[]): void {
  for (const log of logs) {
    const other = entryAt(log, entry.index);
    if (other === entry) return;
    if (other?.term !== entry.term) continue;
    if (other.command === entry.command && other.previousTerm === entry.previousTerm) return;
    throw new InvariantViolation('log matching', `two entries ${entry.index} of term ${entry.term}`);
  }
}
