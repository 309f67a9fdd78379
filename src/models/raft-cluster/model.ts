/**
 * The model of `<ds-raft-cluster>`: leader election and log replication under faults.
 *
 * `protocol.ts` cites the sources. Simplifications are listed in docs/models.md.
 *
 * `invariants.ts` checks safety after every event. Tests check liveness: with a connected majority and timeouts well
 * above the round trip, a leader is elected and writes are acknowledged.
 */
import type { ModelContext } from '../kernel/context.ts';
import { withCounters } from '../kernel/counters.ts';
import { admit, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { loseOnArrival, send } from '../kernel/network.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { onClientReply, onClientRetry, onClientTick, onClientTimeout } from './client.ts';
import type { ClientRequest, ClusterConfig, ClusterState, Member, Message } from './cluster.ts';
import { copyCluster } from './cluster.ts';
import { receive } from './protocol.ts';
import type { Rules } from './rules.ts';
import { raftRules } from './rules.ts';
import { shutDownRemoved } from './operator.ts';
import { compactIfLong, onElectionTimer, onHeartbeat, Server } from './server.ts';
import { startCluster } from './start.ts';
import { compareEverything, observe, throwViolation } from './invariants.ts';
import type { Timers, World } from './world.ts';
import { hashedHistory } from '../kernel/history-state.ts';

export { clusterConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function raftCluster(rules: Rules = raftRules): Model<ClusterConfig, ClusterState> {
  return withCounters({
    slug: 'raft-cluster',
    actionTable,
    revision: 5,
    create: startCluster,
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act: (state, action, world) => act(state, action, world, rules),
    configure(state, config, changed, world) {
      const before = state.config;
      state.config = config;
      configure(state, before, changed, world, rules);
    },
    copy: copyCluster,
    hashed: (state) => ({ ...state, history: hashedHistory(state.history) }),
    check(state, scope) {
      if (scope === 'event') throwViolation(state.witness);
      else
        compareEverything(
          state.witness,
          [...state.members.values()].map(({ node }) => node),
        );
    },
  });
}

type Context = ModelContext<ClusterState, World, Rules>;

const handle = dispatcher<Context, Timers>({
  ...networkHandlers(deliver),
  election: (context, id) => runOnServer(context, id, onElectionTimer),
  heartbeat: (context, id) => runOnServer(context, id, onHeartbeat),
  client: ({ state, world }) => onClientTick(state, world),
  'client-retry': ({ state, world }, request) => onClientRetry(state, request, world),
  'client-timeout': ({ state, world }, request) => onClientTimeout(state, request, world),
});

/** Runs a timer's handler on one server. */
function runOnServer(context: Context, id: string, onTimer: typeof onHeartbeat): void {
  const { state, world, rules } = context;
  const member = state.members.get(id);
  if (member === undefined) return;
  onTimer(state, member, world, rules);
  afterEvent(context, member);
}

/** Checks the invariants of a server that has handled an event. */
function afterEvent({ state, world, rules }: Context, member: Member): void {
  compactIfLong(state, member, world, rules);
  observe(state.witness, member.node);
  if (member.node.volatile.role === 'leader') shutDownRemoved(state, member, world);
}

function deliver(context: Context, envelope: Envelope<Message>): void {
  const { state, world, rules } = context;
  const { message } = envelope;
  const { kind } = message;
  if (kind === 'client-reply') return onClientReply(state, message, world);
  const member = state.members.get(message.to);
  if (member === undefined) return loseOnArrival(state.network, envelope, world);
  if (!member.up && kind === 'client-request') refuse(state, message, world);
  else if (admit(context, envelope, member)) {
    const server = new Server(state, member, world, rules);
    if (kind === 'client-request') server.takeRequest(message.request, message.op, message.command);
    else receive(member.node, message, rules, server);
  }
  afterEvent(context, member);
}

/** The process is down but its host is up, so the client gets "connection refused" instead of a timeout. */
function refuse(state: ClusterState, { from, to, request }: ClientRequest, world: World): void {
  send(
    state.network,
    state.config,
    {
      kind: 'client-reply',
      from: to,
      to: from,
      request,
      ok: false,
      index: 0,
      held: null,
      leader: null,
      reason: 'refused',
    },
    world,
  );
}
