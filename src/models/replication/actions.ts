/** Actions available to readers and scenarios. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall } from '../kernel/context.ts';
import { faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import type { Action, ActionResult } from '../kernel/model.ts';
import { alone, cutter, healCut, messageActions } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { randomLive, targeting } from '../kernel/targets.ts';
import { actionTable as table } from './action-table.ts';
import { withEntry, withKey } from './arguments.ts';
import { takeRead } from './client.ts';
import { follow, needsRejoin, promote, rejoin, successor } from './failover.ts';
import { emptyLog } from './log.ts';
import { onRuleChanged, settle, takeWrite } from './primary.ts';
import { lagOf } from './lag.ts';
import { refused } from './reasons.ts';
import { skew } from './skew.ts';
import { slowNodeOrLink } from './slow-links.ts';
import { armTick, scheduleWrite } from './start.ts';
import type { Server } from './state.ts';
import type { Context } from './context.ts';
import { stop } from './stop.ts';
import { observe, reset } from './invariants.ts';
import { restoringSpeed, isSlowOnNetwork } from '../kernel/restore-speed.ts';

type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;

/** Resolves an id or a role: `primary`, `replica`, `lagging`, `crashed`, `deposed` or `random`. */
function serverFor({ state, target = '', world }: Call): Server | undefined {
  const servers = [...state.servers.values()];
  const standbys = servers.filter(({ up, role }) => up && role === 'standby');
  switch (target) {
    case 'primary':
      return servers.find(({ id, up }) => id === state.primary && up);
    case 'replica':
      return standbys[0];
    case 'lagging':
      return standbys.sort((a, b) => lagOf(state, b, world.nowUs).ms - lagOf(state, a, world.nowUs).ms)[0];
    case 'crashed':
      return servers.find(({ up }) => !up);
    case 'deposed':
      return servers.find(({ id, role }) => id !== state.primary && role === 'primary');
    case 'random':
      return randomLive(world, servers);
    default:
      return state.servers.get(target);
  }
}

const onServer = targeting(serverFor, refused('refusal.server-required'), (target) =>
  target === 'primary'
    ? refused('replication.error.primary-down')
    : refused('refusal.no-such-server', { target: target.slice(0, 40) }),
);

const faults = faultsOf<Server, Call>({
  ...ownFlags,
  crash: stop,
  recover(server, call) {
    delete server.fenced;
    server.heardUs = call.world.nowUs;
    server.helloTries = 0;
    armTick(call, server);
  },
  // Work that came due during the freeze completes first, before the buffered messages are delivered.
  thaw(server, call) {
    const { world } = call;
    for (const work of ['flush', 'apply'] as const) {
      const under = server[work];
      if (under === null || under.dueUs > world.nowUs) continue;
      server[work] = { ...under, dueUs: world.nowUs };
      world.schedule(0, work, server.id);
    }
    if (server.tickUs < 0) armTick(call, server);
  },
});

/** Erases a server's disk. It recovers as an empty standby and is resynced from the primary, if there is one. */
function wipe(server: Server, call: Call): ActionResult {
  const { state, world } = call;
  if (server.up) faults.crash(server, call);
  state.stats.lost += server.deposedAcks;
  Object.assign(server, {
    log: emptyLog(),
    flushed: 0,
    applied: 0,
    history: [],
    role: 'standby',
    diverged: false,
    deposedAcks: 0,
    upstream: server.id === state.primary ? null : state.primary,
  });
  reset(state.witness, server, world.nowUs);
  world.emit('fault.wipe', { node: server.id });
  return done;
}

/** Slows a server or a link. `p1-r3` means both directions, and `p1>r3` one. */
const slow = slowNodeOrLink<Call>(({ state }) => [...state.servers.keys()], onServer(faults.slow));

/** By default, isolates the current primary. */
const cut = cutter<Call>({
  nodes: ({ state }) => [...state.servers.keys()],
  named: (call) => serverFor(call)?.id,
  usual: ({ state }) => alone(state.primary, [...state.servers.keys()]),
});

const write = taking(table.write, (args, call: Call) => {
  const { state, target } = call;
  const named = target ?? args.node;
  return withEntry({ state, args }, (key, value = String(state.client.nextWrite)) => {
    const take = (server: Server): ActionResult =>
      takeWrite(call, server, server.id === state.primary, key === undefined ? undefined : { key, value });
    return onServer(take)({ ...call, target: named ?? state.primary });
  });
});

