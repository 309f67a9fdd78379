/**
 * When a request ends, a process records a span, a log line and metrics, which it exports in batches. A rejected or
 * unacknowledged batch is retried with backoff, and telemetry that overflows the buffer meanwhile is dropped.
 *
 * @see OpenTelemetry, batch span processor (maxQueueSize, scheduledDelay); OTLP, retryable errors and backoff.
 */
import { send } from '../kernel/network.ts';
import type { Exemplar } from './histogram.ts';
import { observed } from './histogram.ts';
import type { Context } from './context.ts';
import { countAt, counted, indexOf } from './series.ts';
import type { Label } from './series.ts';
import { exportUs } from './start.ts';
import { collectorId, nameOf } from './state.ts';
import type { Batch, Handling, LogRecord, Message, Service, Severity, Span } from './state.ts';
import { workUs } from './topology.ts';
import { recordLog, recordMeasured, recordSpan } from './invariants.ts';

/** Maximum buffered spans, and log lines, per process. OpenTelemetry defaults to 2,048. */
export const processLimit = 256;
/** Maximum spans, and log lines, per batch. OpenTelemetry defaults to 512. */
const batchLimit = 64;
/** Metrics export interval. OpenTelemetry defaults to 60 s. */
export const metricsUs = 100_000;
/** A batch is resent after this long without an acknowledgement. */
const patienceUs = 300_000;
const firstPauseUs = 50_000;
const triesLimit = 6;

/**
 * Work that takes this many times longer than usual is logged as a warning. A healthy service would pass the lower
 * limit by chance, in one request of 1,000.
 */
const slowFactor = ({ slow }: Service): number => (slow.factor > 1 ? 4 : 8);

/** Records the telemetry for a finished request. */
export function emitTelemetry(
  context: Context,
  service: Service,
  handling: Handling,
  status: number,
  trouble: string | null,
): void {
  const durationUs = context.world.nowUs - handling.startUs;
  measure(context, service, handling, status, durationUs);
  log(context, service, handling, status, trouble, durationUs);
  if (context.rules.records(handling.context)) record(context, service, handling, status >= 500);
  if (handling.caller === null) remember(context, handling, status, durationUs);
}

/** A label's final value index. The status is known only now, and one in ten successes is labelled 404. */
function endValue(
  { world }: Context,
  service: Service,
  { name, values }: Label,
  drawn: number,
  status: number,
): number {
  if (name !== 'status' && name !== 'code') return drawn;
  const absent = world.random(`status ${service.id}`).chance(0.1);
  return Math.min(values - 1, status >= 500 ? 1 : absent && values > 2 ? 2 : 0);
}

function measure(context: Context, service: Service, handling: Handling, status: number, valueUs: number): void {
  const { state, world, rules } = context;
  const { sdk } = service;
  const { labels } = state.config;
  const index = indexOf(
    labels,
    labels.map((label, at) =>
      endValue(context, service, label, Math.min(handling.labels[at] ?? 0, label.values - 1), status),
    ),
  );
  const bucket = rules.bucketOf(valueUs);
  const { traceId, spanId } = handling.context;
  const exemplar: Exemplar | null = rules.isExemplar(handling.context, state.config)
    ? { traceId, spanId, valueUs, atUs: world.nowUs }
    : null;
  recordMeasured(state, handling, bucket, valueUs, exemplar);
  sdk.counters = counted(sdk.counters, index, rules.next(countAt(sdk.counters, index)));
  if (status >= 500) sdk.errors += 1;
  sdk.histogram = observed(sdk.histogram, bucket, valueUs, exemplar);
}

/** Adds a recorded span's duration to the metrics. Its labels are unknown. */
export function measureRecorded({ state, rules }: Context, { sdk }: Service, span: Span): void {
  const valueUs = span.endUs - span.startUs;
  const { traceId, spanId, endUs, error } = span;
  sdk.counters = counted(sdk.counters, 0, rules.next(countAt(sdk.counters, 0)));
  if (error) sdk.errors += 1;
  sdk.histogram = observed(
    sdk.histogram,
    rules.bucketOf(valueUs),
    valueUs,
    state.config.exemplars ? { traceId, spanId, valueUs, atUs: endUs } : null,
  );
}

const ms = (us: number): number => Math.round(us / 1000);

/** @param slow - What took too long, or null. */
function bodyOf(
  handling: Handling,
  status: number,
  trouble: string | null,
  slow: string | null,
  durationUs: number,
): string {
  if (trouble !== null) return `failed: ${trouble}`;
  if (slow !== null) return `slow: ${slow} took ${ms(handling.workUs)} ms`;
  return handling.caller === null ? `answered ${status} in ${ms(durationUs)} ms` : `done in ${ms(durationUs)} ms`;
}

