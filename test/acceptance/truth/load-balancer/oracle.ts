/** Checks load balancer claims and readouts against backend state, probe results, routing decisions and request outcomes. */
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import { microsecondsIn } from '../../../../src/models/kernel/grammar.ts';
import { algorithms } from '../../../../src/models/load-balancer/settings.ts';
import type {
  Backend,
  LoadBalancerConfig,
  LoadBalancerState,
  Message,
} from '../../../../src/models/load-balancer/state.ts';
import type { Claim, Oracle, Seen, Step } from '../support/oracle.ts';
import { isClose, part } from '../support/oracle.ts';
import { RequestLog } from '../support/request-log.ts';
import { at as timed, setAt } from '../support/scripts.ts';
import { isSampled, isWithin, ratio, sum, Tally } from '../support/tally.ts';
import { idsIn } from '../support/fault-claims.ts';

/** Consecutive probe results. */
interface Row {
  good: number;
  failed: number;
}

/** The maps are keyed by balancer and backend, as in `m1 b2`. */
interface Ledger {
  config: LoadBalancerConfig;
  algorithm: string;
  readonly probes: Map<string, Row>;
  /** Backends out of rotation. True if a passive check took it out. */
  readonly out: Map<string, boolean>;
  /** When a backend joined or came back. */
  readonly upSinceUs: Map<string, number>;
  backends: readonly string[];
  failures: number;
  /** When a backend last left or joined a balancer's rotation. */
  judgedUs: number;
  /** How requests ended at the backends, which is before their clients know. */
  readonly answers: Tally<'done' | 'failed'>;
  /** The numbers of the requests that a backend has served. */
  readonly doneNumbers: Set<string>;
  readonly requests: RequestLog;
  /** Who sent each request, and when it stops waiting. A request outlives a client that `clients` removes. */
  readonly senders: Map<string, { readonly client: string; readonly deadlineUs: number }>;
  /** Requests whose connection was refused or reset. */
  readonly refused: Set<string>;
  /** How requests ended. `errors` are among the `responses`. */
  readonly outcomes: Tally<'responses' | 'errors' | 'dropped' | 'noBackend'>;
  /** The backend that each request was last sent to, and whether it refused the connection. */
  readonly attempts: Map<string, { readonly backend: string; readonly sentUs: number; isRefused: boolean }>;
  /** Requests that were sent to the same backend again after it refused them, and how often. */
  readonly repeats: Map<string, number>;
  /** The client and the path of each request that has reached a backend, oldest first. */
  readonly visits: { readonly client: string; readonly path: string; readonly backend: string; readonly id: string }[];
  /** How many of them came before the latest crash. */
  visitsBeforeCrash?: number;
  /** The backends that lost a request when their drain limit ran out. */
  readonly cutShort: Set<string>;
  /** When a backend's full queue last rejected a request. */
  readonly overflowed: Map<string, number>;
  /** The backends that their probes have ever taken out. */
  readonly failedChecks: Set<string>;
  /** Every request that a balancer forwarded, except for those repeats. */
  readonly forwarded: { readonly backend: string; readonly second: number }[];
}

type Sight = Seen<LoadBalancerState, Ledger>;