const readFrom = taking(table.read, (args, call: Call) => {
  const { state, target } = call;
  const named = target ?? args.node ?? state.primary;
  return onServer((server) => withKey({ state, args }, (key) => takeRead(call, server, key)))({
    ...call,
    target: named,
  });
});

/** Promotes the target, or by default the most advanced standby. Without fencing, the old primary keeps running. */
const promoteServer = taking(table.promote, (args, call: Call) => {
  const { from = call.state.primary } = args;
  if (!call.state.servers.has(from)) return refused('refusal.no-such-server', { target: from.slice(0, 40) });
  // An automatic failover may have come first.
  if (from !== call.state.primary) return done;
  if (call.target === undefined) {
    const chosen = successor(call);
    if (chosen === null) return refused('replication.error.no-standby');
    promote(call, chosen, true);
    return done;
  }
  return onServer((server) => {
    if (server.role === 'primary')
      return server.id === call.state.primary
        ? refused('replication.error.is-primary', { id: server.id })
        : refused('replication.error.must-rejoin', { id: server.id });
    if (!server.up || server.frozen) return refused(server.up ? 'refusal.frozen' : 'refusal.down', { id: server.id });
    promote(call, server, false);
    return done;
  })(call);
});

function rejoinServer(call: Call): ActionResult {
  const named = call.target !== undefined;
  const server = named ? serverFor(call) : [...call.state.servers.values()].find((each) => needsRejoin(call, each));
  if (server === undefined)
    return named
      ? refused('refusal.no-such-server', { target: String(call.target).slice(0, 40) })
      : refused('replication.error.nothing-to-rejoin');
  if (!server.up || server.frozen) return refused(server.up ? 'refusal.frozen' : 'refusal.down', { id: server.id });
  return needsRejoin(call, server)
    ? rejoin(call, server)
    : server.id === call.state.primary
      ? refused('replication.error.is-primary', { id: server.id })
      : refused('replication.error.already-following', { id: server.id });
}

/** Makes a standby follow another server: cascading replication. */
const followServer = taking(table.follow, (args, call: Call) => {
  const { state } = call;
  const upstream = state.servers.get(args.upstream ?? state.primary);
  return onServer((server) => {
    if (server.role !== 'standby') return refused('replication.error.not-a-standby', { id: server.id });
    if (upstream === undefined) return refused('replication.error.no-such-upstream');
    for (
      let at: Server | undefined = upstream;
      at !== undefined;
      at = at.upstream === null ? undefined : state.servers.get(at.upstream)
    ) {
      if (at === server) return refused('replication.error.follows', { id: upstream.id, other: server.id });
    }
    state.servers.get(server.upstream ?? '')?.links.delete(server.id);
    follow(call, server, upstream.id);
    return done;
  })(call);
});

const actions = [
  ['write', write],
  ['read', readFrom],
  ['promote', promoteServer],
  ['rejoin', rejoinServer],
  ['follow', followServer],
  ...faultActions<Call>({
    each: (fault) => (fault === 'slow' ? slow : onServer(restoringSpeed(faults, isSlowOnNetwork)[fault])),
    ids: ({ state }) => [...state.servers.keys()],
    nobody: refused('refusal.no-server-down'),
  }),
  ['wipe', onServer(wipe)],
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(table.delay.by.fallback, (id, { state }) => state.servers.has(id)),
  ['skew', onServer(skew)],
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];
const verbs = new Map<string, Verb>(actions);

export type ReplicationAction = keyof typeof table;

export function act(context: Context, { action, target, args = {} }: Action): ActionResult {
  const verb = verbs.get(action);
  if (verb === undefined) return refused('replication.error.unknown-action', { action: action.slice(0, 40) });
  const result = verb({ ...context, target, args });
  if (result.ok) settleAllServers(context);
  return result;
}

function settleAllServers(context: Context): void {
  for (const server of context.state.servers.values()) {
    if (!server.frozen) settle(context, server);
    observe(context.state, server);
  }
}

/** Applies a live setting. `state.config` has already been updated. */
export function configure(context: Context, changed: string, rateBefore: number): void {
  const { state } = context;
  if (state.config.writeRate !== rateBefore) scheduleWrite(context);
  if (['mode', 'acks', 'ackAt', 'degradeAfter', 'standbys'].includes(changed))
    for (const server of state.servers.values()) if (server.up && !server.frozen) onRuleChanged(context, server);
  settleAllServers(context);
}
