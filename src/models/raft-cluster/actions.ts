/** The actions available to readers and scenarios. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall, ModelContext } from '../kernel/context.ts';
import { faultActions, faultsOf, flags } from '../kernel/faults.ts';
import type { Action, ActionResult } from '../kernel/model.ts';
import { cutter, healCut, messageActions } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { cutGroups, heal } from '../kernel/network.ts';
import { actionTable as table } from './action-table.ts';
import { arrange } from './arrange.ts';
import { request } from './client.ts';
import type { ClusterConfig, ClusterState, Member, Operation } from './cluster.ts';
import { leaderOf, settingsOf } from './cluster.ts';
import { restartWindow } from '../kernel/history-live.ts';
import { restoringSpeed } from '../kernel/restore-speed.ts';
import { randomLive, targeting } from '../kernel/targets.ts';
import { addServer, toleratesDiskLoss, removeServer, resize } from './operator.ts';
import { loseDisk, loseVolatileState } from './node.ts';
import { majority } from './quorum.ts';
import { electionTimeout } from './protocol.ts';
import { refused } from './reasons.ts';
import type { Rules } from './rules.ts';
import { Server } from './server.ts';
import { emitCut } from './start.ts';
import { armElectionTimer, armHeartbeat, scheduleWrite, resetElectionTimer } from './timers.ts';
import { observe, recordDiskLoss, recordStart } from './invariants.ts';
import type { World } from './world.ts';

type Call = ActionCall<ModelContext<ClusterState, World, Rules>>;

type Verb = (call: Call) => ActionResult;

/** Resolves an id or a role: `leader`, `follower`, `candidate`, `crashed` or `random`. The lowest id wins ties. */
function memberFor({ state, target = '', world }: Call): Member | undefined {
  const members = [...state.members.values()];
  if (target === 'leader') return leaderOf(state) ?? undefined;
  if (target === 'follower' || target === 'candidate')
    return members.find(({ up, node }) => up && node.volatile.role === target);
  if (target === 'crashed') return members.find(({ up }) => !up);
  return target === 'random' ? randomLive(world, members) : state.members.get(target);
}

const onServer = targeting(memberFor, refused('refusal.server-required'), (target) =>
  target === 'leader' ? refused('raft-cluster.error.no-such-leader') : refused('refusal.no-such-server', { target }),
);

const faults = faultsOf<Member, Call>({
  ...flags,
  id: ({ node }) => node.id,
  crash(member, { state }) {
    member.electionDeadlineUs = -1;
    member.pending.clear();
    loseVolatileState(member.node);
    recordStart(state.witness, member.node);
  },
  recover(member, { state, world, rules }) {
    const { node } = member;
    node.durable = rules.afterRestart(node.durable);
    loseVolatileState(node);
    // The node may have granted a lease before the crash, so assume that it did. Without leases it can vote at once, as
    // in etcd.
    if (state.config.reads === 'lease') node.volatile.heardUs = world.nowUs + member.skewUs;
    recordStart(state.witness, node);
    resetElectionTimer(state.config, member, world);
  },
  // A resumed leader sends its overdue heartbeat first. It acts as leader until it reads its buffered messages.
  thaw(member, { world }) {
    if (member.node.volatile.role !== 'leader' || member.heartbeatUs >= 0) return;
    member.heartbeatUs = world.nowUs;
    world.schedule(0, 'heartbeat', member.node.id);
  },
  thawed(member, { world }) {
    armElectionTimer(member, world);
  },
});

function wipe(member: Member, call: Call): ActionResult {
  const { state, world } = call;
  const { node } = member;
  if (!toleratesDiskLoss(state, node.id)) return refused('raft-cluster.error.majority-wiped');
  if (member.up) faults.crash(member, call);
  loseDisk(node);
  recordDiskLoss(state.witness, node);
  world.emit('fault.wipe', { node: node.id });
  return done;
}

/** Puts the leader in the largest possible minority, and the rest on the other side. */
function defaultSides(state: ClusterState): readonly (readonly string[])[] {
  const ids = [...state.members.keys()];
  const leader = leaderOf(state)?.node.id ?? ids[0] ?? '';
  const size = Math.max(1, ids.length - majority(ids.length));
  const from = ids.indexOf(leader);
  const minority = new Set(Array.from({ length: size }, (_, at) => ids[(from + ids.length - at) % ids.length]));
  return [ids.filter((id) => minority.has(id)), ids.filter((id) => !minority.has(id))];
}

const cut = cutter<Call>({
  nodes: ({ state }) => [...state.members.keys()],
  named: (call) => memberFor(call)?.node.id,
  usual: ({ state }) => defaultSides(state),
});

function timeout(member: Member, { state, world, rules }: Call): ActionResult {
  const { node } = member;
  if (!member.up || member.frozen) return refused(member.up ? 'refusal.frozen' : 'refusal.down', { id: node.id });
  if (node.volatile.role === 'leader') return refused('raft-cluster.error.leader-timeout', { id: node.id });
  // Leases assume that election timers never fire early.
  if (state.config.reads === 'lease') state.strict = false;
  electionTimeout(node, rules, new Server(state, member, world, rules));
  return done;
}

/** Sends a client request to the given server, or else to the presumed leader. */
function ask({ state, world }: Call, op: Operation, named: string | undefined, command = ''): ActionResult {
  if (![...state.members.values()].some(({ up }) => up)) return refused('refusal.all-servers-down');
  const node = named === 'leader' ? leaderOf(state)?.node.id : named;
  if (node !== undefined && !state.members.has(node)) return refused('refusal.no-such-server', { target: node });
  request(state, op, command || null, world, node ?? state.client.leader);
  return done;
}

