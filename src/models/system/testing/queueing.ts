/** Builds and measures the systems with known solutions that test/vectors/queueing.json describes. */
import type { Simulation } from '../../kernel/simulation.ts';
import type { SystemConfig } from '../config.ts';
import type { Histogram } from '../measures/latencies.ts';
import { quantileOf } from '../measures/latencies.ts';
import { meterAt } from '../measures/meters.ts';
import type { SystemState } from '../state.ts';
import { configOf, run } from '../../../../test/models/system.ts';
import type { Parts } from '../../../../test/models/system.ts';

export interface QueueingCase {
  readonly kind: string;
  readonly settings: { readonly [name: string]: number | string | readonly number[] | null | undefined };
  readonly expect: { readonly [measure: string]: number };
  /** A relative tolerance, or an absolute one for ratios. Either a number or the text from the vectors. */
  readonly tolerance?: string | number;
}

type Measures = { readonly [measure: string]: number };
type Running = Simulation<SystemConfig, SystemState>;

/** Clients that call a single part with zero latency. */
function pair(clients: Parts[string], part: Parts[string], link: Readonly<Record<string, string>> = {}): SystemConfig {
  return configOf(
    {
      clients: { kind: 'clients', timeout: 'never', backoff: '0', ...clients, calls: 'part' },
      part: { kind: 'service', replicas: '1', workers: '10000', queue: '1000000', time: '1ms', ...part },
    },
    { 'clients > part': { latency: '0', ...link } },
  );
}

const text = (value: unknown, unit = ''): string => `${String(value)}${unit}`;

/** Parses text such as `lognormal, squared coefficient of variation 4`. */
function spreadOf(service: unknown): Parts[string] {
  const [, spread = '', variation] = /^(\w+)(?:.*coefficient of variation ([\d.]+))?/.exec(
    text(service ?? 'exponential'),
  )!;
  return { spread, ...(variation !== undefined && { variation }) };
}

function station({ kind, settings }: QueueingCase): SystemConfig {
  const { arrivalsPerS, users, thinkMs, meanServiceMs, workers, queue, service } = settings;
  return pair(
    kind === 'closed loop' ? { users: text(users), think: text(thinkMs, 'ms') } : { rate: text(arrivalsPerS) },
    {
      workers: text(workers),
      time: text(meanServiceMs, 'ms'),
      ...spreadOf(service),
      ...(typeof queue === 'number' && { queue: text(queue) }),
    },
  );
}

/** Clients that call several stations in sequence, or in parallel for fork and join. */
function stations({ kind, settings: { users, thinkMs, arrivalsPerS, servicesMs } }: QueueingCase): SystemConfig {
  const services = servicesMs as readonly number[];
  const names = services.map((_, at) => `station ${at + 1}`);
  return configOf(
    {
      clients: {
        kind: 'clients',
        ...(users === undefined ? { rate: text(arrivalsPerS) } : { users: text(users), think: text(thinkMs, 'ms') }),
        timeout: 'never',
        calls: names.join(kind === 'fork and join' ? ' + ' : ', '),
      },
      ...Object.fromEntries(
        names.map((name, at) => [
          name,
          { kind: 'service', replicas: '1', workers: '1', queue: '100000', time: text(services[at], 'ms') },
        ]),
      ),
    },
    Object.fromEntries(names.map((name) => [`clients > ${name}`, { latency: '0' }])),
  );
}

/** Replicas that each have one worker and a queue. */
const balanced = ({ settings: { arrivalsPerS, meanServiceMs, replicas, balance } }: QueueingCase): SystemConfig =>
  pair(
    { rate: text(arrivalsPerS) },
    { workers: '1', time: text(meanServiceMs, 'ms'), replicas: text(replicas), balance: text(balance) },
  );

/** Attempts fail either at random, with negligible service time, or by timing out. */
function retrying({ settings: { failedShare, retries, timeoutMs, meanServiceMs } }: QueueingCase): SystemConfig {
  return timeoutMs === undefined
    ? pair({ rate: '1000', retries: text(retries) }, { errors: text(failedShare), spread: 'fixed' })
    : pair(
        { rate: '1000', retries: text(retries), timeout: text(timeoutMs, 'ms') },
        { time: text(meanServiceMs, 'ms') },
      );
}

function wide({ settings: { parallelCalls, meanServiceMs, slowShare, service } }: QueueingCase): SystemConfig {
  return pair(
    { rate: '1' },
    slowShare === undefined
      ? { time: text(meanServiceMs, 'ms'), ...spreadOf(service) }
      : { spread: 'fixed', 'slow-share': text(slowShare), 'slow-time': '101ms' },
    { 'fan-out': text(parallelCalls) },
  );
}

