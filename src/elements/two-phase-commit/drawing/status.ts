/** Where each machine stands in its latest transaction. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { outcomeAt } from '../../../models/two-phase-commit/outcomes.ts';
import type { Coordinator, Participant, TwoPhaseCommitState } from '../../../models/two-phase-commit/state.ts';
import { latest } from '../../../story/picture/answers.ts';
import type { CommitMoment } from '../two-phase-commit.types.ts';

export type Status = 'ready' | 'waiting' | 'prepared' | 'in-doubt' | 'commit' | 'abort';

/** A participant's status and its transaction. One that holds a lock takes precedence over the last outcome. */
export function statusOf(
  state: TwoPhaseCommitState,
  participant: Participant,
): { readonly status: Status; readonly transaction: string } {
  const { inDoubt, log, waiting } = participant;
  const [doubtful] = inDoubt;
  if (doubtful !== undefined) return { status: 'in-doubt', transaction: doubtful };
  const prepared = [...log].find(([, { byOperator }]) => !byOperator);
  if (prepared) return { status: 'prepared', transaction: prepared[0] };
  if (waiting[0]) return { status: 'waiting', transaction: waiting[0].transaction };
  for (const transaction of [...state.transactions.keys()].reverse()) {
    const status = outcomeAt(state, participant, transaction);
    if (status !== null) return { status, transaction };
  }
  return { status: 'ready', transaction: '' };
}

/** What a picture says about a participant. */
export interface Progress extends ReturnType<typeof statusOf> {
  readonly participant: Participant;
  readonly caption: string;
  readonly needsCaption: boolean;
}

/** The caption names the transaction. */
export function fullProgress({ state, text }: CommitMoment, participant: Participant): Progress {
  const { status, transaction } = statusOf(state, participant);
  const caption = text(`two-phase-commit.${status}`, { transaction });
  return { participant, status, transaction, caption, needsCaption: true };
}

/** The caption is one word. */
export function briefProgress({ state, text }: CommitMoment, participant: Participant): Progress {
  const { status: last, transaction } = statusOf(state, participant);
  // Without the name of its transaction, an earlier outcome would seem to contradict the other participants.
  const isEarlier = (last === 'commit' || last === 'abort') && transaction !== [...state.transactions.keys()].at(-1);
  const status = isEarlier ? 'ready' : last;
  const caption = text(status === 'ready' ? 'two-phase-commit.ready' : `two-phase-commit.short.${status}`);
  // Two participants leave room for it beside the name.
  return { participant, status, transaction, caption, needsCaption: state.participants.size > 2 };
}

/**
 * The decision that a coordinator has on disk, which outlasts a crash. The disk also keeps finished transactions, so
 * only the newest counts, or else one that a participant is still locked for.
 */
export function decisionAt({ transactions, participants }: TwoPhaseCommitState, { disk }: Coordinator) {
  const locked = [...participants.values()].flatMap(({ locks }) => [...locks.values()].map((each) => each.transaction));
  const transaction = [[...transactions.keys()].at(-1) ?? '', ...locked].find((id) => disk.decisions.has(id));
  return transaction ? { transaction, decision: disk.decisions.get(transaction)!.decision } : undefined;
}

/** Whether a leader has the latest decision from its disk after a restart, or from the leader before it. */
export function howItKnows(moment: CommitMoment, leader: Coordinator): 'restarted' | 'took-over' | undefined {
  const isOwn = ({ type, node }: ModelEvent): boolean => type === 'tpc.begin' || node === leader.id;
  const types = ['tpc.begin', moment.state.coordinators.size > 1 ? 'tpc.leader' : 'fault.recover'];
  const since = latest(moment, types, isOwn);
  const held = decisionAt(moment.state, leader);
  // A commit needs the votes, which a new leader has not heard. It may have decided an abort itself.
  if (!since || since.type === 'tpc.begin' || held?.decision !== 'commit') return undefined;
  return since.type === 'tpc.leader' ? 'took-over' : 'restarted';
}
