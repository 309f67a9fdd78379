/** The store's main text: facts, status sentence, readouts and verdicts. */
import { readoutsOf, witnessOf } from '../../models/cap-theorem/readouts.ts';
import { isLinearizable, isRunning, meetsWrites, neededFor, reachOf } from '../../models/cap-theorem/service.ts';
import type { CapState, Replica } from '../../models/cap-theorem/state.ts';
import { writesBack } from '../../models/cap-theorem/state.ts';
import { hasCuts } from '../../models/kernel/network-state.ts';
import type { Breach, Fact, Sentence } from '../../story/concept.ts';
import { allOf } from '../../story/text/lists.ts';
import { keyName, valueName } from '../../story/text/node-names.ts';
import type { CapMoment, Id, Key } from './cap-theorem.types.ts';
import { consistencyOf } from '../../models/kernel/history-state.ts';
import { quantileOf } from '../../models/kernel/quantile.ts';
import { eventsSinceChange, isEarlier, wasAskedEarlier } from '../../story/reader-actions.ts';
import { harmFact } from '../../story/text/harm-fact.ts';
import { latest } from '../../story/picture/answers.ts';
import { agreedCopy, newFailure, readsStale, settledSentence } from './cap-theorem.present.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';

const isConsistent = ({ history }: CapState): boolean => history.first === null;
const isUndecided = ({ history }: CapState): boolean => consistencyOf(history) === null;
const isAvailable = ({ stats: { live } }: CapState): boolean => live.answered === live.asked;

const lampOf = (holds: boolean) => (holds ? 'lamp-lit' : 'lamp-dark');

/** The running nodes that cannot reach a quorum. */
function shortOfQuorum(state: CapState): readonly Replica[] {
  const { read, write } = neededFor(state);
  return [...state.replicas.values()].filter(
    (each) => isRunning(each) && reachOf(state, each.id) < Math.max(read, write),
  );
}

/** Whether writes were lost, and the reader has changed nothing since. */
const hasNewLoss = (moment: CapMoment): boolean =>
  moment.state.stats.lostWrites > 0 &&
  !isEarlier(
    moment,
    latest(moment, ['cap.resolved', 'fault.wipe'], ({ data }) => Boolean(data['lost'])),
  );

export function consistentFact(moment: CapMoment): Fact {
  const { state, text, readerActions } = moment;
  const label = text('cap-theorem.holds.c');
  if (isUndecided(state)) return { label, value: text('cap-theorem.undecided') };
  if (!isConsistent(state))
    return {
      label,
      value: text(`cap-theorem.${readerActions && agreedCopy(state) && !readsStale(moment) ? 'not-always' : 'no'}`),
      role: lampOf(false),
    };
  if (state.stats.live.asked === 0) return { label, value: '–' };

  const isPromised = state.replicas.size === 1 || isLinearizable(state) || (state.corner === 'ca' && !hasCuts(state));
  return { label, value: text(`cap-theorem.${readerActions && !isPromised ? 'so-far' : 'yes'}`), role: lampOf(true) };
}

/** Judges the system as the reader has left it, without the failures from before their latest change. */
function availabilityNow(moment: CapMoment): 'yes' | 'no' | 'not-always' | null {
  if (moment.state.corner === 'cp' && shortOfQuorum(moment.state).length > 0) return 'no';
  if (newFailure(moment)) return 'not-always';
  return latenciesOf(moment).latencyP50 === null ? null : 'yes';
}

export function availableFact(moment: CapMoment): Fact {
  const { state, text, readerActions } = moment;
  const { live } = state.stats;
  const label = text('cap-theorem.holds.a');
  const ofRun = isAvailable(state) ? 'yes' : hasCuts(state) ? 'no' : 'not-always';
  const verdict = readerActions ? availabilityNow(moment) : live.asked > 0 && ofRun;
  // CAP asks only running nodes to answer, but a "yes" beside a dead store would mislead.
  if (!verdict || ![...state.replicas.values()].some(isRunning)) return { label, value: '–' };

  return {
    label,
    value: text(`cap-theorem.${verdict}`),
    role: lampOf(verdict === 'yes'),
    note: readerActions ? '' : text('cap-theorem.answered-of', { ...live }),
  };
}