function cached({ settings: { keys, zipf, arrivalsPerS = 1000, ttlS, entries } }: QueueingCase): SystemConfig {
  return pair(
    { rate: text(arrivalsPerS) },
    {
      kind: 'cache',
      time: '0',
      keys: text(keys),
      skew: text(zipf),
      ttl: ttlS === undefined ? 'never' : text(ttlS, 's'),
      ...(entries !== undefined && { entries: text(entries) }),
    },
  );
}

const limited = ({ settings: { arrivalsPerS, tokensPerS } }: QueueingCase): SystemConfig =>
  pair({ rate: text(arrivalsPerS) }, { kind: 'external', limit: text(tokensPerS) });

/** Callers time out, but the work is still done. */
const impatient = ({ settings: { arrivalsPerS, meanServiceMs, timeoutMs } }: QueueingCase): SystemConfig =>
  pair({ rate: text(arrivalsPerS), timeout: text(timeoutMs, 'ms') }, { workers: '1', time: text(meanServiceMs, 'ms') });

/** Calls take almost no time, which isolates the breaker's effect. */
const withBreaker = ({ settings: { arrivalsPerS, failedShare, errorsInARow } }: QueueingCase): SystemConfig =>
  pair({ rate: text(arrivalsPerS) }, { errors: text(failedShare), time: '0' }, { breaker: text(errorsInARow) });

const systems: ReadonlyMap<string, (each: QueueingCase) => SystemConfig> = new Map([
  ['closed loop', station],
  ['closed network', stations],
  ['tandem', stations],
  ['fork and join', stations],
  ['wasted work', impatient],
  ['circuit breaker', withBreaker],
  ['balance', balanced],
  ['fan-out', wide],
  ['tail at scale', wide],
  ['retries', retrying],
  ['token bucket', limited],
  ['cache by age', cached],
  ['cache by size', cached],
]);

/** The counter totals so far. */
function sumsOf({ nowUs, state }: Running): Measures {
  const [clients, part] = state.nodes;
  return {
    ...meterAt(part!, nowUs),
    spent: meterAt(clients!, nowUs).inside,
    ended: state.outcomes.asked - state.open,
    lost: state.outcomes.failed + state.outcomes.timedOut,
    calls: state.links[0]!.traffic.calls,
    held: state.links[0]!.traffic.held,
  };
}

/** Runs for `requests` more requests, and accumulates the part's latencies in `all`. */
function runFor(simulation: Running, requests: number, all: Histogram): void {
  const until = simulation.state.outcomes.asked + requests;
  let latest = simulation.state.monitor.history.at(-1);
  while (simulation.state.outcomes.asked < until) {
    for (let at = 0; at < 50; at += 1) simulation.step();
    const { history } = simulation.state.monitor;
    if (history.at(-1) === latest) continue;
    for (const { latencies } of history.slice(history.indexOf(latest!) + 1))
      for (const [bucket, count] of latencies[1]!) all.set(bucket, (all.get(bucket) ?? 0) + count);
    latest = history.at(-1);
  }
}

/** The metrics between two snapshots, named as in the vectors. */
function measuresOf(from: Measures, to: Measures, { kind }: QueueingCase, { nodes }: SystemConfig): Measures {
  const sum = (name: string): number => to[name]! - from[name]!;
  const elapsed = sum('sinceUs');
  const inPart = sum('inside') / sum('answered') / 1000;
  const meanMs = sum('spent') / sum('ended') / 1000;
  return {
    utilisation: sum('busy') / elapsed / nodes[1]!.workers / nodes[1]!.replicas,
    waitShare: sum('delayed') / sum('started'),
    meanWaitMs: sum('waited') / sum('started') / 1000,
    meanTimeMs: kind === 'M/M/c/K' ? inPart : meanMs,
    meanWaiting: sum('waiting') / elapsed,
    meanInside: sum('inside') / elapsed,
    refusedShare: sum('refused') / sum('arrived'),
    throughput: (sum('ended') / elapsed) * 1_000_000,
    attemptsPerRequest: sum('calls') / sum('ended'),
    failedRequests: sum('lost') / sum('ended'),
    // Each call takes either 1 ms or 101 ms.
    slowRequests: (meanMs - 1) / 100,
    hitShare: sum('hits') / (sum('hits') + sum('misses')),
    heldShare: sum('held') / (sum('held') + sum('calls')),
  };
}