function transfer(member: Member, { state, world, rules }: Call): ActionResult {
  const { id } = member.node;
  const leader = leaderOf(state);
  if (leader === null || leader.frozen) return refused('raft-cluster.error.no-such-leader');
  if (leader === member) return refused('raft-cluster.error.already-leader', { id });
  if (!leader.node.membership.voters.includes(id)) return refused('raft-cluster.error.not-a-voter', { id });
  if (!member.up) return refused('refusal.down', { id });
  new Server(state, leader, world, rules).transfer(id);
  return done;
}

/**
 * Shifts a node's clock. Timers measure intervals and are unaffected, but leases and check-quorum compare timestamps.
 */
const skew = taking(table.skew, ({ by: byMs }, member: Member, { state, world }: Call) => {
  member.skewUs += Math.round(byMs * 1000);
  if (state.config.reads === 'lease') state.strict = false;
  world.emit('fault.skew', { node: member.node.id, by: byMs });
  return done;
});

/** Resets all running election timers, either to the same deadline or spread evenly over the timeout range. */
function setDeadlines(spread: boolean): Verb {
  return ({ state, world }) => {
    const [low, high] = state.config.electionTimeoutUs;
    const waiting = [...state.members.values()].filter((member) => member.up && member.electionDeadlineUs >= 0);
    if (waiting.length === 0) return refused('raft-cluster.error.no-election-timer');
    waiting.forEach((member, at) => {
      const share = !spread ? 0.5 : waiting.length === 1 ? 0 : at / (waiting.length - 1);
      member.electionWaitUs = Math.round(low + share * (high - low));
      member.electionDeadlineUs = world.nowUs + member.electionWaitUs;
      armElectionTimer(member, world);
    });
    return done;
  };
}

/** Lets the running election timers go on as if they had drawn the maximum. One that drew the minimum keeps its lead. */
const stretchTimers: Verb = ({ state }) => {
  const [low, high] = state.config.electionTimeoutUs;
  for (const member of state.members.values()) {
    const { electionDeadlineUs, electionWaitUs } = member;
    if (electionDeadlineUs < 0 || electionWaitUs === low || electionWaitUs > high) continue;

    member.electionDeadlineUs += high - electionWaitUs;
    member.electionWaitUs = high;
  }
  return done;
};

const add = taking(table.add, ({ joint }, { state, world, rules }: Call) => addServer(state, joint, world, rules));

const remove = taking(table.remove, ({ joint }, member: Member, { state, world, rules }: Call) =>
  removeServer(state, member, joint, world, rules),
);

const spreadTimers = taking(table['spread-timers'], ({ stretch }, call: Call) =>
  (stretch ? stretchTimers : setDeadlines(true))(call),
);

const actions = [
  ...faultActions<Call>({
    each: (fault) => onServer(restoringSpeed(faults, ({ node }, { state }) => state.network.slow.has(node.id))[fault]),
    ids: ({ state }) => [...state.members.keys()],
    nobody: refused('refusal.no-server-down'),
  }),
  ['wipe', onServer(wipe)],
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(table.delay.by.fallback, (id, { state }) => state.members.has(id)),
  ['timeout', onServer(timeout)],
  ['write', taking(table.write, ({ node, command }, call: Call) => ask(call, 'write', node, command))],
  ['read', taking(table.read, ({ node, key }, call: Call) => ask(call, 'read', node, key))],
  ['skew', onServer(skew)],
  ['transfer', onServer(transfer)],
  ['add', add],
  ['remove', onServer(remove)],
  ['align-timers', setDeadlines(false)],
  ['spread-timers', spreadTimers],
  ['arrange', taking(table.arrange, (args, { state, world }: Call) => arrange(state, args, world))],
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];
const verbs = new Map<string, Verb>(actions);

export type RaftClusterAction = keyof typeof table;

export function act(state: ClusterState, action: Action, world: World, rules: Rules): ActionResult {
  const verb = verbs.get(action.action);
  if (verb === undefined) return refused('raft-cluster.error.unknown-action', { action: action.action });
  const result = verb({ state, target: action.target, args: action.args ?? {}, world, rules });
  if (result.ok) for (const { node } of state.members.values()) observe(state.witness, node);
  return result;
}

/** Applies a changed live setting. */
export function configure(
  state: ClusterState,
  before: ClusterConfig,
  changed: string,
  world: World,
  rules: Rules,
): void {
  const { config, network } = state;
  // Invalidate existing leases, which were granted under the old settings.
  state.settings = settingsOf(config, world.nowUs);
  if (before.reads !== config.reads) {
    state.history = restartWindow(state.history, world.nowUs);
    state.strict = config.reads !== 'stale';
  }
  if (changed === 'nodes' && before.nodes !== config.nodes) resize(state, config.nodes, world, rules);
  if (changed === 'clientRate' && before.clientRate !== config.clientRate) scheduleWrite(state, world);
  if (changed === 'heartbeat') {
    for (const member of state.members.values()) if (member.heartbeatUs >= 0) armHeartbeat(state, member, world);
  } else if (changed === 'partition') {
    if (config.partition.length > 1) {
      cutGroups(network, config.partition, world);
      emitCut(state, world);
    } else if (network.groups !== null) {
      heal(network, null, world);
      world.emit('fault.heal', {});
    }
  }
}
