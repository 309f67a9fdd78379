/** The condition under which each scenario caption is true, by key. The reader may have changed the planned run. */
import type { ScenarioNote } from '../../../models/kernel/scenario.ts';
import { recentMetrics } from '../../../models/observability/alerts.ts';
import { durationOf, slowTraceUs } from '../../../models/observability/durations.ts';
import { productOf } from '../../../models/observability/series.ts';
import type { AlertName, ObservabilityState, Service } from '../../../models/observability/state.ts';
import { verdictsOn } from '../../../models/observability/verdicts.ts';
import type { Outcome } from '../../../models/observability/verdicts.ts';
import { culpritOf, rootCauseOf } from '../../../models/observability/views.ts';
import type { Column } from '../../../models/observability/views.ts';
import { followedIn } from '../drawing/columns.ts';
import type { Id, ObservingMoment } from '../observability.types.ts';

type Holds = (moment: ObservingMoment, names?: ScenarioNote['names'], values?: ScenarioNote['values']) => boolean;

const all = ({ services }: ObservabilityState): readonly Service[] => [...services.values()];
const isWell = (state: ObservabilityState): boolean =>
  collects(state) &&
  all(state).every(
    ({ up, frozen, strips, failShare, slow }) => up && !frozen && !strips && failShare === null && slow.factor === 1,
  );
const collects = ({ collector: { up, frozen, slow } }: ObservabilityState): boolean => up && !frozen && slow === 1;
const fires = ({ alerts }: ObservabilityState, name: AlertName): boolean =>
  alerts.some((alert) => alert.firing && alert.name === name);
const on =
  (id: string, is: (service: Service) => boolean): Holds =>
  ({ state }) => {
    const service = state.services.get(id);
    return service?.up === true && is(service);
  };
const lastId = ({ services }: ObservabilityState): string => `s${services.size}`;
const onLast =
  (is: (service: Service) => boolean): Holds =>
  (moment) =>
    on(lastId(moment.state), is)(moment);
const isSlowAtTimes: Holds = ({ state }) => all(state).some(({ up, slow }) => up && slow.factor > 1 && slow.share < 1);
const hasUser = ({ config }: ObservabilityState): boolean => config.labels.some(({ name }) => name === 'user');
const areWhole: Holds = ({ state }) => all(state).every(({ strips }) => !strips);

/** Holds if the followed trace's root-cause span has this error status, and a log line with its id. */
const leadsToLog =
  (error: boolean): Holds =>
  ({ state, selected }) => {
    const followed = followedIn(state, selected);
    const culprit = culpritOf(state, followed);
    return culprit?.error === error && followed!.logs.some(({ spanId }) => spanId === culprit.spanId);
  };

/** Holds if the followed request succeeded slowly, and satisfies `is`. */
const ofSlowRequest =
  (is: (column: Column, state: ObservabilityState) => boolean): Holds =>
  ({ state, selected }) => {
    const followed = followedIn(state, selected);
    return followed?.error === false && followed.durationUs > slowTraceUs && is(followed, state);
  };

const warningsIn = (state: ObservabilityState) =>
  state.stores.logs.filter(({ service, severity }) => service === lastId(state) && severity === 'WARN');

const recordsAll: Holds = ({ state: { config } }) => config.sampling === 1 && config.tailSampling === 'none';

/** The requests that each policy of tail sampling is meant to keep. */
const wantedBy = { none: [], errors: ['failed'], slow: ['slow'], 'errors-and-slow': ['slow', 'failed'] } as const;

const keepsWanted =
  (policy: keyof typeof wantedBy): Holds =>
  ({ state }) => {
    const fates = (...wanted: readonly Outcome[]) => verdictsOn(state, ...wanted).map(({ isKept }) => isKept);
    const wanted = fates(...wantedBy[policy]);
    const normal = fates('normal');
    const dropsMost = 2 * normal.filter(Boolean).length < normal.length;
    return state.config.tailSampling === policy && wanted.length > 0 && wanted.every(Boolean) && dropsMost;
  };

const missesAtHead = (state: ObservabilityState): boolean =>
  state.config.sampling < 1 && verdictsOn(state, 'slow', 'failed').some(({ sampled }) => !sampled);

