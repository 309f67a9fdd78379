/** Actions available to readers and scenarios. */
import { taking } from '../kernel/action-table.ts';
import type { ReadArguments } from '../kernel/action-table.ts';
import type { ActionCall, ModelContext } from '../kernel/context.ts';
import { byAction } from '../kernel/context.ts';
import { faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import { restartVerdict } from '../kernel/history-live.ts';
import type { ActionResult } from '../kernel/model.ts';
import { cutter, messageActions } from '../kernel/network-actions.ts';
import { hasCuts } from '../kernel/network-state.ts';
import { done } from '../kernel/refusal.ts';
import { cutGroups, directions, heal } from '../kernel/network.ts';
import { randomLive, targeting } from '../kernel/targets.ts';
import { actionTable as table } from './action-table.ts';
import { clientFor, firstClients, nodeFor, request } from './clients.ts';
import { armHandoff, catchUp } from './node.ts';
import { refused } from './reasons.ts';
import type { Rules } from './rules.ts';
import { quorumWith } from './service.ts';
import type { CapState, Replica } from './state.ts';
import type { CapConfig, Corner } from './config.ts';
import { quorumOf } from './state.ts';
import { plan, scheduleTick } from './start.ts';
import { countDropped, noTally } from './stats.ts';
import type { Version } from './version.ts';
import { hasSeen } from './version.ts';
import type { World } from './world.ts';
import { restoringSpeed, isSlowOnNetwork } from '../kernel/restore-speed.ts';

type Context = ModelContext<CapState, World, Rules>;
type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;

const idOf = ({ replicas }: CapState, target: string): string => (target === 'last' ? `n${replicas.size}` : target);

/** Resolves the target: a node id, `last`, `crashed` (the first node that is down) or `random` (any node that is up). */
function named({ state, target, world }: Call): Replica | undefined {
  const all = [...state.replicas.values()];
  if (target === 'crashed') return all.find(({ up }) => !up);
  if (target !== 'random') return state.replicas.get(idOf(state, target ?? ''));
  return randomLive(world, all);
}

const onNode = targeting(named, refused('refusal.node-required'), (target) =>
  refused('refusal.no-such-node', { target }),
);

const faults = faultsOf<Replica, Call>({
  ...ownFlags,
  crash(replica) {
    replica.tasks.clear();
    replica.suspects.clear();
    replica.catchingUp = false;
    replica.handoffUs = -1;
  },
  recover(replica, { state, world, rules }) {
    replica.aliveSinceUs = world.nowUs;
    armHandoff({ state, replica, world, rules });
    catchUp({ state, replica, world, rules });
  },
  // Timeouts that expired during the freeze fire before the buffered messages are delivered.
  thaw(replica, { world }) {
    replica.aliveSinceUs = world.nowUs;
    for (const { call, deadlineUs } of replica.tasks.values()) {
      if (deadlineUs <= world.nowUs) world.schedule(0, 'patience', { node: replica.id, request: call.request });
    }
  },
  thawed(replica, { state, world, rules }) {
    if (replica.handoffUs < world.nowUs) replica.handoffUs = -1;
    armHandoff({ state, replica, world, rules });
  },
});

/** Versions of a key that exist elsewhere: in other nodes' stores, hints or pending tasks, or in flight. */
function versionsElsewhere({ replicas, network }: CapState, except: Replica, key: string): readonly Version[] {
  const others = [...replicas.values()].filter((replica) => replica !== except);
  return [
    ...others.flatMap(({ copies, hints, tasks }) => [
      ...(copies.get(key) ?? []),
      ...[...hints.values()].flatMap((owed) => owed.get(key) ?? []),
      ...[...tasks.values()].flatMap(({ call, versions }) => (call.key === key ? versions : [])),
    ]),
    ...[...network.inFlight.values()].flatMap(({ message, lostUs }) =>
      message.kind === 'update' && message.key === key && lostUs === null ? message.versions : [],
    ),
  ];
}

/** Erases a node's data and hints. Its version counters survive, so that no vector clock is reused. */
function wipe(replica: Replica, call: Call): ActionResult {
  const { state, world } = call;
  if (replica.up) faults.crash(replica, call);
  let lost = 0;
  for (const [key, versions] of replica.copies) {
    const left = versionsElsewhere(state, replica, key);
    const gone = versions.filter((version) => !left.some((other) => hasSeen(other, version)));
    lost += gone.length;
    for (const { writes } of gone) for (const write of writes) countDropped(state.stats, write);
  }
  replica.copies.clear();
  replica.hints.clear();
  state.steady = false;
  world.emit('fault.wipe', { node: replica.id, lost });
  return done;
}

const skew = taking(table.skew, ({ by: byMs }, replica: Replica, { world }: Call) => {
  replica.clockOffsetUs += Math.round(byMs * 1000);
  world.emit('fault.skew', { node: replica.id, by: byMs });
  return done;
});

/** Partitions the nodes. Each client ends up on the same side as its anchor node. */
function cutInto(state: CapState, sides: readonly (readonly string[])[], world: World): void {
  const groups = sides.map((side) => [
    ...side,
    ...state.clients.filter(({ anchor }) => side.includes(anchor)).map(({ id }) => id),
  ]);
  cutGroups(state.network, groups, world);
  state.stats.sinceCut = new Map([...state.replicas.keys()].map((id) => [id, noTally]));
  const text = sides.map((side) => side.join(',')).join('|');
  world.emit('fault.cut', { groups: text });
  world.emit('cap.partition', { groups: text });
}

function healCuts(state: CapState, link: string | null, world: World): void {
  heal(state.network, link, world);
  world.emit('fault.heal', link === null ? {} : { link });
  if (!hasCuts(state)) world.emit('cap.heal', {});
}

/** By default, isolates the first node, unless the config specifies a partition. */
const cut = cutter<Call>({
  nodes: ({ state }) => [...state.replicas.keys()],
  named: (call) => named(call)?.id,
  isEnd: (id, { state }) => state.clients.some((client) => client.id === id),
  usual: ({ state }) => state.config.partition,
  between: ({ state, world }, sides) => cutInto(state, sides, world),
});

function healCut({ state, target, world }: Call): ActionResult {
  if (!hasCuts(state)) return refused('refusal.nothing-cut');
  if (target !== undefined && !directions(target).some((way) => state.network.cutLinks.has(way)))
    return refused('refusal.not-cut', { target });
  healCuts(state, target ?? null, world);
  return done;
}

type Asked = ReadArguments<typeof table.read> | ReadArguments<typeof table.write>;

function ask(
  op: 'read' | 'write',
  args: Asked & Partial<Record<'from' | 'to' | 'value', string | undefined>>,
  { state, target, world }: Call,
): ActionResult {
  const argument = op === 'read' ? 'from' : 'to';
  const chosen = args[argument]?.split(',') ?? [];
  const sender = state.clients.find(({ id }) => id === target);
  const first = sender ? (chosen[0] ?? nodeFor(state, sender)) : (target ?? chosen[0] ?? 'n1');
  const listed = [String(args.node ?? first), ...chosen].map((id) => idOf(state, id.trim()));
  const unknown = listed.find((id) => !state.replicas.has(id));
  if (unknown !== undefined) return refused('refusal.no-such-node', { target: unknown });
  if (chosen.length > 0 && state.corner === 'ca') return refused('cap-theorem.error.no-quorums', { argument });
  const node = listed[0]!;
  const only = chosen.length > 0 ? quorumWith(state, op, listed) : undefined;
  const { key, value, repeat } = args;
  const client = sender ?? clientFor(state, node, repeat ? firstClients(state) : state.clients);
  if (client === undefined) return refused('cap-theorem.error.unreachable', { node });
  if (!state.history.keys.has(key) && state.history.keys.size >= 16) return refused('cap-theorem.error.too-many-keys');
  const sent = request(state, client, node, op, key, value || null, world, only);
  if (sent && repeat) state.repeatedKey = key;
  return sent ? done : refused('cap-theorem.error.too-many-requests');
}

/** Resets the verdicts, because the guarantees have changed. Earlier writes still count. */
function resetVerdicts(state: CapState, world: World): void {
  const { stats } = state;
  state.steady = false;
  state.history = restartVerdict(state.history, world.nowUs);
  state.counters.violations = 0;
  stats.live = noTally;
  stats.unanswered = [];
  stats.latenciesUs = [];
  stats.nextLatency = 0;
  if (stats.sinceCut.size > 0) stats.sinceCut = new Map([...state.replicas.keys()].map((id) => [id, noTally]));
}

function chooseCorner(state: CapState, corner: Corner, world: World): void {
  state.corner = corner;
  const { readQuorum, writeQuorum, replicas } = state.config;
  state.readQuorum = quorumOf(corner, readQuorum, replicas, 'read');
  state.writeQuorum = quorumOf(corner, writeQuorum, replicas, 'write');
  resetVerdicts(state, world);
}

const choose = taking(table.choose, ({ corner }, { state, world }: Call) => {
  if (corner === undefined) return refused('cap-theorem.error.invalid-corner');
  if (corner === state.corner) return refused('cap-theorem.error.same-corner', { corner });
  chooseCorner(state, corner, world);
  return done;
});

const quorum = taking(table.quorum, (args, { state, world }: Call) => {
  const n = state.replicas.size;
  const { read = state.readQuorum, write = state.writeQuorum } = args;
  if (![read, write].every((count) => count >= 1 && count <= n))
    return refused('cap-theorem.error.invalid-quorum', { n });
  if (read === state.readQuorum && write === state.writeQuorum) return refused('cap-theorem.error.same-quorums');
  state.readQuorum = read;
  state.writeQuorum = write;
  resetVerdicts(state, world);
  return done;
});

const actions = [
  ...faultActions<Call>({
    each: (fault) => onNode(restoringSpeed(faults, isSlowOnNetwork)[fault]),
    ids: ({ state }) => [...state.replicas.keys()],
    nobody: refused('refusal.no-node-down'),
  }),
  ['wipe', onNode(wipe)],
  ['skew', onNode(skew)],
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(
    table.delay.by.fallback,
    (id, { state }) => state.replicas.has(id) || state.clients.some((client) => client.id === id),
  ),
  ['read', taking(table.read, (args, call: Call) => ask('read', args, call))],
  ['write', taking(table.write, (args, call: Call) => ask('write', args, call))],
  ['choose', choose],
  ['quorum', quorum],
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];

export type CapTheoremAction = keyof typeof table;

export const act = byAction<Context>(actions, (action) => refused('cap-theorem.error.unknown-action', { action }));

export function onPlan(
  state: CapState,
  { plan: number, what }: { readonly plan: number; readonly what: 'cut' | 'heal' },
  world: World,
): void {
  if (number !== state.planned) return;
  if (what === 'cut') cutInto(state, state.config.partition, world);
  else if (hasCuts(state)) healCuts(state, null, world);
}

/** Applies a live setting. The replica count is fixed for the whole run. */
export function configure(state: CapState, config: CapConfig, changed: string, world: World): void {
  const before = state.config;
  state.config = { ...config, replicas: before.replicas };
  switch (changed) {
    case 'choose':
      if (config.choose !== state.corner) chooseCorner(state, config.choose, world);
      break;
    case 'readQuorum':
    case 'writeQuorum':
    case 'noWriteBack':
      chooseCorner(state, state.corner, world);
      break;
    case 'resolve':
      state.resolve = config.resolve;
      state.steady = false;
      break;
    case 'readRate':
      if (before.readRate !== config.readRate) scheduleTick(state, 'read', world);
      break;
    case 'writeRate':
      if (before.writeRate !== config.writeRate) scheduleTick(state, 'write', world);
      break;
    case 'partition':
      if (state.network.groups !== null && config.partition.length > 1) cutInto(state, config.partition, world);
      plan(state, world);
      break;
    case 'partitionAt':
    case 'healAt':
    case 'partitionAtUs':
    case 'healAtUs':
      plan(state, world);
      break;
  }
}
