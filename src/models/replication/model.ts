/**
 * The model of `<ds-replication>`: a primary that ships its log to replicas and confirms writes according to its mode.
 *
 * Sources: PostgreSQL's streaming, synchronous and cascading replication, timelines and pg_rewind (documentation,
 * chapters 26 and 27); MySQL's semi-synchronous fallback (manual, 19.4.10). Simplifications are listed in docs/models.md.
 *
 * `invariants.ts` checks safety after every event. Tests check liveness: with enough connected standbys every write is
 * confirmed, and a degraded primary resumes waiting once they catch up.
 */
import { withCounters } from '../kernel/counters.ts';
import { admit, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { onClientTick, onRead } from './client.ts';
import type { ReplicationConfig } from './config.ts';
import type { Message } from './messages.ts';
import { ruleFor } from './mode.ts';
import { onDegradeTimer, settle } from './primary.ts';
import type { Rules } from './rules.ts';
import { replicationRules } from './rules.ts';
import { onApplied, onFlushed } from './server.ts';
import type { ReplicationState, Server } from './state.ts';
import type { Context } from './context.ts';
import { startReplication } from './start.ts';
import { copyState } from './state.ts';
import { onTick, receive, reset } from './stream.ts';
import { compareEverything, observe, observeMode, throwViolation } from './invariants.ts';
import type { Timers } from './world.ts';

export { replicationConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function replication(rules: Rules = replicationRules): Model<ReplicationConfig, ReplicationState> {
  return withCounters({
    slug: 'replication',
    actionTable,
    create: startReplication,
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act: (state, action, world) => act({ state, world, rules }, action),
    configure(state, config, changed, world) {
      const before = state.config.writeRate;
      // The number of servers is fixed for the whole run.
      state.config = { ...config, replicas: state.config.replicas };
      configure({ state, world, rules }, changed, before);
    },
    copy: copyState,
    hashed: (state) => ({ ...state, lastRead: undefined, lastWrite: undefined }),
    check(state, scope) {
      if (scope === 'event') throwViolation(state.witness);
      else compareEverything(state);
    },
  });
}

const handle = dispatcher<Context, Timers>({
  ...networkHandlers(deliver),
  flush: (context, id) => touch(context, id, onFlushed),
  apply: (context, id) => touch(context, id, onApplied),
  tick: (context, id) => touch(context, id, onTick),
  degrade: (context, id) => touch(context, id, onDegradeTimer),
  client(context) {
    onClientTick(context);
    observe(context.state, context.state.servers.get(context.state.primary)!);
  },
  read: onRead,
});

/** Runs a handler on one server, then confirms any writes it can and checks the invariants. */
function touch(context: Context, id: string, happen: (context: Context, server: Server) => void): void {
  const server = context.state.servers.get(id);
  if (server === undefined) return;
  happen(context, server);
  if (!server.frozen) settle(context, server);
  observe(context.state, server);
  if (server.degraded) observeMode(context.state, server, ruleFor(context.state, server));
}

function deliver(context: Context, envelope: Envelope<Message>): void {
  const { message } = envelope;
  touch(context, message.to, (_, server) => {
    if (admit(context, envelope, server)) receive(context, server, message);
    // The process is down but its host is up, so the sender gets a connection reset.
    else if (!server.up && message.kind !== 'reset') reset(context, message);
  });
}
