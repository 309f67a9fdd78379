/** Actions available to readers and scenarios. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall } from '../kernel/context.ts';
import { byAction } from '../kernel/context.ts';
import { factorsOf, faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import type { ActionResult } from '../kernel/model.ts';
import { cutter, healCut, messageActions } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { randomLive, targeting } from '../kernel/targets.ts';
import { actionTable as table } from './action-table.ts';
import type { Broker, Group, Member, Producer, QueueConfig, QueueState } from './cluster.ts';
import { controllerId, isInput } from './cluster.ts';
import { dropEverything, fenceMember } from './joining.ts';
import { electUnclean, reviewEligible } from './controller.ts';
import { COMMITTED, restartEffects, settleOwed } from './effects.ts';
import { beginNumbering, crashProducer, isIdempotent, produce } from './producer.ts';
import { refused } from './reasons.ts';
import { limitDeliveries, queueHost } from './queue.ts';
import { abandon } from './queue-ledger.ts';
import { makeMember, makeReplica, scheduleProduce } from './start.ts';
import type { Context } from './transport.ts';
import { post } from './transport.ts';
import { countUnretriedLoss } from './unretried.ts';
import { isSlowOnNetwork, restoringSpeed } from '../kernel/restore-speed.ts';

type Node = Broker | Member | Producer;

type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;

const nodesOf = (state: QueueState): Node[] => [
  ...state.brokers.values(),
  ...state.members.values(),
  ...state.producers.values(),
];

/**
 * Resolves an id or a role: `leader` (of partition 0), `follower`, `crashed`, `coordinator`, `member`, `random`. The
 * first match wins.
 */
function nodeFor({ state, world, target }: Call): Node | undefined {
  const nodes = nodesOf(state);
  const { leader, isr } = state.controller.parts[0]!;
  switch (target) {
    case 'leader':
      return state.brokers.get(leader ?? '');
    case 'follower':
      return state.brokers.get(isr.find((id) => id !== leader) ?? '');
    case 'coordinator':
      return state.brokers.get([...state.groups.values()][0]?.coordinator ?? '');
    case 'member':
      return [...state.members.values()].find(({ up }) => up);
    case 'crashed':
      return nodes.find(({ up }) => !up);
    case 'random':
      return randomLive(world, [...state.brokers.values()]);
    default:
      return nodes.find(({ id }) => id === target);
  }
}

const onNode = targeting(nodeFor, refused('message-queue.error.target-required'), (target) =>
  refused('message-queue.error.no-such-target', { target }),
);

const faults = faultsOf<Node, Call>({
  ...ownFlags,
  crash(node, call) {
    if ('replicas' in node) stopBroker(node);
    else if ('claims' in node) stopMember(node, call);
    else crashProducer(call, node);
    for (const envelope of call.state.network.waiting.get(node.id) ?? []) countUnretriedLoss(call, envelope);
  },
  recover(node) {
    if ('replicas' in node) node.incarnation += 1;
  },
  thaw(node, { world }) {
    if ('working' in node && node.working) world.schedule(0, 'work', `${node.id} ${node.working.token}`);
  },
  factors: factorsOf(table.slow.factor),
});

function stopMember(member: Member, context: Context): void {
  const { state, world } = context;
  const { hand } = member;
  dropEverything(member);
  member.phase = 'stopped';
  member.generation = -1;
  for (const delivery of hand) abandon(state, delivery, COMMITTED, world);
  settleOwed(state, member.group, world);
  // Only a push consumer holds an open connection, which closes when it dies.
  if (state.config.mode === 'queue' && state.config.receive === 'push')
    post(context, member.id, { kind: 'close', to: queueHost(state) });
}

/** Only the logs survive a crash. The broker must learn its roles from the controller again. */
function stopBroker(broker: Broker): void {
  Object.assign(broker, { seen: 0, heartbeatUs: -1, asked: new Map(), parked: new Map(), parkedConsumers: [] });
  for (const replica of broker.replicas.values()) {
    Object.assign(replica, {
      state: { ...replica.state, leader: null, version: -1 },
      pendingIsr: null,
      followers: new Map(),
      waiting: [],
    });
  }
}

function wipe(node: Node, call: Call): ActionResult {
  if (!('replicas' in node)) return refused('message-queue.error.no-disk', { id: node.id });
  if (node.up) faults.crash(node, call);
  node.newDisk = true;
  for (const [partition, replica] of node.replicas)
    node.replicas.set(partition, { ...makeReplica(partition), state: replica.state });
  call.world.emit('fault.wipe', { node: node.id });
  return done;
}

/** Clients belong to neither side of a network partition. */
const cut = cutter<Call>({
  nodes: ({ state }) => [...state.brokers.keys()],
  named: (call) => nodeFor(call)?.id,
  isEnd: (id, { state }) => state.members.has(id) || state.producers.has(id),
});

const produceOne = taking(table.produce, ({ key = null, value = null }, call: Call) => {
  const { target } = call;
  const { producers } = call.state;
  const producer = producers.get(target ?? '') ?? [...producers.values()].find(({ up, frozen }) => up && !frozen);
  if (!producer?.up || producer.frozen) return refused('message-queue.error.no-producer');
  produce(call, producer, key, value);
  return done;
});

/** The largest size of a group. */
export const MEMBERS = 64;

/** Resolves a group by name or by member id. Defaults to the first group. */
function groupOf({ groups, members }: QueueState, named = String([...groups.keys()][0])): Group | undefined {
  return groups.get(named) ?? groups.get(members.get(named)?.group ?? '');
}

