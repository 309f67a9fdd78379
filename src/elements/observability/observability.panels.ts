/** The observability cards, table and inspector. */
import { recentMetrics } from '../../models/observability/alerts.ts';
import { durationOf } from '../../models/observability/durations.ts';
import { boundsUs } from '../../models/observability/histogram.ts';
import { isCut } from '../../models/kernel/network-state.ts';
import {
  activeAt,
  culpritOf,
  nestedSpans,
  observabilityReadouts,
  ownTimeOf,
  seriesOf,
} from '../../models/observability/readouts.ts';
import type { Column } from '../../models/observability/readouts.ts';
import { collectorId } from '../../models/observability/state.ts';
import type { Message, Service, Span } from '../../models/observability/state.ts';
import { callsOf } from '../../models/observability/views.ts';
import type { Card, Inspection, Table } from '../../story/concept.ts';
import { labelledFields } from '../../story/text/format.ts';
import { followedIn } from './drawing/columns.ts';
import { clientId } from './drawing/layout.ts';
import { BUCKETS, exemplarBucket } from './drawing/metrics.ts';
import { roleOf } from './drawing/services.ts';
import { waterfallOf } from './drawing/waterfall.ts';
import { inMs, keptShare, percent, withSignalDamage } from './observability.words.ts';
import { shortId } from './short-id.ts';
import type { ObservabilityAction } from '../../models/observability/actions.ts';
import type { Key, ObservingMoment } from './observability.types.ts';
import { keyName } from '../../story/text/node-names.ts';

export { captions } from './stories/conditions.ts';
export { mainSettings } from './observability.main-settings.ts';

const rowsAtMost = 8;

/** `s3 · GET /orders`, indented by its depth. */
function spanLabel({ name }: ObservingMoment, { service, name: operation }: Span, depth: number): string {
  const isServiceName = operation === name.alias(service) || keyName(name, operation) === name(service);
  return `${'\u2002'.repeat(Math.min(depth, 6))}${name(service)}${isServiceName ? '' : ` · ${keyName(name, operation)}`}`;
}

/** Shows spans as a waterfall, each below its caller. Large traces keep the root cause and the longest spans. */
function waterfall(moment: ObservingMoment, column: Column): Card | null {
  const { state, text } = moment;
  const { traceId, trace } = column;
  if (trace === null) return null;
  const culprit = culpritOf(state, column);
  return {
    kind: 'bars',
    title: text('observability.card.trace', { id: shortId(traceId) }),
    note: text('observability.ms', { ms: Math.round(durationOf(trace) / 1000) }),
    rows: waterfallOf(trace, rowsAtMost).map(({ span, depth, from, share, ms }) => ({
      label: spanLabel(moment, span, depth),
      role: span.error ? 'fail' : 'span',
      share,
      from,
      dim: culprit !== null && span.spanId !== culprit.spanId,
      value: text('{ms}', { ms }),
    })),
  };
}

const { first, last } = BUCKETS;

/** A value's position across the columns, 0–1. Interpolates linearly within a bucket, as the quantile estimate does. */
function placeOf(ms: number): number {
  const us = ms * 1000;
  const bucket = boundsUs.findIndex((bound) => us <= bound);
  const at = bucket === -1 ? boundsUs.length : bucket;
  const from = boundsUs[at - 1] ?? 0;
  const to = boundsUs[at] ?? from;
  return (at - first + (to > from ? (us - from) / (to - from) : 0)) / (last - first);
}

function histogram(moment: ObservingMoment, followed: Column | null): Card | null {
  const { state, text } = moment;
  const { counts, count, p50, p95, p99 } = recentMetrics(state);
  if (count === 0) return null;
  const most = Math.max(...counts);
  const dot = exemplarBucket(state, followed);
  const quantiles = { p50, p95, p99 };
  return {
    kind: 'columns',
    title: text('observability.card.latency'),
    note: state.recording.length > 0 ? '' : text('observability.card.window'),
    role: 'metric',
    columns: counts
      .slice(first, last)
      .map((each, at) => ({ share: each / most, ...(at + first === dot ? { dot: 'span' as const } : {}) })),
    marks: Object.entries(quantiles).flatMap(([name, ms]) =>
      ms === null ? [] : [{ at: placeOf(ms), label: text('observability.mark', { name, ms: Math.round(ms) }) }],
    ),
    axis: ['25', '100', '500', '2500'],
    spoken: text('observability.card.spoken', {
      p50: inMs(p50, moment),
      p95: inMs(p95, moment),
      p99: inMs(p99, moment),
    }),
  };
}

