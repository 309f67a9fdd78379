/** Actions available to readers and scenarios, and live settings. */
import { taking } from '../kernel/action-table.ts';
import { byAction } from '../kernel/context.ts';
import type { ActionResult } from '../kernel/model.ts';
import { actionTable as table } from './action-table.ts';
import { requestCertificate, expire } from './certificates.ts';
import { publish } from './control.ts';
import { healCut, messageActions } from '../kernel/network-actions.ts';
import type { SettingSpec } from '../kernel/settings.ts';
import { done } from '../kernel/refusal.ts';
import { cut, faults } from './faults.ts';
import { refused } from './reasons.ts';
import { requestFromOutside, issue } from './requests.ts';
import { leavesOf } from './topology.ts';
import type { Context } from './context.ts';
import { startArrivals } from './start.ts';
import type { Host, Identity } from './state.ts';
import type { ServiceMeshConfig } from './config.ts';
import { hostsPerVersion, machinesFor, makeHost, makeIdentity, makeProxy, proxyOf, splitService } from './state.ts';
import type { Call, Verb } from './targets.ts';
import { absent, hostFor, onHost, serviceOf } from './targets.ts';
import { settings } from './settings.ts';

/**
 * `request payment header=user=beta count=5`. With `plain`, an outside client without a certificate calls a host
 * directly.
 */
const request = taking(table.request, (args, call: Call) => {
  const { state, target } = call;
  const service =
    target === undefined
      ? splitService(state)
      : (serviceOf(state, target) ?? serviceOf(state, state.hosts.get(target)?.service));
  if (service === undefined) return absent(call);
  const { count, header = null } = args;
  if (args.plain) {
    const host = state.hosts.get(target ?? '')?.id ?? service.hosts[0]!;
    for (let sent = 0; sent < count; sent += 1) requestFromOutside(call, service.id, host);
    return done;
  }
  const leaves = leavesOf(state.config);
  if (!leaves.includes(service.id))
    return refused('service-mesh.error.invalid-destination', {
      services: leaves.map((id) => state.services.get(id)!.name).join(', '),
    });
  for (let sent = 0; sent < count; sent += 1) issue(call, service.id, header);
  return done;
});

/** Makes `share` of a host's responses fail with `status`. */
const fail = taking(table.fail, ({ share, status }, host: Host, { world }: Call) => {
  host.failing = { share, status };
  world.emit('mesh.fail', { node: host.id, host: host.id, share, status });
  return done;
});

/** With `bad`, pushes a config that every proxy rejects. */
const pushConfig = taking(table['push-config'], ({ bad }, call: Call) => {
  publish(call, !bad);
  return done;
});

/** An action on a host's identity or, in ambient mode, the waypoint's. */
function onIdentity(verb: (identity: Identity, call: Call) => ActionResult): Verb {
  return (call) => {
    const identity = call.state.identities.get(call.target === 'w1' ? 'w1' : (hostFor(call)?.id ?? ''));
    return identity === undefined ? absent(call) : verb(identity, call);
  };
}

function rotateCert(identity: Identity, call: Call): ActionResult {
  if (proxyOf(call.state, identity.id)?.up !== true) return refused('refusal.down', { id: identity.id });
  identity.stuck = false;
  requestCertificate(call, identity);
  return done;
}

function expireCert(identity: Identity, call: Call): ActionResult {
  if (identity.certificate === null) return refused('service-mesh.error.no-certificate', { id: identity.id });
  expire(call, identity);
  call.world.emit('mesh.cert-expired', { node: identity.id, service: identity.name });
  return done;
}

const actions = [
  ['request', request],
  ['fail', onHost(fail)],
  ['push-config', pushConfig],
  ['rotate-cert', onIdentity(rotateCert)],
  ['expire-cert', onIdentity(expireCert)],
  ...faults,
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(
    table.delay.by.fallback,
    (id, { state }) => state.hosts.has(id) || state.proxies.has(id) || id === 'p1',
  ),
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];

export type ServiceMeshAction = keyof typeof table;

export const act = byAction<Context>(actions, (action) => refused('service-mesh.error.unknown-action', { action }));

/** Deploys hosts for any version that is new in the split. */
function deploy(context: Context): void {
  const { state, world } = context;
  const service = splitService(state);
  const known = new Set(service.hosts.map((id) => state.hosts.get(id)!.version));
  state.config.policy.split.forEach(({ version }, at) => {
    if (known.has(version)) return;
    for (let copy = 0; copy < hostsPerVersion(at); copy += 1) {
      const host = makeHost(state.next.host, service.id, version, machinesFor(state.services.size));
      state.next.host += 1;
      state.hosts.set(host.id, host);
      const before = state.services.get(service.id)!;
      state.services.set(service.id, { ...before, hosts: [...before.hosts, host.id] });
      const identity = makeIdentity(host.id, service.name);
      state.identities.set(host.id, identity);
      if (state.config.mode === 'sidecar') state.proxies.set(host.id, makeProxy(host.id, null, null));
      requestCertificate({ ...context, world }, identity);
    }
  });
}

/** Settings that are not part of the policy, so they need no push. */
const direct: ReadonlySet<string> = new Set([
  'requestRate',
  'latency',
  'jitter',
  'loss',
  'certTtl',
  ...Object.entries<SettingSpec>(settings).flatMap(([name, { isOptional }]) => (isOptional ? name : [])),
]);

/** Applies a live setting, given its setting name or its config key. Policies reach proxies through a push. */
export function configure(context: Context, config: ServiceMeshConfig, changed: string): void {
  const { state } = context;
  const name = changed.replace(/Us$/, '');
  state.config = { ...config, services: state.config.services, mode: state.config.mode };
  if (name === 'requestRate') startArrivals(context);
  if (direct.has(name)) return;
  if (name === 'split') {
    state.stats.routed = new Map();
    deploy(context);
  }
  publish(context, true);
}