/** In ms, of the requests that were sent since the reader's last change. */
export function latenciesOf(moment: CapMoment): { latencyP50: number | null; latencyP99: number | null } {
  if (moment.changedUs === undefined) return readoutsOf(moment.state);

  const answers = eventsSinceChange(moment, 'cap.response').filter((answer) => !wasAskedEarlier(moment, answer));
  const all = answers.map(({ data }) => Number(data['latency']));
  return { latencyP50: quantileOf(all, 0.5), latencyP99: quantileOf(all, 0.99) };
}

const troubleFact = (moment: CapMoment, key: Key<''>, count: number, isOld: boolean): Fact =>
  harmFact('cap-theorem', moment, { label: moment.text(`cap-theorem.${key}`), count, role: 'fail', isEarlier: isOld });

export const lostFact = (moment: CapMoment): Fact =>
  troubleFact(moment, 'lost-writes', moment.state.stats.lostWrites, !hasNewLoss(moment));

export const conflictsFact = (moment: CapMoment): Fact =>
  troubleFact(moment, 'conflicts', moment.state.stats.conflicts, isEarlier(moment, moment.last?.('cap.conflict')));

export function staleFact(moment: CapMoment): Fact {
  const stale = moment.last?.('cap.response', ({ data }) => data['stale'] === true);
  return troubleFact(moment, 'stale-reads', moment.state.history.staleReads, isEarlier(moment, stale));
}

export function latencyFact(moment: CapMoment): Fact {
  const { state, text } = moment;
  const { staleReads } = state.history;
  const { read, write } = neededFor(state);
  const answers = (each: Replica): boolean =>
    isRunning(each) && (state.corner !== 'cp' || reachOf(state, each.id) >= Math.min(read, write));
  const latency = [...state.replicas.values()].some(answers) ? latenciesOf(moment).latencyP50 : null;
  return {
    label: text('cap-theorem.latency'),
    value: latency === null ? '–' : text('cap-theorem.ms', { ms: Math.round(latency) }),
    note: staleReads === 0 ? '' : text('cap-theorem.stale-count', { count: staleReads }),
  };
}

export const facts = (moment: CapMoment): readonly Fact[] => [
  consistentFact(moment),
  availableFact(moment),
  latencyFact(moment),
  ...(moment.state.stats.lostWrites > 0 ? [lostFact(moment)] : []),
];

/** `n1`, `n1 and n2`, `n1, n2 and n3`. */
function listed(replicas: readonly Replica[], { text, name }: CapMoment): string {
  return allOf(
    replicas.map(({ id }) => name(id)),
    text,
  );
}

/** Builds a sentence from a bold part and a reason, filling in the quorum sizes. */
function quorumSentence({ state, text }: CapMoment, strong: Key<''>, rest: Key<''>): Sentence {
  const { readQuorum: read, writeQuorum: write, replicas } = state;
  const values = { read, write, copies: replicas.size, running: [...replicas.values()].filter(isRunning).length };
  return { strong: text(`cap-theorem.${strong}`, values), rest: text(`cap-theorem.${rest}`, values) };
}

/** The sentence for nodes that cannot reach a quorum because others are partitioned, down or frozen. */
function refusalSentence(moment: CapMoment, short: readonly Replica[]): Sentence {
  const { state, text, name } = moment;
  const { read, write } = neededFor(state);
  const [first] = short;
  const reach = reachOf(state, first!.id);
  const refusesAll = short.every(({ id }) => reachOf(state, id) < Math.min(read, write));
  const values = {
    names: listed(short, moment),
    count: short.length,
    name: name(first!.id),
    reach,
    copies: state.replicas.size,
    needed: Math.max(read, write),
    read,
    write,
  };
  const refused = refusesAll ? 'all' : read > write ? 'reads' : 'writes';
  // Overlapping quorums alone do not make a store consistent.
  const strong = text(isLinearizable(state) ? `cap-theorem.cp-${refused}` : 'cap-theorem.short', values);
  if (!refusesAll) return { strong, rest: text('cap-theorem.cp-rest-some', values) };
  const why = text('cap-theorem.cp-rest', values);
  if (reach >= state.readQuorum) return { strong, rest: `${why} ${text('cap-theorem.cp-write-back')}` };
  // A wipe or an earlier corner can break consistency even if the quorums overlap.
  const isCorrect = isLinearizable(state) && isConsistent(state);
  return { strong, rest: isCorrect ? `${why} ${text('cap-theorem.cp-correct')}` : why };
}

