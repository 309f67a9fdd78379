/** Checks the observability readouts against the ledger, and the series against what Prometheus would scrape. */
import { batchBytes } from '../../../../src/models/observability/bytes.ts';
import { prometheusText } from '../../../../src/models/observability/exporters/prometheus.ts';
import type { Batch, ObservabilityState, Point } from '../../../../src/models/observability/state.ts';
import { itemsOf, openAges } from './ledger.ts';
import type { Answered, Ledger, Sight } from './ledger.ts';
import { isClose } from '../support/oracle.ts';
import type { Oracle, ReadoutCheck } from '../support/oracle.ts';
import { cached, hasItems, ratio, sum } from '../support/tally.ts';

type Check = ReadoutCheck<ObservabilityState, Ledger>;

/** A rate over the last ten whole slots of 100 ms. */
const rate =
  (of: (batch: Batch) => number): Check =>
  (value, { ledger, nowUs }) => {
    const now = Math.floor(nowUs / 1e5);
    const recent = ledger.processed.filter(({ slot }) => slot >= now - 10 && slot < now);
    return isClose(
      value,
      ratio(
        sum(recent, ({ batch }) => of(batch)),
        Math.min(10, now) / 10,
      ),
    );
  };

/** OpenTelemetry's default bucket bounds for HTTP durations. */
const boundsMs = [0, 5, 10, 25, 50, 75, 100, 250, 500, 750, 1000, 2500, 5000, 7500, 10_000, Infinity];

/** The errors, then the requests in each bucket. */
const countersOf = cached(({ durationsUs, errors }: Answered): readonly number[] => {
  const counters = boundsMs.map((_, at) => (at === 0 ? errors : 0));
  for (const us of durationsUs) counters[boundsMs.findIndex((ms) => ms > 0 && us <= ms * 1000)]! += 1;
  return counters;
});

/** The increase of the first service's counters over the last second. As in Prometheus, a decrease means a restart. */
function increase({ ledger: { evaluations } }: Sight): { errors: number; buckets: number[]; count: number } {
  const last = evaluations.at(-1);
  const first = evaluations.filter(({ atUs }) => atUs <= last!.atUs - 1e6).at(-1) ?? evaluations[0];
  const [from, to] = [first === last ? undefined : first, last].map((each) => (each ? countersOf(each.answered) : []));
  const isRestarted = from!.some((count, at) => count > to![at]!);
  const [errors = 0, ...buckets] = to!.map((count, at) => count - (isRestarted ? 0 : (from![at] ?? 0)));
  return { errors, buckets, count: sum(buckets, (each) => each) };
}

/** The share of the recent requests that took less than this, if those of a bucket are spread evenly over it. */
export function shareUnder(ms: number, seen: Sight): number {
  const { buckets, count } = increase(seen);
  const rank = sum(buckets.entries(), ([at, each]) => {
    const [low, high] = [boundsMs[at]!, boundsMs[at + 1]!];
    return each * Math.max(0, Math.min(1, (ms - low) / (high - low)));
  });
  return rank / count;
}

/** Whether a latency has the right rank. */
const quantile =
  (share: number): Check =>
  (value, seen) => {
    const { count, errors } = increase(seen);
    if (typeof value !== 'number' || count === errors) return value === null && count === errors;
    const under = shareUnder(value, seen);
    return isClose(under, share) || (value === 10_000 && under < share);
  };

/**
 * A percentile from buckets can exceed the slowest request. It must say that it is an estimate, of several requests, or
 * give a range that holds it.
 */
const estimate =
  (share: number) =>
  ({ value }: { readonly value: string }, seen: Sight): boolean => {
    const { count, errors } = increase(seen);
    if (count < 3 || count === errors) return value === '–';

    const [, from, to, unit] = /^([\d.]+)–([\d.]+) (m?s)$/.exec(value) ?? [];
    const under = (bound?: string): number => shareUnder(Number(bound) * (unit === 's' ? 1000 : 1), seen);
    return unit ? under(from) <= share && share <= under(to) : value.startsWith('≈');
  };

export const facts = { p50: estimate(0.5), p95: estimate(0.95), p99: estimate(0.99) };

/** The samples that Prometheus would scrape from each service's latest export, which is immutable. */
const samples = new WeakMap<Point, number>();

export const scrapedSeries = (state: ObservabilityState): number =>
  sum(state.stores.points, ([id, point]) => {
    if (!samples.has(point)) {
      const text = prometheusText({ ...state, stores: { ...state.stores, points: new Map([[id, point]]) } });
      samples.set(point, text.match(/^[^#\n]/gm)!.length);
    }
    return samples.get(point)!;
  });

const traces = ({ ledger }: Sight, ...fates: readonly string[]): number =>
  [...ledger.traces.values()].filter((fate) => fates.includes(fate)).length;

/** What the collector gave up, and what services produced that was neither acknowledged nor is still in their memory. */
const dropped = ({ state, ledger }: Sight): number =>
  ledger.counts.of('droppedByCollector') +
  ledger.unacknowledged.total -
  sum(state.services.values(), ({ up, sdk }) => (up ? itemsOf(sdk) + itemsOf(sdk.sending) : 0));

export const readouts: NonNullable<Oracle<ObservabilityState, Ledger>['readouts']> = {
  services: (value, { state }) => value === state.config.services.length,
  linesPerSecond: rate(({ logs }) => logs.length),
  spansPerSecond: rate(({ spans }) => spans.length),
  // The size of a batch is an estimate, which the exporters' tests compare with real output.
  'bytesPerSecond.logs': rate((batch) => batchBytes(batch).logBytes),
  'bytesPerSecond.metrics': rate((batch) => batchBytes(batch).metricBytes),
  'bytesPerSecond.traces': rate((batch) => batchBytes(batch).traceBytes),
  activeSeries: (value, { state }) => value === scrapedSeries(state),
  labelProduct: (value, { state }) => value === state.config.labels.reduce((all, { values }) => all * values, 1),
  latencyP50: quantile(0.5),
  latencyP95: quantile(0.95),
  latencyP99: quantile(0.99),
  errorShare(value, seen) {
    const { errors, count } = increase(seen);
    return value === ratio(errors, count);
  },
  requests: (value, { ledger }) => value === ledger.arrivedUs.length,
  errors: (value, { ledger }) => value === ledger.counts.of('errors'),
  refused: (value, seen) =>
    value === seen.ledger.arrivedUs.length - seen.ledger.counts.of('answered') - openAges(seen).length,
  overdue: (value, seen) => value === openAges(seen).filter((us) => us > 1.5e6).length,
  tracesStarted: (value, { ledger }) => value === ledger.traces.size,
  tracesKept: (value, seen) => value === traces(seen, 'kept'),
  tracesKeptShare: (value, seen) => value === ratio(traces(seen, 'kept'), traces(seen, 'kept', 'head', 'tail')),
  sampledOutByHead: (value, seen) => value === traces(seen, 'head'),
  sampledOutByTail: (value, seen) => value === traces(seen, 'tail'),
  contextsLost: (value, { ledger }) => value === ledger.counts.of('contextsLost'),
  alerts: (value, { ledger }) => hasItems(value, ledger.alerts),
  queue: (value, { ledger }) => value === ledger.accepted.length,
  batchesRefused: (value, { ledger }) => value === ledger.counts.of('batchesRefused'),
  dropped: (value, seen) => value === dropped(seen),
};
