/** How the common faults apply to hosts, proxies, the control plane and the network. */
import type { Fault, FaultHooks, Faults } from '../kernel/faults.ts';
import { factorOf, faultActions, faultsOf } from '../kernel/faults.ts';
import type { ActionResult } from '../kernel/model.ts';
import { cutter } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { release } from '../kernel/network.ts';
import { startSweeps } from './breaker.ts';
import { abandon, forgetCall } from './calls.ts';
import { requestCertificate, loseCertificate } from './certificates.ts';
import { disconnect } from './connections.ts';
import { pushMissing } from './control.ts';
import { dropJobs } from './hosts.ts';
import { refused } from './reasons.ts';
import type { Host, Plane, Proxy } from './state.ts';
import { proxyOf } from './state.ts';
import type { Call } from './targets.ts';
import { absent, ambientProxy, hostFor, isPlane } from './targets.ts';
import { recordProxyGone } from './invariants.ts';
import { restoringSpeed } from '../kernel/restore-speed.ts';

/** Kills a proxy. Its state is lost, and its calls and connections are reset. */
function stopProxy(call: Call, proxy: Proxy): void {
  const { state } = call;
  proxy.up = false;
  proxy.version = null;
  proxy.policy = null;
  abandon(call, proxy.id);
  proxy.clusters.clear();
  proxy.sweeps += 1;
  recordProxyGone(state, proxy.id);
  state.plane.answers.delete(proxy.id);
  for (const identity of state.identities.values()) {
    if (proxyOf(state, identity.id) !== proxy) continue;
    loseCertificate(identity);
    disconnect(state, identity.id, true);
  }
}

function startProxy(call: Call, proxy: Proxy): void {
  proxy.up = true;
  startSweeps(call, proxy);
  pushMissing(call);
  for (const identity of call.state.identities.values())
    if (proxyOf(call.state, identity.id) === proxy) requestCertificate(call, identity);
}

/** Fires the timers that came due while a node was frozen. */
function runDeferredTimers({ state, world }: Call, id: string): void {
  for (const { kind, data } of state.frozen.get(id) ?? []) world.schedule(0, kind, data);
  state.frozen.delete(id);
}

/** Builds the faults for hosts, proxies or the control plane. A frozen node's timers are held in `state.frozen`. */
const faultsWith = <Node extends { up: boolean }>(
  id: (node: Node) => string,
  hooks: Pick<FaultHooks<Node, Call>, 'ailments' | 'crash' | 'recover' | 'slow'>,
): Faults<Node, Call> => {
  const faults = faultsOf<Node, Call>({
    ...hooks,
    id,
    condition: (node, { state }) => (!node.up ? 'down' : state.frozen.has(id(node)) ? 'frozen' : 'up'),
    mark(node, condition, { state }) {
      node.up = condition !== 'down';
      if (condition === 'frozen') state.frozen.set(id(node), []);
    },
    crash(node, call) {
      hooks.crash?.(node, call);
      runDeferredTimers(call, id(node));
    },
    thaw: (node, call) => runDeferredTimers(call, id(node)),
    thawed(node, { state, world }) {
      for (const host of state.hosts.values())
        if (host.tunnel === id(node) && !state.frozen.has(host.id)) release(state.network, host.id, world);
    },
  });
  return restoringSpeed(
    faults,
    (node, { state }) => (state.hosts.get(id(node))?.slow ?? state.network.slow.get(id(node)) ?? 1) !== 1,
  );
};

const planeFaults = faultsWith<Plane>(() => 'p1', { recover: (_, call) => pushMissing(call) });

const proxyFaults = faultsWith<Proxy>(({ id }) => id, {
  crash: (proxy, call) => stopProxy(call, proxy),
  recover: (proxy, call) => startProxy(call, proxy),
  ailments: { has: () => false, end() {} },
});

const hostFaults = faultsWith<Host>(({ id }) => id, {
  crash(host, call) {
    const { state } = call;
    if (state.config.mode === 'sidecar') stopProxy(call, state.proxies.get(host.id)!);
    else
      for (const each of [...state.calls.values()])
        if (each.from === host.id && each.state === 'travelling') forgetCall(call, each);
    disconnect(state, host.id, true);
    dropJobs(call, host);
  },
  recover(host, call) {
    const { state } = call;
    if (state.config.mode === 'sidecar') startProxy(call, state.proxies.get(host.id)!);
  },
  ailments: {
    has: ({ failing }) => failing !== null,
    end(host) {
      host.failing = null;
    },
  },
  // Slows down processing. For a proxy or the control plane, `slow` delays its messages instead.
  slow(host, factor) {
    host.slow = factor;
    return done;
  },
});

function onFault(fault: Fault, call: Call): ActionResult {
  const { state, target } = call;
  if (fault === 'slow' && factorOf(call) === null) return refused('refusal.invalid-factor');
  if (isPlane(target)) {
    if (fault === 'crash' && !state.plane.up) return refused('service-mesh.error.control-plane-down');
    const result = planeFaults[fault](state.plane, call);
    return fault === 'recover' && !result.ok ? refused('service-mesh.error.control-plane-healthy') : result;
  }
  const proxy = ambientProxy(call);
  if (proxy !== undefined) return proxyFaults[fault](proxy, call);
  const host = hostFor(call);
  return host === undefined ? absent(call) : hostFaults[fault](host, call);
}

export const faults = faultActions<Call>({
  each: (fault) => (call) => onFault(fault, call),
  ids: ({ state }) => ['p1', ...(state.config.mode === 'ambient' ? state.proxies.keys() : []), ...state.hosts.keys()],
  nobody: refused('refusal.all-healthy'),
});

/** Resolves the target to a host, a ztunnel, the waypoint or the control plane. */
function nodeFor(call: Call): string | undefined {
  return isPlane(call.target) ? 'p1' : (ambientProxy(call)?.id ?? hostFor(call)?.id);
}

export const cut = cutter<Call>({
  nodes: ({ state }) => [...state.hosts.keys(), ...(state.config.mode === 'ambient' ? state.proxies.keys() : []), 'p1'],
  named: nodeFor,
});
