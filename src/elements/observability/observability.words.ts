/** The observability diagram's main text: facts, status sentence and readouts. */
import { observabilityReadouts, overdueRequests } from '../../models/observability/readouts.ts';
import { fewest, recentMetrics, windowUs } from '../../models/observability/alerts.ts';
import { diagnose } from '../../models/observability/diagnosis.ts';
import type { Diagnosis } from '../../models/observability/diagnosis.ts';
import { durationOf, slowTraceUs } from '../../models/observability/durations.ts';
import type { Span } from '../../models/observability/state.ts';
import { activeSeries, culpritOf, isOverloaded, queuedBatches } from '../../models/observability/views.ts';
import type { Column } from '../../models/observability/views.ts';
import { foldedServiceOf, requestsIn } from '../../models/observability/span-tree.ts';
import type { Fact, Sentence } from '../../story/concept.ts';
import { followedIn } from './drawing/columns.ts';
import { blamedIn, shownIn } from './drawing/open-trace.ts';
import { isOfSignals } from './drawing/layers.ts';
import { shortId } from './short-id.ts';
import type { ObservingMoment, SentenceKey } from './observability.types.ts';
import { observabilityScenarios } from './stories/scenarios.ts';
import { hasTried } from '../../story/reader-actions.ts';
import { asDelay, sampledShare, storyFacts, withDamage } from '../../story/story-facts.ts';
import { keptSinceChange } from './present-verdicts.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import { isSevered } from '../../models/kernel/network-state.ts';
import { boundsUs } from '../../models/observability/histogram.ts';

/** Formats ms, such as `62 ms`, or a dash if unknown. */
export const inMs = (ms: number | null, { text }: Pick<ObservingMoment, 'text'>): string =>
  ms === null ? '–' : text('observability.ms', { ms: Math.round(ms) });

export const percent = (share: number | null, { text }: Pick<ObservingMoment, 'text'>): string =>
  share === null ? '–' : text('observability.percent', { percent: Math.round(share * 100) });

/** Says how many traces were kept since the reader's change. Empty until there are any, and undefined before a change. */
export function keptLately(moment: ObservingMoment): string | undefined {
  const counts = keptSinceChange(moment);
  return counts && (counts.all > 0 ? moment.text('observability.now.kept', counts) : '');
}

export function keptShare(moment: ObservingMoment): string {
  const counts = keptSinceChange(moment);
  if (counts) return percent(sampledShare(counts.kept, counts.all), moment);
  return percent(observabilityReadouts(moment.state, moment.nowUs).tracesKeptShare, moment);
}

/** Names the busiest service of the trace shown, if that is complete, succeeded, and lasted longer than `leastUs`. */
export function slowestSpan(moment: ObservingMoment, leastUs = 0): string | undefined {
  const { state, selected, text } = moment;
  const followed = followedIn(state, selected);
  if (!followed?.trace || !showsTraces(moment)) return undefined;

  const { failed, slowest, ownUs, durationUs } = diagnose(followed.trace.spans);
  if (failed || durationUs <= leastUs || !culpritOf(state, followed, () => slowest)) return undefined;
  const values = {
    name: serviceName(slowest, moment),
    own: Math.round(ownUs / 1000),
    ms: Math.round(durationUs / 1000),
  };
  return text('observability.now.slowest', values);
}

export const showsTraces = ({ settings: { signals } }: ObservingMoment): boolean =>
  signals !== 'logs' && signals !== 'metrics';

/**
 * The bucket of an estimate, if no other requests bear out where in it the estimate lies. Interpolation would turn
 * traces of 1,005 ms into a median of 1,750 ms. The requests from before a change do not count as such evidence.
 */
function bucketWords(moment: ObservingMoment, counts: readonly number[], ms: number): string | undefined {
  const at = boundsUs.findIndex((us) => ms * 1000 <= us);
  const isTop = counts.slice(at + 1).every((count) => count === 0);
  const isAlone = moment.changedUs !== undefined || counts.slice(0, at).every((count) => count === 0);
  if (!isTop || !isAlone) return undefined;

  const from = boundsUs[at - 1] ?? 0;
  const to = boundsUs[at]!;
  return to > 1e6
    ? moment.text('observability.bucket-seconds', { from: from / 1e6, to: to / 1e6 })
    : moment.text('observability.bucket-ms', { from: from / 1000, to: to / 1000 });
}

