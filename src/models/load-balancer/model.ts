/**
 * The model of `<ds-load-balancer>`: clients, balancers, and backends whose queues make a poor choice visible as latency.
 *
 * Sources: `algorithms.ts` (nginx, Envoy, Finagle, Maglev), `health.ts` (HAProxy) and `backends.ts`. See `invariants.ts`
 * for safety and liveness. Simplifications are listed in docs/models.md.
 */
import { withCounters } from '../kernel/counters.ts';
import { dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { Model } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { actionTable } from './action-table.ts';
import { act, configure } from './actions.ts';
import { onBackendMessage, onDone } from './backends.ts';
import { onBalancerMessage, onDeadline } from './balancing.ts';
import { end, onArrival, onReply } from './clients.ts';
import type { Context } from './context.ts';
import { onProbeTimeout, onProbeTimer } from './health.ts';
import { onDrained, onDrainEnd } from './membership.ts';
import type { Rules } from './rules.ts';
import { balancingRules } from './rules.ts';
import { startBalancing } from './start.ts';
import { copyState } from './state.ts';
import type { LoadBalancerConfig, LoadBalancerState, Message } from './state.ts';
import { check } from './invariants.ts';
import type { Timers } from './world.ts';

export { loadBalancerConfig } from './config.ts';

/** Creates the model. Tests pass faulty rules to verify the invariants. */
export function loadBalancer(rules: Rules = balancingRules): Model<LoadBalancerConfig, LoadBalancerState> {
  return withCounters({
    slug: 'load-balancer',
    actionTable,
    revision: 2,
    create: startBalancing,
    handle: (state, event, world) => handle({ state, world, rules }, event),
    act: (state, action, world) => act({ state, world, rules }, action),
    configure: (state, config, changed, world) => configure({ state, world, rules }, config, changed),
    copy: copyState,
    check,
  });
}

const handle = dispatcher<Context, Timers>({
  ...networkHandlers(deliver),
  arrival: onArrival,
  done: onDone,
  probe: onProbeTimer,
  'probe-timeout': onProbeTimeout,
  deadline: onDeadline,
  'client-timeout': giveUp,
  'drain-end': onDrainEnd,
  drained: onDrained,
});

function giveUp(context: Context, id: string): void {
  if (context.state.pending.has(id)) end(context, id, { as: 'drop', reason: 'timeout' }, null);
}

function deliver(context: Context, envelope: Envelope<Message>): void {
  const { message } = envelope;
  if (message.kind === 'reply') onReply(context, message);
  else if (message.kind === 'forward' || message.kind === 'probe') onBackendMessage(context, envelope);
  else onBalancerMessage(context, envelope);
}