export const captions: { readonly [id in Id]?: Holds } = {
  'observability.note.three-signals': ({ state }) =>
    collects(state) && state.config.sampling === 1 && state.config.tailSampling === 'none',
  'observability.note.tail': (moment) => {
    const { p50 } = recentMetrics(moment.state);
    return isSlowAtTimes(moment) && fires(moment.state, 'HighLatency') && p50 !== null && p50 * 1000 < slowTraceUs;
  },
  'observability.note.one-trace': leadsToLog(false),
  'observability.note.repaired': ({ state }) => isWell(state),
  'observability.note.even': ({ state }) =>
    isWell(state) && state.config.errorRate === 0 && state.alerts.every(({ firing }) => !firing),
  'observability.note.slow-database': on('s5', ({ slow }) => slow.factor > 1 && slow.share === 1),
  'observability.note.errors-rise': on('s4', ({ failShare }) => failShare === 0.6),
  'observability.note.few-series': ({ state }) => !hasUser(state) && productOf(state.config.labels) === 12,
  'observability.note.user-label': ({ state }) => hasUser(state),
  'observability.note.label-gone': ({ state }) => !hasUser(state),
  'observability.note.whole-traces': areWhole,
  'observability.note.torn-traces': on('s4', ({ strips }) => strips),
  'observability.note.whole-again': areWhole,
  'observability.note.head-misses': (moment) =>
    moment.state.config.sampling === 0.1 &&
    isSlowAtTimes(moment) &&
    [...moment.state.stores.traces.values()].every((trace) => durationOf(trace) <= slowTraceUs),
  'observability.note.tail-decides': ({ state: { config } }) =>
    config.sampling === 1 && config.tailSampling === 'errors-and-slow',
  'observability.note.something-fails': on('s5', ({ failShare }) => (failShare ?? 0) > 0),
  'observability.note.follow-exemplar': ({ state, selected }) =>
    state.alerts.some(({ firing }) => firing) &&
    state.config.exemplars &&
    (followedIn(state, selected)?.trace ?? null) !== null,
  'observability.note.read-the-log': leadsToLog(true),
  'observability.note.backpressure': ({ state: { collector } }) => collector.up && collector.slow > 1,
  'observability.note.catches-up': ({ state }) => collects(state) && state.stats.dropped > 0,
  'observability.note.reports': ({ state }) => collects(state) && state.config.sampling > 0,
  'observability.note.lines': ({ state }) => collects(state),
  'observability.note.counts': ({ state }) => collects(state),
  'observability.note.spans': areWhole,
  'observability.note.same-id': (moment) => areWhole(moment) && moment.state.config.logFormat === 'json',
  'observability.note.slows': onLast(({ slow }) => slow.factor > 1),
  'observability.note.partly-slow': onLast(({ slow }) => slow.factor > 1 && slow.share === 0.2),
  'observability.note.alert': ({ state }) => fires(state, 'HighLatency'),
  'observability.note.not-where': ({ state }) => fires(state, 'HighLatency'),
  'observability.note.warning': ({ state }) => warningsIn(state).length > 0,
  'observability.note.warning-id': ({ state }) => Boolean(warningsIn(state).at(-1)?.traceId),
  'observability.note.warning-no-id': ({ state }) => warningsIn(state).at(-1)?.traceId === null,
  // This does not ask for the root cause, which is unknown for a moment whenever the followed trace is still arriving.
  'observability.note.callers-wait': ({ state, selected }) =>
    state.services.size > 1 && (followedIn(state, selected)?.durationUs ?? 0) > slowTraceUs,
  'observability.note.failed-span': ({ state, selected }) =>
    culpritOf(state, followedIn(state, selected))?.error === true,
  'observability.note.head-decides': ({ state: { config } }, _, values) =>
    config.sampling < 1 && (!values || Math.abs(Number(values['percent']) - 100 * config.sampling) < 0.001),
  'observability.note.tail-waits': ({ state }) => state.config.tailSampling !== 'none',
  'observability.note.some-bad': (moment) =>
    onLast(({ slow }) => slow.factor > 1 && slow.share < 1)(moment) && moment.state.history.some(({ error }) => error),
  'observability.note.head-loses': ({ state }) => missesAtHead(state),
  'observability.note.head-first': ({ state }) => state.config.tailSampling !== 'none' && missesAtHead(state),
  'observability.note.kept-errors': keepsWanted('errors'),
  'observability.note.kept-slow': keepsWanted('slow'),
  'observability.note.kept-errors-and-slow': keepsWanted('errors-and-slow'),
  'observability.note.tail-late': ({ state }) =>
    verdictsOn(state, ...wantedBy[state.config.tailSampling]).some(({ sampled, isKept }) => sampled && !isKept),
  'observability.note.label-series': ({ state }) => state.config.labels.length > 0,
  'observability.note.full-cost': recordsAll,
  'observability.note.slow-span'({ state, selected }) {
    const isBlamed = [...state.stores.traces.values()]
      .map(rootCauseOf)
      .some((span) => span?.service === lastId(state) && !span.error);
    // The trace shown may be about another slow service.
    const trace = followedIn(state, selected)?.trace;
    const shown = (trace && rootCauseOf(trace)?.service) || lastId(state);
    return isBlamed && (shown === lastId(state) || state.services.get(shown)?.slow.factor === 1);
  },
  'observability.note.rest-lost': ({ state }) => state.config.sampling < 1,
  'observability.note.all-slow': onLast(({ slow }) => slow.factor > 1 && slow.share === 1),
  'observability.note.all-recorded': recordsAll,
  'observability.note.blamed': ofSlowRequest(
    (column, state) => column.trace!.spans.length === state.services.size && culpritOf(state, column) !== null,
  ),
  'observability.note.span-missing': ofSlowRequest(({ torn }, { services }) =>
    torn.some(({ spans }) =>
      spans.some(({ service, parentSpanId }) => parentSpanId === null && services.get(service)!.slow.factor > 1),
    ),
  ),
  'observability.note.unlinked': ofSlowRequest(
    ({ logs }) => logs.length > 0 && logs.every(({ traceId }) => traceId === null),
  ),
};