function cpSentence(moment: CapMoment, running: readonly Replica[]): Sentence {
  const { state } = moment;
  const short = shortOfQuorum(state);
  if (short.length > 0) return refusalSentence(moment, short);
  const sides = state.network.groups;
  if (!meetsWrites(state))
    return sides?.every((side) => running.some(({ id }) => side.includes(id))) === true
      ? quorumSentence(moment, 'cp-both', 'cp-both-rest')
      : quorumSentence(moment, 'no-overlap', 'no-overlap-rest');
  if (!writesBack(state))
    return quorumSentence(
      moment,
      isConsistent(state) ? 'overlap' : 'overlap-broken',
      isConsistent(state) ? 'no-write-back' : 'no-write-back-broken',
    );
  if (hasCuts(state)) return quorumSentence(moment, 'cp-still', 'cp-still-rest');
  if (running.length < state.replicas.size) return quorumSentence(moment, 'cp-enough', 'whole-rest.cp');
  return quorumSentence(
    moment,
    isConsistent(state) && isAvailable(state) ? 'whole.cp' : 'whole-now.cp',
    'whole-rest.cp',
  );
}

/** The sentence for lost confirmed writes, with the cause of the latest loss. */
function lostSentence({ state, text, last }: CapMoment): Sentence {
  const settled = last?.('cap.resolved');
  const wiped = last?.('fault.wipe');
  const isWiped = Number(wiped?.data['lost'] ?? 0) > 0 && (wiped?.seq ?? 0) > (settled?.seq ?? -1);
  const how = isWiped ? 'wiped' : settled?.data['by'];
  return {
    strong: text('cap-theorem.lost', { lost: state.stats.lostWrites }),
    rest: how === 'wiped' || how === 'lww' || how === 'order' ? text(`cap-theorem.lost-rest.${how}`) : '',
  };
}

function apSentence(moment: CapMoment): Sentence {
  const { state, text } = moment;
  const { live, unanswered } = state.stats;
  const last = unanswered.at(-1);
  if (!isAvailable(state) && last !== undefined && !moment.readerActions)
    return {
      strong: text('cap-theorem.ap-unanswered', { count: live.asked - live.answered, asked: live.asked }),
      rest: text('cap-theorem.ap-unanswered-rest', { reason: text(reasonKey(last)) }),
    };
  if (hasCuts(state)) {
    const { staleReads: stale } = state.history;
    const key = isConsistent(state) ? 'silent' : stale > 0 ? 'stale' : 'parted';
    return { strong: text(`cap-theorem.ap-${key}`), rest: text(`cap-theorem.ap-${key}-rest`, { stale }) };
  }
  if (hasNewLoss(moment)) return lostSentence(moment);
  const isAlone = state.readQuorum === 1 && state.writeQuorum === 1;
  if (![...state.replicas.values()].every(isRunning))
    return quorumSentence(moment, 'cp-enough', isAlone ? 'whole.ap' : 'ap-waits');
  return quorumSentence(moment, isAlone ? 'whole.ap' : 'ap-waits', isAlone ? 'whole-rest.ap' : 'ap-waits-rest');
}

function caSentence(moment: CapMoment, running: readonly Replica[]): Sentence {
  const { state, text } = moment;
  const silent = running.filter(({ suspects }) => running.some(({ id }) => suspects.has(id)));
  const isMutual = silent.some((one) =>
    silent.some((other) => one.suspects.has(other.id) && other.suspects.has(one.id)),
  );
  if (hasCuts(state)) {
    if (silent.length === 0) return { strong: text('cap-theorem.ca-silent'), rest: text('cap-theorem.ca-silent-rest') };
    return {
      strong: text(isMutual ? 'cap-theorem.ca-parted' : 'cap-theorem.ca-suspects'),
      rest: text(isConsistent(state) ? 'cap-theorem.ca-alone' : 'cap-theorem.ca-contradict'),
    };
  }
  if (silent.length > 0) return { strong: text('cap-theorem.ca-disagree'), rest: text('cap-theorem.ca-disagree-rest') };
  if (hasNewLoss(moment)) return lostSentence(moment);
  if (running.length < state.replicas.size) return quorumSentence(moment, 'ca-fewer', 'whole.ca');
  return quorumSentence(moment, 'whole.ca', 'whole-rest.ca');
}

