/**
 * The control plane pushes versioned config to every proxy (Envoy's xDS). A proxy either accepts it (ACK) or rejects it
 * and keeps its current config (NACK). Proxies keep working without the control plane. The desired config is stored
 * externally, so it survives a control plane crash.
 */
import { startSweeps } from './breaker.ts';
import { disconnect } from './connections.ts';
import type { Context } from './context.ts';
import { send } from './context.ts';
import type { Proxy } from './state.ts';
import type { Message } from './messages.ts';
import { proxyOf } from './state.ts';
import { recordApply } from './invariants.ts';

/** Retry interval for unanswered pushes. */
const pushAgainUs = 1_000_000;

/** Publishes a new config version. */
export function publish(context: Context, valid: boolean): void {
  const { plane, config } = context.state;
  plane.version += 1;
  plane.policy = config.policy;
  plane.valid = valid;
  pushMissing(context);
}

/** Pushes the latest version to every proxy that has not responded to it, retrying until they do. */
export function pushMissing(context: Context): void {
  const {
    state: { plane, proxies },
    world,
  } = context;
  plane.timer += 1;
  if (!plane.up) return;
  if (context.state.frozen.has('p1')) {
    // The timer waits for the thaw.
    world.schedule(0, 'push-again', plane.timer);
    return;
  }
  const missing = [...proxies.values()].filter(({ id, up }) => up && plane.answers.get(id)?.version !== plane.version);
  for (const { id } of missing)
    send(context, {
      kind: 'push',
      from: 'p1',
      to: id,
      version: plane.version,
      policy: plane.policy,
      valid: plane.valid,
    });
  if (missing.length > 0) world.schedule(pushAgainUs, 'push-again', plane.timer);
}

/** A proxy accepts or rejects a pushed config. */
export function onPush(context: Context, { to, version, policy, valid }: Message & { readonly kind: 'push' }): void {
  const { state, world, rules } = context;
  const proxy = state.proxies.get(to);
  if (proxy === undefined || !proxy.up || (proxy.version !== null && version < proxy.version)) return;
  const ok = rules.accepts(valid, version, proxy.version);
  if (ok) apply(context, proxy, version, policy, valid);
  else proxy.rejected = version;
  world.emit('mesh.config', { node: to, version, result: ok ? 'ack' : 'nack' });
  send(context, { kind: 'ack', from: to, to: 'p1', version, ok });
}

function apply(
  context: Context,
  proxy: Proxy,
  version: number,
  policy: Context['state']['plane']['policy'],
  valid: boolean,
): void {
  const { state } = context;
  const before = proxy.policy;
  recordApply(state, proxy.id, version, valid);
  proxy.version = version;
  proxy.policy = policy;
  if (before !== null && before.mtls !== policy.mtls)
    for (const id of state.identities.keys()) if (proxyOf(state, id) === proxy) disconnect(state, id, false);
  if (before?.breaker !== policy.breaker) forgetCircuits(context, proxy);
  if (before?.outlierIntervalUs !== policy.outlierIntervalUs) startSweeps(context, proxy);
}

/** Resets the circuits when the breaker type changes. Existing ejections expire as scheduled. */
function forgetCircuits({ state }: Context, { id, clusters }: Proxy): void {
  for (const { circuit } of clusters.values())
    Object.assign(circuit, { state: 'closed', failures: 0, untilUs: 0, trial: null });
  for (const key of state.witness.trips.keys()) if (key.startsWith(`${id} `)) state.witness.trips.delete(key);
}

export function onAck({ state: { plane } }: Context, { from, version, ok }: Message & { readonly kind: 'ack' }): void {
  if (plane.up && (plane.answers.get(from)?.version ?? 0) <= version) plane.answers.set(from, { version, ok });
}
