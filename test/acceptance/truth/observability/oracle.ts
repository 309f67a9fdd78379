/** Checks observability claims against the stored spans, logs and metrics, and the injected faults. */
import { decisionWaitUs } from '../../../../src/models/observability/collector.ts';
import type { ObservabilityState, Service, Span, StoredTrace } from '../../../../src/models/observability/state.ts';
import { fatesOf, keepsEvery, tallies } from './fates.ts';
import { begin, note, openAges } from './ledger.ts';
import type { Ledger, Sight } from './ledger.ts';
import { facts, readouts, scrapedSeries, shareUnder } from './readouts.ts';
import { settings } from './settings.ts';
import type { Claim, Oracle } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { at } from '../support/scripts.ts';
import { isSevered } from '../../../../src/models/kernel/network-state.ts';
import { idsIn } from '../support/fault-claims.ts';

type Says = Claim<ObservabilityState, Ledger>;

const service = ({ state }: Sight, id: unknown): Service => state.services.get(String(id))!;
const traces = ({ state }: Sight): readonly StoredTrace[] => [...state.stores.traces.values()];
const lasts = ({ spans }: StoredTrace): number =>
  Math.max(...spans.map(({ endUs }) => endUs)) - Math.min(...spans.map(({ startUs }) => startUs));
const isSlow = (trace: StoredTrace): boolean => lasts(trace) > 300_000;
const hasError = ({ spans }: StoredTrace): boolean => spans.some(({ error }) => error);
const fires = ({ state }: Sight, name?: string): boolean =>
  state.alerts.some((alert) => alert.firing && (name === undefined || alert.name === name));

/** A service's self time in a trace, in µs, summed over the intervals between span boundaries. */
function spentBy(id: string, { spans }: StoredTrace): number {
  const moments = [...new Set(spans.flatMap(({ startUs, endUs }) => [startUs, endUs]))].sort((a, b) => a - b);
  const covers = ({ startUs, endUs }: Span, at: number): boolean => startUs <= at && at < endUs;
  return moments.slice(0, -1).reduce((sum, at, n) => {
    const own = spans.filter(
      (span) =>
        span.service === id &&
        covers(span, at) &&
        !spans.some((call) => call.parentSpanId === span.spanId && covers(call, at)),
    );
    return sum + own.length * (moments[n + 1]! - at);
  }, 0);
}

/** Whether the service took the most time. Waiting for a call whose span is missing only looks like work. */
const tookLongest = (id: unknown, trace: StoredTrace, { ledger }: Sight): boolean =>
  trace.spans.every(
    ({ service, spanId }) =>
      spentBy(service, trace) <= spentBy(String(id), trace) &&
      (service !== id || trace.spans.filter((call) => call.parentSpanId === spanId).length >= ledger.calls.of(spanId)),
  );
const slowedDown = (id: unknown, seen: Sight): boolean =>
  traces(seen).some((trace) => isSlow(trace) && tookLongest(id, trace, seen));

/** The entry service's error percentage over the last second, according to its metrics. */
function errorPercent({ state: { stores } }: Sight): number {
  const last = stores.history.at(-1),
    first = stores.history.length > 1 ? stores.history[0] : undefined;
  if (last === undefined) return 0;
  const isAnew =
    first === undefined ||
    first.errors > last.errors ||
    first.histogram.counts.some((count, at) => count > last.histogram.counts[at]!);
  const count = last.histogram.count - (isAnew ? 0 : first.histogram.count);
  return count === 0 ? 0 : Math.round((100 * (last.errors - (isAnew ? 0 : first.errors))) / count);
}

/** Failed spans with no failed child, which is where errors originate. */
const origins = (seen: Sight): readonly Span[] =>
  traces(seen).flatMap(({ spans }) =>
    spans.filter(({ error, spanId }) => error && !spans.some((call) => call.error && call.parentSpanId === spanId)),
  );
const linesOf = ({ state }: Sight, { spanId }: Span): readonly string[] =>
  state.stores.logs.filter((line) => line.spanId === spanId).map(({ body }) => body);

const decides =
  (...kinds: readonly string[]): Says =>
  (_, { state }) =>
    kinds.includes(state.config.tailSampling);
