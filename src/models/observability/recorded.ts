/**
 * Replays real traces instead of simulated ones. Each span is emitted by its service at its end time, then goes through
 * the normal telemetry pipeline. Log lines and labels are not in the file, and are not synthesised.
 */
import type { ActionArguments, ActionResult } from '../kernel/model.ts';
import { refused } from './reasons.ts';
import type { Context } from './context.ts';
import type { Span } from './state.ts';
import { requestsIn } from './span-tree.ts';
import { measureRecorded } from './telemetry.ts';

/** Maximum spans in a recording. */
export const recordedLimit = 2000;

const isId = (value: unknown, digits: number): value is string =>
  typeof value === 'string' && value.length === digits && /^[0-9a-f]*[1-9a-f][0-9a-f]*$/.test(value);
const isTime = (value: unknown): value is number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;

/**
 * Parses a span tuple: trace id, span id, parent id or null, service number, name, start and end in µs, 1 for an
 * error, and an optional 1 for background work.
 */
function spanOf(given: unknown, services: number, nowUs: number): Span | null {
  if (!Array.isArray(given)) return null;
  const [traceId, spanId, parent, number, name, startUs, endUs, error, background] = given as readonly unknown[];
  if (
    !isId(traceId, 32) ||
    !isId(spanId, 16) ||
    !(parent === null || isId(parent, 16)) ||
    !(/^[1-9]\d*$/.test(String(number)) && Number(number) <= services)
  )
    return null;
  if (typeof name !== 'string' || !isTime(startUs) || !isTime(endUs) || endUs < startUs) return null;
  return {
    traceId,
    spanId,
    parentSpanId: parent,
    service: `s${String(number)}`,
    name,
    startUs: nowUs + startUs,
    endUs: nowUs + endUs,
    error: error === 1,
    ...(background === 1 && { isBackground: true }),
    request: 0,
  };
}

/** Whether each service has a higher number than its caller, if it has one. */
const isForest = (callers: unknown): callers is readonly number[] =>
  Array.isArray(callers) && callers.every((caller, at) => Number.isInteger(caller) && caller >= 0 && caller <= at);

/**
 * Starts replaying `spans` from the current time. `callers` arranges the services, by number. At the start of a run, it
 * may leave out the last ones, which are then removed: the settings give at least two, but a recording may have one.
 */
export function replay({ state, world }: Context, { callers = state.callers, spans }: ActionArguments): ActionResult {
  if (state.recording.length > 0) return refused('observability.error.already-replaying');
  if (!Array.isArray(spans) || spans.length === 0 || spans.length > recordedLimit)
    return refused('observability.error.invalid-spans', { most: recordedLimit });
  const { size } = state.services;
  const least = world.nowUs === 0 && state.nextRequest === 1 ? 1 : size;
  if (!isForest(callers) || callers.length < least || callers.length > size)
    return refused('observability.error.invalid-callers');
  const read = spans.map((each) => spanOf(each, callers.length, world.nowUs));
  if (read.includes(null)) return refused('observability.error.invalid-span');
  state.callers = callers;
  for (const { id, number } of state.services.values()) if (number > callers.length) state.services.delete(id);
  const traces = [...new Set(read.map((span) => span!.traceId))];
  state.recording = read.map((span) => ({ ...span!, request: state.nextRequest + traces.indexOf(span!.traceId) }));
  state.nextRequest += traces.length;
  state.stats.traces += traces.length;
  state.recording.forEach(({ endUs }, at) => world.schedule(endUs - world.nowUs, 'recorded', at));
  return { ok: true };
}

/** Emits a recorded span at its end time. */
export function onRecorded(context: Context, at: number): void {
  const { state, world } = context;
  const span = state.recording[at];
  const service = state.services.get(span?.service ?? '');
  if (span === undefined || !service?.up) return;
  if (requestsIn(state.recording).entries.has(span)) measureRecorded(context, service, span);
  // The real system delivered this span, so the simulated buffer limit must not drop it.
  service.sdk.spans.push(span);
  world.emit('obs.span', {
    node: service.id,
    traceId: span.traceId,
    spanId: span.spanId,
    ...(span.parentSpanId === null ? {} : { parentSpanId: span.parentSpanId }),
    name: span.name,
    start: span.startUs / 1000,
    end: span.endUs / 1000,
    status: span.error ? 'error' : 'ok',
  });
}

/** Marks a recorded request as finished when its root span reaches the collector. */
export function finishRecorded(
  { state, world }: Pick<Context, 'state' | 'world'>,
  { request, traceId, spanId, startUs, endUs, error }: Span,
): void {
  const { recording, finished } = state;
  if (requestsIn(recording).roots.get(traceId)?.spanId !== spanId || finished.some((each) => each.request === request))
    return;
  finished.push({ request, traceId, sampled: true, durationUs: endUs - startUs, error, atUs: world.nowUs });
}
