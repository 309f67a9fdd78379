/** A decision that did not reach a participant. The outcome is the same, so nothing else shows it afterwards. */
import type { CommitMoment } from '../two-phase-commit.types.ts';

/**
 * The lost message that first told a participant the decision of the newest transaction. A later copy may have followed
 * one that arrived. A crash or a cut has marks of its own, so its losses do not count.
 */
export function lostDecision({ state, last }: CommitMoment) {
  const { network, transactions, participants } = state;
  const [transaction = '', known] = [...transactions].at(-1) ?? [];
  const isDecision = ({ message }: (typeof network.lost)[number]): boolean =>
    message.kind === 'decision' && message.transaction === transaction;
  const envelope = network.lost.find(
    (each) =>
      isDecision(each) &&
      (each.reason === 'dropped' || each.reason === 'loss') &&
      known?.yes.includes(each.message.to) &&
      each.sentUs === last?.('tpc.decide', ({ data }) => data['transaction'] === transaction)?.timeUs &&
      !last(
        'fault.crash',
        ({ node, timeUs }) => (node === each.message.from || node === each.message.to) && timeUs >= each.sentUs,
      ),
  );
  if (!envelope) return undefined;
  const { to } = envelope.message;
  // A participant that voted yes keeps its entry open until a decision arrives.
  const hasArrived = participants.get(to)!.log.get(transaction)?.isDecided !== false;
  const isResent =
    hasArrived ||
    [...network.inFlight.values(), ...(network.waiting.get(to) ?? []), ...network.lost].some(
      (each) => each !== envelope && isDecision(each) && each.message.to === to,
    );
  return { envelope, isResent };
}
