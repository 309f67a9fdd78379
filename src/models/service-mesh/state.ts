/**
 * The state of a simulated mesh, as plain data: services, hosts, proxies, control plane, network and bookkeeping for
 * the invariants.
 */
import type { Timer } from '../kernel/dispatch.ts';
import type { NetworkState } from '../kernel/network-state.ts';
import { copyNetwork, createNetwork } from '../kernel/network-state.ts';
import type { Recent, Stats } from './stats.ts';
import { copyRecent, copyStats, makeStats } from './stats.ts';
import type { Invariants } from './invariants-state.ts';
import { copyInvariants, makeInvariants } from './invariants-state.ts';
import type { Policy, ServiceMeshConfig } from './config.ts';
import type { Certificate, Message } from './messages.ts';
import type { Cluster } from './cluster.ts';
import { splitNumber } from './topology.ts';
import type { Timers } from './world.ts';

export interface Service {
  readonly id: string;
  readonly name: string;
  /** In join order. */
  readonly hosts: readonly string[];
}

/** A request in progress in an application. It holds its worker while waiting for calls. */
export interface Job {
  readonly request: string;
  /** The call that created it, or null for an external request. */
  readonly call: string | null;
  readonly attempt: number;
  /** Where to send the response. */
  readonly from: string;
  readonly plain: boolean;
}

/** A service instance. In `sidecar` mode, its proxy starts and stops with it. */
export interface Host {
  readonly id: string;
  readonly service: string;
  /** `''` if the service has no versions. */
  readonly version: string;
  /** Its machine's ztunnel, in `ambient` mode. */
  readonly tunnel: string;
  up: boolean;
  /** Processing time multiplier. */
  slow: number;
  /** The share of requests that it fails, and the status it returns. */
  failing: { readonly share: number; readonly status: number } | null;
  /** Keyed by job number. */
  readonly serving: Map<number, Job>;
  queue: Job[];
}

/** A proxy's state is lost in a crash. A sidecar has its host's id, ztunnels are `z1`… and the waypoint is `w1`. */
export interface Proxy {
  readonly id: string;
  up: boolean;
  /** The config version in use. Null until the first push, and the proxy is not ready until then. */
  version: number | null;
  policy: Policy | null;
  /** The last version that it rejected. */
  rejected: number | null;
  readonly clusters: Map<string, Cluster>;
  /** Id of the current sweep timer. */
  sweeps: number;
}

/** The workload identity of a host or the waypoint. */
export interface Identity {
  readonly id: string;
  readonly name: string;
  certificate: Certificate | null;
  /** Whether automatic renewal has stopped. */
  stuck: boolean;
  /** Id of the current renewal timer. */
  timer: number;
}

/** An item waiting for a connection: an attempt to a host, or a call to the waypoint. */
export interface Ticket {
  readonly call: string;
  readonly attempt: number;
  readonly to: 'host' | 'waypoint';
}

/** A connection between two workloads, keyed by `from>to`. */
export interface Connection {
  readonly from: string;
  readonly to: string;
  readonly number: number;
  open: boolean;
  readonly plain: boolean;
  /** When it opened or, until then, when it was initiated. */
  sinceUs: number;
  waiting: Ticket[];
}

/** One hop between services, with all its attempts. Immutable: each change replaces it. */
export interface Call {
  readonly id: string;
  readonly request: string;
  /** The calling host, and its job. */
  readonly from: string;
  readonly job: number;
  readonly service: string;
  /** The proxy that handles its routing, retries and circuit breaking. */
  readonly proxy: string;
  /** `''` before it is routed. */
  readonly version: string;
  readonly state: 'travelling' | 'delayed' | 'pending' | 'active' | 'backoff';
  /** The current attempt, starting at 1. */
  readonly attempt: number;
  readonly host: string | null;
  readonly tried: readonly string[];
  /** Whether a retry is in backoff or in flight. */
  readonly retrying: boolean;
  readonly startUs: number;
}

export interface Request {
  readonly id: string;
  readonly path: string;
  /** The last service on its path. */
  readonly leaf: string;
  readonly header: string | null;
  readonly startUs: number;
  /** The leaf version that was last chosen. */
  readonly version: string;
}

/** How an attempt ended for its caller. */
export interface Result {
  readonly from: string;
  readonly ok: boolean;
  readonly atUs: number;
}