const all = ({ state }: Sight): readonly Service[] => [...state.services.values()];
const isSlowed = (seen: Sight): boolean => all(seen).some(({ slow }) => slow.factor > 1 && slow.share > 0);
const isPercent = (percent: unknown, share: number): boolean => Math.abs(Number(percent) - 100 * share) < 0.001;

const metricsAgeUs = ({ state, nowUs }: Sight): number => nowUs - (state.stores.points.get('s1')?.atUs ?? 0);

const sentences: { readonly [key: string]: Says | typeof part } = {
  subtitle: ({ services }, { state }) => services === state.services.size,
  'subtitle-slow': ({ services }, seen) => services === seen.state.services.size && traces(seen).some(isSlow),
  'subtitle-failed': ({ services }, seen) => services === seen.state.services.size && traces(seen).some(hasError),
  'collector-down': (_, { state }) => !state.collector.up,
  'collector-down-rest': (_, { state }) => !state.collector.up,
  'way-in-down': ({ name }, seen) => !service(seen, name).up,
  'way-in-down-rest': ({ name }, seen) => name === 's1' && !service(seen, 's1').up,
  torn: ({ name }, seen) => service(seen, name).strips,
  'torn-rest': (_, { state }) => [...state.services.values()].some(({ strips }) => strips),
  overdue: (_, seen) => openAges(seen).some((us) => us > 1.5e6),
  'overdue-rest': (_, { state }) => (state.stores.points.get('s1')?.histogram.count ?? 0) <= state.stats.answered,
  outdated: (_, seen) => metricsAgeUs(seen) > 1e6,
  'outdated-rest': ({ name }, seen) => name === 's1' && metricsAgeUs(seen) > 1e6,
  overloaded: (_, { state }) => state.collector.queue.length > 0,
  'overloaded-rest': (_, { ledger }) => ledger.counts.of('batchesRefused') > 0,
  'many-series': ({ limit }, { state }) => scrapedSeries(state) > Number(limit),
  'many-series-rest': ({ product }, { state }) =>
    product === state.config.labels.reduce((all, { values }) => all * values, 1),
  'failed-one': (_, seen) => origins(seen).length > 0,
  'failed-rest': ({ name, body }, seen) =>
    origins(seen).some(
      (span) => span.service === name && linesOf(seen, span).some((line) => line.endsWith(String(body))),
    ),
  'failed-bare-rest': ({ name }, seen) =>
    origins(seen).some((span) => span.service === name && linesOf(seen, span).length === 0),
  'slow-found': (_, seen) => traces(seen).some(isSlow),
  'slow-one-rest': ({ name, own, ms }, seen) =>
    traces(seen).some(
      (trace) =>
        Math.round(lasts(trace) / 1000) === ms &&
        Math.round(spentBy(String(name), trace) / 1000) === own &&
        tookLongest(name, trace, seen),
    ),
  'incomplete-rest': (_, seen) =>
    traces(seen).some(
      ({ spans }) =>
        spans.every(({ parentSpanId }) => parentSpanId !== null) ||
        spans.some(
          ({ spanId }) => spans.filter((call) => call.parentSpanId === spanId).length < seen.ledger.calls.of(spanId),
        ),
    ),
  alert: (_, { ledger }) => ledger.counts.of('latencyAlerts') > 0,
  'alert-rest': (_, seen) => !isSlowed(seen),
  steady: (_, seen) => seen.state.config.sampling === 1 && metricsAgeUs(seen) <= 1e6,
  'steady-rest': (_, { state }) => state.config.logFormat === 'json',
  'steady-text-rest': (_, { state }) => state.config.logFormat === 'text',
  quiet: (_, { state }) => state.finished.length === 0,
  'quiet-rest': part,
};

