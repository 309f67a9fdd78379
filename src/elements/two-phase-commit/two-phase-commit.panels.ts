/** The cards, table, inspector and caption conditions. */
import { resultOf, totalsOf } from '../../models/two-phase-commit/outcomes.ts';
import type { Participant, TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import { leaderOf } from '../../models/two-phase-commit/state.ts';
import type { Card, Inspection, Panels, Table } from '../../story/concept.ts';
import { statusOf } from './drawing/status.ts';
import { kindOf } from './drawing/messages.ts';
import { facts } from './two-phase-commit.words.ts';
import type { TwoPhaseCommitAction } from '../../models/two-phase-commit/actions.ts';
import type { CommitMoment, Id, Key } from './two-phase-commit.types.ts';
import { keyName } from '../../story/text/node-names.ts';

/** Maximum number of transactions on a card. */
const LISTED = 5;

const stateText = ({ state, text }: CommitMoment, participant: Participant): string => {
  const { up, frozen } = participant;
  if (!up || frozen) return text(up ? 'role.frozen' : 'role.crashed');
  const { status, transaction } = statusOf(state, participant);
  return text(`two-phase-commit.${status}`, { transaction });
};

export function cards(moment: CommitMoment): readonly Card[] {
  const { state, text } = moment;
  const latest = [...state.transactions]
    .slice(-LISTED)
    .reverse()
    .map(([transaction, known]) => ({ ...known, transaction, outcome: resultOf(state, transaction) }));
  const recent: Card = {
    kind: 'bars',
    title: text('two-phase-commit.recent'),
    note: text('two-phase-commit.field.votes'),
    rows: latest.map(({ transaction, yes, participants, outcome }) => ({
      label: transaction,
      role: outcome === 'commit' ? 'ok' : outcome === null ? 'primary' : 'fail',
      share: yes.length / participants.length,
      value: text(outcome === null ? 'two-phase-commit.open' : `two-phase-commit.short.${outcome}`),
    })),
  };
  return [
    { kind: 'facts', facts: facts(moment).slice(0, 2) },
    ...(latest.length === 0 ? [] : [recent]),
    { kind: 'facts', facts: facts(moment).slice(2) },
  ];
}

export function table(moment: CommitMoment): Table {
  const { state, text, name } = moment;
  return {
    caption: text('two-phase-commit.table'),
    columns: (['node', 'state', 'locks', 'waiting'] as const).map((column) =>
      text(`two-phase-commit.column.${column}`),
    ),
    rows: [...state.participants.values()].map((participant) => [
      name(participant.id),
      stateText(moment, participant),
      [...participant.locks.keys()].map((item) => keyName(name, item)).join(text.comma) || '–',
      participant.waiting.map(({ transaction }) => transaction).join(text.comma) || '–',
    ]),
  };
}

export function inspect(moment: CommitMoment, kind: string, id: string): Inspection<TwoPhaseCommitAction> | null {
  const { state, nowUs, text, name } = moment;
  const field = (key: Key<''>, value: string): Inspection['fields'][number] => ({
    label: text(`two-phase-commit.${key}`),
    value,
  });
  const faults = (up: boolean, frozen: boolean): readonly TwoPhaseCommitAction[] =>
    !up ? ['recover'] : frozen ? ['thaw', 'crash'] : ['crash', 'freeze', 'slow'];
  const list = (items: Iterable<string>): string => [...items].join(text.comma) || '–';
  if (kind === 'message') {
    const envelope = state.network.inFlight.get(id);
    if (envelope === undefined) return null;
    return {
      title: kindOf(envelope.message, moment),
      fields: [
        field('field.from', name(envelope.message.from)),
        field('field.to', name(envelope.message.to)),
        field('field.arrives', text('two-phase-commit.ms', { ms: Math.round((envelope.dueUs - nowUs) / 1000) })),
      ],
      actions: ['drop', 'delay'],
    };
  }
  if (kind !== 'node') return null;
  const participant = state.participants.get(id);
  if (participant !== undefined) {
    const { up, frozen, locks, waiting, inDoubt, votesNo } = participant;
    const own: readonly TwoPhaseCommitAction[] = inDoubt.size > 0 ? ['resolve'] : votesNo ? [] : ['vote-no'];
    return {
      title: `${name(id)} · ${stateText(moment, participant)}`,
      fields: [
        field('column.locks', list([...locks.keys()].map((item) => keyName(name, item)))),
        field('column.waiting', list(waiting.map(({ transaction }) => transaction))),
      ],
      actions: [...(up && !frozen ? own : []), ...faults(up, frozen)],
    };
  }
  const coordinator = state.coordinators.get(id);
  if (coordinator === undefined) return null;
  const { up, frozen, role, voting, log } = coordinator;
  const word: Id = !up
    ? 'role.crashed'
    : frozen
      ? 'role.frozen'
      : `two-phase-commit.${role === 'leader' ? 'coordinator' : 'standby'}`;
  return {
    title: name(id) === text(word) ? name(id) : `${name(id)} · ${text(word)}`,
    fields: [field('field.voting', list(voting.keys())), field('field.unacknowledged', list(log.decisions.keys()))],
    actions: [...(coordinator === leaderOf(state) && !frozen ? (['begin'] as const) : []), ...faults(up, frozen)],
  };
}

type Holds = (moment: CommitMoment) => boolean;

const outcome = ({ transactions }: TwoPhaseCommitState, transaction: string): string | null =>
  transactions.get(transaction)?.outcome ?? null;
const everybody = ({ participants }: TwoPhaseCommitState, holds: (participant: Participant) => boolean): boolean =>
  [...participants.values()].every(holds);
const isAway = (state: TwoPhaseCommitState): boolean => leaderOf(state) === undefined;
const hasApplied = (state: TwoPhaseCommitState, transaction: string, decision: string): boolean =>
  everybody(state, ({ id }) => state.transactions.get(transaction)?.applied.get(id) === decision);
const decidedFor =
  (transaction: string, decision: string): Holds =>
  ({ state }) =>
    outcome(state, transaction) === decision;
const hasVeto: Holds = ({ last }) =>
  !!last?.('tpc.vote', ({ data }) => data['transaction'] === 't1' && data['vote'] === 'no');
const hasRestarted = ({ last }: CommitMoment, nodes: ReadonlyMap<string, unknown>): boolean =>
  !!last?.('fault.recover', ({ node = '' }) => nodes.has(node));

/** The condition under which each caption is true. The reader may have changed the planned run. */
export const captions: NonNullable<Panels<CommitMoment, TwoPhaseCommitAction, Id>['captions']> = {
  'two-phase-commit.note.prepare': ({ state }) => !isAway(state) && state.transactions.has('t1'),
  'two-phase-commit.note.committed': decidedFor('t1', 'commit'),
  'two-phase-commit.note.crashed': ({ state }) =>
    isAway(state) && state.transactions.get('t2')?.outcome === null && state.transactions.get('t2')!.yes.length > 0,
  'two-phase-commit.note.in-doubt': ({ state }) =>
    state.stats.doubts > 0 &&
    everybody(
      state,
      ({ up, log, inDoubt }) => up && [...log].every(([id, { byOperator }]) => byOperator || inDoubt.has(id)),
    ) &&
    [...state.participants.values()].some(({ inDoubt }) => inDoubt.size > 0),
  'two-phase-commit.note.presumed-abort': ({ state, last }) =>
    !isAway(state) && last?.('tpc.decide')?.data['reason'] === 'presumed',
  'two-phase-commit.note.free-again': decidedFor('t3', 'commit'),
  'two-phase-commit.note.no': hasVeto,
  'two-phase-commit.note.all-abort': (moment) => hasVeto(moment) && hasApplied(moment.state, 't1', 'abort'),
  'two-phase-commit.note.next-commits': decidedFor('t2', 'commit'),
  'two-phase-commit.note.decided-and-gone': ({ state }) =>
    isAway(state) && outcome(state, 't1') === 'commit' && state.transactions.get('t1')?.applied.size === 0,
  'two-phase-commit.note.told-at-last': (moment) =>
    leaderOf(moment.state)?.id === 'c1' &&
    hasRestarted(moment, moment.state.coordinators) &&
    outcome(moment.state, 't1') === 'commit',
  'two-phase-commit.note.voted-and-gone': ({ state }) =>
    [...state.participants.values()].some(({ up, log }) => !up && log.has('t1')),
  'two-phase-commit.note.others-committed': ({ state }) =>
    [...state.participants.values()].some(({ up, log }) => !up && log.has('t1')) &&
    everybody(state, ({ id, up }) => !up || state.transactions.get('t1')?.applied.get(id) === 'commit'),
  'two-phase-commit.note.catches-up': (moment) =>
    hasRestarted(moment, moment.state.participants) && hasApplied(moment.state, 't1', 'commit'),
  'two-phase-commit.note.three-disks': ({ state }) => !isAway(state) && state.coordinators.size === 3,
  'two-phase-commit.note.leader-gone': ({ state }) =>
    !state.coordinators.get('c1')!.up &&
    [...state.coordinators.values()].some(({ id, disk }) => id !== 'c1' && disk.decisions.has('t1')),
  'two-phase-commit.note.taken-over': ({ state }) =>
    !isAway(state) && leaderOf(state)?.id !== 'c1' && hasApplied(state, 't1', 'commit'),
  'two-phase-commit.note.operator-aborts': ({ state, last }) =>
    last?.('tpc.heuristic')?.data['decision'] === 'abort' && totalsOf(state).mixed === 0,
  'two-phase-commit.note.not-atomic': ({ state }) =>
    outcome(state, 't1') === 'commit' && resultOf(state, 't1') === 'split',
  'two-phase-commit.note.all-commit': ({ state }) => hasApplied(state, 't1', 'commit'),
  'two-phase-commit.note.vote-missing': ({ state }) =>
    !!leaderOf(state)?.voting.has('t1') &&
    !everybody(state, ({ id, up }) => up || state.transactions.get('t1')!.yes.includes(id)),
  'two-phase-commit.note.timed-out': ({ state, last }) =>
    last?.('tpc.decide', ({ data }) => data['transaction'] === 't1')?.data['reason'] === 'timeout' &&
    resultOf(state, 't1') === 'abort' &&
    everybody(state, ({ log }) => log.get('t1')?.decision !== 'commit'),
  'two-phase-commit.note.gives-up': (moment) =>
    moment.last?.('tpc.heuristic')?.data['decision'] === 'abort' && hasRestarted(moment, moment.state.coordinators),
  'two-phase-commit.note.two-down': ({ state }) =>
    [...state.coordinators.values()].filter(({ up }) => !up).length === 2,
  'two-phase-commit.note.unanimous': ({ state }) => !isAway(state),
  'two-phase-commit.note.down': ({ state }) => !state.coordinators.get('c1')!.up,
  'two-phase-commit.note.blocked': ({ state }) =>
    isAway(state) && !everybody(state, ({ inDoubt }) => inDoubt.size === 0),
  'two-phase-commit.note.standby': ({ state }) => !isAway(state) && leaderOf(state)?.id !== 'c1',
  'two-phase-commit.note.back': ({ state, last }) =>
    leaderOf(state)?.id === 'c1' && !!last?.('fault.recover', ({ node }) => node === 'c1'),
};