function logs({ state, name, text }: ObservingMoment, { logs: lines, traceId }: Column): Card {
  if (state.config.logFormat === 'text')
    return {
      kind: 'text',
      title: text('observability.card.logs'),
      strong: text('observability.card.no-ids'),
      rest: text('observability.card.no-ids-rest'),
    };
  // The three most severe lines, in time order.
  const shown = lines
    .filter((line) => line.traceId === traceId)
    .slice(0, 3)
    .sort((a, b) => a.atUs - b.atUs);
  return {
    kind: 'lines',
    title: text('observability.card.logs'),
    rows: shown.map(({ atUs, service, severity, body }) => ({
      role: severity === 'ERROR' ? 'fail' : severity === 'WARN' ? 'warn' : 'log',
      time: text('observability.time', { ms: String(Math.floor(atUs / 1000) % 1000).padStart(3, '0') }),
      strong: name(service),
      rest: body,
    })),
  };
}

export function cards(moment: ObservingMoment): readonly Card[] {
  const { state, nowUs, text } = moment;
  const followed = followedIn(state, moment.selected);
  const read = observabilityReadouts(state, nowUs);
  const { logs: logBytes, metrics, traces } = read.bytesPerSecond;
  const most = Math.max(1, logBytes ?? 0, metrics ?? 0, traces ?? 0);
  const volume: Card = {
    kind: 'bars',
    title: text('observability.card.volume'),
    note: text('observability.card.per-second'),
    rows: (
      [
        ['logs', 'log', logBytes],
        ['metrics', 'metric', metrics],
        ['traces', 'span', traces],
      ] as const
    ).map(([key, role, bytes]) => ({
      label: text(`observability.${key}`),
      role,
      share: (bytes ?? 0) / most,
      value: bytes === null ? '–' : text('observability.kilobytes', { kb: Math.round(bytes / 1000) }),
    })),
  };
  const counts: Card = {
    kind: 'facts',
    facts: [
      { label: text('observability.series'), value: text('{count}', { count: read.activeSeries }) },
      { label: text('observability.kept'), value: keptShare(moment) },
    ],
  };
  const latency = histogram(moment, followed);
  const alone = followed === null || read.alerts.includes('TooManySeries');
  const shown = alone ? [latency, volume, counts] : [waterfall(moment, followed), latency, logs(moment, followed)];
  const facts = withSignalDamage(moment, []);
  const damage: Card | null = facts.length > 0 ? { kind: 'facts', facts } : null;
  return [damage, ...shown].filter((card) => card !== null);
}

function stateOf({ text }: ObservingMoment, service: Service): string {
  const role = roleOf(service);
  if (role !== 'service') return text(`role.${role}`);
  return text(
    `observability.state.${service.strips ? 'no-context' : service.failShare !== null ? 'failing' : service.slow.factor === 1 ? 'well' : 'slow'}`,
  );
}

export function table(moment: ObservingMoment): Table {
  const { state, name, text } = moment;
  const columns = ['service', 'state', 'active', 'answered', 'errors', 'mean', 'series'] as const;
  return {
    caption: text('observability.table'),
    columns: columns.map((column) => text(`observability.column.${column}`)),
    rows: [...state.services.values()].map((service) => {
      const point = state.stores.points.get(service.id);
      const number = (value: number | undefined): string => (value === undefined ? '–' : text('{value}', { value }));
      return [
        name(service.id),
        stateOf(moment, service),
        number(activeAt(moment.state, service, moment.nowUs)),
        number(point?.histogram.count),
        number(point?.errors),
        inMs(
          point === undefined || point.histogram.count === 0
            ? null
            : point.histogram.sumUs / point.histogram.count / 1000,
          moment,
        ),
        number(point === undefined ? undefined : seriesOf(point)),
      ];
    }),
  };
}

const fieldsOf = labelledFields((key: Key<'column.'>) => `observability.column.${key}` as const);

export function inspect(moment: ObservingMoment, kind: string, id: string): Inspection<ObservabilityAction> | null {
  const { state } = moment;
  if (kind === 'message') return inspectMessage(moment, id);
  if (kind === 'link') return inspectLink(moment, id);
  if (kind === 'entry') return inspectTrace(moment, id);
  if (kind !== 'node') return null;
  if (id === collectorId) return inspectCollector(moment);
  if (id === clientId) return { title: moment.name(id), fields: [], actions: [] };
  const service = state.services.get(id);
  return service === undefined ? null : inspectService(moment, service);
}

/** Lists a trace's spans with their total and self time. */
function inspectTrace(moment: ObservingMoment, id: string): Inspection<ObservabilityAction> | null {
  const { state, text } = moment;
  const trace = state.stores.traces.get(id.replace(/^trace:/, ''));
  if (trace === undefined) return null;
  const { spans } = trace;
  return {
    title: text('observability.card.trace', { id: shortId(trace.traceId) }),
    fields: [
      { label: text('observability.column.trace-id'), value: trace.traceId },
      ...nestedSpans(spans).map(({ span, depth }) => ({
        label: spanLabel(moment, span, depth),
        value: text(span.error ? 'observability.span-failed' : 'observability.span', {
          ms: Math.round((span.endUs - span.startUs) / 1000),
          own: Math.round(ownTimeOf(span, spans) / 1000),
        }),
      })),
    ],
    actions: [],
  };
}