function log(
  { state, world }: Context,
  service: Service,
  handling: Handling,
  status: number,
  trouble: string | null,
  durationUs: number,
): void {
  const slow = handling.workUs > slowFactor(service) * workUs(service.number, state.callers);
  const severity: Severity = trouble !== null ? 'ERROR' : slow ? 'WARN' : 'INFO';
  const { traceId, spanId } = state.config.logFormat === 'json' ? handling.context : { traceId: null, spanId: null };
  const line: LogRecord = {
    atUs: world.nowUs,
    service: service.id,
    severity,
    body: bodyOf(handling, status, trouble, slow ? (service.slow.reason ?? 'own work') : null, durationUs),
    traceId,
    spanId,
    request: handling.request,
  };
  recordLog(state, handling, line);
  world.emit('obs.log', {
    node: service.id,
    severity,
    body: line.body,
    ...(traceId === null || spanId === null ? {} : { traceId, spanId }),
  });
  if (service.sdk.logs.length < processLimit) service.sdk.logs.push(line);
  else state.stats.dropped += 1;
}

function record({ state, world, rules }: Context, service: Service, handling: Handling, error: boolean): void {
  const {
    context: { traceId, spanId },
    parentSpanId,
    startUs,
    request,
  } = handling;
  const span: Span = {
    traceId,
    spanId,
    parentSpanId,
    service: service.id,
    name: nameOf(state, service.id),
    startUs,
    endUs: rules.endOf(startUs, world.nowUs),
    error,
    request,
  };
  recordSpan(state, handling, span);
  world.emit('obs.span', {
    node: service.id,
    traceId,
    spanId,
    ...(parentSpanId === null ? {} : { parentSpanId }),
    name: span.name,
    start: startUs / 1000,
    end: span.endUs / 1000,
    status: error ? 'error' : 'ok',
  });
  if (service.sdk.spans.length < processLimit) service.sdk.spans.push(span);
  else state.stats.dropped += 1;
}

/** Maximum finished requests tracked while their telemetry has not reached the collector. */
const endingLimit = 96;

function remember({ state, world }: Context, { request, context }: Handling, status: number, durationUs: number): void {
  state.ending.set(request, {
    request,
    traceId: context.traceId,
    sampled: context.sampled,
    durationUs,
    error: status >= 500,
    atUs: world.nowUs,
  });
  if (state.ending.size > endingLimit) state.ending.delete(state.ending.keys().next().value!);
}

/** Handles the export timer. An unacknowledged batch is retried before a new one is sent. */
export function onExport(context: Context, [id, timer]: readonly [string, number]): void {
  const { state, world } = context;
  const service = state.services.get(id);
  if (service === undefined || service.timer !== timer || !service.up) return;
  world.schedule(exportUs, 'export', [id, timer]);
  if (service.frozen) return;
  const { sdk } = service;
  if (sdk.sending === null) sdk.sending = nextBatch(context, service);
  else if (world.nowUs < sdk.retryUs) return;
  else if (sdk.attempts >= triesLimit) giveUp(context, service);
  if (sdk.sending === null) return;
  sdk.attempts += 1;
  sdk.retryUs = world.nowUs + patienceUs;
  send<Message>(state.network, state.config, { kind: 'export', from: id, to: collectorId, batch: sdk.sending }, world);
}

function nextBatch({ state, world }: Context, { id, sdk, handling }: Service): Batch | null {
  const due = world.nowUs - sdk.metricsUs >= metricsUs;
  if (!due && sdk.spans.length === 0 && sdk.logs.length === 0) return null;
  const { startUs, counters, errors, histogram } = sdk;
  const batch: Batch = {
    id: `x${state.nextBatch}`,
    spans: sdk.spans.splice(0, batchLimit),
    logs: sdk.logs.splice(0, batchLimit),
    point: due ? { service: id, startUs, atUs: world.nowUs, counters, errors, histogram, active: handling.size } : null,
  };
  state.nextBatch += 1;
  if (due) sdk.metricsUs = world.nowUs;
  sdk.attempts = 0;
  return batch;
}

function giveUp({ state }: Context, { sdk }: Service): void {
  state.stats.dropped += (sdk.sending?.spans.length ?? 0) + (sdk.sending?.logs.length ?? 0);
  sdk.sending = null;
}

/** Handles the collector's response, backing off if it rejected the batch. */
export function onExportAnswer(
  { state, world }: Context,
  { to, batch, ok }: Message & { readonly kind: 'export-answer' },
): void {
  const sdk = state.services.get(to)?.sdk;
  if (sdk?.sending?.id !== batch) return;
  if (ok) sdk.sending = null;
  else sdk.retryUs = world.nowUs + firstPauseUs * (1 << Math.min(5, sdk.attempts - 1));
}
