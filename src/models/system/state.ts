/** The state of a running system as plain data: parts and their replicas, requests in progress and open calls. */
import type { Timer } from '../kernel/dispatch.ts';
import type { NetworkState } from '../kernel/network-state.ts';
import { copyNetwork } from '../kernel/network-state.ts';
import type { Cache } from './caches/cache.ts';
import { copyCache } from './caches/cache.ts';
import type { Circuit } from './requests/circuit.ts';
import type { SystemConfig } from './config.ts';
import type { Fifo } from './requests/fifo.ts';
import { copyFifo } from './requests/fifo.ts';
import type { Autoscaler, Lifecycle, Usage } from './fleet/types.ts';
import type { Meter, Traffic } from './measures/meters.ts';
import type { Monitor } from './measures/monitor.ts';
import { copyMonitor } from './measures/monitor.ts';
import type { Call, Job, Status } from './requests/requests.ts';
import type { Tokens } from './requests/token-bucket.ts';
import type { Traces } from './measures/traces.ts';
import { copyTraces } from './measures/traces.ts';
import type { TrafficState } from './traffic/types.ts';
import { copyTraffic } from './traffic/types.ts';
import type { Breach } from './diagnosis/verdicts.ts';
import type { Timers } from './world.ts';

export { verdicts } from './diagnosis/verdicts.ts';
export type { Breach } from './diagnosis/verdicts.ts';
export type { Call, Job, Progress, Status } from './requests/requests.ts';

/** A timer that became due while a replica was frozen. */
export type Held = Timer<Timers>;

export interface Replica {
  /** For example, `api-1`. */
  readonly id: string;
  readonly node: number;
  /** Its index within the part. */
  readonly at: number;
  /** Empty if it has no zone. */
  readonly zone: string;
  up: boolean;
  frozenSinceUs: number | null;
  /** The time of its latest crash, if its part has a standby. */
  crashedUs?: number;
  held: readonly Held[];
  /** Removed by `scale`. It drains its requests and gets no new ones. */
  isLeaving: boolean;
  /** Service time multiplier. */
  slow: number;
  /** Busy workers. */
  busy: number;
  readonly waiting: Fifo;
  /** The arrival time of the last request served, used to check FIFO order. */
  servedUs: number;
  life?: Lifecycle;
  usage?: Usage;
}

export interface Node {
  readonly replicas: Replica[];
  /** Jobs in progress, including queued ones. */
  inside: number;
  waiting: number;
  busy: number;
  /** The total workers of the running replicas. */
  able: number;
  /** Multiplier for the clients' rate. */
  surge: number;
  /** A generation counter that invalidates older arrival timers. */
  arrivals: number;
  /** Closed-loop users, whether waiting or thinking. */
  people: number;
  readonly meter: Meter;
  /** Whether it was overloaded at the latest mark. */
  isOver: boolean;
  /** Whether `system.overload` was emitted and `system.relief` is still to come. */
  awaitsRelief: boolean;
  readonly cache: Cache | null;
  /** The token bucket for an external service's rate limit. */
  readonly tokens: Tokens;
  /** When each key was last written, oldest first. Holds only writes that may not have replicated yet. */
  readonly written: Map<number, number>;
  autoscaler?: Autoscaler;
}

/** The callers' state for a link. */
export interface Link {
  /** The replica that round robin chose last. */
  turn: number;
  /** Calls awaiting a response. */
  open: number;
  /** Open calls per callee replica. This is all that a balancer knows about their load. */
  readonly openAt: number[];
  /** Retries and hedges that are in flight or in backoff. */
  retrying: number;
  readonly circuit: Circuit;
  readonly traffic: Traffic;
  /** A queue's messages that are ready for this consumer. */
  readonly ready: Fifo;
  /** Delivery counts of unacknowledged messages. */
  readonly deliveries: Map<number, number>;
}

export interface Outcomes {
  /** The clients' finished calls, and their total attempts. */
  settled: number;
  attempts: number;
  asked: number;
  answered: number;
  refused: number;
  failed: number;
  timedOut: number;
}

/** An immutable snapshot of the counters. */
export interface Mark {
  readonly atUs: number;
  readonly meters: readonly Meter[];
  readonly traffics: readonly Traffic[];
  readonly outcomes: Outcomes;
}

/** Declare counters here. They become readouts, and are not hashed: see `kernel/counters.ts`. */
export const initialCounters = {};

export interface SystemState {
  config: SystemConfig;
  readonly nodes: readonly Node[];
  readonly links: readonly Link[];
  readonly network: NetworkState<Message>;
  jobs: Map<number, Job>;
  calls: Map<number, Call>;
  nextId: number;
  /** Call ids by timeout value, in the order that they were sent. */
  readonly deadlines: Map<number, Fifo>;
  readonly outcomes: Outcomes;
  /** Client requests in progress. */
  open: number;
  readonly traces: Traces;
  readonly monitor: Monitor;
  traffic?: TrafficState;
  /** One every half second, oldest first. */
  marks: readonly Mark[];
  /** The first violation of each claim in `expect`. */
  readonly breaches: Map<string, Breach>;
  breach: { readonly rule: string; readonly detail: string } | null;
  readonly counters: typeof initialCounters;
}

/** A call or a response, addressed by replica id. */
export interface Message {
  readonly from: string;
  readonly to: string;
  readonly call: Call;
  /** Present only on responses. */
  readonly answer?: Status;
  /** For a response from a cache, whether it was a hit. */
  readonly hit?: boolean;
}

export const copyNode = (node: Node): Node => ({
  ...node,
  replicas: node.replicas.map((replica) => ({
    ...replica,
    waiting: copyFifo(replica.waiting),
    ...(replica.life && { life: { ...replica.life } }),
    ...(replica.usage && {
      usage: { ...replica.usage, working: new Set(replica.usage.working), runQueue: new Map(replica.usage.runQueue) },
    }),
  })),
  meter: { ...node.meter },
  cache: node.cache && copyCache(node.cache),
  tokens: { ...node.tokens },
  written: new Map(node.written),
});

const copyLink = (link: Link): Link => ({
  ...link,
  openAt: [...link.openAt],
  circuit: { ...link.circuit },
  traffic: { ...link.traffic },
  ready: copyFifo(link.ready),
  deliveries: new Map(link.deliveries),
});

export function copyState(state: SystemState): SystemState {
  return {
    ...state,
    nodes: state.nodes.map(copyNode),
    links: state.links.map(copyLink),
    network: copyNetwork(state.network),
    jobs: new Map(state.jobs),
    calls: new Map(state.calls),
    deadlines: new Map([...state.deadlines].map(([afterUs, calls]) => [afterUs, copyFifo(calls)])),
    outcomes: { ...state.outcomes },
    traces: copyTraces(state.traces),
    monitor: copyMonitor(state.monitor),
    ...(state.traffic && { traffic: copyTraffic(state.traffic) }),
    breaches: new Map(state.breaches),
  };
}