/** The results of a reader's actions. */
const reactions: { readonly [key: string]: Says | typeof part } = {
  rate: ({ count }, { state }) => count === state.config.requestRate,
  errors: ({ percent }, { state }) => isPercent(percent, state.config.errorRate),
  'errors-rest': part,
  loss: ({ percent }, { state }) => isPercent(percent, state.config.loss),
  'loss-rest': (_, { state }) => state.config.loss > 0,
  'head-rest': (_, { state }) => state.config.sampling < 1,
  'tail-rest': decides('errors', 'slow', 'errors-and-slow'),
  head: ({ percent }, { state }) => Math.abs(Number(percent) - 100 * state.config.sampling) <= 0.05,
  'tail-errors': decides('errors'),
  'tail-slow': decides('slow'),
  'tail-errors-and-slow': decides('errors-and-slow'),
  queued: (_, { state: { collector } }) => collector.up && !collector.frozen && collector.slow > 1,
  'queued-rest': part,
  'partly-slow': ({ node, share, factor }, seen) =>
    service(seen, node).slow.factor === factor && Math.round(100 * service(seen, node).slow.share) === share,
  'held-up': (_, { state }) =>
    state.collector.frozen || [...state.services.keys()].every((id) => isSevered(state, id, 'o1')),
  blocked: ({ names }, seen) =>
    idsIn(names).every((id) => {
      const { up, frozen } = service(seen, id);
      return !up || frozen || [...seen.state.services.keys()].some((other) => isSevered(seen.state, id, other));
    }),
  'blocked-rest': (_, seen) => service(seen, 's1').up && !service(seen, 's1').frozen,
  unheard: ({ names }, { state }) => idsIn(names).every((id) => isSevered(state, id, 'o1')),
  fails: (_, seen) => all(seen).some(({ failShare }) => failShare !== null),
  leads: ({ name }, seen) => origins(seen).some(({ service }) => service === name),
  slow: (_, seen) => isSlowed(seen),
  slowest: ({ name }, seen) => traces(seen).some((trace) => tookLongest(name, trace, seen)),
  'timed-out': (_, { ledger }) => ledger.counts.of('timeouts') > 0,
  'error-alert': (_, seen) => fires(seen, 'HighErrorRate'),
  lags: (_, seen) => seen.nowUs - seen.ledger.repairedUs < (fires(seen) ? 3e6 : 1.5e6),
  'lags-rest': part,
};

const ails = (id: string, how: (service: Service) => boolean): Says => {
  return (_, seen) => how(service(seen, id));
};
const isWell: Says = (_, { state }) =>
  [...state.services.values()].every(
    ({ up, strips, failShare, slow }) => up && !strips && failShare === null && slow.factor === 1,
  );
const labelled =
  (is: boolean): Says =>
  (_, { state }) =>
    state.config.labels.some(({ name }) => name === 'user') === is;
const whole: Says = (_, { state }) => [...state.services.values()].every(({ strips }) => !strips);
const recordsAll: Says = (_, { state: { config } }) => config.sampling === 1 && config.tailSampling === 'none';
const slowShares = ({ state }: Sight): readonly number[] =>
  [...state.services.values()].flatMap(({ slow }) => (slow.factor > 1 ? slow.share : []));
const isLogged = ({ traceId }: StoredTrace, { state }: Sight): boolean =>
  state.stores.logs.some((line) => line.traceId === traceId);

const warns =
  (hasId: boolean): Says =>
  ({ service: id }, { state }) =>
    state.stores.logs.some((line) => line.service === id && line.body.includes('slow') && !!line.traceId === hasId);

