/** The metrics that are compared, and how each is taken from one real or simulated run. Times are in ms. */

export interface Run {
  readonly everyMs: number;
  /** The first value of each readout is for the time `everyMs`. */
  readonly readouts: { readonly [name: string]: readonly (number | null)[] };
  readonly milestones: readonly { readonly time: number; readonly type: string }[];
}

export type Measure = (run: Run) => number;

export interface Metric {
  readonly name: string;
  readonly unit?: 'ms' | 'share';
  readonly real: Measure;
  readonly model: Measure;
  /** Combines the runs by this quantile, instead of by their mean. */
  readonly quantile?: number;
}

export const mean = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0) / values.length;

/** The `[time, value]` pairs of a sum of readouts, such as `responses-errors`. A missing value is NaN. */
export function seriesOf({ everyMs, readouts }: Run, sum: string): (readonly [number, number])[] {
  const terms = [...sum.matchAll(/([+-]?)([\w.]+)/g)].map(([, sign, name]) =>
    readouts[name!]!.map((value) => (sign === '-' ? -1 : 1) * (value ?? NaN)),
  );
  return terms[0]!.map((_, at) => [(at + 1) * everyMs, terms.reduce((total, term) => total + term[at]!, 0)]);
}

export const valueAt = (run: Run, sum: string, ms: number): number =>
  seriesOf(run, sum)
    .slice(0, Math.max(0, Math.floor(ms / run.everyMs)))
    .at(-1)?.[1] ?? 0;

const during = (run: Run, sum: string, from: number, to: number): number[] =>
  seriesOf(run, sum).flatMap(([time, value]) => (time > from && time <= to && Number.isFinite(value) ? value : []));

const timesOf = ({ milestones }: Run, type: string, from: number): number[] =>
  milestones.flatMap((each) => (each.type === type && each.time >= from ? each.time : []));

/** Something that never happens counts as happening at the end of the run. */
const endOf = ({ everyMs, readouts }: Run): number => everyMs * Object.values(readouts)[0]!.length;

const at =
  (sum: string, ms: number): Measure =>
  (run) =>
    valueAt(run, sum, ms);
const rise =
  (sum: string, from: number, to: number): Measure =>
  (run) =>
    valueAt(run, sum, to) - valueAt(run, sum, from);
const rate =
  (sum: string, from: number, to: number): Measure =>
  (run) =>
    (1000 * rise(sum, from, to)(run)) / (to - from);
const average =
  (sum: string, from: number, to: number): Measure =>
  (run) =>
    mean(during(run, sum, from, to));
const peak =
  (sum: string, from: number, to: number): Measure =>
  (run) =>
    Math.max(...during(run, sum, from, to));
const count =
  (type: string, from: number): Measure =>
  (run) =>
    timesOf(run, type, from).length;

const timeToEvent =
  (type: string, from: number): Measure =>
  (run) =>
    (timesOf(run, type, from)[0] ?? endOf(run)) - from;

const timeUntil =
  (sum: string, from: number, holds: (value: number) => boolean): Measure =>
  (run) =>
    (seriesOf(run, sum).find(([time, value]) => time > from && holds(value))?.[0] ?? endOf(run)) - from;

const timeToGrow =
  (sum: string, from: number): Measure =>
  (run) =>
    timeUntil(sum, from, (value) => value > valueAt(run, sum, from))(run);

/** A real process needs time to start, so this measures from the milestone at which it was back. */
const since =
  (milestone: string, from: number, measure: (from: number) => Measure): Measure =>
  (run) =>
    measure(timesOf(run, milestone, from)[0] ?? from)(run);

/** A metric that is measured alike on both sides, from readouts or milestones with different names. */
const both = <Times extends number[]>(
  measure: (name: string, ...times: Times) => Measure,
  [real, model]: readonly [string, string],
  ...times: Times
) => ({ real: measure(real, ...times), model: measure(model, ...times) });