const addMember = taking(table['add-member'], (args, call: Call) => {
  const { state, world } = call;
  const group = groupOf(state, args.group);
  if (!group) return refused('message-queue.error.no-such-group');
  if ([...state.members.values()].filter((member) => member.group === group.name).length >= MEMBERS)
    return refused('message-queue.error.too-many-members', { members: MEMBERS });
  const member = makeMember(`g${group.index + 1}-${group.nextMember}`, group.name);
  group.nextMember += 1;
  state.members.set(member.id, member);
  state.network = { ...state.network, outside: [...state.network.outside, member.id] };
  world.schedule(0, 'client', member.id);
  world.emit('mq.member-added', { node: member.id, group: group.name });
  return done;
});

/** Removes a member gracefully. Given a group instead of an id, removes its newest member. */
const removeMember = taking(table['remove-member'], (args, call: Call) => {
  const { state, world, target } = call;
  const name = args.group ?? [...state.groups.keys()][0];
  const member =
    state.members.get(target ?? '') ?? [...state.members.values()].filter(({ group }) => group === name).at(-1);
  if (!member) return refused('message-queue.error.no-such-member');
  if (member.up) faults.crash(member, call);
  state.members.delete(member.id);
  state.network = { ...state.network, outside: state.network.outside.filter((id) => id !== member.id) };
  state.queue.credit.delete(member.id);
  post(call, member.id, {
    kind: 'leave-group',
    to: state.groups.get(member.group)?.coordinator ?? 'b1',
    group: member.group,
  });
  settleOwed(state, member.group, world);
  world.emit('mq.member-removed', { node: member.id, group: member.group });
  return done;
});

/** Resets a group's offsets. Operators can do this only for an inactive group, so every member has to rejoin. */
const seekOffset = taking(table['seek-offset'], (args, call: Call) => {
  const { state, world } = call;
  const group = groupOf(state, args.group);
  if (!group) return refused('message-queue.error.no-such-group');
  // A queue has no partitions or offsets, and fencing its members would discard the messages that they hold.
  if (state.config.mode === 'queue') return refused('message-queue.error.no-such-partition');
  const { partition: named, offset } = args;
  const partitions = named === undefined ? Array.from({ length: state.config.partitions }, (_, at) => at) : [named];
  if (!partitions.every((partition) => partition >= 0 && isInput(state.config, partition)))
    return refused('message-queue.error.no-such-partition');
  group.pending.clear();
  // Empty the group and bump its generation, so that late commits from former members are rejected.
  Object.assign(group, { members: new Map(), state: 'Empty', generation: group.generation + 1 });
  state.ledger.pure = false;
  for (const [partition, effects] of state.ledger.effects[group.index]!.entries())
    effects.resetBelow = state.ledger.history[partition]!.endOffset;
  for (const partition of partitions) {
    group.committed.set(partition, offset);
    restartEffects(state.ledger.effects[group.index]![partition]!, offset);
    world.emit('mq.committed', { node: group.coordinator, group: group.name, partition, offset });
  }
  for (const member of state.members.values())
    if (member.group === group.name && member.up && member.phase !== 'stopped') fenceMember(call, member);
  return done;
});

const setDelivery = taking(table['set-delivery'], ({ value }, call: Call) => {
  if (value === undefined) return refused('message-queue.error.invalid-delivery');
  changeDelivery(call, {
    ...call.state.config,
    delivery: value,
    commit: value === 'at-most-once' ? 'before' : 'after',
  });
  return done;
});

function takeOver(state: QueueState, config: QueueConfig): void {
  const isNew = isIdempotent({ config }) && !isIdempotent(state);
  state.config = config;
  if (isNew) for (const producer of state.producers.values()) beginNumbering(producer);
}

/** Switches the delivery guarantee. In stream mode, consumers rejoin. */
function changeDelivery(context: Context, config: QueueConfig): void {
  const { state } = context;
  takeOver(state, config);
  state.ledger.pure = false;
  for (const member of state.members.values())
    if (member.up && member.phase !== 'stopped' && config.mode === 'stream') fenceMember(context, member);
}

const electUncleanly = taking(table['elect-unclean'], ({ partition }, call: Call) => {
  return electUnclean(call, partition) ? done : refused('message-queue.error.no-election', { partition });
});

const actions = [
  ...faultActions<Call>({
    each: (fault) => onNode(restoringSpeed(faults, isSlowOnNetwork)[fault]),
    ids: ({ state }) => nodesOf(state).map(({ id }) => id),
    nobody: refused('message-queue.error.nothing-down'),
  }),
  ['wipe', onNode(wipe)],
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(
    table.delay.by.fallback,
    (id, { state }) => id === controllerId || nodesOf(state).some((node) => node.id === id),
  ),
  ['produce', produceOne],
  ['add-member', addMember],
  ['remove-member', removeMember],
  ['seek-offset', seekOffset],
  ['set-delivery', setDelivery],
  ['elect-unclean', electUncleanly],
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];

export type MessageQueueAction = keyof typeof table;

export const act = byAction<Context>(actions, (action) => refused('message-queue.error.unknown-action', { action }));

/** Applies a live setting. The topology is fixed until the run restarts. */
export function configure(context: Context, config: QueueConfig, changed: string): void {
  const { state } = context;
  const { mode, topic, brokers, partitions, replicationFactor, producers, groups, delivery, commit } = state.config;
  const next = { ...config, mode, topic, brokers, partitions, replicationFactor, producers, groups };
  if (changed === 'delivery' || changed === 'commit') {
    changeDelivery(context, next);
    return;
  }
  const hadConsumerTimeout = state.config.hasConsumerTimeout;
  takeOver(state, { ...next, delivery, commit });
  if (hadConsumerTimeout) limitDeliveries(context);
  if (changed === 'minInsyncReplicas') reviewEligible(context);
  if (changed !== 'produceRate') return;
  for (const producer of state.producers.values()) {
    producer.tickUs = -1;
    scheduleProduce(context, producer);
  }
}
