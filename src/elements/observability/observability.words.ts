/** The observability diagram's facts and readouts. */
import { observabilityReadouts } from '../../models/observability/readouts.ts';
import { fewest, recentMetrics } from '../../models/observability/alerts.ts';
import { durationOf } from '../../models/observability/durations.ts';
import { activeSeries } from '../../models/observability/views.ts';
import type { Fact } from '../../story/concept.ts';
import { followedIn } from './drawing/columns.ts';
import { blamedIn, shownIn } from './drawing/open-trace.ts';
import { isOfSignals } from './drawing/layers.ts';
import { shortId } from './short-id.ts';
import type { ObservingMoment } from './observability.types.ts';
import { observabilityScenarios } from './stories/scenarios.ts';
import { hasTried } from '../../story/reader-actions.ts';
import { asDelay, sampledShare, storyFacts, withDamage } from '../../story/story-facts.ts';
import { keptSinceChange } from './present-verdicts.ts';
import { boundsUs } from '../../models/observability/histogram.ts';

/** Formats ms, such as `62 ms`, or a dash if unknown. */
export const inMs = (ms: number | null, { text }: Pick<ObservingMoment, 'text'>): string =>
  ms === null ? '–' : text('observability.ms', { ms: Math.round(ms) });

export const percent = (share: number | null, { text }: Pick<ObservingMoment, 'text'>): string =>
  share === null ? '–' : text('observability.percent', { percent: Math.round(share * 100) });

export function keptShare(moment: ObservingMoment): string {
  const counts = keptSinceChange(moment);
  if (counts) return percent(sampledShare(counts.kept, counts.all), moment);
  return percent(observabilityReadouts(moment.state, moment.nowUs).tracesKeptShare, moment);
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
  if (isExact || ms === null) return { label, value: inMs(ms, moment) };

  // Buckets would give one request of 338 ms a median of 375 ms.
  if (count < fewest) return { label, value: '–' };
  return { label, value: bucketWords(moment, counts, ms) ?? `≈${inMs(ms, moment)}` };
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