function percentile(moment: ObservingMoment, rank: 'p50' | 'p95' | 'p99'): Fact {
  const { counts, count, isExact, [rank]: ms } = recentMetrics(moment.state);
  const label = moment.text(`observability.${rank}`);
  if (isExact) return { label, value: inMs(ms, moment) };

  // Buckets would give one request of 338 ms a median of 375 ms.
  if (count < fewest) return { label, value: '–' };
  return { label, value: bucketWords(moment, counts, ms!) ?? `≈${inMs(ms, moment)}` };
}

export const readoutFacts = {
  latencyP50: (moment: ObservingMoment): Fact => percentile(moment, 'p50'),
  latencyP95(moment: ObservingMoment): Fact {
    const isAlert = moment.state.alerts.some(({ name, firing }) => firing && name === 'HighLatency');
    return { ...asDelay(moment, percentile(moment, 'p95')), ...(isAlert && { role: 'warn' }) };
  },
  latencyP99: (moment: ObservingMoment): Fact => percentile(moment, 'p99'),
  activeSeries: ({ state, text }: ObservingMoment): Fact => ({
    label: text('observability.series'),
    value: `${activeSeries(state)}`,
  }),
  tracesKeptShare: (moment: ObservingMoment): Fact => ({
    label: moment.text('observability.kept'),
    value: keptShare(moment),
  }),
  linesPerSecond: ({ state, nowUs, text }: ObservingMoment): Fact => ({
    label: text('observability.line-rate'),
    value: `${Math.round(observabilityReadouts(state, nowUs).linesPerSecond ?? 0)}`,
  }),
  traceDuration(moment: ObservingMoment): Fact {
    const trace = shownIn(moment)?.trace;
    return {
      label: moment.text('observability.trace-took'),
      value: inMs(trace ? durationOf(trace) / 1000 : null, moment),
    };
  },
  rootCause(moment: ObservingMoment): Fact {
    const { text, name } = moment;
    const cause = blamedIn(moment, shownIn(moment));
    return { label: text('observability.cause'), value: cause ? name(cause.service) : '–' };
  },
};

function usualFacts(moment: ObservingMoment): readonly Fact[] {
  const latencies = (['latencyP50', 'latencyP95', 'latencyP99'] as const).map((name) => readoutFacts[name](moment));
  // Those pictures follow no trace by its id.
  if (isOfSignals(moment)) return latencies;

  const followed = followedIn(moment.state, moment.selected);
  return [
    ...latencies,
    // A line shows four readouts, and after a change the failures matter most.
    ...(moment.changedUs === undefined ? [] : [errorFact(moment)]),
    followed === null
      ? readoutFacts.tracesKeptShare(moment)
      : { label: moment.text('observability.followed'), value: shortId(followed.traceId), role: 'span' },
  ];
}

/** Like the latencies, it is what the metrics say of the last second. */
function errorFact(moment: ObservingMoment): Fact {
  const { count, errorShare } = recentMetrics(moment.state);
  const share = count < fewest ? null : errorShare;
  const fact = { label: moment.text('observability.errors'), value: percent(share, moment) };
  return share ? { ...fact, role: 'fail' } : fact;
}

export const withSignalDamage = (moment: ObservingMoment, told: readonly Fact[]): readonly Fact[] =>
  withDamage(moment, told, () => [
    errorFact(moment),
    readoutFacts.latencyP95(moment),
    ...(hasTried(moment, 'sampling') || hasTried(moment, 'tailSampling')
      ? [{ ...readoutFacts.tracesKeptShare(moment), effect: 'main' as const }]
      : []),
  ]);

export const facts = (moment: ObservingMoment): readonly Fact[] =>
  withSignalDamage(moment, storyFacts(observabilityScenarios, moment, readoutFacts) ?? usualFacts(moment));

