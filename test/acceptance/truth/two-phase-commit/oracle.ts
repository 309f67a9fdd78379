/** Checks two-phase commit claims against the votes, the decision and each participant's outcome. */
import type { ModelEvent } from '../../../../src/models/kernel/model.ts';
import type { Message, Participant, TwoPhaseCommitState } from '../../../../src/models/two-phase-commit/state.ts';
import type { Claim, Oracle, Seen } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { beginTotals, noteTotals, readouts } from './readouts.ts';
import type { Totals } from './readouts.ts';

/** The history of one transaction. */
interface Transaction {
  /** The vote deadline in µs, and the participants whose votes reached the coordinator before it. */
  readonly dueUs: number;
  readonly heard: Set<string>;
  /** The participants that voted yes, and whether any voted no. */
  readonly yes: Set<string>;
  no: boolean;
  decision: string | null;
  /** Participants that an operator resolved, with the decision. */
  readonly byHand: Map<string, string>;
  /** Each participant's outcome, once it has finished or voted no. */
  readonly finished: Map<string, string>;
  done: boolean;
}

interface Ledger {
  readonly transactions: Map<string, Transaction>;
  /** The number of `tpc.in-doubt` events so far. */
  doubts: number;
  readonly restarted: Set<string>;
  /** Each participant's log after the previous step. */
  readonly logs: Map<string, Participant['log']>;
  readonly totals: Totals;
}

type Sight = Seen<TwoPhaseCommitState, Ledger>;
type Checked = Claim<TwoPhaseCommitState, Ledger>;

const participants = ({ state }: Sight): readonly Participant[] => [...state.participants.values()];
/**
 * Whether the participant voted yes on a transaction that neither the coordinator nor an operator has resolved for it.
 */
const isOpen = ({ log }: Participant): boolean =>
  [...log.values()].some(({ isDecided, byOperator }) => !isDecided && !byOperator);
const waits = (seen: Sight): readonly Participant[] => participants(seen).filter(isOpen);
const known = ({ ledger }: Sight, transaction: unknown): Transaction | undefined =>
  ledger.transactions.get(String(transaction));
const isLed = ({ state }: Sight): boolean =>
  [...state.coordinators.values()].some(({ up, role }) => up && role === 'leader');
const isAnyCoordinatorUp = ({ state }: Sight): boolean => [...state.coordinators.values()].some(({ up }) => up);
const cannotBegin: Checked = (_, seen) =>
  !seen.tryOut([{ action: 'begin' }], 0).some(({ type }) => type === 'tpc.begin');
/** A participant depends on the coordinator from its yes vote on, not only after a timeout. */
const awaiting = (seen: Sight): number =>
  participants(seen).filter(({ id, log }) =>
    [...log].some(
      ([transaction, { isDecided, byOperator }]) => known(seen, transaction)!.yes.has(id) && !isDecided && !byOperator,
    ),
  ).length;
const decided = ({ ledger }: Sight, decision: string): number =>
  [...ledger.transactions.values()].filter((each) => each.decision === decision).length;
const idOf = (name: unknown): string => String(name).toLowerCase();

/** Each participant's outcome for a transaction, or null if it is still open. */
function outcomes(seen: Sight, transaction: string): readonly (string | null)[] {
  const { finished, decision } = known(seen, transaction)!;
  return participants(seen).map(({ id, log }) => {
    const entry = log.get(transaction);
    return entry?.byOperator ? entry.decision : (finished.get(id) ?? (!entry && decision === 'abort' ? 'abort' : null));
  });
}
const allOutcomes = (seen: Sight): readonly (readonly (string | null)[])[] =>
  [...seen.ledger.transactions.keys()].map((transaction) => outcomes(seen, transaction));
const differ = (seen: Sight): boolean =>
  allOutcomes(seen).some((each) => each.includes('commit') && each.includes('abort'));
/** The coordinator's decision counts, unless an operator stepped in and all participants ended the same way. */
const ended = (seen: Sight, wanted: string): number =>
  [...seen.ledger.transactions].filter(([transaction, { decision, byHand }]) => {
    const [one, ...others] = byHand.size > 0 ? outcomes(seen, transaction) : [];
    return (one && others.every((other) => other === one) ? one : decision) === wanted;
  }).length;
const everywhere = (seen: Sight, wanted: string): number =>
  allOutcomes(seen).filter((each) => each.every((outcome) => outcome === wanted)).length;
