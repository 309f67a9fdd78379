/** Actions available to readers and scenarios, and live settings. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall } from '../kernel/context.ts';
import { byAction } from '../kernel/context.ts';
import { faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import type { ActionResult } from '../kernel/model.ts';
import { cutter, healCut, messageActions } from '../kernel/network-actions.ts';
import { done } from '../kernel/refusal.ts';
import { isSlowOnNetwork, restoringSpeed } from '../kernel/restore-speed.ts';
import { randomLive, targeting } from '../kernel/targets.ts';
import { actionTable as table, invalidAlgorithm } from './action-table.ts';
import { resume, stop, serveQueue } from './backends.ts';
import { expireOverdueRequests, stopBalancer } from './balancing.ts';
import { issue, startArrivals } from './clients.ts';
import type { Context } from './context.ts';
import { bestHealth, isHealthy, startAllProbing } from './health.ts';
import {
  addBackend,
  backendLimit,
  dropBackend,
  resetRoundRobin,
  resizeBackends,
  resizeBalancers,
  resizeClients,
  startDraining,
} from './membership.ts';
import { refused } from './reasons.ts';
import { makeView, pinsConnections } from './state.ts';
import type { Algorithm, Backend, Balancer, LoadBalancerConfig } from './state.ts';
import { recordView } from './invariants.ts';

type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;

/**
 * Resolves an id, a name given to `add`, or a role: `crashed`, `draining`, `failing`, `busiest`, `newest`, `random`.
 * Lowest id wins ties.
 */
function backendFor({ state, world, target }: Call): Backend | undefined {
  const all = [...state.backends.values()];
  const known = state.backends.get(target ?? '') ?? all.find(({ name }) => name !== null && name === target);
  if (known !== undefined) return known;
  switch (target) {
    case 'crashed':
      return all.find(({ up }) => !up);
    case 'draining':
      return all.find(({ draining }) => draining !== null);
    case 'failing':
      return all.find(({ failingProbes }) => failingProbes !== 0);
    case 'busiest':
      return all.reduce<Backend | undefined>(
        (best, each) =>
          best === undefined || each.serving.length + each.queue.length > best.serving.length + best.queue.length
            ? each
            : best,
        undefined,
      );
    case 'newest':
      return all.at(-1);
    case 'random':
      return randomLive(world, all);
    default:
      return undefined;
  }
}

const onBackend = targeting(backendFor, refused('load-balancer.error.backend-required'), (target) =>
  refused('refusal.no-such-target', { target }),
);

/** An action with separate handlers for backends and balancers. */
function onNode(
  onBackendDo: (backend: Backend, call: Call) => ActionResult,
  onBalancerDo: (balancer: Balancer, call: Call) => ActionResult,
): Verb {
  return (call) => {
    const balancer = call.state.balancers.get(call.target ?? '');
    return balancer === undefined ? onBackend(onBackendDo)(call) : onBalancerDo(balancer, call);
  };
}

const backendFaults = faultsOf<Backend, Call>({
  id: ({ id }) => id,
  condition: ({ up, frozenSinceUs }) => (!up ? 'down' : frozenSinceUs === null ? 'up' : 'frozen'),
  // `frozenSinceUs` is cleared by `stop` and `resume`, because `resume` still needs its value.
  mark(backend, condition, { world }) {
    backend.up = condition !== 'down';
    if (condition === 'frozen') backend.frozenSinceUs = world.nowUs;
  },
  crash: (backend, call) => stop(call, backend),
  recover(backend, { world }) {
    backend.startedUs = world.nowUs;
  },
  // Recovery also puts a backend that is draining or failing probes back into service.
  ailments: {
    has: ({ draining, failingProbes }) => draining !== null || failingProbes !== 0,
    end(backend) {
      backend.draining = null;
      backend.failingProbes = 0;
    },
  },
  thaw: (backend, call) => resume(call, backend),
  // Slows down processing. For a balancer, `slow` delays its messages instead.
  slow(backend, factor) {
    backend.slow = factor;
    return done;
  },
});

const balancerFaults = faultsOf<Balancer, Call>({
  ...ownFlags,
  crash: (balancer, call) => stopBalancer(call, balancer),
  recover(balancer, call) {
    const { state } = call;
    balancer.views = new Map([...state.backends.keys()].map((id) => [id, makeView(state.config, null)]));
    for (const id of state.backends.keys()) recordView(state, balancer.id, id, true);
    startAllProbing(call, balancer);
  },
  thaw: (balancer, call) => expireOverdueRequests(call, balancer),
});

const nodesOf = ({ balancers, backends }: Context['state']): string[] => [...balancers.keys(), ...backends.keys()];

/** Clients belong to neither side of a partition. */
const cut = cutter<Call>({
  nodes: ({ state }) => nodesOf(state),
  named: (call) => (call.state.balancers.has(call.target ?? '') ? call.target : backendFor(call)?.id),
  isEnd: (id, { state }) => state.clients.has(id),
});