/** A run's measurements, with the standard error of each mean. */
export interface Measured {
  readonly means: Measures;
  readonly errors: Measures;
  readonly requests: number;
}

/**
 * The recommended number. More batches would be correlated (B. Schmeiser, "Batch Size Effects in the Analysis of
 * Simulation Output", 1982).
 */
const leastBatches = 20;

function errorsOf(batches: readonly Measures[]): Measures {
  const names = Object.keys(batches[0]!);
  return Object.fromEntries(
    names.map((name) => {
      const values = batches.map((batch) => batch[name]!);
      const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
      const square = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / (values.length - 1);
      return [name, Math.sqrt(square / values.length)];
    }),
  );
}

/**
 * Measures a system for at least `requests` requests, and until `isEnough` returns true. A warm-up of a fifth as many
 * is discarded, because a run starts empty but theory describes the steady state.
 */
export function measure(
  each: QueueingCase,
  requests: number,
  seed: number,
  isEnough: (measured: Measured) => boolean = () => true,
): Measured {
  // Kendall's notation: `M/M/c`, `M/D/1`, `M/M/c/K`, …
  const config = (/^M\/\w+\//.test(each.kind) ? station : systems.get(each.kind))?.(each);
  if (config === undefined) throw new RangeError(`no system for ${each.kind}`);
  const simulation = run(config, seed);
  runFor(simulation, requests / 5, new Map());
  const latencies: Histogram = new Map();
  const first = sumsOf(simulation);
  const batches: Measures[] = [];
  for (let last = first; ;) {
    // After the minimum number of batches, add a few at a time.
    for (let more = batches.length === 0 ? leastBatches : leastBatches / 4; more > 0; more -= 1) {
      runFor(simulation, requests / leastBatches, latencies);
      const now = sumsOf(simulation);
      batches.push(measuresOf(last, now, each, config));
      last = now;
    }
    const quantile = (share: number): number => (quantileOf(share, [latencies]) ?? NaN) / 1000;
    const quantiles = [50, 90, 95, 99].map((percent) => [`p${percent}Ms`, quantile(percent / 100)] as const);
    const means = { ...measuresOf(first, last, each, config), ...Object.fromEntries(quantiles) };
    const measured = { means, errors: errorsOf(batches), requests: (requests * batches.length) / leastBatches };
    if (isEnough(measured)) return measured;
  }
}

/** Parses a case's tolerance: `3 % …`, `6 % above 90 % utilisation`, `10 % for lognormal`. */
function toleranceOf({ settings, expect, tolerance = 0.03 }: QueueingCase): number {
  if (typeof tolerance === 'number') return tolerance;
  const percent = (after: RegExp): number | undefined => {
    const found = after.exec(tolerance)?.[1];
    return found === undefined ? undefined : Number(found) / 100;
  };
  const [lognormal, full] = [percent(/([\d.]+) % for lognormal/), percent(/([\d.]+) % above 90 %/)];
  if (lognormal !== undefined && text(settings['service']).startsWith('lognormal')) return lognormal;
  if (full !== undefined && (expect['utilisation'] ?? 0) > 0.9) return full;
  return percent(/^([\d.]+)/)!;
}

/** Slow-request and hit ratios use an absolute tolerance, and everything else a relative one. */
const unitOf = ({ kind }: QueueingCase, wanted: number): number =>
  kind === 'tail at scale' || kind.startsWith('cache') ? 1 : wanted;

/**
 * Whether three standard errors fit within the tolerance. Rare events are exempt, because they need too many samples.
 */
export const isSettled = (each: QueueingCase, { errors }: Measured): boolean =>
  Object.entries(each.expect).every(
    ([name, wanted]) => name === 'failedRequests' || !(errors[name]! * 3 > toleranceOf(each) * unitOf(each, wanted)),
  );

/** Describes the measurements that are out of tolerance, or returns null if there are none. */
export function compare(each: QueueingCase, { means, errors, requests }: Measured): string | null {
  const wrong = Object.entries(each.expect).filter(([name, wanted]) => {
    const unit = unitOf(each, wanted);
    // For rare events, widen the tolerance to three standard errors.
    const chance = name === 'failedRequests' ? (3 * errors[name]!) / unit : 0;
    return !(Math.abs(means[name]! - wanted) / unit <= Math.max(toleranceOf(each), chance));
  });
  if (wrong.length === 0) return null;
  const said = wrong.map(([name, wanted]) => `${name} is ${means[name]}, not ${wanted}`).join(', ');
  return `${each.kind} ${JSON.stringify(each.settings)}, ${requests} requests: ${said}`;
}