/** The sentence for a fault in the services or the collector. */
export function faultSentence({ state, nowUs, name, text }: ObservingMoment): Effect | null {
  const { collector, stats, services } = state;
  const say = (key: SentenceKey, values: { readonly [name: string]: string | number } = {}): Sentence => ({
    strong: text(`observability.${key}`, values),
    rest: text(`observability.${key}-rest`, values),
  });
  if (!collector.up) return naming('crash', [collector.id], say('collector-down'));
  const wayIn = services.get('s1');
  if (wayIn?.up === false) return naming('crash', ['s1'], say('way-in-down', { name: name('s1') }));
  const overdue = overdueRequests(state, nowUs);
  if (overdue > 0) return say('overdue', { count: overdue });
  const torn = [...services.values()].find(({ strips }) => strips);
  if (torn !== undefined) return naming('strip-context', [torn.id], say('torn', { name: name(torn.id) }));
  if (isOverloaded(state)) return say('overloaded', { count: queuedBatches(state), dropped: stats.dropped });
  const ageUs = nowUs - (state.stores.points.get('s1')?.atUs ?? 0);
  if (ageUs > windowUs) return say('outdated', { name: name('s1'), seconds: Math.floor(ageUs / 1_000_000) });

  const isHeldUp = collector.frozen || [...services.keys()].every((id) => isSevered(state, id, collector.id));
  return isHeldUp ? { strong: text('observability.now.held-up'), rest: '' } : null;
}

/** The sentence for a request that was slow or failed. */
function causeSentence(moment: ObservingMoment, followed: Column, diagnosis: Diagnosis): Sentence {
  const { state, text } = moment;
  const { ownUs, durationUs } = diagnosis;
  const culprit = culpritOf(state, followed);
  if (!culprit)
    return {
      strong: text(`observability.${diagnosis.failed ? 'failed-one' : 'slow-found'}`),
      rest: text('observability.incomplete-rest'),
    };
  if (diagnosis.failed) return failed(moment, followed, culprit);
  const values = {
    name: serviceName(culprit, moment),
    own: Math.round(ownUs / 1000),
    ms: Math.round(durationUs / 1000),
  };
  // An exemplar leads from the histogram to the trace.
  const leads = state.config.exemplars && (recentMetrics(state).p99 ?? 0) * 1000 > slowTraceUs;
  return {
    strong: text(`observability.${leads ? 'slow-one' : 'slow-found'}`),
    rest: [
      text('observability.slow-one-rest', values),
      state.recording.length > 0 && errorsIn(followed.trace!.spans, moment),
    ]
      .filter(Boolean)
      .join(' '),
  };
}

/** The sentence for what the signals reveal. */
function signalSentence(moment: ObservingMoment): Sentence | null {
  const { state, nowUs, text } = moment;
  const read = observabilityReadouts(state, nowUs);
  const say = (key: SentenceKey, values: { readonly [name: string]: string | number }): Sentence => ({
    strong: text(`observability.${key}`, values),
    rest: text(`observability.${key}-rest`, values),
  });
  if (read.alerts.includes('TooManySeries'))
    return say('many-series', { series: read.activeSeries, product: read.labelProduct });
  const followed = followedIn(state, moment.selected);
  const diagnosis = followed?.trace && diagnose(followed.trace.spans);
  if (diagnosis?.culprit) return causeSentence(moment, followed!, diagnosis);
  // The alert estimates its p95 from buckets, so it also fires for requests that are not quite slow.
  const span = read.alerts.includes('HighLatency') && slowestSpan(moment, slowTraceUs / 2);
  if (span) return { strong: text('observability.alert'), rest: span };
  const { sampling, tailSampling } = state.config;
  if (read.alerts.includes('HighLatency') && sampling > 0 && sampling < 1 && tailSampling === 'none')
    return say('unseen', { times: Math.round(1 / sampling) });
  const kept = keptLately(moment);
  if (read.alerts.length > 0 && kept !== undefined)
    return { strong: text('observability.alert'), rest: text('observability.now.window') };
  if (read.alerts.length > 0) return say('alert', { kept: read.tracesKept, all: read.tracesStarted });
  if (followed?.trace && state.recording.length > 0) return succeeded(moment, followed.trace.spans);
  if (tailSampling === 'none') return null;
  return {
    strong: text('observability.tail'),
    rest: kept ?? text(`observability.tail-${tailSampling}-rest`, { kept: read.tracesKept, all: read.tracesStarted }),
  };
}

const serviceName = (span: Span, { name }: ObservingMoment): string => foldedServiceOf(span) ?? name(span.service);