const captions: { readonly [key: string]: Says } = {
  'three-signals': (_, { state }) => state.collector.up && state.config.sampling === 1,
  tail: (_, seen) => fires(seen, 'HighLatency') && [...seen.state.services.values()].some(({ slow }) => slow.share < 1),
  'one-trace': (_, seen) => traces(seen).some(isSlow) && seen.state.config.logFormat === 'json',
  repaired: isWell,
  even: (values, seen, event) => isWell(values, seen, event) === true && !fires(seen),
  'slow-database': ails('s5', ({ slow }) => slow.factor > 1 && slow.share === 1),
  'errors-rise': ails('s4', ({ failShare }) => failShare === 0.6),
  'few-series': (_, { state }) => state.config.labels.reduce((all, { values }) => all * values, 1) === 12,
  'user-label': labelled(true),
  'label-gone': labelled(false),
  'whole-traces': whole,
  'torn-traces': ails('s4', ({ strips }) => strips),
  'whole-again': whole,
  'head-misses': (_, seen) => seen.state.config.sampling === 0.1 && !traces(seen).some(isSlow),
  'tail-decides': decides('errors-and-slow'),
  'something-fails': ails('s5', ({ failShare }) => failShare !== null),
  'follow-exemplar': (_, seen) => fires(seen) && seen.state.config.exemplars && traces(seen).length > 0,
  'read-the-log': (_, seen) => origins(seen).some((span) => linesOf(seen, span).length > 0),
  backpressure: (_, { state }) => state.collector.slow > 1,
  'catches-up': (_, { state }) => state.collector.up && state.collector.slow === 1,
  reports: (_, { state }) => state.collector.up && state.config.sampling > 0,
  lines: (_, { state }) => state.collector.up,
  counts: (_, { state }) => state.collector.up,
  spans: whole,
  'same-id': (values, seen, event) => whole(values, seen, event) && seen.state.config.logFormat === 'json',
  slows: ({ service: id }, seen) => service(seen, id).slow.factor > 1,
  'one-slows': (_, seen) => slowShares(seen).length > 0,
  'partly-slow': (_, seen) => slowShares(seen).includes(0.2),
  'all-slow': (_, seen) => slowShares(seen).includes(1),
  'tail-hidden': (_, seen) =>
    fires(seen, 'HighLatency') && shareUnder(300, seen) >= 0.5 && shareUnder(300, seen) <= 0.95,
  'median-rises': (_, seen) => shareUnder(300, seen) <= 0.5,
  blamed: (_, seen) => traces(seen).some((trace) => isSlow(trace) && trace.spans.length === seen.state.services.size),
  'span-missing': (_, seen) =>
    traces(seen).some(({ spans }) =>
      spans.some(
        (span) => span.parentSpanId === null && span.service !== 's1' && service(seen, span.service).slow.factor > 1,
      ),
    ),
  'no-id': (_, { state }) => state.config.logFormat === 'text',
  'id-finds': (_, seen) => traces(seen).some((trace) => isSlow(trace) && isLogged(trace, seen)),
  unlinked: (_, seen) => traces(seen).some((trace) => isSlow(trace) && !isLogged(trace, seen)),
  alert: (_, seen) => fires(seen, 'HighLatency'),
  'not-where': (_, seen) => fires(seen, 'HighLatency'),
  warning: ({ service: id }, { state }) =>
    state.stores.logs.some((line) => line.service === id && line.body.includes('slow')),
  'slow-span': ({ service: id }, seen) => slowedDown(id, seen),
  'all-recorded': recordsAll,
  'full-cost': recordsAll,
  'sample-cost': (_, { state }) => state.config.sampling === 0.1 && state.config.tailSampling === 'none',
  'one-in-ten': (_, { state }) => state.config.sampling === 0.1 && state.config.tailSampling === 'none',
  'warning-id': warns(true),
  'warning-no-id': warns(false),
  'callers-wait': (_, seen) => traces(seen).some((trace) => isSlow(trace) && spentBy('s1', trace) < lasts(trace)),
  'failed-span': (_, seen) => origins(seen).length > 0,
  'head-decides': reactions['head'] as Says,
  'tail-waits': decides('errors', 'slow', 'errors-and-slow'),
  'some-bad': ({ service: id }, seen) => service(seen, id).slow.factor > 1 && seen.state.stats.errors > 0,
  'head-loses': (_, seen) => fatesOf(seen, 'slow', 'failed').includes('head'),
  'head-first': (_, seen) =>
    seen.state.config.tailSampling !== 'none' && fatesOf(seen, 'slow', 'failed').includes('head'),
  'tail-late': (_, seen) => decisionWaitUs === 600_000 && fatesOf(seen, 'slow', 'failed').includes('tail'),
  'kept-errors': keepsEvery('failed'),
  'kept-slow': keepsEvery('slow'),
  'kept-errors-and-slow': keepsEvery('slow', 'failed'),
  'label-series': (_, { state }) => state.config.labels.length > 0,
  'rest-lost': (_, { state }) => state.config.sampling < 1,
};

/** Whether the estimate of the p95 rounds to this duration. */
const isQuantile = (share: number, ms: unknown, seen: Sight): boolean =>
  shareUnder(Number(ms) - 0.51, seen) <= share && shareUnder(Number(ms) + 0.51, seen) >= share;