/** What the caller of the split service has got, after any retries. */
export interface Outcomes {
  ok: number;
  /** Calls that ended with a status of 400 or above. */
  failed: number;
  /** The failed calls whose status was 504. */
  timedOut: number;
  /** The successful calls that took at least as long as the injected delay. */
  slow: number;
  /** The calls that were routed to each version, by weight or by header. */
  readonly byVersion: Map<string, number>;
}

export const noOutcomes = (): Outcomes => ({ ok: 0, failed: 0, timedOut: 0, slow: 0, byVersion: new Map() });

const copyOutcomes = (outcomes: Outcomes): Outcomes => ({ ...outcomes, byVersion: new Map(outcomes.byVersion) });

/** The calls that have begun and ended since an action. */
export interface Period {
  readonly fromUs: number;
  readonly outcomes: Outcomes;
  /** The calls to any service that made an attempt. A proxy rejects or aborts some without one. */
  attempted: number;
  attempts: number;
  /** How many calls of the split service's caller have failed, to whichever service, and how often they were retried. */
  callerFailures: number;
  callerRetries: number;
}

export const periodFrom = (fromUs: number): Period => ({
  fromUs,
  outcomes: noOutcomes(),
  attempted: 0,
  attempts: 0,
  callerFailures: 0,
  callerRetries: 0,
});

export interface Plane {
  up: boolean;
  /** The latest config version. */
  version: number;
  policy: Policy;
  /** Whether proxies will accept it. */
  valid: boolean;
  /** Each proxy's last ACK or NACK. */
  readonly answers: Map<string, { readonly version: number; readonly ok: boolean }>;
  /** Id of the current push retry timer. */
  timer: number;
  serial: number;
}

/** Declare counters here. They become readouts, and are not hashed: see `kernel/counters.ts`. */
const initialCounters = { outsidersServed: 0, outsidersRefused: 0 };

export interface ServiceMeshState {
  config: ServiceMeshConfig;
  services: Map<string, Service>;
  readonly hosts: Map<string, Host>;
  readonly proxies: Map<string, Proxy>;
  readonly identities: Map<string, Identity>;
  readonly connections: Map<string, Connection>;
  readonly calls: Map<string, Call>;
  readonly requests: Map<string, Request>;
  readonly plane: Plane;
  /** Frozen nodes, with their deferred timers. */
  readonly frozen: Map<string, Timer<Timers>[]>;
  network: NetworkState<Message>;
  next: { host: number; request: number; call: number; job: number; connection: number };
  /** Id of the current arrival timer. */
  arrivals: number;
  stats: Stats;
  witness: Invariants;
  readonly counters: typeof initialCounters;
  /** Attempts that failed before they could be sent. Like the counters, they are not hashed. */
  readonly unsent: Recent;
  /** The requests of the caller without a certificate, which `stats` and `requests` include. Not hashed. */
  readonly outside: Recent & { readonly open: Set<string>; servedBy: string | null };
  /** The latest attempts on each host. They are not hashed either. */
  readonly results: Map<string, readonly Result[]>;
  /** Not hashed. */
  readonly outcomes: Outcomes;
  /** One for each of the latest actions, oldest first, so that the diagram can count from there. Not hashed. */
  readonly periods: Period[];
}

/** The service whose versions are split. */
export const splitService = ({ services, config }: ServiceMeshState): Service =>
  services.get(`s${splitNumber(config)}`)!;

/** The proxy that handles a workload's traffic. */
export const proxyOf = (state: ServiceMeshState, id: string): Proxy | undefined =>
  state.proxies.get(state.config.mode === 'ambient' ? (state.hosts.get(id)?.tunnel ?? id) : id);

/** Whether a workload's process and proxy are up and configured. */
export function isReady(state: ServiceMeshState, id: string): boolean {
  const proxy = proxyOf(state, id);
  return proxy !== undefined && proxy.up && proxy.policy !== null && (state.hosts.get(id)?.up ?? true);
}

/** A workload's Istio-style SPIFFE id. */
export const identityOf = (name: string): string =>
  `spiffe://cluster.local/ns/default/sa/${name.toLowerCase().replace(/[^a-z0-9._-]+/g, '-')}`;

export const makeProxy = (id: string, policy: Policy | null, version: number | null): Proxy => ({
  id,
  up: true,
  version,
  policy,
  rejected: null,
  clusters: new Map(),
  sweeps: 0,
});

export function makeHost(number: number, service: string, version: string, machines: number): Host {
  return {
    id: `h${number}`,
    service,
    version,
    tunnel: `z${((number - 1) % machines) + 1}`,
    up: true,
    slow: 1,
    failing: null,
    serving: new Map(),
    queue: [],
  };
}