const time = (name: string) => ({ name, unit: 'ms' }) as const;
const share = (name: string) => ({ name, unit: 'share' }) as const;

/** Metrics for one kind of experiment, with the model's readouts that they need and the time between samples. */
export interface Metrics<Key extends string = string> {
  readonly readouts: string;
  readonly everyMs: number;
  readonly metrics: Readonly<Record<Key, Metric>>;
}

const sampled = <Key extends string>(
  readouts: string,
  everyMs: number,
  metrics: Record<Key, Metric>,
): Metrics<Key> => ({ readouts, everyMs, metrics });

export const balancerFailures = ['bad', 'errors+dropped+noBackend'] as const;

/** The real runs spread a fault over the phase of the probes. A `Midway` story puts it 1 s later, between two probes. */
export const balancer = sampled('responses,errors,dropped,noBackend,latencyP50,latencyP99', 250, {
  failed: { name: 'Failed requests', ...both(rise, balancerFailures, 10_000, 40_000) },
  goodput: { name: 'Successes per second', ...both(rate, ['ok', 'responses-errors'], 10_000, 40_000) },
  detect: { ...time('Time to detect'), ...both(timeToEvent, ['down', 'lb.down'], 10_000) },
  detectMidway: { ...time('Time to detect'), real: timeToEvent('down', 10_000), model: timeToEvent('lb.down', 11_000) },
  readmit: { ...time('Time to readmit'), ...both(timeToEvent, ['up', 'lb.up'], 25_000) },
  readmitMidway: { ...time('Time to readmit'), real: timeToEvent('up', 25_000), model: timeToEvent('lb.up', 26_000) },
  p50: { ...time('p50 at the end'), ...both(at, ['p50of512', 'latencyP50'], 40_000) },
  p99: { ...time('p99 at the end'), ...both(at, ['p99of512', 'latencyP99'], 40_000) },
});

const requests = 'answered,refused,failed,timedOut,p50,p99';
export const successes = ['ok', 'answered'] as const;
const failures = ['bad', 'refused+failed+timedOut'] as const;

const goodput = (from: number, to: number): Metric => ({
  name: `Successes per second, ${from / 1000}–${to / 1000} s`,
  ...both(rate, successes, from, to),
});

export const replicas = sampled(`${requests},ready.api`, 250, {
  failed: { name: 'Failed requests', ...both(rise, failures, 10_000, 40_000) },
  goodput: goodput(10_000, 40_000),
  detect: { ...balancer.metrics.detect, model: timeUntil('ready.api', 10_000, (ready) => ready < 3) },
  readmit: { ...balancer.metrics.readmit, model: timeUntil('ready.api', 25_000, (ready) => ready === 3) },
  p50: { ...time('p50'), ...both(average, ['p50', 'p50'], 14_000, 40_000) },
  p99: { ...time('p99'), ...both(average, ['p99', 'p99'], 14_000, 40_000) },
});

export const storm = sampled(`${requests},offered,waiting.api`, 1000, {
  before: goodput(2000, 10_000),
  during: goodput(10_000, 18_000),
  after: goodput(18_000, 30_000),
  end: goodput(40_000, 50_000),
  offered: { name: 'Attempts per second at the end', ...both(average, ['offered', 'offered'], 40_000, 50_000) },
  failed: { name: 'Failed requests', ...both(rise, failures, 10_000, 50_000) },
  queue: { name: 'Longest queue at the API', ...both(peak, ['waitingApi', 'waiting.api'], 10_000, 50_000) },
  p50: { ...time('p50 at the end'), ...both(average, ['p50', 'p50'], 40_000, 50_000) },
});

const hitRate = (from: number, to: number): Metric => ({
  ...share(`Hit rate, ${from / 1000}–${to / 1000} s`),
  ...both(average, ['hitShare', 'hitShare.redis'], from, to),
});

