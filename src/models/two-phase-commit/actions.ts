/** The actions available to readers and scenarios, and live settings. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall } from '../kernel/context.ts';
import { byAction } from '../kernel/context.ts';
import { faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import type { ActionResult } from '../kernel/model.ts';
import { alone, cutter, healCut, messageActions } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { randomLive, targeting } from '../kernel/targets.ts';
import { actionTable as table } from './action-table.ts';
import { begin, publishDecision } from './coordinator.ts';
import { restartCoordinator, stopCoordinator } from './coordinator-log.ts';
import { resolve, restartParticipant, stopParticipant } from './participant.ts';
import { runLate } from './process.ts';
import type { Context } from './process.ts';
import { refused } from './reasons.ts';
import { drawItem, scheduleTransaction } from './start.ts';
import type { Coordinator, Participant } from './state.ts';
import { leaderOf } from './state.ts';

type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;
type Node = Coordinator | Participant;

const isCoordinator = (node: Node): node is Coordinator => 'role' in node;
const nodesOf = ({ coordinators, participants }: Context['state']): readonly Node[] => [
  ...coordinators.values(),
  ...participants.values(),
];

/**
 * Resolves an id or a role (`coordinator`, `participant`, `in-doubt`, `crashed`, `random`), preferring the lowest id.
 */
function nodeFor({ state, world, target }: Call): Node | undefined {
  const participants = [...state.participants.values()];
  switch (target) {
    case 'coordinator':
      return leaderOf(state) ?? [...state.coordinators.values()][0];
    case 'participant':
      return participants.find(({ up }) => up);
    case 'in-doubt':
      return participants.find(({ inDoubt }) => inDoubt.size > 0);
    case 'crashed':
      return nodesOf(state).find(({ up }) => !up);
    case 'random':
      return randomLive(world, participants);
    default:
      return nodesOf(state).find(({ id }) => id === target);
  }
}

const onNode = targeting(nodeFor, refused('refusal.node-required'), (target) =>
  refused('refusal.no-such-node', { target: target.slice(0, 40) }),
);

const onParticipant = (verb: (participant: Participant, call: Call) => ActionResult): Verb =>
  onNode((node, call) =>
    isCoordinator(node) ? refused('two-phase-commit.error.not-a-voter', { id: node.id }) : verb(node, call),
  );

const faults = faultsOf<Node, Call>({
  ...ownFlags,
  crash(node, call) {
    if (isCoordinator(node)) stopCoordinator(call, node);
    else stopParticipant(call, node);
  },
  recover(node, call) {
    if (!isCoordinator(node)) restartParticipant(call, node);
    else for (const transaction of restartCoordinator(call, node)) publishDecision(call, node, transaction);
  },
  thaw: (node, call) => runLate(call, node),
});

/** By default, isolates the coordinator. */
const cut = cutter<Call>({
  nodes: ({ state }) => nodesOf(state).map(({ id }) => id),
  named: (call) => nodeFor(call)?.id,
  usual: ({ state }) =>
    alone(
      leaderOf(state)?.id ?? 'c1',
      nodesOf(state).map(({ id }) => id),
    ),
});

/** Begins a transaction on `item` at every participant. The default item is random. */
const beginOne = taking(table.begin, ({ item }, call: Call) => {
  const { state } = call;
  const coordinator = leaderOf(state);
  if (coordinator === undefined) return refused('two-phase-commit.error.no-coordinator');
  if (coordinator.frozen) return refused('refusal.frozen', { id: coordinator.id });
  begin(call, coordinator, item || drawItem(call));
  return done;
});

/** Makes a participant's next vote a no. */
function voteNo(participant: Participant): ActionResult {
  if (participant.votesNo) return refused('two-phase-commit.error.already-voting-no', { id: participant.id });
  participant.votesNo = true;
  return done;
}

/** An operator resolves an in-doubt transaction to free a participant's lock. The decision can be wrong. */
const decideByOperator = taking(table.resolve, ({ decision }, participant: Participant, call: Call) => {
  const { id, up, frozen, inDoubt } = participant;
  if (!up || frozen) return up ? refused('refusal.frozen', { id }) : refused('refusal.down', { id });
  const [transaction] = inDoubt;
  if (transaction === undefined) return refused('two-phase-commit.error.not-in-doubt', { id });
  resolve(call, participant, transaction, decision);
  return done;
});

const actions = [
  ...faultActions<Call>({
    each: (fault) => onNode(faults[fault]),
    ids: ({ state }) => nodesOf(state).map(({ id }) => id),
    nobody: refused('refusal.no-node-down'),
  }),
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(table.delay.by.fallback, (id, { state }) => nodesOf(state).some((node) => node.id === id)),
  ['begin', beginOne],
  ['vote-no', onParticipant(voteNo)],
  ['resolve', (call) => onParticipant(decideByOperator)({ ...call, target: call.target ?? 'in-doubt' })],
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];

export type TwoPhaseCommitAction = keyof typeof table;

export const act = byAction<Context>(actions, (action) =>
  refused('two-phase-commit.error.unknown-action', { action: action.slice(0, 40) }),
);

/** Applies a changed live setting. The participants and coordinators are fixed at the start. */
export function configure(context: Context, config: Context['state']['config']): void {
  const { state } = context;
  const before = state.config;
  const { participants, coordinatorReplicas } = before;
  state.config = { ...config, participants, coordinatorReplicas };
  if (config.transactionRate !== before.transactionRate) scheduleTransaction(context);
}