/** Number of machines that hosts are spread across in `ambient` mode. */
export const machinesFor = (services: number): number => (services < 3 ? 2 : 3);

/** Hosts per version: two for the first, and one for each of the others. */
export const hostsPerVersion = (at: number): number => (at === 0 ? 2 : 1);

export function makeState(config: ServiceMeshConfig): ServiceMeshState {
  const { policy } = config;
  const services = new Map<string, Service>();
  const hosts = new Map<string, Host>();
  const machines = machinesFor(config.services.length);
  const split = splitNumber(config) - 1;
  config.services.forEach((name, at) => {
    const versions =
      at === split
        ? policy.split.flatMap(({ version }, number) => Array.from({ length: hostsPerVersion(number) }, () => version))
        : [''];
    const made = versions.map((version, number) => makeHost(hosts.size + number + 1, `s${at + 1}`, version, machines));
    for (const host of made) hosts.set(host.id, host);
    services.set(`s${at + 1}`, { id: `s${at + 1}`, name, hosts: made.map(({ id }) => id) });
  });
  const proxies =
    config.mode === 'sidecar'
      ? [...hosts.keys()]
      : [...Array.from({ length: machines }, (_, at) => `z${at + 1}`), 'w1'];
  const identities = new Map(
    [...hosts.values()].map((host): [string, Identity] => [
      host.id,
      makeIdentity(host.id, services.get(host.service)!.name),
    ]),
  );
  if (config.mode === 'ambient') identities.set('w1', makeIdentity('w1', 'waypoint'));
  return {
    config,
    services,
    hosts,
    proxies: new Map(proxies.map((id) => [id, makeProxy(id, policy, 1)])),
    identities,
    connections: new Map(),
    calls: new Map(),
    requests: new Map(),
    plane: {
      up: true,
      version: 1,
      policy,
      valid: true,
      answers: new Map(proxies.map((id) => [id, { version: 1, ok: true }])),
      timer: 0,
      serial: identities.size,
    },
    frozen: new Map(),
    network: createNetwork(['o1']),
    next: { host: hosts.size + 1, request: 1, call: 1, job: 1, connection: 1 },
    arrivals: 0,
    stats: makeStats(),
    witness: makeInvariants(),
    counters: { ...initialCounters },
    unsent: { seconds: [] },
    outside: { seconds: [], open: new Set(), servedBy: null },
    results: new Map(),
    outcomes: noOutcomes(),
    periods: [periodFrom(0)],
  };
}

export const makeIdentity = (id: string, name: string): Identity => ({
  id,
  name,
  certificate: null,
  stuck: false,
  timer: 0,
});

const copyMap = <Key, Value>(map: ReadonlyMap<Key, Value>, copy: (value: Value) => Value): Map<Key, Value> =>
  new Map([...map].map(([key, value]) => [key, copy(value)]));

const copyCluster = (cluster: Cluster): Cluster => ({
  ...cluster,
  views: copyMap(cluster.views, (view) => ({ ...view })),
  circuit: { ...cluster.circuit },
});

export function copyState(state: ServiceMeshState): ServiceMeshState {
  return {
    ...state,
    services: new Map(state.services),
    hosts: copyMap(state.hosts, (host) => ({ ...host, serving: new Map(host.serving), queue: host.queue.slice() })),
    proxies: copyMap(state.proxies, (proxy) => ({ ...proxy, clusters: copyMap(proxy.clusters, copyCluster) })),
    identities: copyMap(state.identities, (identity) => ({ ...identity })),
    connections: copyMap(state.connections, (connection) => ({ ...connection, waiting: connection.waiting.slice() })),
    calls: new Map(state.calls),
    requests: new Map(state.requests),
    plane: { ...state.plane, answers: new Map(state.plane.answers) },
    frozen: copyMap(state.frozen, (timers) => timers.slice()),
    network: copyNetwork(state.network),
    next: { ...state.next },
    stats: copyStats(state.stats),
    witness: copyInvariants(state.witness),
    unsent: copyRecent(state.unsent),
    outside: { ...state.outside, ...copyRecent(state.outside), open: new Set(state.outside.open) },
    results: new Map(state.results),
    outcomes: copyOutcomes(state.outcomes),
    periods: state.periods.map((period) => ({ ...period, outcomes: copyOutcomes(period.outcomes) })),
  };
}