/** `request c1 path=/api`. The client defaults to a random one. */
const request = taking(table.request, (args, call: Call) => {
  const { state, target, world } = call;
  const { path = null, count } = args;
  const name = target ?? args.client;
  if (name !== undefined && name !== 'random' && !state.clients.has(name))
    return refused('load-balancer.error.no-such-client', { name });
  for (let sent = 0; sent < count; sent += 1) {
    const id =
      name === undefined || name === 'random' ? `c${world.random('target').integer(1, state.clients.size)}` : name;
    issue(call, state.clients.get(id)!, path);
  }
  return done;
});

const add = taking(table.add, ({ name }, call: Call) => {
  if (call.state.backends.size >= backendLimit)
    return refused('load-balancer.error.too-many-backends', { most: backendLimit });
  addBackend(call, name || null);
  return done;
});

function remove(backend: Backend, call: Call): ActionResult {
  if (backend.draining?.thenRemove === true) return refused('load-balancer.error.already-leaving', { id: backend.id });
  if (call.state.config.drainUs > 0) startDraining(call, backend, true);
  else dropBackend(call, backend);
  return done;
}

function drain(backend: Backend, call: Call): ActionResult {
  if (backend.draining !== null) return refused('load-balancer.error.already-draining', { id: backend.id });
  startDraining(call, backend, false);
  return done;
}

/** Answers the next `count` probes with 500, or by default all of them until the backend recovers. */
const failProbe = taking(table['fail-probe'], ({ count = -1 }, backend: Backend, { world }: Call) => {
  backend.failingProbes = count;
  world.emit('lb.fail-probe', { node: backend.id, backend: backend.id, count });
  return done;
});

const setAlgorithm = taking(table['set-algorithm'], (args, { state, world }: Call) => {
  const algorithm = args.algorithm ?? args.value;
  if (algorithm === undefined) return invalidAlgorithm;
  if (algorithm === state.algorithm) return refused('load-balancer.error.same-algorithm', { algorithm });
  changeAlgorithm(state, algorithm);
  world.emit('lb.algorithm', { algorithm });
  return done;
});

/** Puts the first `clients` clients behind a NAT, so that they share one address. */
const nat = taking(table.nat, ({ clients }, { state }: Call) => {
  const count = clients ?? Math.ceil(state.clients.size / 2);
  for (const [id, client] of state.clients)
    if (Number(id.slice(1)) <= count) state.clients.set(id, { ...client, address: '10.0.1.7' });
  return done;
});

/** Makes newly started processes four times slower at first, warming up over `ms`. */
const warmUp = taking(table['warm-up'], ({ ms }, { state }: Call) => {
  state.warmUpUs = Math.round(ms * 1000);
  return done;
});

const actions = [
  ['request', request],
  ['add', add],
  ['remove', (call) => onBackend(remove)({ ...call, target: call.target ?? 'newest' })],
  ['drain', onBackend(drain)],
  ['fail-probe', onBackend(failProbe)],
  ['set-algorithm', setAlgorithm],
  ['nat', nat],
  ['warm-up', warmUp],
  ...faultActions<Call>({
    each: (fault) =>
      onNode(
        restoringSpeed(backendFaults, ({ slow }) => slow !== 1)[fault],
        restoringSpeed(balancerFaults, isSlowOnNetwork)[fault],
      ),
    ids: ({ state }) => nodesOf(state),
    nobody: refused('refusal.all-healthy'),
  }),
  ['cut', cut],
  ['heal', healCut],
  ...messageActions<Call>(table.delay.by.fallback, (id, { state }) => nodesOf(state).includes(id)),
] as const satisfies readonly (readonly [keyof typeof table, Verb])[];

export type LoadBalancerAction = keyof typeof table;

export const act = byAction<Context>(actions, (action) => refused('load-balancer.error.unknown-action', { action }));

/** Applies a live setting, given its setting name or its config key. */
export function configure(context: Context, config: LoadBalancerConfig, changed: string): void {
  const { state } = context;
  const before = state.config;
  state.config = config;
  if (!pinsConnections(config)) for (const balancer of state.balancers.values()) delete balancer.connections;

  switch (changed.replace(/Us$/, '')) {
    case 'requestRate':
      startArrivals(context);
      break;
    case 'backends':
      resizeBackends(context);
      break;
    case 'clients':
      resizeClients(context);
      break;
    case 'balancers':
      resizeBalancers(context);
      break;
    case 'algorithm':
      changeAlgorithm(state, config.algorithm);
      break;
    case 'weights':
    case 'routes':
    case 'layer':
      resetRoundRobin(state);
      break;
    case 'capacity':
      for (const backend of state.backends.values()) serveQueue(context, backend);
      break;
    case 'healthInterval':
      for (const balancer of state.balancers.values()) if (balancer.up) startAllProbing(context, balancer);
      break;
    case 'unhealthyAfter':
    case 'healthyAfter':
      changeThresholds(context, before);
      break;
  }
}

function changeAlgorithm(state: Context['state'], algorithm: Algorithm): void {
  state.algorithm = algorithm;
  resetRoundRobin(state);
}

/** Resets the probe streaks, keeping each backend's up or down state. */
function changeThresholds({ state }: Context, before: LoadBalancerConfig): void {
  for (const balancer of state.balancers.values()) {
    for (const [backend, view] of balancer.views) {
      const up = isHealthy(view.health, before);
      view.health = up ? bestHealth(state.config) : 0;
      recordView(state, balancer.id, backend, up);
    }
  }
}