const begin = ({ config, backends }: LoadBalancerState): Ledger => ({
  config,
  algorithm: config.algorithm,
  probes: new Map(),
  out: new Map(),
  upSinceUs: new Map(),
  backends: [...backends.keys()],
  failures: 0,
  judgedUs: 0,
  answers: new Tally(),
  doneNumbers: new Set(),
  requests: new RequestLog(),
  senders: new Map(),
  refused: new Set(),
  outcomes: new Tally(),
  attempts: new Map(),
  repeats: new Map(),
  cutShort: new Set(),
  overflowed: new Map(),
  failedChecks: new Set(),
  visits: [],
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
  if (events.some(({ type }) => type === 'lb.up' || type === 'lb.down')) ledger.judgedUs = nowUs;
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
    if (type === 'lb.queue-full') ledger.overflowed.set(node!, nowUs);
    if (type === 'lb.down' && data['by'] === 'active') ledger.failedChecks.add(peer!);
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

function noteAttempts(
  { attempts, repeats, forwarded, requests }: Ledger,
  { state, nowUs, sent }: Step<LoadBalancerState>,
): void {
  for (const { kind, id, from, to } of sent as readonly Message[]) {
    const last = attempts.get(id);
    if (kind === 'answer' && last?.backend === from) last.isRefused = state.backends.get(from)?.up === false;
    if (kind !== 'forward') continue;
    if (last?.backend === to && last.isRefused) repeats.set(id, (repeats.get(id) ?? 0) + 1);
    else forwarded.push({ backend: to, second: Math.floor(nowUs / 1e6) });
    attempts.set(id, { backend: to, isRefused: false, sentUs: last?.sentUs ?? requests.startedUs.get(id)! });
  }
}

const clientTimeoutUs = ({ config }: LoadBalancerState): number => config.clientTimeoutUs ?? 10e6;

function noteRequests(ledger: Ledger, { state, nowUs, events, arrived }: Step<LoadBalancerState>): void {
  const { requests, outcomes } = ledger;
  for (const message of arrived as readonly Message[]) {
    if (message.kind === 'reply' && message.status === 0) ledger.refused.add(message.id);
    if (message.kind !== 'reply' || message.status === 0 || !requests.isOpen(message.id)) continue;
    outcomes.add('responses');
    if (message.status >= 500) outcomes.add('errors');
  }
  for (const { type, data } of events) {
    const id = String(data['id']);
    if (type === 'lb.request') {
      const patience = state.pending.get(id)?.long ? 20 : 1;
      requests.start(id, nowUs, patience);
      ledger.senders.set(id, { client: String(data['client']), deadlineUs: nowUs + patience * clientTimeoutUs(state) });
    }
    if (!['lb.response', 'lb.drop', 'lb.queue-full', 'lb.no-backend'].includes(type) || !requests.isOpen(id)) continue;
    const isOk = type === 'lb.response' && Number(data['status']) < 500;
    if (type !== 'lb.response') outcomes.add(type === 'lb.no-backend' ? 'noBackend' : 'dropped');
    if (!isOk) ledger.failures += 1;
    requests.end(id, nowUs, isOk);
  }
}

function noteVisits(ledger: Ledger, { events, sent }: Step<LoadBalancerState>): void {
  if (events.some(({ type }) => type === 'fault.crash')) ledger.visitsBeforeCrash = ledger.visits.length;

  for (const each of sent as readonly Message[])
    if (each.kind === 'forward')
      ledger.visits.push({
        client: ledger.senders.get(each.id)!.client,
        path: each.path,
        backend: each.to,
        id: each.id,
      });
}

/** A request was cut short if the balancer answers it or sends it elsewhere just as its backend's limit runs out. */
function noteDraining({ attempts, cutShort }: Ledger, { state, nowUs, sent }: Step<LoadBalancerState>): void {
  for (const { kind, id } of sent as readonly Message[]) {
    const at = attempts.get(id)?.backend ?? '';
    if ((kind === 'reply' || kind === 'forward') && state.backends.get(at)?.draining?.untilUs === nowUs)
      cutShort.add(at);
  }
  for (const id of cutShort) if (!state.backends.get(id)?.draining) cutShort.delete(id);
}

function note(ledger: Ledger, step: Step<LoadBalancerState>): void {
  noteSettings(ledger, step);
  noteHealth(ledger, step);
  noteDraining(ledger, step);
  noteAttempts(ledger, step);
  noteRequests(ledger, step);
  noteVisits(ledger, step);
  for (const each of step.sent as readonly Message[])
    if (each.kind === 'answer') {
      ledger.answers.add(each.status === 200 ? 'done' : 'failed');
      if (each.status === 200) ledger.doneNumbers.add(each.id.slice(1));
    }
}

const weight = ({ config }: LoadBalancerState, number: number): number =>
  config.weights[Math.min(number, config.weights.length) - 1] ?? 1;

const overdue = ({ state, ledger, nowUs }: Sight): readonly number[] =>
  ledger.requests.waits(
    nowUs,
    Math.min(
      clientTimeoutUs(state) / 2,
      4 * (state.config.latencyUs + state.config.jitterUs) + 10 * Math.max(...state.config.serviceTimeUs),
    ),
  );

type Says = Claim<LoadBalancerState, Ledger>;

const backend = ({ state }: Sight, id: unknown): Backend => state.backends.get(String(id))!;
const balancers = ({ state }: Sight): readonly string[] =>
  [...state.balancers.values()].flatMap(({ id, up }) => (up ? [id] : []));
/** Whether every running balancer sends new requests to the backend. */
const isUsed = (seen: Sight, id: string): boolean => {
  const { backends } = seen.state;
  const weights = [...backends.values()].map(({ number }) => weight(seen.state, number));
  return (
    backend(seen, id).draining === null &&
    (weight(seen.state, backend(seen, id).number) > 0 || weights.every((each) => each === 0)) &&
    balancers(seen).every((balancer) => !seen.ledger.out.has(`${balancer} ${id}`))
  );
};
const used = (seen: Sight): readonly string[] => [...seen.state.backends.keys()].filter((id) => isUsed(seen, id));
const waiting = ({ queue }: Backend): number => queue.filter(({ probe }) => !probe).length;
const inProgress = (each: Backend): number => each.serving.length + waiting(each);
const itemOf = (values: readonly number[], { number }: Backend): number => values[number - 1] ?? values.at(-1)!;
/** The requests per second that a backend can serve. */
const throughput = ({ state: { config } }: Sight, each: Backend): number =>
  (1e6 * itemOf(config.capacity, each)) / itemOf(config.serviceTimeUs, each) / each.slow / (1 + 19 * config.longLived);
const row = (seen: Sight, id: unknown): Row =>
  seen.ledger.probes.get(`${balancers(seen)[0]} ${String(id)}`) ?? { good: 0, failed: 0 };
const isPinned = ({ state: { config } }: Sight): boolean => config.layer === 4 && config.keepAlive === true;
const isBy =
  (...names: readonly string[]): Says =>
  (_, seen) =>
    names.includes(seen.state.algorithm) &&
    !(seen.state.config.sticky && seen.state.config.layer === 7) &&
    !isPinned(seen);
const isRouted = ({ state: { config } }: Sight): boolean => config.layer === 7 && config.routes.length > 0;
/** The algorithm chooses among all backends, and not within the group of a path. */
const choosesFreely =
  (algorithm: string): Says =>
  (values, seen, event) =>
    !isRouted(seen) && isBy(algorithm)(values, seen, event);
const carriers: Says = ({ rest, need }, seen) => rest === used(seen).length && need === seen.state.config.healthyAfter;
const isOut = (seen: Sight, id: unknown): boolean =>
  balancers(seen).some((balancer) => seen.ledger.out.has(`${balancer} ${String(id)}`));

/** The index of a backend's gravest fault, or -1. */
function faultRank(seen: Sight, { id, up, frozenSinceUs, failingProbes }: Backend): number {
  const [first = ''] = balancers(seen);
  const isCutOff = isCut(seen.state.network, id, first) || isCut(seen.state.network, first, id);
  return [!up, frozenSinceUs !== null, isCutOff, failingProbes !== 0].indexOf(true);
}

const isApart = ({ state: { network } }: Sight, a: string, b: string): boolean =>
  isCut(network, a, b) || isCut(network, b, a);

/** The clients whose next request would not reach a backend, because of their balancer. */
function unserved(seen: Sight): string[] {
  const { clients, balancers: all } = seen.state;
  return [...clients.keys()].filter((client) => {
    const sent = seen.tryOut([{ action: 'request', args: { client } }], 0).find(({ type }) => type === 'lb.request');
    const { id, up, frozen } = all.get(sent!.peer!)!;
    return !up || frozen || isApart(seen, client, id) || pool(seen).every((each) => isApart(seen, id, each.id));
  });
}

const sentences: { readonly [key: string]: Says | typeof part } = {
  seconds: part,
  of: part,
  subtitle: ({ backends }, { state }) => backends === state.backends.size,
  'subtitle-one': (_, { state }) => state.backends.size === 1,
  'subtitle-out': ({ out }, seen) => {
    const [first] = balancers(seen);
    const isOutAt = (id: string): boolean =>
      backend(seen, id).draining !== null || seen.ledger.out.has(`${first} ${id}`);
    return first === undefined || out === [...seen.state.backends.keys()].filter(isOutAt).length;
  },
  none: (_, { state }) => state.backends.size === 0,
  nobody: (_, seen) => used(seen).length === 0,
  'nobody-rest': (_, seen) => used(seen).length === 0 && balancers(seen).length > 0,
  'no-balancer': (_, seen) => balancers(seen).length === 0,
  'no-balancer-rest': (_, seen) => balancers(seen).length === 0,
  failing: ({ name }, seen) => row(seen, name).failed > 0,
  'failing-rest': ({ name, count }, seen) => isUsed(seen, String(name)) && count === seen.state.config.unhealthyAfter,
  unseen: ({ name }, seen) => !backend(seen, name).up && !isOut(seen, name),
  'unseen-rest': ({ name }, seen) => isUsed(seen, String(name)),
  'unseen-idle-rest': ({ name }, seen) => !isUsed(seen, String(name)),
  'unseen-retried-rest': ({ name }, seen) =>
    isUsed(seen, String(name)) &&
    used(seen).length > 1 &&
    (seen.state.config.retries ?? 0) > 0 &&
    seen.state.config.retryBackend !== 'same',
  'unseen-same-rest': ({ name, retries }, seen) =>
    isUsed(seen, String(name)) && retries === seen.state.config.retries && seen.state.config.retryBackend === 'same',
  still: ({ name }, seen) =>
    seen.state.balancers.get(String(name))?.frozen ?? backend(seen, name).frozenSinceUs !== null,
  'still-rest': ({ name }, seen) => (seen.state.balancers.get(String(name)) ?? backend(seen, name)).up,
  drains: ({ name }, seen) => backend(seen, name).draining !== null,
  'drains-rest': ({ name }, seen) => inProgress(backend(seen, name)) > 0 && !isUsed(seen, String(name)),
  'drained-rest': ({ name }, seen) => inProgress(backend(seen, name)) === 0 && !isUsed(seen, String(name)),
  outpaced({ name }, seen) {
    const weights = new Map(inRotation(seen).map((each) => [each.id, effectiveWeight(seen, each)]));
    const portion = weights.get(String(name))![1] / sum(weights.values(), ([low]) => low);
    return (
      /round-robin|random/.test(seen.ledger.algorithm) &&
      portion * seen.state.config.requestRate > throughput(seen, backend(seen, name)) - 1e-6
    );
  },
  'outpaced-rest': ({ name, slots }, seen) => slots === itemOf(seen.state.config.capacity, backend(seen, name)),
  out: ({ name }, seen) => isOut(seen, name),
  'out-rest': carriers,
  disputed: ({ name }, seen) =>
    new Set(balancers(seen).map((id) => seen.ledger.out.has(`${id} ${String(name)}`))).size === 2,
  'disputed-rest': ({ name }, seen) => isOut(seen, name),
  'out-passive': ({ name }, seen) => seen.ledger.out.get(`${balancers(seen)[0]} ${String(name)}`) === true,
  'out-passive-rest': carriers,
  starts: ({ name }, seen) => isUsed(seen, String(name)) && seen.state.config.slowStartUs > 0,
  'starts-rest': ({ name }, { state, nowUs }) =>
    nowUs - [...state.balancers.values()].find(({ up }) => up)!.views.get(String(name))!.upSinceUs! <
    state.config.slowStartUs,
  lags: ({ name, count }, seen) =>
    backend(seen, name).slow > 1 && inRotation(seen).includes(backend(seen, name)) && count === inRotation(seen).length,
  overloaded: (_, seen) =>
    seen.state.config.loss === 0 &&
    pool(seen).some(
      (each) =>
        faultRank(seen, each) < 0 &&
        seen.ledger.failedChecks.has(each.id) &&
        (seen.ledger.overflowed.has(each.id) || waiting(each) > 0),
    ),
  'overloaded-rest': part,
  traffic: ({ rate }, { state }) => rate === state.config.requestRate,
  'traffic-rest'({ most }, seen) {
    const serving = pool(seen).filter((each) => each.up && each.frozenSinceUs === null && each.draining === null);
    return Math.abs(sum(serving, (each) => throughput(seen, each)) - Number(most)) <= 0.51;
  },
  idle: (_, { state }) => state.config.requestRate === 0,
  pool: ({ count }, seen) => count === inRotation(seen).length,
  removed: ({ name }, { state }) => !state.backends.has(String(name)),
  'fails-probes': ({ names }, seen) => idsIn(names).every((id) => backend(seen, id).failingProbes !== 0),
  draining: ({ names }, seen) => idsIn(names).every((id) => backend(seen, id).draining !== null),
  rejected: (_, { ledger, nowUs }) => [...ledger.overflowed.values()].some((us) => nowUs - us <= 2e6),
  stranded: ({ count, clients }, seen) => unserved(seen).length === count && seen.state.clients.size === clients,
  'none-served': (_, seen) => unserved(seen).length === seen.state.clients.size,
  'stranded-rest': (_, seen) => balancers(seen).length > 0 && seen.state.balancers.size > 1,
  unreached: ({ names }, seen) =>
    idsIn(names).every((id) =>
      balancers(seen).some((by) => isApart(seen, by, id) && !seen.ledger.out.has(`${by} ${id}`)),
    ),
  'unnoticed-faults': (_, seen) => inRotation(seen).some((each) => faultRank(seen, each) >= 0),
  'taken-out': ({ count }, seen) =>
    count === inRotation(seen).length && inRotation(seen).every((each) => faultRank(seen, each) < 0),
  delayed: ({ name }, { state }) =>
    (state.backends.get(String(name))?.slow ?? state.network.slow.get(String(name))!) > 1,
  probing: ({ seconds }, { state }) => seconds === state.config.healthIntervalUs / 1e6,
  'probing-rest': part,
  'how.cookie': (_, seen) => seen.state.config.sticky && !isRouted(seen),
  'how.connection': (_, seen) => isPinned(seen),
  'how.routes': (_, seen) => isRouted(seen),
  ...Object.fromEntries(algorithms.map((algorithm) => [`how.${algorithm}`, choosesFreely(algorithm)])),
};

const at =
  (id: string, holds: (backend: Backend, seen: Sight) => boolean): Says =>
  (_, seen) =>
    holds(backend(seen, id), seen);
const rises = ({ state }: Sight, good: number, failed: number): boolean =>
  state.config.healthyAfter === good && state.config.unhealthyAfter === failed;
const weighted =
  (...weights: readonly number[]): Says =>
  (_, seen) =>
    seen.state.algorithm === 'weighted-round-robin' &&
    seen.state.backends.size === weights.length &&
    [...seen.state.backends.values()].every(({ number }, n) => weight(seen.state, number) === weights[n]);

const takesTurns: Says = (values, seen, event) =>
  choosesFreely('round-robin')(values, seen, event) && used(seen).length === seen.state.backends.size;
const getsEveryOther = ({ slow }: Backend, seen: Sight): boolean =>
  slow > 1 && seen.ledger.algorithm === 'round-robin' && !isRouted(seen) && used(seen).length === 2;
const isLayer4: Says = (_, { state }) => state.config.layer === 4;
const sentTo = ({ ledger }: Sight, id: string): number => ledger.forwarded.filter((each) => each.backend === id).length;
const hasPath = (tickets: readonly { readonly path: string }[], path: string): boolean =>
  tickets.some((ticket) => ticket.path === path);

const captions: { readonly [key: string]: Says } = {
  turns: takesTurns,
  failing: at('b3', ({ up }, seen) => !up && rises(seen, 2, 3)),
  out: (_, seen) => [...seen.state.backends.keys()].some((id) => isOut(seen, id)) && used(seen).length > 0,
  back: (_, seen) => rises(seen, 2, 3) && [...seen.state.backends.values()].some(({ id, up }) => up && isOut(seen, id)),
  slow: at('b2', (each, seen) => each.slow === 10 && waiting(each) > 0 && used(seen).length === 4),
  'least-connections': at('b2', ({ slow }, { state }) => slow > 1 && state.algorithm === 'least-connections'),
  'three-probes': at('b2', ({ up }, seen) => !up && isUsed(seen, 'b2') && rises(seen, 2, 3)),
  'two-probes': at('b2', ({ up }, seen) => up && isOut(seen, 'b2') && rises(seen, 2, 3)),
  flap: at('b2', ({ failingProbes }, seen) => failingProbes !== 0 && rises(seen, 2, 3)),
  'flap-again': (_, seen) => rises(seen, 2, 3),
  'by-weight': weighted(5, 1, 1),
  'even-turns': (_, { state }) =>
    state.algorithm === 'round-robin' && [...state.backends.values()].slice(1).some((each) => waiting(each) > 0),
  'long-turns': (_, { state }) => state.config.longLived === 0.2 && state.algorithm === 'round-robin',
  'long-least': isBy('least-connections'),
  sticky: isBy('ip-hash'),
  nat: (_, { state: { clients, algorithm } }) => {
    const addresses = [...clients.values()].map(({ address }) => address);
    return (
      algorithm === 'ip-hash' &&
      addresses.some((each) => addresses.filter((other) => other === each).length === addresses.length / 2)
    );
  },
  rehash: isBy('ip-hash'),
  maglev: isBy('maglev'),
  chance: isBy('random'),
  'two-choices': isBy('two-choices'),
  draining: at('b1', ({ draining }) => draining !== null),
  replaced: at('b1', ({ up }) => !up),
  'slow-start': (_, { state }) => state.config.slowStartUs > 0,
  'one-by-one': (_, { ledger }) => ledger.failures === 0,
  tenth: weighted(3, 3, 3, 1),
  quarter: weighted(1, 1, 1, 1),
  'taken-back': at('b4', ({ number }, { state }) => weight(state, number) === 0),
  falling: (_, { state }) => [...state.backends.values()].some(({ up }) => !up),
  nobody: (_, seen) => used(seen).length === 0 && balancers(seen).length > 0,
  'all-back': (_, { state }) => [...state.backends.values()].every(({ up }) => up),
  'two-warm': (_, { state }) => state.backends.size === 2,
  'cold-slow': at('b3', ({ startedUs, up }) => up && startedUs !== null),
  again: at('b3', ({ draining }) => draining !== null),
  'cold-flooded': (_, { state }) => state.config.slowStartUs === 0,
  spreads: (_, seen) => used(seen).length > 0,
  crashes: ({ server }, seen) => !backend(seen, server).up,
  avoided: ({ server }, seen) => isOut(seen, server),
  restarts: ({ server }, seen) => backend(seen, server).up,
  'used-again': ({ server }, seen) => isUsed(seen, String(server)),
  'blind-turns': takesTurns,
  'even-split': (values, seen, event) =>
    takesTurns(values, seen, event) && pool(seen).every((each) => each.slow === 1 && waiting(each) === 0),
  'slow-turns': at('b2', getsEveryOther),
  'slow-queue': at('b2', (each, seen) => getsEveryOther(each, seen) && waiting(each) > 0),
  'slow-spared': at(
    'b2',
    (each, seen) =>
      seen.ledger.algorithm === 'least-connections' &&
      each.slow > 1 &&
      waiting(each) <= 3 &&
      2 * sentTo(seen, 'b2') < seen.ledger.forwarded.length,
  ),
  'no-path': isLayer4,
  'any-path': isLayer4,
  'all-slow': (_, { state }) => state.config.serviceTimeUs.every((us) => us >= 20e6),
  'cart-stuck': (_, seen) =>
    !isRouted(seen) && pool(seen).some(({ queue, serving }) => hasPath(queue, '/cart') && hasPath(serving, '/images')),
  'fewest-open': isBy('least-connections'),
  'by-path': (_, { state }) => state.config.layer === 7 && state.config.routes.length > 0,
  'images-wait': at('b2', (each) => waiting(each) > 0),
  'cart-passes': at('b1', (each, seen) => isRouted(seen) && waiting(each) === 0 && isUsed(seen, 'b1')),
  unnoticed: at('b2', ({ up }, seen) => !up && isUsed(seen, 'b2')),
  unchecked: at(
    'b2',
    ({ up }, seen) =>
      !up && isUsed(seen, 'b2') && seen.state.config.healthIntervalUs >= 3600e6 && seen.ledger.failures > 0,
  ),
  'probed-out': (_, seen) =>
    seen.ledger.failures > 0 && balancers(seen).every((id) => seen.ledger.out.get(`${id} b2`) === false),
  probing: (_, seen) => seen.state.config.healthIntervalUs < 3600e6 && balancers(seen).length > 0,
  'too-few': (_, { state }) => [...state.backends.values()].filter(waiting).length === 2,
  'one-more': (_, seen) => isUsed(seen, 'b3'),
  overloaded(_, seen) {
    const { capacity, serviceTimeUs, requestRate } = seen.state.config;
    const own = (values: readonly number[], { number }: Backend): number => values[number - 1] ?? values.at(-1)!;
    return (
      pool(seen).length === 2 &&
      sum(pool(seen), (each) => (1e6 * own(capacity, each)) / own(serviceTimeUs, each)) < requestRate
    );
  },
  'scaled-out': (_, seen) => pool(seen).length === 3 && isUsed(seen, 'b3') && sum(pool(seen), waiting) <= 2,
};

/** A word in the picture does not name its backend, so it must be true of one. */
const ofSome =
  (holds: (backend: Backend, seen: Sight, values: Parameters<Says>[0]) => boolean): Says =>
  (values, seen) =>
    pool(seen).some((each) => holds(each, seen, values));

const pictureWords: { readonly [key: string]: Says | typeof part } = {
  ...Object.fromEntries(
    [
      'request',
      'probe',
      'probes',
      'head.probes',
      'head.queues',
      'head.slots',
      'head.shares',
      'kind.request',
      'kind.forward',
      'kind.answer',
      'kind.reply',
      'kind.probe',
      'kind.probe-answer',
    ].map((key) => [key, part]),
  ),
  'rule.in-turn': takesTurns,
  'rule.regardless': takesTurns,
  'rule.least-busy': choosesFreely('least-connections'),
  'rule.per-connection': (_, seen) => isPinned(seen),
  'rule.layer-4': isLayer4,
  'rule.layer-7': (_, seen) => isRouted(seen),
  queued: ofSome((each, _, { count }) => waiting(each) === count),
  serving: ofSome(({ serving }, _, { path }) => serving.some((job) => String(path).split(' ').includes(job.path))),
  'request-done': ({ number }, { ledger }) => ledger.doneNumbers.has(String(number)),
  done: (_, { ledger }) => ledger.answers.of('done') > 0,
  failed: (_, { ledger }) => ledger.answers.of('failed') + ledger.failures > 0,
  'verdict.failed': ({ count }, { ledger }) => count === ledger.failures,
  busy: ofSome((each, seen, { percent }) => Math.round(100 * utilisation(seen, each)) === percent),
  // It is either a backend's load, or the progress of its slow start.
  percent: ofSome(
    (each, seen, { percent }) =>
      Math.round(100 * utilisation(seen, each)) === percent ||
      (effectiveWeight(seen, each)[1] < 1 && Math.abs(100 * effectiveWeight(seen, each)[1] - Number(percent)) < 1),
  ),
  unnoticed: ofSome(({ id, up }, seen) => !up && !isOut(seen, id)),
  'state.up': ofSome(({ id }, seen) => health(seen, id) === 'UP'),
  'state.failing': ofSome(({ id }, seen) => health(seen, id).startsWith('UP ')),
  'state.down': ofSome(({ id }, seen) => health(seen, id) === 'DOWN'),
  'state.rising': ofSome(({ id }, seen) => health(seen, id).startsWith('DOWN ')),
  'state.slow': ofSome(({ slow }) => slow > 1),
  'short.slow': ofSome(({ slow }, _, { factor }) => slow === factor),
  spoken: ofSome((each, _, { busy, queued }) => each.serving.length === busy && waiting(each) === queued),
  'spoken-balancer': ({ open }, { state }) => [...state.balancers.values()].some((each) => each.open.size === open),
  'spoken-client': ({ address }, { state }) => [...state.clients.values()].some((each) => each.address === address),
  message: ({ from, to }, { state }) =>
    [...state.network.inFlight.values()].some(({ message }) => message.from === from && message.to === to),
};

/** The backend of each client's newest request, among the last 200 requests of the first `count` visits. */
function homes({ ledger }: Sight, count?: number): Map<string, string> {
  const visits = ledger.visits.slice(0, count);
  const recent = new Set([...new Set(visits.map(({ id }) => id).reverse())].slice(0, 200));
  const inOrder = visits
    .filter(({ id }) => recent.has(id))
    .sort((a, b) => Number(a.id.slice(1)) - Number(b.id.slice(1)));
  return new Map(inOrder.map((each) => [each.client, each.backend]));
}

/** The backends that clients have left since the latest crash, once for each client. */
function leftHomes(seen: Sight): string[] {
  const now = homes(seen);
  return [...homes(seen, seen.ledger.visitsBeforeCrash)].flatMap(([client, id]) =>
    (now.get(client) ?? id) === id ? [] : id,
  );
}

const keepsClients = (seen: Sight): boolean =>
  seen.state.config.routes.length === 0 &&
  (seen.state.config.sticky || isPinned(seen) || ['ip-hash', 'maglev'].includes(seen.ledger.algorithm));

function share({ ledger, nowUs }: Sight, id: unknown): number {
  const recent = ledger.forwarded.filter(({ second }) => second > Math.floor(nowUs / 1e6) - 60);
  return ratio(recent.filter((each) => each.backend === id).length, recent.length) ?? 0;
}

/** Of the requests that were sent since the latest change and the probes' verdict, each where it went last. */
function shareSinceChange({ ledger, changedUs = Infinity }: Sight, id: unknown): number {
  const fromUs = Math.max(changedUs, ledger.judgedUs);
  const recent = [...ledger.attempts.values()].filter(({ sentUs }) => sentUs >= fromUs).slice(-200);
  return ratio(recent.filter(({ backend }) => backend === id).length, recent.length) ?? NaN;
}

const openCount = ({ state }: Sight, id: unknown): number =>
  sum(state.balancers.values(), ({ open }) => sum(open.values(), (each) => Number(each.backend === id)));
const weightsOf = (seen: Sight): number[] => pool(seen).map(({ number }) => weight(seen.state, number));
const hasEqualShares = (seen: Sight): boolean =>
  pool(seen).every(({ id }) => Math.abs(share(seen, id) - 1 / pool(seen).length) < 0.03);
const watchesLoad = isBy('least-connections', 'two-choices', 'ewma');

const isSlower: Says = ({ server }, seen) => {
  const { serviceTimeUs } = seen.state.config;
  const meanUs = ({ number, slow }: Backend): number => slow * (serviceTimeUs[number - 1] ?? serviceTimeUs.at(-1)!);
  return meanUs(backend(seen, server)) > Math.min(...pool(seen).map(meanUs));
};

/** The captions of the introductions that an author's settings choose. */
export const subjectCaptions: { readonly [key: string]: Says } = {
  ...Object.fromEntries(algorithms.map((name) => [`picks.${name}`, choosesFreely(name)])),
  'picks.connection': (_, seen) => isPinned(seen),
  'picks.cookie': (_, { state }) => state.config.sticky && state.config.layer === 7,
  weighs: (_, seen) => new Set(weightsOf(seen)).size > 1 && !['round-robin', 'ewma'].includes(seen.ledger.algorithm),
  'held-open': (_, { state }) => state.config.longLived > 0,
  lags: isSlower,
  'adds-up': (_, seen) => used(seen).length > 0,
  'one-out': (_, seen) => used(seen).length > 0 && pool(seen).some(({ id, up }) => up && isOut(seen, id)),
  'by-chance': choosesFreely('random'),
  'by-load': watchesLoad,
  'same-share': (_, seen) => hasEqualShares(seen) && new Set(weightsOf(seen)).size === 1,
  'ignores-weights': (_, seen) =>
    seen.ledger.algorithm === 'round-robin' && hasEqualShares(seen) && new Set(weightsOf(seen)).size > 1,
  heavier: ofSome(
    ({ id, number }, seen) =>
      weight(seen.state, number) === Math.max(...weightsOf(seen)) &&
      pool(seen).every((other) => share(seen, other.id) <= share(seen, id)),
  ),
  spared: (values, seen, event) =>
    watchesLoad(values, seen, event) &&
    isSlower(values, seen, event) &&
    share(seen, values['server']) < 1 / pool(seen).length,
  'in-proportion': (_, seen) =>
    pool(seen).every(
      ({ id }, n) => Math.abs(share(seen, id) - weightsOf(seen)[n]! / sum(weightsOf(seen), Number)) < 0.03,
    ),
  'home-lost': (_, seen) => sum(pool(seen), ({ up }) => Number(!up)) === 1,
  rehomes: ofSome(({ id, up }, seen) => !up && isOut(seen, id)),
  'no-affinity': (_, seen) => !keepsClients(seen) && !isRouted(seen),
  moved: (_, seen) =>
    leftHomes(seen).length > 0 && [...homes(seen).values()].every((id) => backend(seen, id)?.up !== false),
  'only-moved': (_, seen) => leftHomes(seen).length > 0 && leftHomes(seen).every((id) => !backend(seen, id).up),
  'reads-path': (_, seen) => isRouted(seen),
  'within-pool': (_, seen) => isRouted(seen),
  'own-pools': (_, { state, ledger }) =>
    state.config.routes.every(({ prefix, backends }) =>
      ledger.visits.every((each) => each.path !== prefix || backends.includes(each.backend)),
    ),
  'reads-address': isLayer4,
  'one-pool': (_, seen) => !isRouted(seen),
  'mixed-paths': ofSome(
    ({ id }, { ledger }) => new Set(ledger.visits.flatMap((each) => (each.backend === id ? each.path : []))).size > 1,
  ),
  drains: ({ server }, seen) => backend(seen, server).draining !== null,
  drained: ({ server }, seen) =>
    !isUsed(seen, String(server)) && openCount(seen, server) === 0 && !seen.ledger.cutShort.has(String(server)),
  'cut-short': ({ server }, { ledger }) => ledger.cutShort.has(String(server)),
  checks: ({ count }, { state }) => count === state.config.unhealthyAfter,
  retried: ({ server }, seen) =>
    !backend(seen, server).up && (seen.state.config.retries ?? 0) > 0 && seen.state.config.retryBackend !== 'same',
  'passive-out': ({ server }, seen) => seen.ledger.out.get(shown(seen, String(server))) === true,
  'ramps-up': ({ server }, seen) =>
    seen.nowUs - seen.ledger.upSinceUs.get(shown(seen, String(server)))! < seen.state.config.slowStartUs,
};

const isCount =
  (name: keyof LoadBalancerConfig): Says =>
  ({ count }, { state }) =>
    count === (state.config[name] ?? 0);
const isDuration =
  (name: keyof LoadBalancerConfig): Says =>
  ({ seconds }, { state }) =>
    Math.abs(Number(seconds) * 1e6 - Number(state.config[name])) < 1;

/** The settings in the subtitle, and the numbers beside the backends. */
const subjectWords: { readonly [key: string]: Says } = {
  'with.sticky': (_, { state }) => state.config.sticky,
  'with.keepAlive': (_, { state }) => state.config.keepAlive === true,
  'with.layer': isCount('layer'),
  'with.weights': ({ list }, { state }) => list === state.config.weights.join(', '),
  'with.healthInterval': isDuration('healthIntervalUs'),
  'with.healthTimeout': isDuration('healthTimeoutUs'),
  'with.unhealthyAfter': isCount('unhealthyAfter'),
  'with.healthyAfter': isCount('healthyAfter'),
  'with.passiveErrors': isCount('passiveErrors'),
  'with.retries': isCount('retries'),
  'with.slowStart': isDuration('slowStartUs'),
  'with.drain': isDuration('drainUs'),
  'with.longLived': ({ percent }, { state }) => percent === 100 * state.config.longLived,
  'with.serviceTime': ({ list }, { state }) =>
    microsecondsIn(String(list)).join() === state.config.serviceTimeUs.join(),
  'with.requestRate': isCount('requestRate'),
  'with.capacity': ({ list }, { state }) => list === state.config.capacity.join(', '),
  'with.queue': isCount('queue'),
  'with.timeout': isDuration('timeoutUs'),
  'with.healthPath': ({ list }, { state }) => list === state.config.healthPath,
  crowd: ({ count }, seen) =>
    Math.abs(Number(count) - seen.state.clients.size / seen.state.balancers.size) < 1 ||
    pool(seen).some(({ id }) => count === sum(homes(seen).values(), (home) => Number(home === id))),
  'tally.share': ofSome(({ id }, seen, { percent }) =>
    [share, shareSinceChange].some((of) => percent === Math.round(100 * of(seen, id))),
  ),
  'tally.open': ofSome(({ id }, seen, { count }) => count === openCount(seen, id)),
  'tally.weight': (values, seen) => weightsOf(seen).includes(Number(values['weight'])),
  'tally.peak': ({ ms }, { state, nowUs }) =>
    [...state.balancers.get('m1')!.views.values()].some(
      ({ peak }) => peak && isWithin((peak.us * Math.exp((peak.atUs - nowUs) / 10e6)) / Number(ms), 950, 1050),
    ),
  'tally.clients': ofSome(({ id }, seen, { list }) =>
    String(list)
      .split(', ')
      .every((number) => homes(seen).get(`c${number}`) === id),
  ),
  'state.draining': ofSome(({ draining }) => draining !== null),
  'state.starting': (_, { state, ledger, nowUs }) =>
    [...ledger.upSinceUs.values()].some((us) => nowUs - us < state.config.slowStartUs),
};

const events: { readonly [key: string]: Says } = {
  request: (_, { state }, event) => state.clients.has(event!.node!),
  pick: (_, { state }, event) => state.balancers.has(event!.node!),
  retry: (_, { state }, event) => event!.data['after'] !== event!.data['backend'] && (state.config.retries ?? 0) > 0,
  'retry-same': (_, { ledger }, event) => ledger.repeats.has(String(event!.data['id'])),
  response: ({ latency }, { ledger, nowUs }, event) =>
    Math.abs(Number(latency) - (nowUs - (ledger.requests.startedUs.get(String(event!.data['id'])) ?? nowUs)) / 1000) <
    1,
  drop(_, { ledger, nowUs }, event) {
    const id = String(event!.data['id']);
    const sender = ledger.senders.get(id);
    if (sender === undefined || sender.client !== event!.node) return false;
    return event!.data['reason'] === 'timeout' ? nowUs === sender.deadlineUs : ledger.refused.has(id);
  },
  'queue-full': ({ backend: id }, seen) => backend(seen, id).queue.length >= seen.state.config.queue,
  'no-backend': (_, seen, event) =>
    [...seen.state.backends.values()].every(
      ({ id, number, draining }) =>
        draining !== null ||
        seen.ledger.out.has(`${event!.node} ${id}`) ||
        weight(seen.state, number) === 0 ||
        seen.state.config.routes.length > 0,
    ),
  'probe-ok': (_, __, event) => event!.data['ok'] === true,
  'probe-failed': (_, __, event) => event!.data['ok'] === false,
  'fail-probe': ({ backend: id, count }, seen) => backend(seen, id).failingProbes === count,
  'fail-probes': ({ backend: id }, seen) => backend(seen, id).failingProbes < 0,
  down: (_, seen, event) =>
    seen.ledger.probes.get(`${event!.node} ${event!.peer}`)!.failed >= seen.state.config.unhealthyAfter,
  'down-passive': (_, { state }) => state.config.passiveErrors > 0,
  up: (_, seen, event) =>
    seen.ledger.probes.get(`${event!.node} ${event!.peer}`)!.good >= seen.state.config.healthyAfter,
  drain: ({ backend: id }, seen) => backend(seen, id).draining !== null,
  algorithm: (_, { state }, event) => state.algorithm === event!.data['algorithm'],
  freeze: (_, { state }, event) =>
    (state.backends.get(event!.node!)?.frozenSinceUs ?? null) !== null ||
    state.balancers.get(event!.node!)?.frozen === true,
};

const keyed = (prefix: string, claims: { readonly [key: string]: Says | typeof part }) =>
  Object.fromEntries(Object.entries(claims).map(([key, claim]) => [`load-balancer.${prefix}${key}`, claim]));

const pool = ({ state }: Sight): readonly Backend[] => [...state.backends.values()];
/** The ledger's key for what the first running balancer knows of a backend. */
const shown = ({ state }: Sight, id: string): string =>
  `${[...state.balancers.values()].find(({ up }) => up)?.id ?? 'm1'} ${id}`;
const inRotation = (seen: Sight): readonly Backend[] =>
  pool(seen).filter(({ id, draining }) => draining === null && !seen.ledger.out.has(shown(seen, id)));

function health(seen: Sight, id: string): string {
  const { healthyAfter: rise, unhealthyAfter: fall } = seen.state.config;
  const { good, failed } = seen.ledger.probes.get(shown(seen, id)) ?? { good: 0, failed: 0 };
  if (seen.ledger.out.has(shown(seen, id))) return good === 0 ? 'DOWN' : `DOWN ${good}/${rise}`;
  return failed === 0 ? 'UP' : `UP ${fall - failed}/${fall}`;
}

/** Bounds on a backend's effective weight. Slow start raises it in 256 steps. */
function effectiveWeight(seen: Sight, { id, number }: Backend): readonly [low: number, high: number] {
  const { state, ledger, nowUs } = seen;
  const own = pool(seen).every((each) => weight(state, each.number) === 0) ? 1 : weight(state, number);
  const full = ledger.algorithm === 'round-robin' ? Math.sign(own) : own;
  const progress = (nowUs - (ledger.upSinceUs.get(shown(seen, id)) ?? -Infinity)) / state.config.slowStartUs;
  if (!(progress < 1) || !/round-robin|least-connections|two-choices/.test(ledger.algorithm)) return [full, full];
  return [full * Math.max(1 / 256, progress - 1 / 256), full * Math.max(1 / 256, progress)];
}

function isExpected(value: unknown, seen: Sight, id: string): boolean {
  const weights = new Map(inRotation(seen).map((each) => [each.id, effectiveWeight(seen, each)]));
  const [low, high] = weights.get(id) ?? [0, 0];
  const [least, most] = [sum(weights.values(), (each) => each[0]), sum(weights.values(), (each) => each[1])];
  if (seen.state.config.routes.length > 0 || most === 0) return value === null;
  return isWithin(value, low / most, high / least);
}

const utilisation = ({ state: { config } }: Sight, { serving, number }: Backend): number =>
  serving.length / (config.capacity[number - 1] ?? config.capacity.at(-1)!);
const percentile = (percent: number, seen: Sight): number | null =>
  seen.ledger.requests.percentile(percent, seen.nowUs - 5e6, overdue(seen));

export const oracle: Oracle<LoadBalancerState, Ledger> = {
  begin,
  note,
  hasReactions: true,
  claims: {
    ...keyed('by.', Object.fromEntries(algorithms.map((name) => [name, part]))),
    ...keyed(
      'reason.',
      Object.fromEntries(
        [...algorithms, 'cookie', 'connection', 'fallback', 'timeout', 'refused'].map((name) => [name, part]),
      ),
    ),
    ...keyed('', sentences),
    ...keyed('', {
      overdue: (_, seen) =>
        overdue(seen).length > 0 ||
        seen.ledger.requests.ended.some(
          ({ ok, endUs, latencyUs }) => !ok && seen.nowUs - endUs <= 2e6 && latencyUs >= clientTimeoutUs(seen.state),
        ),
    }),
    ...keyed('', pictureWords),
    ...keyed('note.', captions),
    ...keyed('note.', subjectCaptions),
    ...keyed('', subjectWords),
    ...keyed('say.', events),
  },
  ids: { '<backend>': ({ state }) => [...state.backends.keys()] },
  readouts: {
    algorithm: (value, { ledger }) => value === ledger.algorithm,
    backends: (value, seen) => value === pool(seen).length,
    healthy: (value, seen) => value === inRotation(seen).length,
    'active.<backend>': (value, { state }, id) =>
      value ===
      sum(state.balancers.values(), ({ open }) => sum(open.values(), ({ backend }) => Number(backend === id))),
    'queued.<backend>': (value, { state, ledger }, id) =>
      value === state.backends.get(id)!.queue.filter((ticket) => ledger.requests.startedUs.has(ticket.id)).length,
    totalQueued: (value, seen) =>
      value ===
      pool(seen)
        .flatMap(({ queue }) => queue)
        .filter(({ id }) => seen.ledger.requests.startedUs.has(id)).length,
    'share.<backend>'(value, { ledger, nowUs }, id) {
      const recent = ledger.forwarded.filter(({ second }) => second > Math.floor(nowUs / 1e6) - 60);
      return value === ratio(recent.filter(({ backend }) => backend === id).length, recent.length);
    },
    'expected.<backend>': isExpected,
    'utilisation.<backend>': (value, seen, id) => value === utilisation(seen, seen.state.backends.get(id)!),
    meanUtilisation(value, seen) {
      const running = pool(seen).filter(({ up }) => up);
      return isClose(
        value,
        ratio(
          sum(running, (each) => utilisation(seen, each)),
          running.length,
        ),
      );
    },
    'health.<backend>': (value, seen, id) => value === health(seen, id),
    overdue: (value, seen) => value === overdue(seen).length,
    longestWait: (value, { ledger, nowUs }) => value === Math.max(0, ...ledger.requests.waits(nowUs, 0)) / 1000,
    latencyP50: (value, seen) => value === percentile(50, seen),
    latencyP99: (value, seen) => value === percentile(99, seen),
    requestsPerSecond(value, { ledger, nowUs }) {
      const second = Math.floor(nowUs / 1e6);
      const isRecent = (startUs: number): boolean => isWithin(Math.floor(startUs / 1e6), second - 10, second - 1);
      return value === ratio([...ledger.requests.startedUs.values()].filter(isRecent).length, Math.min(10, second));
    },
    responses: (value, { ledger }) => value === ledger.outcomes.of('responses'),
    errors: (value, { ledger }) => value === ledger.outcomes.of('errors'),
    dropped: (value, { ledger }) => value === ledger.outcomes.of('dropped'),
    noBackend: (value, { ledger }) => value === ledger.outcomes.of('noBackend'),
    requests: (value, { ledger }) => value === ledger.senders.size,
    failed: (value, { ledger }) => value === ledger.failures,
    clientsMoved: (value, seen) => value === (keepsClients(seen) ? leftHomes(seen).length : null),
  },
  facts: {
    'Requests sent': ({ value }, { ledger }) => Number(value) === ledger.senders.size,
    'Clients moved': ({ value }, seen) => value === (keepsClients(seen) ? String(leftHomes(seen).length) : '–'),
    'Failed requests': ({ value }, { ledger }) => Number(value) === ledger.failures,
  },
  factsAfterChange: {
    'Error rate'({ value }, { ledger, changedUs }) {
      const ended = ledger.requests.ended.filter(
        ({ endUs, latencyUs }) => endUs >= changedUs! && endUs - latencyUs >= ledger.judgedUs,
      );
      return isSampled(value, ended.filter(({ ok }) => !ok).length, ended.length);
    },
    'Latency p99'({ value }, { ledger: { requests }, nowUs, changedUs }) {
      const served = requests.ended.filter(({ ok, endUs }) => ok && nowUs - endUs <= 5e6);
      const latencies = served.flatMap(({ endUs, latencyUs }) => (endUs - latencyUs >= changedUs! ? latencyUs : []));
      const waits = requests.waits(nowUs, -1).filter((us) => nowUs - us >= changedUs!);
      if (value === '–' || latencies.length === 0) return value === '–' && latencies.length === 0;

      const saidUs = Number.parseFloat(value) * 1e6;
      const isNear = (us: number): boolean => Math.abs(us - saidUs) <= (us < 9e6 ? 5001 : 50_001);
      const slower = latencies.filter((us) => us > saidUs && !isNear(us));
      return [...latencies, ...waits].some(isNear) && slower.length <= latencies.length / 100;
    },
  },
  verdicts: { available: ({ ledger }) => ledger.failures > 0 },
  scripts: [
    // The second balancer takes a backend out before the first does.
    {
      settings: { balancers: '2', healthInterval: '200ms', healthTimeout: '300ms', requestRate: '0' },
      actions: [timed(0, 'cut', 'm2-b1'), timed(2500, 'crash', 'b1')],
      untilMs: 3000,
    },
    // Overload takes healthy backends out of rotation.
    {
      settings: { backends: '2', capacity: '1', queue: '2', healthInterval: '200ms', passiveErrors: '0' },
      actions: [setAt(100, 'requestRate', 80)],
      untilMs: 3000,
      everyMs: 100,
    },
    // Backends with a path each do not take turns.
    { settings: { backends: '2', routes: '/cart:b1 /images:b2' }, actions: [], untilMs: 500 },
    // The picture of requests says whether the balancer sees their paths.
    {
      settings: { backends: '2', clients: '1', picture: 'requests', routes: '/cart:b1' },
      actions: [setAt(600, 'layer', '4'), { timeMs: 700, action: 'request', args: { path: '/cart' } }],
      untilMs: 1200,
      everyMs: 100,
    },
    // A long-lived connection stays on its backend until that crashes.
    {
      settings: { backends: '2', clients: '1', picture: 'requests', layer: '4', keepAlive: '' },
      actions: [timed(1000, 'crash', 'b1')],
      untilMs: 2000,
      everyMs: 250,
    },
    // Retries on the same backend, while short timeouts expire on another.
    {
      settings: { retries: '3', retryBackend: 'same', backoff: '300ms', timeout: '2s', clientTimeout: '1500ms' },
      actions: [timed(100, 'crash', 'b1'), timed(1500, 'freeze', 'b2'), timed(3000, 'recover', 'b1')],
      untilMs: 6000,
      everyMs: 250,
    },
    // A request times out after its client has been removed.
    {
      settings: { requestRate: '0' },
      actions: [timed(0, 'freeze', 'm1'), timed(1, 'request', 'c4'), setAt(2, 'clients', 1)],
      untilMs: 10_001,
      everyMs: 1000,
    },
  ],
  settings: {
    weights: ['1', '3 1', '1 0', '0'],
    capacity: ['1', '8', '20 4'],
    serviceTime: ['50ms', '400ms', '100ms 1s'],
    routes: ['', '/api:b1+b2'],
  },
  actions: ({ backends }, random) => {
    const ids = [...backends.keys()];
    const target = ids[random.integer(0, Math.max(0, ids.length - 1))] ?? 'b1';
    return [
      { action: 'request', args: { count: 40 } },
      { action: 'slow', target, args: { factor: 10 } },
      { action: 'fail-probe', target, args: { count: 2 } },
      { action: 'set-algorithm', target: 'ip-hash' },
      { action: 'nat', args: { clients: 3 } },
      { action: 'warm-up', args: { ms: 2000 } },
    ];
  },
};