/** The errors in the trace of a request that succeeded. */
function errorsIn(spans: readonly Span[], moment: ObservingMoment): string | undefined {
  const errors = spans.filter(({ error }) => error);
  return (
    errors[0] &&
    moment.text('observability.succeeded-errors-rest', { count: errors.length, name: serviceName(errors[0], moment) })
  );
}

/** A recorded request that was neither slow nor failed. Its trace can still contain errors and background work. */
function succeeded(moment: ObservingMoment, spans: readonly Span[]): Sentence {
  const { state, nowUs, text } = moment;
  const ms = (us: number): number => (us < 10_000 ? Math.round(us / 10) / 100 : Math.round(us / 1000));
  return {
    strong: text('observability.succeeded', { ms: ms(diagnose(spans).durationUs) }),
    rest:
      errorsIn(spans, moment) ??
      (state.recording.some(({ endUs }) => endUs > nowUs)
        ? progress(moment)
        : text('observability.succeeded-rest', { ms: ms(durationOf({ spans })) })),
  };
}

const progress = ({ state: { recording }, nowUs, text }: ObservingMoment): string =>
  text('observability.replaying-rest', {
    ended: recording.filter(({ endUs }) => endUs <= nowUs).length,
    count: recording.length,
  });

/** A file contains only a selection of traces, so report its failures as a count, not an error rate. */
function recordedFailures({ state, nowUs, text }: ObservingMoment): string {
  const ended = [...requestsIn(state.recording).roots.values()].filter(({ endUs }) => endUs <= nowUs);
  const count = ended.filter(({ error }) => error).length;
  return text(count > 1 ? 'observability.failed-recorded' : 'observability.failed-one', { count, all: ended.length });
}

/** The sentence for a failed trace: the error rate from the metrics, and the details from its log line. */
function failed(moment: ObservingMoment, { logs }: Column, culprit: Span): Sentence {
  const { state, nowUs, text } = moment;
  const percent = Math.round((observabilityReadouts(state, nowUs).errorShare ?? 0) * 100);
  const body = logs.find(({ spanId }) => spanId === culprit.spanId)?.body.replace(/^failed: /, '');
  const values = { percent, name: serviceName(culprit, moment), body: body ?? '' };
  return {
    strong:
      state.recording.length > 0
        ? recordedFailures(moment)
        : text(`observability.${percent > 0 ? 'failed' : 'failed-one'}`, values),
    rest: text(`observability.${body === undefined ? 'failed-bare-rest' : 'failed-rest'}`, values),
  };
}

/** What the metrics count, while nothing else shows a fault. */
export function countedWords({ state, text }: ObservingMoment): string {
  const { count, errorShare } = recentMetrics(state);
  return text('observability.now.counted', { count, errors: Math.round(count * (errorShare ?? 0)) });
}

/** Describes the current state and its cause. */
export function sentence(moment: ObservingMoment, hasFaults = false): Effect {
  const told = faultSentence(moment) ?? signalSentence(moment);
  return told ?? (hasFaults ? { strong: countedWords(moment), rest: '' } : plain(moment));
}

/** The default sentence when there is no trace to follow. */
function plain(moment: ObservingMoment): Sentence {
  const { state, text } = moment;
  const { finished, services, stats, config } = state;
  if (finished.length === 0) {
    if (state.recording.length > 0) return { strong: text('observability.replaying'), rest: progress(moment) };
    const isBusy = [...services.values()].some(({ handling }) => handling.size > 0);
    return { strong: text('observability.quiet'), rest: text(`observability.quiet-${isBusy ? '' : 'idle-'}rest`) };
  }
  const tied = config.sampling === 1 && config.logFormat === 'json' && state.recording.length === 0;
  return tied
    ? { strong: text('observability.steady'), rest: text('observability.steady-rest') }
    : {
        strong: text('observability.calm'),
        rest:
          keptLately(moment) ?? text('observability.calm-rest', { kept: state.counters.tracesKept, all: stats.traces }),
      };
}

/** All readouts. See `observabilityReadouts`. */
export function readouts(moment: ObservingMoment) {
  const { state, nowUs } = moment;
  const followed = shownIn({ ...moment, selected: null });
  const trace = followed?.trace;
  return {
    ...observabilityReadouts(state, nowUs),
    traceDuration: trace ? durationOf(trace) / 1000 : null,
    rootCause: blamedIn(moment, followed)?.service ?? null,
  };
}