const ofSome =
  (holds: (service: Service, values: Parameters<Says>[0]) => boolean): Says =>
  (values, { state }) =>
    [...state.services.values()].some((each) => holds(each, values));
const inFlight =
  (kind: string): Says =>
  ({ from, to }, { state }) =>
    [...state.network.inFlight.values()].some(
      ({ message }) => message.kind === kind && message.from === from && message.to === to,
    );
const hasFate =
  (fate: string, overUs = -1): Says =>
  (_, { state, ledger }) =>
    state.finished.some(({ traceId, durationUs }) => ledger.traces.get(traceId) === fate && durationUs > overUs);

const pictureWords: { readonly [key: string]: Says | typeof part } = {
  logs: part,
  metrics: part,
  traces: part,
  'harm.found': ({ name, own, total }, seen) =>
    traces(seen).some(
      (trace) =>
        tookLongest(name, trace, seen) &&
        Math.round(spentBy(String(name), trace) / 1000) === own &&
        Math.abs(lasts(trace) / 1000 - Number(total)) <= 1,
    ),
  'harm.limit': ({ ms }) => ms === 300,
  'harm.unknown': (_, seen) => fires(seen, 'HighLatency'),
  // The name of a stretch of the axis.
  'too-slow': part,
  axis: part,
  'p95-under': ({ ms }, seen) => isQuantile(0.95, ms, seen),

  // A tick of the axis, or the length of a span.
  ms: ({ ms }, seen) =>
    [0, 50, 300, 1000].includes(Number(ms)) ||
    traces(seen).some(({ spans }) => spans.some(({ startUs, endUs }) => Math.round((endUs - startUs) / 1000) === ms)),
  'p95-share': (_, seen) => shareUnder(10_000, seen) >= 0.95,
  firing: (_, { ledger }) => ledger.alerts.size > 0,
  trace: ({ id }, seen) => traces(seen).some(({ traceId }) => traceId.includes(String(id))),
  'verdicts.key': ({ count }, seen) => count === fatesOf(seen, 'normal', 'slow', 'failed').length,
  'verdicts.normal': tallies('normal'),
  'verdicts.slow': tallies('slow'),
  'verdicts.failed': tallies('failed'),
  'trace-kept': hasFate('kept'),
  'trace-dropped': hasFate('head'),
  'slow-kept': hasFate('kept', 300_000),
  'slow-dropped': (_, seen) =>
    seen.state.finished.some(
      ({ request, traceId, durationUs }) =>
        seen.ledger.traces.get(traceId) === 'head' &&
        durationUs > 300_000 &&
        !traces(seen).some(({ spans }) => spans.some((span) => span.request === request)),
    ),
  median: ({ ms }, seen) => isQuantile(0.5, ms, seen),
  // The service's span of some request is in another trace than the request's first.
  'per-request': part,
  'latest-requests': part,
  unanswered: ({ ms }, { ledger, nowUs }) =>
    [...ledger.handling.values()].some(
      ({ request }) => Math.floor((nowUs - ledger.arrivedUs[request - 1]!) / 1000) === ms,
    ),
  'no-span': ({ name }, seen) =>
    traces(seen).some(({ traceId, spans }) =>
      spans.some(
        ({ service, request }) =>
          service === name && seen.state.finished.some((each) => each.request === request && each.traceId !== traceId),
      ),
    ),
  slow: ofSome(({ slow }, { factor }) => slow.factor === factor),
  fails: ofSome(({ failShare }, { percent }) => Math.round(100 * failShare!) === percent),
  error: (_, seen) => origins(seen).length > 0,
  'no-context': ofSome(({ strips }) => strips),
  spoken: ofSome(({ handling }, { open }) => handling.size === open),
  'spoken-slow': ofSome(({ handling, slow }, { open, factor }) => handling.size === open && slow.factor === factor),
  'message.call': inFlight('call'),
  'message.answer': inFlight('answer'),
  'message.export': inFlight('export'),
  'spoken-collector': ({ count }, { state: { collector } }) =>
    count === collector.queue.length + (collector.working ? 1 : 0),
};