type Actions = readonly ObservabilityAction[];

/** What a reader can do to a node. A running one offers `own`, and recovery if it has a fault. */
const actionsFor = ({ up, frozen }: Pick<Service, 'up' | 'frozen'>, own: Actions, hasFault: boolean): Actions =>
  !up ? ['recover'] : frozen ? ['thaw', 'crash'] : hasFault ? [...own, 'recover'] : own;

/** Slowing a slow node would replace its factor, and might even speed it up. */
const slowing = (factor: number): Actions => (factor === 1 ? ['slow'] : []);

function inspectService(moment: ObservingMoment, service: Service): Inspection<ObservabilityAction> {
  const { name, text } = moment;
  const { id, number, sdk, strips, failShare, slow } = service;
  const mean = sdk.histogram.count === 0 ? null : sdk.histogram.sumUs / sdk.histogram.count / 1000;
  const strip: Actions = number === 1 || strips ? [] : ['strip-context'];
  const fail: Actions = failShare === null ? ['fail'] : [];
  const callers = callsOf(moment.state).flatMap(([from, to]) => (to === id ? name(from) : []));
  const ails = strips || failShare !== null || slow.factor !== 1;
  return {
    title: `${name(id)} · ${stateOf(moment, service)}`,
    fields: fieldsOf(text, {
      active: activeAt(moment.state, service, moment.nowUs),
      // The counters and buffers are lost with the process.
      ...(service.up && {
        answered: sdk.histogram.count,
        errors: sdk.errors,
        mean: inMs(mean, moment),
        restarted: inMs(sdk.startUs / 1000, moment),
        series: seriesOf({ ...sdk, service: id, atUs: 0, active: 0 }),
        unsent: sdk.spans.length + sdk.logs.length,
      }),
      ...(callers.length > 0 && { caller: callers.join(text.comma) }),
    }),
    actions: actionsFor(service, ['crash', ...fail, ...slowing(slow.factor), ...strip, 'freeze'], ails),
  };
}

function inspectCollector(moment: ObservingMoment): Inspection<ObservabilityAction> {
  const { state, nowUs, name, text } = moment;
  const { up, frozen, pending } = state.collector;
  const read = observabilityReadouts(state, nowUs);
  return {
    // A collector may be named after its role.
    title: [...new Set([name(collectorId), text(`role.${!up ? 'crashed' : frozen ? 'frozen' : 'collector'}`)])].join(
      ' · ',
    ),
    fields: fieldsOf(text, {
      queue: read.queue,
      sampling: percent(state.config.sampling, moment),
      kept: read.tracesKept,
      dropped: read.dropped,
      refused: read.batchesRefused,
      pending: pending.size,
      head: read.sampledOutByHead,
      tail: read.sampledOutByTail,
      series: read.activeSeries,
    }),
    actions: actionsFor(
      state.collector,
      ['crash', ...slowing(state.collector.slow), 'freeze'],
      state.collector.slow !== 1,
    ),
  };
}

function fieldsOfMessage(
  { text }: ObservingMoment,
  message: Message,
): { readonly [column in Key<'column.'>]?: string | number } {
  switch (message.kind) {
    case 'call':
      return { request: message.request, traceparent: message.traceparent ?? text('observability.none') };
    case 'answer':
      return {
        request: message.request,
        status: message.status === 0 ? text('observability.reset') : String(message.status),
      };
    case 'export':
      return {
        batch: message.batch.id,
        spans: message.batch.spans.length,
        lines: message.batch.logs.length,
        ...(message.batch.point === null ? {} : { metrics: text('observability.yes') }),
      };
    case 'export-answer':
      return { batch: message.batch, status: text(message.ok ? 'observability.yes' : 'observability.refused') };
  }
}

function inspectMessage(moment: ObservingMoment, id: string): Inspection<ObservabilityAction> | null {
  const { state, name, text } = moment;
  const envelope = state.network.inFlight.get(id.split('/')[0]!) ?? state.network.lost.find((lost) => lost.id === id);
  if (envelope === undefined) return null;
  const { message, lostUs } = envelope;
  const names = { from: name(message.from), to: name(message.to) };
  return {
    title: text(`observability.message.${message.kind}`, names),
    fields: fieldsOf(text, { ...names, ...fieldsOfMessage(moment, message) }),
    actions: lostUs === null ? ['drop', 'delay'] : [],
  };
}

function inspectLink({ state, name, text }: ObservingMoment, id: string): Inspection<ObservabilityAction> | null {
  const [from = '', to = ''] = id.split(/[->]/);
  if (!state.services.has(from) || !state.services.has(to)) return null;
  return {
    title: text('observability.message.call', { from: name(from), to: name(to) }),
    fields: [],
    actions: isCut(state.network, from, to) ? ['heal'] : ['cut'],
  };
}