const overruledTo =
  (wanted: string): Checked =>
  ({ transaction }, seen) =>
    !differ(seen) && outcomes(seen, String(transaction)).every((outcome) => outcome === wanted);
const holdsLock: Checked = ({ name, transaction }, { state }) =>
  state.participants.get(idOf(name))?.log.get(String(transaction))?.byOperator === false;
const disagrees: Checked = ({ transaction }, seen) => {
  const { byHand, decision } = known(seen, transaction)!;
  return decision !== null && [...byHand.values()].some((each) => each !== decision);
};

const wasDecided =
  (decision: string): Checked =>
  ({ transaction }, seen) =>
    known(seen, transaction)?.decision === decision;
const first =
  (transaction: string, decision: string | null): Checked =>
  (_, seen) =>
    (known(seen, transaction)?.decision ?? null) === decision;
const isSomeDown: Checked = (_, seen) => participants(seen).some(({ up }) => !up);
const both =
  (...claims: readonly Checked[]): Checked =>
  (values, seen, event) =>
    claims.every((claim) => claim(values, seen, event) === true);

function note({ transactions }: Ledger, { type, node = '', data, timeUs }: ModelEvent, timeoutUs: number): void {
  const id = String(data['transaction']);
  if (type === 'tpc.begin')
    transactions.set(id, {
      dueUs: timeUs + timeoutUs,
      heard: new Set(),
      yes: new Set(),
      no: false,
      decision: null,
      byHand: new Map(),
      finished: new Map(),
      done: false,
    });
  const transaction = transactions.get(id);
  if (transaction === undefined) return;
  if (type === 'tpc.vote' && data['vote'] === 'yes') transaction.yes.add(node);
  if (type === 'tpc.vote' && data['vote'] === 'no') {
    transaction.no = true;
    transaction.finished.set(node, 'abort');
  }
  if (type === 'tpc.decide') transaction.decision = String(data['decision']);
  if (type === 'tpc.done') transaction.done = true;
  if (type === 'tpc.heuristic') transaction.byHand.set(node, String(data['decision']));
}

const someone =
  (is: (participant: Participant, seen: Sight) => boolean): Checked =>
  (_, seen) =>
    participants(seen).some((each) => is(each, seen));
const onDisk =
  (wanted: string): Checked =>
  (_, { state }) =>
    [...state.coordinators.values()].some(({ disk }) =>
      [...disk.decisions.values()].some(({ decision }) => decision === wanted),
    );
const latest = ({ ledger }: Sight): string => [...ledger.transactions.keys()].at(-1)!;
const endedSomewhere =
  (wanted: string): Checked =>
  (_, seen) =>
    outcomes(seen, latest(seen)).includes(wanted);
const endedEverywhere =
  (wanted: string): Checked =>
  (_, seen) =>
    outcomes(seen, 't1').every((each) => each === wanted);
const isBlocked: Checked = (_, seen) => !isLed(seen) && waits(seen).some(({ locks }) => locks.size > 0);
const areTwoDown: Checked = (_, { state }) => [...state.coordinators.values()].filter(({ up }) => !up).length === 2;
const hasTakenOver: Checked = (_, { state }) =>
  [...state.coordinators.values()].some(({ up, role, log }) => up && role === 'leader' && log.term > 1);
const hasRestarted: Checked = (_, { state, ledger }) =>
  [...state.coordinators.keys()].some((id) => ledger.restarted.has(id));
const hasLostDecision: Checked = (_, seen) =>
  seen.state.network.lost.some(({ message }) => message.kind === 'decision' && message.transaction === latest(seen));
const hasVeto: Checked = (_, { ledger }) => [...ledger.transactions.values()].some(({ no }) => no);

/** Names of machines and of messages. */
const names = [
  'coordinator',
  'standby',
  'message-spoken',
  ...'prepare vote-yes vote-no commit abort ack inquiry store stored campaign promise'
    .split(' ')
    .map((kind) => `kind.${kind}`),
  ...['prepare', 'yes', 'no', 'commit', 'abort', 'inquiry'].map((kind) => `follow.${kind}`),
];