const events: { readonly [key: string]: Says } = {
  span: (_, __, event) => event!.data['status'] === 'ok',
  'span-failed': (_, __, event) => event!.data['status'] === 'error',
  log: (_, { state }, event) => state.services.has(event!.node!),
  metric: (_, { state }, event) => state.services.has(event!.node!) || event!.node === 'o1',
  'out-by-head': (_, { state }) => state.config.sampling < 1,
  'out-by-tail': (_, { state }, event) => state.collector.decided.get(event!.data['traceId'] as never) === 'out',
  alert: (_, seen, event) => fires(seen, String(event!.data['name'])),
  'alert-ends': (_, seen, event) => !fires(seen, String(event!.data['name'])),
  'propagation-lost': (_, seen, event) => service(seen, event!.node).strips,
  fail: ({ node, share }, seen) => Math.round(100 * service(seen, node).failShare!) === share,
  'fail-ends': (_, seen, event) => service(seen, event!.node).failShare === null,
  crash: (_, { state }, event) => !(state.services.get(event!.node!) ?? state.collector).up,
};

const keyed = (prefix: string, claims: { readonly [key: string]: Says | typeof part }) =>
  Object.fromEntries(Object.entries(claims).map(([key, claim]) => [`observability.${prefix}${key}`, claim]));

export const oracle: Oracle<ObservabilityState, Ledger> = {
  begin,
  note,
  hasReactions: true,
  quotesWritten: true,
  claims: {
    ...keyed('alert.', { HighLatency: part, HighErrorRate: part, TooManySeries: part }),
    ...keyed('', sentences),
    ...keyed('', pictureWords),
    ...keyed('note.', captions),
    ...keyed('now.', reactions),
    ...keyed('setting.', settings),
    ...keyed('say.', events),
  },
  facts: {
    ...facts,
    Series: ({ value }, { state }) => Number(value) === scrapedSeries(state),
    'Trace duration': ({ value }, seen) =>
      value === '–' || traces(seen).some((trace) => Math.round(lasts(trace) / 1000) === parseInt(value)),
    'Root cause': ({ value }, seen) =>
      value === '–' || origins(seen).some((span) => span.service === value) || slowedDown(value, seen),
  },
  factsAfterChange: {
    ...facts,
    Errors: ({ value }, seen) => value === '–' || Number.parseFloat(value) === errorPercent(seen),
  },
  readouts: {
    ...readouts,
    traceDuration: (value, seen) =>
      value === null
        ? seen.state.finished.slice(-1).every(({ traceId }) => !seen.state.stores.traces.has(traceId))
        : traces(seen).some((trace) => lasts(trace) / 1000 === value),
    rootCause: (value, seen) =>
      value === null || origins(seen).some((span) => span.service === value) || slowedDown(value, seen),
  },
  scripts: [
    // Requests become overdue while the first service is frozen.
    { settings: {}, actions: [at(100, 'freeze', 's1')], untilMs: 2000, everyMs: 100 },
    // The spans of the slow service arrive after those of its caller, and later not at all.
    {
      settings: { services: 'shop,payment,stock' },
      actions: [at(0, 'slow', 's3', { factor: 30 }), at(2500, 'cut', 's3-o1')],
      untilMs: 4000,
    },
    // The collector's queue fills up, and after a crash it decides again on traces that it has seen.
    {
      settings: { requestRate: '40', tailSampling: 'errors' },
      actions: [
        at(0, 'slow', 'o1', { factor: 100 }),
        at(2000, 'crash', 'o1'),
        at(2100, 'recover', 'o1'),
        at(2100, 'slow', 'o1', { factor: 1 }),
      ],
      untilMs: 3500,
      everyMs: 100,
    },
  ],
  settings: {
    services: ['a,b,c', 'a > b > c > d, e', 'edge,shop,stock,pay,db,mail'],
    labels: ['route:4', 'route:4,status:3,user:800'],
  },
  actions: () => [
    { action: 'request', args: { count: 10 } },
    { action: 'slow', target: 's2', args: { factor: 10 } },
    { action: 'slow', target: 's1', args: { factor: 20, share: 0.2 } },
    { action: 'fail', target: 's2', args: { share: 0.5 } },
  ],
};
