/** The trail of a blocked commit: participants voted yes, and the decision never reached them. */
import type { Message, TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import type { LoggedMessage } from '../../story/trail/log.ts';
import { arrivedStep, counted, crashOf, crashStep, lostStep } from '../../story/trail/steps.ts';
import type { TrailRule } from '../../story/trail/steps.ts';

export const rule: TrailRule<TwoPhaseCommitState, Message> = (log, moment) => {
  const { state, text, nowUs } = moment;
  const participants = [...state.participants.values()];
  const [transaction] = participants.flatMap(({ inDoubt }) => [...inDoubt]);
  if (transaction === undefined) return undefined;
  const own = log.messages.filter(({ message }) => 'transaction' in message && message.transaction === transaction);
  /** The first message of a kind to or from each of the nodes. */
  const firsts = (kind: Message['kind'], ids: readonly string[]): LoggedMessage<Message>[] =>
    own.filter((each) =>
      ids.some((id) => each === own.find(({ message: m }) => m.kind === kind && (m.from === id || m.to === id))),
    );
  const inDoubt = participants.filter((each) => each.inDoubt.has(transaction)).map(({ id }) => id);
  const decisions = firsts('decision', inDoubt);
  const lost = decisions.filter((each) => each.lost);
  // A decision that is only late is another story.
  if (lost.length < decisions.length) return undefined;
  const stuck = lost.length > 0 ? lost.map(({ message }) => message.to) : inDoubt;
  const prepares = firsts('prepare', stuck);
  const votes = firsts('vote', stuck);
  if (prepares.length < stuck.length || votes.length < stuck.length) return undefined;
  const coordinator = state.coordinators.get(prepares[0]!.message.from)!;
  const crash = coordinator.up ? undefined : crashOf(log, coordinator.id, prepares[0]!.sent.turn);
  // If there are other coordinators, the question is why none of them decided.
  if (lost.length === 0 && (!crash || state.coordinators.size > 1)) return undefined;
  const isCommit = lost.some(({ message }) => message.kind === 'decision' && message.decision === 'commit');
  const matches = (message: Message): boolean => message.kind === 'decision' && message.transaction === transaction;
  const yes = text('trail.yes');
  return {
    steps: [
      arrivedStep(prepares, counted(text('trail.prepare'), prepares.length)),
      arrivedStep(votes, counted(yes, votes.filter(({ arrived }) => arrived).length)),
      lostStep(votes, yes, moment),
      crashStep(crash, moment),
      lostStep(lost, text(isCommit ? 'trail.commit' : 'trail.abort'), moment),
    ],
    unsent:
      lost.length > 0
        ? undefined
        : crash && { crash, to: stuck, matches, beforeUs: nowUs, words: text('trail.decision') },
    result: { node: stuck[0]!, text: text('trail.stuck') },
  };
};