/** The captions of the figures, and the words in their pictures. */
const shown: { readonly [key: string]: Checked | typeof part } = {
  ...Object.fromEntries(names.map((key) => [key, part])),
  ready: someone(({ locks }) => locks.size === 0),
  restarted: hasRestarted,
  'short.waiting': someone(({ waiting }) => waiting.length > 0),
  'short.prepared': someone(({ log }) => log.size > 0),
  'short.in-doubt': (_, seen) => awaiting(seen) > 0,
  'short.commit': endedSomewhere('commit'),
  'short.abort': endedSomewhere('abort'),
  'disk.commit': onDisk('commit'),
  'disk.yes': (_, { ledger }) => [...ledger.transactions.values()].some(({ yes }) => yes.size > 0),
  'disk.no': hasVeto,
  'spoken-participant': ({ locks }, seen) => participants(seen).some((each) => each.locks.size === locks),
  'spoken-coordinator': ({ count }, { state }) =>
    [...state.coordinators.values()].some(({ voting }) => voting.size === count),
  'follow.decided-commit': (_, seen) => decided(seen, 'commit') > 0,
  'follow.decided-abort': (_, seen) => decided(seen, 'abort') > 0,
  'follow.lost': hasLostDecision,
  'follow.resent': hasLostDecision,
  'follow.voted-no': hasVeto,
  'follow.no-lost': both(hasVeto, (_, { state }) => state.network.lost.some(({ message }) => message.kind === 'vote')),
  'follow.manual-abort': endedSomewhere('abort'),
  'follow.blocked': isBlocked,
  'follow.restarted': both(hasRestarted, onDisk('commit')),
  'follow.took-over': both(hasTakenOver, onDisk('commit')),
  'note.phase-one': (_, seen) => isLed(seen) && seen.ledger.transactions.has('t1'),
  'note.phase-two': both(first('t1', 'commit'), (_, seen) => known(seen, 't1')!.yes.size === participants(seen).length),
  'note.all-commit': endedEverywhere('commit'),
  'note.vote-missing': both(
    first('t1', null),
    someone(({ id, up }, seen) => !up && !known(seen, 't1')!.yes.has(id)),
  ),
  'note.timed-out': both(
    first('t1', 'abort'),
    (_, seen) => !outcomes(seen, 't1').includes('commit') && known(seen, 't1')!.heard.size < participants(seen).length,
  ),
  'note.no-unheard': both(first('t1', 'abort'), (_, seen) => {
    const { no, heard, yes } = known(seen, 't1')!;
    return no && [...heard].every((id) => yes.has(id));
  }),
  'note.untold': both(first('t1', 'commit'), (_, seen) => !isLed(seen)),
  'note.stuck': isBlocked,
  'note.gives-up': both(hasRestarted, (_, { ledger }) =>
    [...ledger.transactions.values()].some(({ byHand }) => [...byHand.values()].includes('abort')),
  ),
  'note.guessed-wrong': both(first('t1', 'commit'), (_, seen) => differ(seen)),
  'note.copies': (_, { state }) => state.coordinators.size === 3,
  'note.two-down': areTwoDown,
  'note.no-majority': both(areTwoDown, isBlocked),
  'note.standby-finished': both(hasTakenOver, endedEverywhere('commit')),
};

