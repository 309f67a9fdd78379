/**
 * The model of `<ds-service-mesh>`: services behind proxies, and a control plane that issues configuration and
 * certificates.
 *
 * Sources: `rules.ts` (Envoy, Istio, Nygard), `calls.ts`, `breaker.ts`, `connections.ts`, `certificates.ts` and
 * `control.ts`. See `invariants.ts` for safety and liveness. Simplifications are listed in docs/models.md.
 */
import { withCounters } from '../kernel/counters.ts';
import { byKind, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Timer } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { hold } from '../kernel/network.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { onSweep } from './breaker.ts';
import { onAnswer, onBackoff, onCall, onDeadline, onFaultDelay } from './calls.ts';
import { onCertificate, onRenew, onRequest } from './certificates.ts';
import { onConnectionAge } from './connections.ts';
import { onAck, onPush, pushMissing } from './control.ts';
import { onAttempt, onHangUp, resume } from './hosts.ts';
import { beginPeriod, noteResult } from './results.ts';
import { endRequest } from './request-outcome.ts';
import { onDone } from './jobs.ts';
import { onConnectTimeout, onHello, onWelcome } from './handshake.ts';
import { onArrival } from './requests.ts';
import type { Rules } from './rules.ts';
import { meshRules } from './rules.ts';
import type { Context } from './context.ts';
import { isFrozen } from './views.ts';
import { startMesh } from './start.ts';
import { copyState, isReady } from './state.ts';
import type { ServiceMeshState } from './state.ts';
import type { Message } from './messages.ts';
import type { ServiceMeshConfig } from './config.ts';
import { check } from './invariants.ts';
import type { Timers } from './world.ts';

export { serviceMeshConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function serviceMesh(rules: Rules = meshRules): Model<ServiceMeshConfig, ServiceMeshState> {
  return withCounters({
    slug: 'service-mesh',
    actionTable,
    revision: 4,
    create: startMesh,
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act(state, action, world) {
      const result = act({ state, world, rules }, action);
      if (result.ok && action.action !== 'request') beginPeriod(state, world.nowUs);
      return result;
    },
    configure(state, config, changed, world) {
      beginPeriod(state, world.nowUs);
      return configure({ state, world, rules }, config, changed);
    },
    copy: copyState,
    hashed: (state) => ({
      ...state,
      unsent: undefined,
      outside: undefined,
      results: undefined,
      outcomes: undefined,
      periods: undefined,
    }),
    check,
  });
}

const handle = dispatcher<Context, Timers>(
  {
    ...networkHandlers(deliver),
    arrival: onArrival,
    'give-up': (context, request) => endRequest(context, request, 504, 'o1'),
    done: onDone,
    'hang-up': onHangUp,
    deadline: (context, [, call]) => onDeadline(context, call),
    'back-off': (context, [, call, attempt]) => onBackoff(context, call, attempt),
    'fault-delay': (context, [, call]) => onFaultDelay(context, call),
    sweep: onSweep,
    renew: onRenew,
    'connect-timeout': onConnectTimeout,
    'connection-age': onConnectionAge,
    'push-again'(context, timer) {
      if (timer === context.state.plane.timer) pushMissing(context);
    },
  },
  isDue,
);

/** Defers a frozen node's timers until it resumes. */
function isDue({ state }: Context, timer: Timer<Timers>): boolean {
  const owner = timer.kind === 'push-again' ? 'p1' : typeof timer.data === 'object' ? timer.data[0] : null;
  if (owner === null || !isFrozen(state, owner)) return true;
  const held = state.frozen.get(owner) ?? state.frozen.get(state.hosts.get(owner)?.tunnel ?? '');
  held?.push(timer);
  return false;
}

function deliver(context: Context, envelope: Envelope<Message>): void {
  if (isFrozen(context.state, envelope.message.to)) hold(context.state.network, envelope);
  else receive(context, envelope.message);
}

const receive = byKind<[Context], Message>({
  hello: onHello,
  welcome: onWelcome,
  call(context, message) {
    if (isReady(context.state, 'w1')) onCall(context, message);
  },
  attempt: onAttempt,
  answer: onReturn,
  reply: onReply,
  push: onPush,
  ack: onAck,
  csr: onRequest,
  cert: onCertificate,
});

/** Delivers a response to the calling proxy, or to the client outside the mesh. */
function onReturn(context: Context, message: Message & { readonly kind: 'answer' }): void {
  if (message.to !== 'o1') {
    if (isReady(context.state, message.to)) onAnswer(context, message);
    return;
  }
  const { from, call, status } = message;
  noteResult(context.state, from, { from: 'o1', ok: status > 0 && status < 500, atUs: context.world.nowUs });
  endRequest(context, call, status, 'o1');
}

/** Ambient mode: delivers the waypoint's response to the calling application. */
function onReply(context: Context, { to, job, status }: Message & { readonly kind: 'reply' }): void {
  const host = context.state.hosts.get(to);
  if (host !== undefined && isReady(context.state, to)) resume(context, host, job, status);
}
