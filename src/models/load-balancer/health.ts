/**
 * Health checks decide which backends are in rotation. Active checks follow HAProxy: a counter runs from 0 to `rise +
 * fall − 1`, and the server is up from `rise`. It takes `fall` consecutive failures to go down and `rise` consecutive
 * successes to come up. Each probe starts one interval after the previous one ends (`process_chk_conn` in `check.c`), so
 * probes that time out are further apart. Passive checks mark a server down after consecutive failed requests (HAProxy's
 * `observe` and `on-error mark-down`), and probes bring it back. nginx instead removes a server for `fail_timeout` and
 * then retries it.
 */
import { send } from '../kernel/network.ts';
import type { Balancer, Message, View } from './state.ts';
import { isHealthy } from './counter.ts';
import { recordPassive, recordProbe } from './invariants.ts';
import { startProbing } from './start.ts';
import { historyLength } from './state.ts';
import type { Context } from './context.ts';

export * from './counter.ts';
export { startAllProbing, startProbing } from './start.ts';

export function onProbeTimer(context: Context, [balancerId, backend, timer]: readonly [string, string, number]): void {
  const { state, world } = context;
  const balancer = state.balancers.get(balancerId);
  const view = balancer?.views.get(backend);
  if (!balancer?.up || view?.timer !== timer) return;
  if (balancer.frozen) {
    scheduleNextProbe(context, balancer, backend);
    return;
  }
  const id = `p${state.nextProbe}`;
  state.nextProbe += 1;
  view.probe = { id, sentUs: world.nowUs };
  send<Message>(
    state.network,
    state.config,
    { kind: 'probe', from: balancerId, to: backend, id, path: state.config.healthPath },
    world,
  );
  world.schedule(state.config.healthTimeoutUs, 'probe-timeout', [balancerId, backend, id]);
}

function scheduleNextProbe(context: Context, balancer: Balancer, backend: string): void {
  startProbing(context, balancer, backend, context.state.config.healthIntervalUs);
}

export function onProbeTimeout(context: Context, [balancerId, backend, id]: readonly [string, string, string]): void {
  const balancer = context.state.balancers.get(balancerId);
  if (!balancer?.up || balancer.views.get(backend)?.probe?.id !== id) return;
  // A frozen balancer records no result. Without a timer, it would never probe again if the response was lost.
  if (balancer.frozen) scheduleNextProbe(context, balancer, backend);
  else onProbeResult(context, balancer, backend, id, false);
}

/** Applies a probe's result, unless that probe is no longer outstanding. */
export function onProbeResult(context: Context, balancer: Balancer, backend: string, id: string, ok: boolean): void {
  const { state, world, rules } = context;
  const view = balancer.views.get(backend);
  if (view?.probe?.id !== id) return;
  const latencyUs = world.nowUs - view.probe.sentUs;
  view.probe = null;
  scheduleNextProbe(context, balancer, backend);
  view.history = [...view.history, { atUs: world.nowUs, ok, latencyUs }].slice(-historyLength);
  const wasUp = isHealthy(view.health, state.config);
  view.health = rules.afterProbe(view.health, ok, state.config);
  const isUp = isHealthy(view.health, state.config);
  world.emit('lb.probe', { node: balancer.id, peer: backend, backend, ok, latency: latencyUs / 1000 });
  recordProbe(state, balancer.id, backend, ok, isUp);
  if (wasUp && !isUp) markDown(context, balancer, backend, view, 'active');
  else if (!wasUp && isUp) markUp(context, balancer, backend, view);
}

function markDown({ world }: Context, balancer: Balancer, backend: string, view: View, by: 'active' | 'passive'): void {
  view.health = 0;
  view.errors = 0;
  view.downBy = by;
  world.emit('lb.down', { node: balancer.id, peer: backend, backend, by });
}

function markUp({ world }: Context, balancer: Balancer, backend: string, view: View): void {
  view.errors = 0;
  view.downBy = null;
  view.upSinceUs = world.nowUs;
  world.emit('lb.up', { node: balancer.id, peer: backend, backend });
}

/** Passive health check. Layer 4 sees only connection errors and timeouts, not status codes. */
export function observeTraffic(context: Context, balancer: Balancer, backend: string, status: number): void {
  const { state } = context;
  const view = balancer.views.get(backend);
  if (view === undefined) return;
  const failed = status === 0 || status === 504 || (state.config.layer === 7 && status >= 500);
  view.errors = failed ? view.errors + 1 : 0;
  if (
    !failed ||
    state.config.passiveErrors === 0 ||
    view.errors < state.config.passiveErrors ||
    !isHealthy(view.health, state.config)
  )
    return;
  markDown(context, balancer, backend, view, 'passive');
  recordPassive(state, balancer.id, backend);
}