export const oracle: Oracle<TwoPhaseCommitState, Ledger> = {
  begin: (state) => ({
    transactions: new Map(),
    doubts: 0,
    restarted: new Set(),
    logs: new Map(),
    totals: beginTotals(state),
  }),
  note(ledger, step) {
    const { state, nowUs, events, arrived } = step;
    noteTotals(ledger.totals, step);
    for (const message of arrived as readonly Message[]) {
      if (message.kind !== 'vote' || state.coordinators.get(message.to)?.frozen !== false) continue;
      const transaction = ledger.transactions.get(message.transaction);
      if (transaction && nowUs < transaction.dueUs) transaction.heard.add(message.from);
    }
    for (const event of events) {
      note(ledger, event, state.config.timeoutUs);
      if (event.type === 'tpc.in-doubt') ledger.doubts += 1;
      if (event.type === 'fault.recover') ledger.restarted.add(event.node!);
    }
    for (const { id, log, up } of state.participants.values()) {
      // An entry that is removed without a recorded decision is a presumed abort.
      for (const [transaction, { decision }] of ledger.logs.get(id) ?? [])
        if (up && !log.has(transaction)) ledger.transactions.get(transaction)?.finished.set(id, decision ?? 'abort');
      ledger.logs.set(id, log);
    }
  },
  claims: {
    ...Object.fromEntries(Object.entries(shown).map(([key, claim]) => [`two-phase-commit.${key}`, claim])),
    'two-phase-commit.ms': part,
    'two-phase-commit.word.commit': part,
    'two-phase-commit.word.abort': part,
    'two-phase-commit.subtitle': ({ participants: count }, seen) =>
      participants(seen).length === count && seen.state.coordinators.size === 1,
    'two-phase-commit.subtitle-three': ({ participants: count }, seen) =>
      participants(seen).length === count && seen.state.coordinators.size === 3,
    'two-phase-commit.doubt-one': ({ name, transaction }, seen) =>
      waits(seen).some(({ id, log }) => id === idOf(name) && log.has(String(transaction))),
    'two-phase-commit.doubt': ({ count }, seen) => waits(seen).length >= Number(count),
    'two-phase-commit.doubt-rest': (_, seen) => waits(seen).some(({ locks }) => locks.size > 0),
    'two-phase-commit.doubt-rest-many': (_, seen) => waits(seen).filter(({ locks }) => locks.size > 0).length > 1,
    'two-phase-commit.away': (_, seen) => !isAnyCoordinatorUp(seen),
    'two-phase-commit.away-rest': cannotBegin,
    'two-phase-commit.leaderless': (_, seen) => isAnyCoordinatorUp(seen) && !isLed(seen),
    'two-phase-commit.leaderless-rest': cannotBegin,
    'two-phase-commit.running': ({ transaction }, seen) => outcomes(seen, String(transaction)).includes(null),
    'two-phase-commit.steady': (_, seen) => !differ(seen),
    'two-phase-commit.phases': (_, seen) => isLed(seen),
    'two-phase-commit.telling-commit': wasDecided('commit'),
    'two-phase-commit.telling-abort': wasDecided('abort'),
    'two-phase-commit.telling-rest': part,
    'two-phase-commit.mixed': (_, seen) => differ(seen),
    'two-phase-commit.mixed-rest': (_, seen) => differ(seen),
    'two-phase-commit.none': (_, seen) => decided(seen, 'commit') + decided(seen, 'abort') === 0,
    'two-phase-commit.none-rest': (_, seen) => isLed(seen),
    'two-phase-commit.overruled': disagrees,
    'two-phase-commit.overruled-commit': overruledTo('commit'),
    'two-phase-commit.overruled-abort': overruledTo('abort'),
    'two-phase-commit.locked': holdsLock,
    'two-phase-commit.locked-rest': holdsLock,
    'two-phase-commit.idle': (_, seen) => isLed(seen) && waits(seen).length === 0,
    'two-phase-commit.idle-rest': ({ committed, aborted }, seen) =>
      everywhere(seen, 'commit') === committed &&
      ended(seen, 'abort') === aborted &&
      everywhere(seen, 'abort') >= aborted &&
      !differ(seen),
    'two-phase-commit.say.begin': part,
    'two-phase-commit.say.prepare': part,
    'two-phase-commit.say.yes': ({ transaction }, seen, event) =>
      seen.state.participants.get(event?.node ?? '')?.disk.has(String(transaction)) === true,
    'two-phase-commit.say.no': ({ transaction }, seen, event) =>
      known(seen, transaction)?.yes.has(event?.node ?? '') === false,
    'two-phase-commit.say.commit': ({ transaction }, seen) =>
      known(seen, transaction)?.yes.size === participants(seen).length,
    'two-phase-commit.say.abort-vote': ({ transaction }, seen) => known(seen, transaction)?.no === true,
    'two-phase-commit.say.abort-timeout': ({ transaction }, seen) =>
      known(seen, transaction)!.heard.size < participants(seen).length,
    'two-phase-commit.say.abort-presumed': wasDecided('abort'),
    'two-phase-commit.say.done': ({ transaction }, seen) => known(seen, transaction)?.done === true,
    'two-phase-commit.say.in-doubt': (_, seen, event) => waits(seen).some(({ id }) => id === event?.node),
    'two-phase-commit.say.operator': ({ transaction }, seen, event) =>
      known(seen, transaction)?.byHand.has(event?.node ?? '') === true,
    'two-phase-commit.say.mixed': disagrees,
    'two-phase-commit.say.leader': (_, { state }, event) =>
      state.coordinators.get(event?.node ?? '')?.role === 'leader',
    'fault.now.took-over': ({ names, old }, { state }) =>
      state.coordinators.get(String(names))!.role === 'leader' && state.coordinators.has(String(old)) && old !== names,
    'two-phase-commit.note.prepare': (_, { ledger }) => ledger.transactions.size > 0,
    'two-phase-commit.note.committed': first('t1', 'commit'),
    'two-phase-commit.note.crashed': both(
      first('t2', null),
      (_, seen) => !isLed(seen) && !!known(seen, 't2')?.yes.size,
    ),
    'two-phase-commit.note.in-doubt': (_, seen) =>
      waits(seen).length > 0 && waits(seen).every(({ locks }) => locks.size > 0),
    'two-phase-commit.note.presumed-abort': (_, seen) => isLed(seen) && decided(seen, 'abort') > 0,
    'two-phase-commit.note.free-again': first('t3', 'commit'),
    'two-phase-commit.note.no': hasVeto,
    'two-phase-commit.note.all-abort': both(endedEverywhere('abort'), (_, seen) => known(seen, 't1')!.no),
    'two-phase-commit.note.next-commits': first('t2', 'commit'),
    'two-phase-commit.note.decided-and-gone': both(first('t1', 'commit'), (_, seen) => !isLed(seen)),
    'two-phase-commit.note.told-at-last': both(
      first('t1', 'commit'),
      (_, seen) => isLed(seen) && [...seen.state.coordinators.keys()].some((id) => seen.ledger.restarted.has(id)),
    ),
    'two-phase-commit.note.voted-and-gone': isSomeDown,
    'two-phase-commit.note.others-committed': both(first('t1', 'commit'), isSomeDown),
    'two-phase-commit.note.catches-up': both(first('t1', 'commit'), (_, seen) =>
      participants(seen).some(({ id }) => seen.ledger.restarted.has(id)),
    ),
    'two-phase-commit.note.three-disks': (_, { state }) => state.coordinators.size === 3,
    'two-phase-commit.note.leader-gone'(_, { state }) {
      const [leader, ...others] = state.coordinators.values();
      return !leader!.up && others.some(({ disk }) => disk.decisions.size > 0);
    },
    'two-phase-commit.note.taken-over': both(first('t1', 'commit'), (_, seen) => isLed(seen)),
    'two-phase-commit.note.operator-aborts': (_, { ledger }) =>
      [...ledger.transactions.values()].some(({ byHand }) => [...byHand.values()].includes('abort')),
    'two-phase-commit.note.unanimous': (_, seen) =>
      [...seen.ledger.transactions.values()].every(
        ({ decision, yes }) => decision !== 'commit' || yes.size === participants(seen).length,
      ),
    'two-phase-commit.note.down': ({ coordinator }, { state }) =>
      state.coordinators.get(idOf(coordinator))?.up === false,
    'two-phase-commit.note.blocked': isBlocked,
    'two-phase-commit.note.standby': (_, { state }) =>
      [...state.coordinators.values()].slice(1).some(({ up, role }) => up && role === 'leader'),
    'two-phase-commit.note.back': ({ coordinator }, seen) =>
      isLed(seen) && seen.state.coordinators.get(idOf(coordinator))!.up,
    'two-phase-commit.note.not-atomic': (_, seen) => differ(seen),
  },
  verdicts: {
    atomic: differ,
    'no-blocking': ({ ledger }) => ledger.doubts > 0,
  },
  readouts: {
    ...readouts,
    awaitingDecision: (value, seen) => value === awaiting(seen),
    unblocked: (value, { ledger }) => value === (ledger.doubts === 0),
    atomic: (value, seen) => value === !differ(seen),
    committed: (value, seen) => value === ended(seen, 'commit'),
    aborted: (value, seen) => value === ended(seen, 'abort'),
    participantsCommitted(value, { ledger }) {
      const { finished = [], byHand = [] } = [...ledger.transactions.values()].at(-1) ?? {};
      return value === [...new Map([...finished, ...byHand]).values()].filter((each) => each === 'commit').length;
    },
  },
  facts: {
    Committed: ({ value, note: aborted }, seen) =>
      Number(value) === ended(seen, 'commit') && aborted === `${ended(seen, 'abort')} aborted`,
    'Awaiting decision': ({ value }, seen) => Number(value) === awaiting(seen),
  },
  actions: (_, random) => [
    { action: 'resolve', args: { decision: random.chance(0.5) ? 'commit' : 'abort' } },
    { action: 'begin', args: { item: 'a' } },
  ],
};