/** Describes the current state and its cause. */
export function effect(moment: CapMoment): Effect {
  const { state, text, readerActions } = moment;
  if ([...state.replicas.values()].every(({ up }) => !up))
    return naming('crash', [...state.replicas.keys()], quorumSentence(moment, 'all-down', 'all-down-rest'));
  if (
    readerActions &&
    isLinearizable(state) &&
    !isConsistent(state) &&
    readsStale(moment) &&
    !isEarlier(moment, moment.last?.('cap.response'))
  )
    return { strong: text('cap-theorem.missed'), rest: text('cap-theorem.missed-rest') };

  // Without a quorum, the usual sentence explains the failures.
  if (readerActions && (state.corner !== 'cp' || shortOfQuorum(state).length === 0) && newFailure(moment))
    return { strong: text('cap-theorem.failed'), rest: text('cap-theorem.too-slow') };

  const usual = settledSentence(moment, cornerSentence(moment));
  if (readerActions?.at(-1)?.args?.['name'] !== 'latency') return usual;
  return { ...usual, rest: text('cap-theorem.latency-rest', { ms: Number(moment.settings.latency) }) };
}

function cornerSentence(moment: CapMoment): Sentence {
  const { state, text } = moment;
  const running = [...state.replicas.values()].filter(isRunning);
  if (running.length === 0) return quorumSentence(moment, 'none-runs', 'all-down-rest');
  if (isUndecided(state)) return { strong: text('cap-theorem.cannot-decide'), rest: '' };
  if (state.replicas.size === 1)
    return {
      strong: text('cap-theorem.one'),
      rest: text(isAvailable(state) && isConsistent(state) ? 'cap-theorem.one-rest' : 'cap-theorem.one-clients'),
    };
  if (state.corner === 'cp') return cpSentence(moment, running);
  return state.corner === 'ap' ? apSentence(moment) : caSentence(moment, running);
}

/** The text key for why a request failed. A read can also fail to reach a quorum for its write-back. */
export const reasonKey = ({ op, reason }: { readonly op: unknown; readonly reason: unknown }): Id =>
  `cap-theorem.reason.${op === 'read' && reason === 'no-write-quorum' ? 'write-back' : (reason as Key<'reason.'>)}`;

/** `cap-theorem.measures.ts` describes each of them. Null means not known yet. */
export function readouts({ state }: Pick<CapMoment, 'state'>) {
  const { witness: _, unanswered, sinceCut, ...rest } = readoutsOf(state);
  return {
    ...rest,
    allAnswered: isAvailable(state),
    witness: witnessOf(state),
    unanswered: unanswered.map((each) => ({ ...each })),
    sinceCut: Object.fromEntries(
      sinceCut.map(({ node, asked, answered }) => [node, { asked, answered, failed: asked - answered }]),
    ),
  };
}

/** The violations that an author can name in `expect`. */
export const undecided = ({ state, text }: CapMoment): readonly Breach[] =>
  isUndecided(state) ? [{ verdict: 'linearizable', message: text('cap-theorem.cannot-decide') }] : [];

export function verdicts({ state, text, name }: CapMoment): readonly Breach[] {
  const { history, stats } = state;
  const witness = witnessOf(state);
  const operations = witness.map(({ client, kind, key, value }) => {
    const shown = keyName(name, key);
    return `${name(client)} ${kind === 'read' ? `read(${shown}) → ${valueName(name, value)}` : `${kind}(${shown}=${valueName(name, value)})`}`;
  });
  const found: Breach[] = [];
  if (!isConsistent(state)) {
    const message = text('cap-theorem.verdict.linearizable', { operations: operations.join(text.comma) });
    found.push({ verdict: 'linearizable', message, witness });
  }
  if (!isAvailable(state)) {
    const message = text('cap-theorem.verdict.available', { count: stats.live.asked - stats.live.answered });
    found.push({ verdict: 'available', message, witness: stats.unanswered.map((each) => ({ ...each })) });
  }
  if (history.staleReads > 0)
    found.push({ verdict: 'no-stale-read', message: text('cap-theorem.verdict.stale', { count: history.staleReads }) });
  if (stats.lostWrites > 0)
    found.push({ verdict: 'no-lost-write', message: text('cap-theorem.verdict.lost', { count: stats.lostWrites }) });
  return found;
}
