/** Distributed traces of sampled requests, with a span for every call, including those that got no response. */
import type { Call, Job, Status } from '../requests/requests.ts';

/** An immutable record of one call. Times are in µs, and null if that stage has not been reached. */
export interface Span {
  readonly call: number;
  /** The parent call or client request. */
  readonly by: number;
  readonly link: number;
  readonly replica: number;
  readonly attempt: number;
  readonly sentUs: number;
  readonly arrivedUs: number | null;
  /** When a worker picked it up. */
  readonly startedUs: number | null;
  /** When the callee finished its own work and began calling others. */
  readonly workedUs: number | null;
  readonly leftUs: number | null;
  /** When the caller got the response or gave up. */
  readonly endedUs: number | null;
  readonly status: Status | null;
}

/** The trace of one client request. */
export interface Trace {
  readonly id: number;
  readonly node: number;
  readonly askedUs: number;
  readonly endedUs: number | null;
  readonly status: Status | null;
  readonly spans: ReadonlyMap<number, Span>;
}

/** Its span map is mutated in place, because a request can make thousands of calls. */
type OpenTrace = Trace & { readonly spans: Map<number, Span> };

export interface Traces {
  readonly open: Map<number, OpenTrace>;
  /** Recently finished traces, oldest first. */
  done: readonly Trace[];
  /** The start time that the newest trace would have if traces were evenly spaced. See `follow`. */
  latestUs: number;
}

/** The maximum number of concurrent traces. It covers every request in light traffic, even if some are slow. */
const mostOpen = 24;
/**
 * The sampling rate limit: the mean gap between traces, and the burst allowance. Up to 30 per second can be drawn
 * individually.
 */
const apartUs = 33_000;
const soonerUs = 500_000;
/** Finished traces are kept for a few seconds, because they are replayed in slow motion. */
const kept = 64;
const mostSpans = 256;

export const makeTraces = (): Traces => ({ open: new Map(), done: [], latestUs: -apartUs });
export const copyTraces = (traces: Traces): Traces => ({
  ...traces,
  open: new Map([...traces.open].map(([id, trace]) => [id, { ...trace, spans: new Map(trace.spans) }])),
});

/** Starts tracing a new request and returns its id, or returns 0 if the sampling limits are reached. */
export function follow(traces: Traces, id: number, node: number, arrivedUs: number, isWanted = false): number {
  const even = Math.max(arrivedUs, traces.latestUs + apartUs);
  if (traces.open.size < mostOpen && even - arrivedUs <= soonerUs) traces.latestUs = even;
  // A single request that someone sent by hand is traced even when the sample is full, so that they get its answer.
  else if (!isWanted || traces.open.size >= 2 * mostOpen) return 0;
  traces.open.set(id, { id, node, askedUs: arrivedUs, endedUs: null, status: null, spans: new Map() });
  return id;
}

/** Stores a span, and replaces the record of its trace. */
function store({ open }: Traces, { id, node, askedUs, endedUs, status, spans }: OpenTrace, span: Span): void {
  open.set(id, { id, node, askedUs, endedUs, status, spans: spans.set(span.call, span) });
}

/** Records that a call was sent, unless its trace has reached the span limit. */
export function sent(traces: Traces, { id, by, link, replica, attempt, sentUs, traced }: Call): void {
  const trace = traces.open.get(traced);
  if (trace === undefined || trace.spans.size >= mostSpans) return;
  store(traces, trace, {
    call: id,
    by,
    link,
    replica,
    attempt,
    sentUs,
    arrivedUs: null,
    startedUs: null,
    workedUs: null,
    leftUs: null,
    endedUs: null,
    status: null,
  });
}

type Progress = Pick<Span, 'arrivedUs' | 'startedUs' | 'workedUs' | 'leftUs' | 'endedUs' | 'status'>;

/** The fields are written out here and in `store`, because spreads make a system with little traffic 21% slower. */
function update(traces: Traces, traced: number, call: number, changes: Partial<Progress>): void {
  const trace = traces.open.get(traced);
  const span = trace?.spans.get(call);
  if (trace === undefined || span === undefined) return;
  const { by, link, replica, attempt, sentUs } = span;
  const { arrivedUs = span.arrivedUs, startedUs = span.startedUs, workedUs = span.workedUs } = changes;
  const { leftUs = span.leftUs, endedUs = span.endedUs, status = span.status } = changes;
  store(traces, trace, {
    call,
    by,
    link,
    replica,
    attempt,
    sentUs,
    arrivedUs,
    startedUs,
    workedUs,
    leftUs,
    endedUs,
    status,
  });
}

/** Records that the callee has finished a call. */
export function left(traces: Traces, { id, traced, arrivedUs, startedUs, endsUs }: Job, nowUs: number): void {
  update(traces, traced, id, { arrivedUs, startedUs, workedUs: endsUs, leftUs: nowUs });
}

/** Records that the caller got a response or gave up. */
export function settled(traces: Traces, { id, traced }: Call, status: Status, nowUs: number): void {
  update(traces, traced, id, { endedUs: nowUs, status });
}

/** Finishes the trace of a client request. */
export function conclude(traces: Traces, id: number, status: Status, nowUs: number): void {
  const trace = traces.open.get(id);
  if (trace === undefined) return;
  traces.open.delete(id);
  traces.done = [...traces.done, { ...trace, endedUs: nowUs, status }].slice(-kept);
}

/** The traced request that a job belongs to or was caused by; 0 for none. */
export const originOf = ({ traced, call }: Job): number => traced || (call?.origin ?? 0);
