/**
 * The model of `<ds-two-phase-commit>`: a transaction that commits on several databases or on none.
 *
 * Sources: Gray, Notes on Data Base Operating Systems (1978); Mohan, Lindsay and Obermarck, Transaction Management in the
 * R* Distributed Database Management System (ACM TODS 11(4), 1986), for presumed abort, logging and acknowledgements.
 * Simplifications are listed in docs/models.md.
 *
 * `invariants.ts` checks safety after every event. Tests check liveness: once faults end, no participant stays in doubt
 * and transactions commit.
 */
import { withCounters } from '../kernel/counters.ts';
import { admit, byKind, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Timer } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import type { TwoPhaseCommitConfig } from './config.ts';
import { begin, onAck, onInquiry, onUnacknowledged, onVote, onVotesDue, publishDecision } from './coordinator.ts';
import { onBeat, onCampaign, onPromise, onStore, onStored, startCoordinators } from './coordinator-log.ts';
import { check } from './invariants.ts';
import { sendVote, onDecision, onDoubt, onFinished, onLockTimeout, onPrepare } from './participant.ts';
import { finishWrite, send } from './process.ts';
import type { Context } from './process.ts';
import type { Rules } from './rules.ts';
import { commitRules } from './rules.ts';
import { drawItem, scheduleTransaction, startTwoPhaseCommit } from './start.ts';
import type { Coordinator, Message, Participant, TwoPhaseCommitState } from './state.ts';
import { copyState, leaderOf } from './state.ts';
import type { Timers } from './world.ts';

export { twoPhaseCommitConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function twoPhaseCommit(rules: Rules = commitRules): Model<TwoPhaseCommitConfig, TwoPhaseCommitState> {
  return withCounters({
    slug: 'two-phase-commit',
    actionTable,
    revision: 2,
    create(config, world) {
      const state = startTwoPhaseCommit(config, world);
      startCoordinators({ state, world, rules });
      return state;
    },
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act: (state, action, world) => act({ state, world, rules }, action),
    configure: (state, config, _, world) => configure({ state, world, rules }, config),
    copy: copyState,
    hashed: (state) => ({ ...state, longestCrashedLockUs: undefined }),
    check,
  });
}

const coordinatorOf = ({ state }: Context, id: string): Coordinator => state.coordinators.get(id)!;
const participantOf = ({ state }: Context, id: string): Participant => state.participants.get(id)!;

const handle = dispatcher<Context, Timers>(
  {
    ...networkHandlers(deliver),
    begin: onBegin,
    written(context, [id]) {
      if (context.state.participants.has(id)) onParticipantWrite(context, participantOf(context, id));
      else onCoordinatorWrite(context, coordinatorOf(context, id));
    },
    beat: (context, [id]) => onBeat(context, coordinatorOf(context, id)),
    votes: (context, [id, , transaction]) => onVotesDue(context, coordinatorOf(context, id), transaction),
    unacknowledged: (context, [id, , transaction]) =>
      onUnacknowledged(context, coordinatorOf(context, id), transaction),
    doubt: (context, [id, , transaction]) => onDoubt(context, participantOf(context, id), transaction),
    lock: (context, [id, , transaction]) => onLockTimeout(context, participantOf(context, id), transaction),
  },
  isDue,
);

/** A crash cancels a process's timers, and a freeze defers them. */
function isDue({ state }: Context, timer: Timer<Timers>): boolean {
  if (typeof timer.data !== 'object') return true;
  const [id, incarnation] = timer.data;
  const process = state.coordinators.get(id) ?? state.participants.get(id);
  if (process?.up !== true || process.incarnation !== incarnation) return false;
  if (process.frozen) process.late.push(timer);
  return !process.frozen;
}

function onBegin(context: Context, arrival: number): void {
  if (arrival !== context.state.arrivals) return;
  const leader = leaderOf(context.state);
  if (leader?.frozen === false) begin(context, leader, drawItem(context));
  scheduleTransaction(context);
}

function onParticipantWrite(context: Context, participant: Participant): void {
  const then = finishWrite(participant);
  if (then.kind === 'vote') sendVote(context, participant, then);
  else if (then.kind === 'finish') onFinished(context, participant, then.transaction, then.to);
}

function onCoordinatorWrite(context: Context, coordinator: Coordinator): void {
  const then = finishWrite(coordinator);
  const { id, disk } = coordinator;
  if (then.kind === 'promise') {
    const { term, to } = then;
    if (to === id) onPromise(context, coordinator, id, term, disk);
    else send(context, { kind: 'promise', from: id, to, term, log: disk });
  } else if (then.kind === 'stored') {
    const { term, version, to } = then;
    if (to === id) tellStored(context, coordinator, id, term, version);
    else send(context, { kind: 'stored', from: id, to, term, version });
  }
}

function tellStored(context: Context, coordinator: Coordinator, from: string, term: number, version: number): void {
  for (const transaction of onStored(context, coordinator, from, term, version))
    publishDecision(context, coordinator, transaction);
}

function deliver(context: Context, envelope: Envelope<Message>): void {
  const { message } = envelope;
  const participant = context.state.participants.get(message.to);
  if (!admit(context, envelope, participant ?? context.state.coordinators.get(message.to), Infinity)) return;
  if (participant) receiveAsParticipant(context, participant, message);
  else receiveAsCoordinator(context, coordinatorOf(context, message.to), message);
}

const receiveAsParticipant = byKind<[Context, Participant], Message>({ prepare: onPrepare, decision: onDecision });

const receiveAsCoordinator = byKind<[Context, Coordinator], Message>({
  vote: (context, coordinator, { from, transaction, yes }) => onVote(context, coordinator, from, transaction, yes),
  ack: (context, coordinator, { from, transaction }) => onAck(context, coordinator, from, transaction),
  inquiry: (context, coordinator, { from, transaction, term }) =>
    onInquiry(context, coordinator, from, transaction, term),
  store: onStore,
  stored: (context, coordinator, { from, term, version }) => tellStored(context, coordinator, from, term, version),
  campaign: onCampaign,
  promise: (context, coordinator, { from, term, log }) => onPromise(context, coordinator, from, term, log),
});