export const cache = sampled(`${requests},hitShare.redis,waiting.db`, 1000, {
  hitsBefore: hitRate(3000, 10_000),
  during: goodput(10_000, 20_000),
  after: goodput(20_000, 30_000),
  failed: storm.metrics.failed,
  hitsAfter: hitRate(24_000, 30_000),
  hitsEnd: hitRate(40_000, 50_000),
  queue: { name: 'Longest queue at the database', ...both(peak, ['waitingDb', 'waiting.db'], 10_000, 50_000) },
  p99: { ...time('p99 at the end'), ...both(average, ['p99', 'p99'], 40_000, 50_000) },
});

const isDrained = (backlog: number): boolean => backlog < 4;

/** @param backlog - The model's readouts for the messages that have not been processed. */
export const queue = (backlog: string, others: string) =>
  sampled(`${backlog.replace('+', ',')},${others}`, 500, {
    backlog: { name: 'Largest backlog', ...both(peak, ['backlog', backlog], 10_000, 55_000) },
    drain: {
      ...time('Time to drain'),
      real: timeUntil('backlog', 25_000, isDrained),
      model: timeUntil(backlog, 25_000, isDrained),
    },
    duplicates: { name: 'Duplicates', ...both(at, ['duplicates', 'duplicates'], Infinity) },
    processed: { name: 'Messages processed', ...both(at, ['processed', 'processed'], Infinity) },
  });

const leader = ['leader', 'raft.leader'] as const;
const election = both(timeToEvent, leader, 8000);

export const raft = sampled('term', 1000, {
  elections: { name: 'Elections won', ...both(count, leader, 8000) },
  terms: { name: 'Terms used', ...both(rise, ['term', 'term'], 7000, 20_000) },
  election: { ...time('Time to a new leader'), ...election },
  p10: { ...time('Time to a new leader, p10'), ...election, quantile: 0.1 },
  p50: { ...time('Time to a new leader, p50'), ...election, quantile: 0.5 },
  p90: { ...time('Time to a new leader, p90'), ...election, quantile: 0.9 },
  afterHealing: { ...time('Time from healing to a new leader'), ...both(timeToEvent, leader, 14_000) },
  stepDown: {
    ...time('Time until the leader steps down'),
    ...both(timeToEvent, ['no-quorum', 'raft.step-down'], 8000),
  },
  afterReturn: {
    ...time('Time from the return to a new leader'),
    real: since('serving', 14_000, (from) => timeToEvent('leader', from)),
    model: timeToEvent('raft.leader', 14_000),
  },
});

const confirmed = (name: string, from: number, to: number): Metric => ({
  name,
  ...both(rise, ['confirmed', 'writesConfirmed'], from, to),
});

const resume = (server: string, from: number): Metric => ({
  ...time(`Time from the ${server}'s return to a commit`),
  real: since(`${server}-up`, from, (up) => timeToGrow('confirmed', up)),
  model: timeToGrow('writesConfirmed', from),
});

export const waitingWrites = ['waiting', 'blockedWrites'] as const;

export const replication = sampled('writesConfirmed,lostAfterFailover,writeLatencyP50,blockedWrites', 250, {
  beforeFailover: confirmed('Writes confirmed before the failover', 0, 8000),
  lost: { name: 'Confirmed writes lost', ...both(at, ['lost', 'lostAfterFailover'], Infinity) },
  commit: { ...time('Commit time'), ...both(at, ['p50', 'writeLatencyP50'], 5000) },
  inOutage: confirmed('Writes confirmed in the outage', 6000, 15_000),
  afterStop: confirmed('Writes confirmed after the standby stops', 6000, Infinity),
  waiting: { name: 'Writes waiting at 15 s', ...both(at, waitingWrites, 15_000) },
  standbyBack: resume('standby', 15_250),
  primaryBack: resume('primary', 23_250),
  total: confirmed('Writes confirmed', 0, Infinity),
});
