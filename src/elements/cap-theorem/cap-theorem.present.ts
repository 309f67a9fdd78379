/** What holds in the store now, as opposed to the verdicts on its whole history. */
import { copiesOf, readoutsOf } from '../../models/cap-theorem/readouts.ts';
import type { CopyView } from '../../models/cap-theorem/readouts.ts';
import { isRunning, keyShown } from '../../models/cap-theorem/service.ts';
import type { CapState } from '../../models/cap-theorem/state.ts';
import type { ModelEvent } from '../../models/kernel/model.ts';
import { hasCuts } from '../../models/kernel/network-state.ts';
import type { Sentence } from '../../story/concept.ts';
import { eventsSinceChange, isEarlier } from '../../story/reader-actions.ts';
import { valueName } from '../../story/text/node-names.ts';
import type { CapMoment } from './cap-theorem.types.ts';
import { copyWords } from './drawing/replicas.ts';
import { valueOf } from './drawing/stock.ts';
import { hasSeen } from '../../models/cap-theorem/version.ts';
import { isRepair, ownConfirmation } from '../../story/own-write.ts';

/** The latest failed request to a running node, if it was sent since the reader took over or last changed the system. */
export function newFailure(moment: CapMoment): ModelEvent | null | undefined {
  const { state, last, readerActions, changedUs } = moment;
  const request = Math.max(...state.stats.unanswered.map((each) => each.request));
  const isIts = ({ data }: ModelEvent): boolean => data['request'] === request;
  const sinceUs = changedUs ?? readerActions?.[0]?.timeUs ?? 0;
  const sent = request > 0 && last?.('cap.request', isIts);
  return sent && sent.timeUs >= sinceUs ? last?.('cap.refused', isIts) : null;
}

/** How many of its requests each replica has answered since the partition began, or since the reader's last change. */
export function answersByReplica(moment: CapMoment) {
  const { sinceCut } = readoutsOf(moment.state);
  if (moment.changedUs === undefined) return { since: 'cut', rows: sinceCut } as const;

  const [answers, failures] = ['cap.response', 'cap.refused'].map((type) => eventsSinceChange(moment, type));
  const rows = sinceCut.map(({ node }) => {
    const countIn = (events: ModelEvent[]): number => events.filter((event) => event.node === node).length;
    return { node, asked: countIn(answers!) + countIn(failures!), answered: countIn(answers!) };
  });
  return { since: 'change', rows } as const;
}

/** Whether the latest read was stale. */
export const readsStale = ({ last }: CapMoment): boolean =>
  last?.('cap.response', ({ data }) => data['op'] === 'read')?.data['stale'] === true;

/** The value in the picture, if the network is whole and all running replicas hold it. */
export function agreedCopy(state: CapState): CopyView | undefined {
  const copies = copiesOf(state).filter(
    ({ key, node }) => key === keyShown(state) && isRunning(state.replicas.get(node)!),
  );
  const values = new Set(copies.map(({ versions }) => valueOf(versions)));
  return !hasCuts(state) && values.size === 1 && copies[0]!.versions.length > 0 ? copies[0] : undefined;
}

/** Whether the two latest versions are equal in what decides between them. */
function isTie({ journal }: CapState, { key }: CopyView, by: 'lww' | 'order'): boolean {
  const [one, other] = (journal.versions.get(key) ?? [])
    .slice(-2)
    .map((each) => (by === 'lww' ? each.timestampUs : each.counter));
  return one === other;
}

/** Says that the node which confirmed the reader's write holds another value now. */
function replacedSentence(moment: CapMoment, usual: Sentence): Sentence | null {
  const { state, text, name, last } = moment;
  const own = ownConfirmation(moment, (write) => {
    const sent = last?.('cap.request', ({ timeUs, data }) => timeUs === write.timeUs && data['op'] === 'write');
    return sent && last?.('cap.response', ({ data }) => data['request'] === sent.data['request']);
  });
  if (!own) return null;

  const { key, value, request } = own.data;
  const written = state.journal.versions.get(String(key))?.find(({ writes }) => writes.includes(Number(request)));
  const held = state.replicas.get(own.node!)!.copies.get(String(key)) ?? [];
  // Under CA, a node that forwarded the write may not have received it yet.
  const hasArrived = held.some((version) => !written || hasSeen(version, written));
  if (!hasArrived || held.some((version) => version.value === value)) return null;

  const values = { value: valueName(name, value), kept: valueName(name, valueOf(held)) };
  return { strong: text('cap-theorem.own-replaced', values), rest: usual.strong };
}

/** After a reader's repair, says which value the replicas have settled on, and why. */
export function settledSentence(moment: CapMoment, usual: Sentence): Sentence {
  const { state, text, name, last, readerActions } = moment;
  const running = [...state.replicas.values()].filter(isRunning);
  // Nothing has settled while a running node is still assumed dead.
  const isDoubted = state.corner === 'ca' && running.some(({ suspects }) => running.some(({ id }) => suspects.has(id)));
  const copy = readerActions && state.replicas.size > 1 && !isDoubted && agreedCopy(state);
  const replaced = replacedSentence(moment, usual);
  if (!copy) return replaced ?? usual;

  const entry = copyWords(moment, copy.key, copy);
  const resolved = last?.('cap.resolved', ({ data }) => data['key'] === copy.key);
  const { kept, lost, by } = resolved?.data ?? {};
  if (lost && kept === valueOf(copy.versions) && (by === 'lww' || by === 'order') && !isEarlier(moment, resolved))
    return {
      strong: text('cap-theorem.won', { entry, lost: valueName(name, lost) }),
      rest: text(`cap-theorem.lost-rest.${isTie(state, copy, by) ? 'tie' : by}`),
    };
  return replaced ?? agreedSentence(moment, copy, usual);
}

function agreedSentence(
  moment: CapMoment,
  copy: NonNullable<ReturnType<typeof agreedCopy>>,
  usual: Sentence,
): Sentence {
  const { state, text, readerActions } = moment;
  const hasSeveral = copy.versions.flatMap(({ writes }) => writes).length > 1;
  // While writes flow, the replicas agree on another value all the time.
  if (state.config.writeRate > 0 || (!isRepair(readerActions!.at(-1)!) && !hasSeveral)) return usual;
  return {
    strong: text('cap-theorem.agree', { entry: copyWords(moment, copy.key, copy) }),
    rest: hasSeveral ? text('cap-theorem.all-kept') : usual.strong,
  };
}
