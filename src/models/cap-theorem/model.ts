/**
 * The model of `<ds-cap-theorem>`: replicated registers under a partition. Consistency is per-key linearizability of the
 * clients' history (`kernel/history-live.ts`). Availability counts the requests that live nodes left unanswered.
 *
 * Definitions: Gilbert and Lynch, Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant
 * Web Services (SIGACT News 33(2), 2002). `coordinator.ts` and `rules.ts` cite the protocols. Simplifications are listed
 * in docs/models.md.
 *
 * `invariants.ts` checks safety after every event. Tests check liveness: once faults end, requests are answered and
 * replicas converge.
 */
import { withCounters } from '../kernel/counters.ts';
import { buffer, byKind, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { loseOnArrival } from '../kernel/network.ts';
import { actionTable } from './action-table.ts';
import { act, configure, onPlan } from './actions.ts';
import { onReply, onTick, onTimeout } from './clients.ts';
import { onForwardReply, onPhaseTimeout, onQueryReply, onUpdateAck, take } from './coordinator.ts';
import type { Message } from './messages.ts';
import type { Context } from './node.ts';
import { CATCH_UP, caughtUp, handOff, removeHints, post, store, knownVersions } from './node.ts';
import { emitVerdict } from './readouts.ts';
import type { Rules } from './rules.ts';
import { capRules } from './rules.ts';
import { startStore } from './start.ts';
import type { CapState } from './state.ts';
import type { CapConfig } from './config.ts';
import { copyState } from './state.ts';
import { check } from './invariants.ts';
import type { Timers } from './world.ts';
import { hashedHistory } from '../kernel/history-state.ts';

export { capConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function capTheorem(rules: Rules = capRules): Model<CapConfig, CapState> {
  return withCounters({
    slug: 'cap-theorem',
    actionTable,
    revision: 4,
    create: startStore,
    handle(state, event, world) {
      handle({ state, world, rules }, event);
      emitVerdict(state, world);
    },
    act: (state, action, world) => act({ state, world, rules }, action),
    configure,
    copy: copyState,
    hashed: (state) => ({
      ...state,
      journal: undefined,
      history: hashedHistory(state.history),
      stats: { ...state.stats, ever: undefined },
    }),
    check: (state) => check(state, rules.overlaps),
  });
}

type Cluster = Omit<Context, 'replica'>;

const handle = dispatcher<Cluster, Timers>({
  ...networkHandlers(deliver),
  tick: ({ state, world }, tick) => onTick(state, tick, world),
  'client-timeout': ({ state, world }, request) => onTimeout(state, request, world),
  plan: ({ state, world }, plan) => onPlan(state, plan, world),
  handoff: (cluster, node) => at(cluster, node, handOff),
  'caught-up': (cluster, node) => at(cluster, node, caughtUp),
  patience: (cluster, { node, request }) => at(cluster, node, (context) => onPhaseTimeout(context, request)),
});

function at({ state, world, rules }: Cluster, id: string, happen: (context: Context) => void): void {
  const replica = state.replicas.get(id);
  if (replica !== undefined) happen({ state, replica, world, rules });
}

function deliver(cluster: Cluster, envelope: Envelope<Message>): void {
  const { state, world } = cluster;
  const { message } = envelope;
  if (message.kind === 'client-reply') return onReply(state, message, world);
  at(cluster, message.to, (context) => {
    const { up, frozen, catchingUp, suspects } = context.replica;
    if (up && (frozen || (catchingUp && isRequest(message)))) buffer(context, envelope);
    else if (up) {
      suspects.delete(message.from);
      receive(context, message);
    } else if (message.kind !== 'client-request') loseOnArrival(state.network, envelope, world);
    // The process is down but its host is up, so the client gets an immediate "connection refused".
    else {
      const { from, to, call } = message;
      post(context, { kind: 'client-reply', from: to, to: from, call, ok: false, reason: 'down', versions: [] });
    }
  });
}

const isRequest = ({ kind }: Message): boolean => kind === 'client-request' || kind === 'forward';

const receive = byKind<[Context], Message>({
  'client-request': (context, { call }) => take(context, call, null),
  query(context, { from, to, request, key }) {
    post(context, { kind: 'query-reply', from: to, to: from, request, key, versions: knownVersions(context, key) });
  },
  'query-reply'(context, message) {
    if (message.request === CATCH_UP) store(context, message.key, message.versions);
    else onQueryReply(context, message);
  },
  update(context, { from, to, request, key, versions }) {
    if (versions.length > 0) store(context, key, versions);
    post(context, { kind: 'update-ack', from: to, to: from, request, key, versions });
  },
  'update-ack'(context, message) {
    removeHints(context, message.from, message.key, message.versions);
    onUpdateAck(context, message);
  },
  forward: (context, { call, from }) => take(context, call, from),
  'forward-reply': onForwardReply,
});
