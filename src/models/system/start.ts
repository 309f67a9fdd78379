/** Builds a system's initial state. */
import type { World } from '../kernel/model.ts';
import { createNetwork } from '../kernel/network-state.ts';
import { makeCache } from './caches/cache.ts';
import { makeCircuit } from './requests/circuit.ts';
import { startArrivals } from './requests/arrivals.ts';
import type { NodeConfig, SystemConfig } from './config.ts';
import { makeFifo } from './requests/fifo.ts';
import { onMark } from './measures/samples.ts';
import { makeMeter, makeTraffic } from './measures/meters.ts';
import { makeMonitor } from './measures/monitor.ts';
import { makeTraces } from './measures/traces.ts';
import { warm } from './caches/warming.ts';
import { initialCounters } from './state.ts';
import type { Link, Node, Replica, SystemState } from './state.ts';

export const makeReplica = (config: NodeConfig, node: number, at: number): Replica => ({
  id: `${config.id}-${at + 1}`,
  node,
  at,
  zone: config.zones[at % Math.max(1, config.zones.length)] ?? '',
  up: true,
  frozenSinceUs: null,
  held: [],
  isLeaving: false,
  slow: 1,
  busy: 0,
  waiting: makeFifo(),
  servedUs: 0,
});

const makeLink = (): Link => ({
  turn: -1,
  open: 0,
  openAt: [],
  retrying: 0,
  circuit: makeCircuit(),
  traffic: makeTraffic(),
  ready: makeFifo(),
  deliveries: new Map(),
});

const makeNode = (config: NodeConfig, node: number): Node => ({
  replicas: Array.from({ length: config.kind === 'clients' ? 0 : config.replicas }, (_, at) =>
    makeReplica(config, node, at),
  ),
  inside: 0,
  waiting: 0,
  busy: 0,
  able: config.kind === 'clients' ? 0 : config.replicas * config.workers,
  surge: 1,
  arrivals: 0,
  people: 0,
  isOver: false,
  awaitsRelief: false,
  meter: makeMeter(),
  cache: config.kind === 'cache' ? makeCache(config.keys) : null,
  tokens: { left: Math.max(1, config.limit), atUs: 0 },
  written: new Map(),
});

export function start(config: SystemConfig, world: World): SystemState {
  const state: SystemState = {
    config,
    nodes: config.nodes.map(makeNode),
    links: config.links.map(makeLink),
    network: createNetwork(config.nodes.filter(({ kind }) => kind === 'clients').map(({ id }) => id)),
    jobs: new Map(),
    calls: new Map(),
    nextId: 1,
    deadlines: new Map(),
    outcomes: { settled: 0, attempts: 0, asked: 0, answered: 0, refused: 0, failed: 0, timedOut: 0 },
    open: 0,
    traces: makeTraces(),
    monitor: makeMonitor(config),
    marks: [],
    breaches: new Map(),
    breach: null,
    counters: { ...initialCounters },
  };
  warm(state, world);
  onMark(state, world);
  config.nodes.forEach(({ kind }, at) => {
    if (kind === 'clients') startArrivals({ state, world }, at);
  });
  return state;
}
