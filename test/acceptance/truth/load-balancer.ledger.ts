/** The load balancer's ledger: probe results, routing decisions and the outcome of every request. */
import type { LoadBalancerConfig, LoadBalancerState, Message } from '../../../src/models/load-balancer/state.ts';
import type { Seen, Step } from './oracle.ts';
import { RequestLog } from './request-log.ts';
import { Tally } from './tally.ts';

/** Consecutive probe results. */
export interface Row {
  good: number;
  failed: number;
}

/** The maps are keyed by balancer and backend, as in `m1 b2`. */
export interface Ledger {
  config: LoadBalancerConfig;
  algorithm: string;
  readonly probes: Map<string, Row>;
  /** Backends out of rotation. True if a passive check took it out. */
  readonly out: Map<string, boolean>;
  /** When a backend joined or came back. */
  readonly upSinceUs: Map<string, number>;
  backends: readonly string[];
  failures: number;
  readonly requests: RequestLog;
  /** How requests ended. `errors` are among the `responses`. */
  readonly outcomes: Tally<'responses' | 'errors' | 'dropped' | 'noBackend'>;
  /** Every request that a balancer forwarded. */
  readonly forwarded: { readonly backend: string; readonly second: number }[];
}

export type Sight = Seen<LoadBalancerState, Ledger>;

export const begin = ({ config, backends }: LoadBalancerState): Ledger => ({
  config,
  algorithm: config.algorithm,
  probes: new Map(),
  out: new Map(),
  upSinceUs: new Map(),
  backends: [...backends.keys()],
  failures: 0,
  requests: new RequestLog(),
  outcomes: new Tally(),
  forwarded: [],
});

function noteSettings(ledger: Ledger, { state: { config }, action }: Step<LoadBalancerState>): void {
  if (action?.action === 'set-algorithm')
    ledger.algorithm = String(action.target ?? action.args?.['algorithm'] ?? action.args?.['value']);
  if (config.algorithm !== ledger.config.algorithm) ledger.algorithm = config.algorithm;
  if (config.healthyAfter !== ledger.config.healthyAfter || config.unhealthyAfter !== ledger.config.unhealthyAfter)
    ledger.probes.clear();
  ledger.config = config;
}

function noteHealth(ledger: Ledger, { state, nowUs, events, action }: Step<LoadBalancerState>): void {
  const forget = (isStale: (balancer: string) => boolean): void => {
    for (const map of [ledger.out, ledger.probes, ledger.upSinceUs])
      for (const key of map.keys()) if (isStale(key.split(' ')[0]!)) map.delete(key);
  };
  for (const { type, data, node, peer } of events) {
    const key = `${node} ${peer}`;
    if (type === 'lb.probe') {
      const { good, failed } = ledger.probes.get(key) ?? { good: 0, failed: 0 };
      ledger.probes.set(key, data['ok'] === true ? { good: good + 1, failed: 0 } : { good: 0, failed: failed + 1 });
    }
    if (type === 'lb.down') ledger.out.set(key, data['by'] === 'passive');
    if (type === 'lb.down' && data['by'] === 'passive') ledger.probes.set(key, { good: 0, failed: 0 });
    if (type === 'lb.up') {
      ledger.out.delete(key);
      ledger.upSinceUs.set(key, nowUs);
    }
    // A restarted balancer assumes that every backend is healthy.
    if (type === 'fault.recover') forget((balancer) => balancer === node);
  }
  if (action === null) return;
  forget((balancer) => !state.balancers.has(balancer));
  for (const id of state.backends.keys())
    if (!ledger.backends.includes(id))
      for (const balancer of state.balancers.keys()) ledger.upSinceUs.set(`${balancer} ${id}`, nowUs);
  ledger.backends = [...state.backends.keys()];
}

function noteRequests(ledger: Ledger, { state, nowUs, events, arrived, sent }: Step<LoadBalancerState>): void {
  const { requests, outcomes } = ledger;
  for (const message of sent as readonly Message[])
    if (message.kind === 'forward') ledger.forwarded.push({ backend: message.to, second: Math.floor(nowUs / 1e6) });
  for (const message of arrived as readonly Message[]) {
    if (message.kind !== 'reply' || message.status === 0 || !requests.isOpen(message.id)) continue;
    outcomes.add('responses');
    if (message.status >= 500) outcomes.add('errors');
  }
  for (const { type, data } of events) {
    const id = String(data['id']);
    if (type === 'lb.request') requests.start(id, nowUs, state.pending.get(id)?.long ? 20 : 1);
    if (!['lb.response', 'lb.drop', 'lb.queue-full', 'lb.no-backend'].includes(type) || !requests.isOpen(id)) continue;
    const isOk = type === 'lb.response' && Number(data['status']) < 500;
    if (type !== 'lb.response') outcomes.add(type === 'lb.no-backend' ? 'noBackend' : 'dropped');
    if (!isOk) ledger.failures += 1;
    requests.end(id, nowUs, isOk);
  }
}

export function note(ledger: Ledger, step: Step<LoadBalancerState>): void {
  noteSettings(ledger, step);
  noteHealth(ledger, step);
  noteRequests(ledger, step);
}

export const weight = ({ config }: LoadBalancerState, number: number): number =>
  config.weights[Math.min(number, config.weights.length) - 1] ?? 1;

export const overdue = ({ state, ledger, nowUs }: Sight): readonly number[] =>
  ledger.requests.waits(
    nowUs,
    Math.min(5e6, 4 * (state.config.latencyUs + state.config.jitterUs) + 10 * Math.max(...state.config.serviceTimeUs)),
  );
