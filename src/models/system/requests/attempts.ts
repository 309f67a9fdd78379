/** The attempts of one call: replica selection, timeouts, circuit breaking and retries. */
import { countCall } from '../measures/monitor.ts';
import { allowedRetries } from '../../kernel/choosing.ts';
import { send } from '../../kernel/network.ts';
import { admits, makeCircuit, observe, pass } from './circuit.ts';
import { startCallTimeout } from './deadlines.ts';
import { poolOf } from './failover.ts';
import { report } from '../invariants.ts';
import { dropped } from '../limits.ts';
import { handOut, putBack } from './messages.ts';
import { closeCall, openCall } from './open-calls.ts';
import { chooseReplica } from './replicas.ts';
import { reported } from './requests.ts';
import { writeDraw } from './writes.ts';
import type { Context } from '../context.ts';
import { holdFor, replicaId } from '../context.ts';
import type { Call, Job, Message, Replica, Status } from '../state.ts';
import { sent, settled } from '../measures/traces.ts';
import { countRetry, intendWrite } from '../traffic/effects.ts';
import { headersFor } from '../traffic/headers.ts';
import { hedgeOf, settleTwin, unpair } from '../traffic/hedging.ts';
import { onRelayed, relay, usesOutbox } from '../traffic/outbox.ts';
import type { Headers } from '../traffic/types.ts';
import type { Retry } from '../world.ts';

type Sender =
  | Job
  | (Pick<Job, 'id' | 'replica' | 'traced'> & { readonly headers: Headers | undefined; readonly origin: number });

/** No job waits for a one-way message. The negative id matches no job, and encodes the sending replica for retries. */
export const oneWaySender = (replica: number, headers?: Headers, origin = 0): Sender => ({
  origin,
  headers,
  id: -1 - replica,
  replica,
  traced: 0,
});

function isWrite({ state: { config } }: Context, job: Sender, link: number, rank: number): boolean {
  const { kind, to } = config.links[link]!;
  const { kind: callee, writes } = config.nodes[to]!;
  if (callee !== 'database' || ('node' in job && job.internal)) return false;
  return kind === 'replication' || writeDraw('node' in job ? job.rank : rank) < writes;
}

/** Sends one attempt, or fails fast if the circuit is open, the link is full or no replica is ready. */
export function attempt(context: Context, job: Sender, link: number, number: number, rank: number): void {
  const { state, world } = context;
  const config = state.config.links[link]!;
  const known = state.links[link]!;
  const writes = isWrite(context, job, link, rank);
  const headers = state.traffic && ('node' in job ? headersFor(context, job, link, rank) : job.headers);
  // The relay sends it instead.
  if (headers?.row === null && number === 1 && usesOutbox(state.config, link))
    return context.stages.settle(context, job.id, 200, false, rank);
  let call: Call = {
    id: state.nextId,
    link,
    by: job.id,
    from: job.replica,
    replica: chooseReplica(context, link, job.replica, rank, writes),
    attempt: number,
    rank,
    writes,
    sentUs: world.nowUs,
    traced: job.traced,
  };
  if (headers) call = { ...call, headers };
  const origin = 'node' in job ? job.call?.origin : job.origin;
  if (origin) call = { ...call, origin };
  state.nextId += 1;
  if (headers) intendWrite(state, call);
  if (number > 1) state.monitor.links[link]!.retried += 1;
  const isOpen = config.breaker > 0 && !admits(known.circuit, world.nowUs);
  const isFull = config.inFlight > 0 && known.open >= config.inFlight;
  if (call.replica >= 0 && !isOpen && !isFull) {
    dispatch(context, call);
    if ((config.hedgeUs ?? Infinity) < config.timeoutUs) world.schedule(config.hedgeUs!, 'hedge', call.id);
    return;
  }
  known.traffic.held += 1;
  if (call.replica >= 0 && !isOpen) state.monitor.links[link]!.capped += 1;
  else if (!isOpen && config.breaker > 0) {
    // A refused connection counts as an error for the breaker.
    pass(known.circuit, call.id, world.nowUs, config.breakerTimeUs);
    recordBreakerResult(context, call, false);
  }
  conclude(context, call, 503, false);
}

export function onHedge(context: Context, id: number): void {
  const copy = hedgeOf(context, id);
  if (copy) dispatch(context, copy);
}

export function onRelay(context: Context, link: number): void {
  relay(context, link, (replica, { rank, headers, origin }) =>
    attempt(context, oneWaySender(replica, headers, origin), link, 1, rank),
  );
}

function dispatch(context: Context, call: Call): void {
  const { state, world } = context;
  const config = state.config.links[call.link]!;
  const { circuit, traffic } = state.links[call.link]!;
  if (config.breaker > 0) pass(circuit, call.id, world.nowUs, config.breakerTimeUs);
  openCall(state, call);
  if (call.traced > 0) sent(state.traces, call);
  traffic.calls += 1;
  countCall(state.monitor.links[call.link]!, world.nowUs);
  if (call.attempt > 1) traffic.retries += 1;
  const from = replicaId(state, config.from, call.from);
  const to = replicaId(state, config.to, call.replica);
  send<Message>(state.network, config, { from, to, call }, world);
  startCallTimeout(context, call, config.timeoutUs);
}

/** Handles a response, unless its caller has stopped waiting. */
export function onAnswer(context: Context, { call, answer, hit }: Message): void {
  if (context.state.calls.has(call.id)) end(context, call, answer!, hit === true);
}

/** Ends a sent call, after a response or a timeout. */
export function end(context: Context, call: Call, status: Status, hit: boolean): void {
  const { state, world } = context;
  const { breaker, from } = state.config.links[call.link]!;
  const link = state.links[call.link]!;
  closeCall(state, call);
  if (call.traced > 0) settled(state.traces, call, reported(status), world.nowUs);
  state.monitor.links[call.link]!.spentUs += world.nowUs - call.sentUs;
  if (status === 200) link.traffic.answers += 1;
  else if (status === 503 || status === 429) link.traffic.refusals += 1;
  else if (status !== dropped) link.traffic.failures += 1;
  if (breaker > 0 && status !== dropped) recordBreakerResult(context, call, status === 200);
  if (!state.traffic || settleTwin(context, call, status)) conclude(context, call, status, hit);
  if (state.config.nodes[from]!.kind === 'queue') handOut(context, call.link);
}

function announceBreaker({ state: { config }, world }: Context, link: number, isClosed: boolean): void {
  const { from, to } = config.links[link]!;
  world.emit(isClosed ? 'system.closed' : 'system.open', { node: config.nodes[from]!.id, peer: config.nodes[to]!.id });
}

function recordBreakerResult(context: Context, { id, link }: Call, isGood: boolean): void {
  const { state, world } = context;
  const { breaker, breakerTimeUs } = state.config.links[link]!;
  if (observe(state.links[link]!.circuit, id, isGood, breaker, world.nowUs, breakerTimeUs))
    announceBreaker(context, link, isGood);
}

/** A breaker that is turned off must not stay open. */
export function resetBreaker(context: Context, link: number): void {
  const { circuit } = context.state.links[link]!;
  const wasOpen = circuit.openUntilUs !== null;
  Object.assign(circuit, makeCircuit());
  if (wasOpen) announceBreaker(context, link, true);
}

/**
 * The link that counts this link's retries. Competing consumers share a count, because any may get the next delivery.
 */
const retryOwner = ({ config }: Context['state'], link: number): number =>
  config.nodes[config.links[link]!.from]!.kind === 'queue' ? poolOf(config, link)[0]! : link;

/** The calls of a replica end when it crashes. They no longer count towards `in-flight` or a budget, and cannot time out. */
export function closeCallsOf({ state, world }: Context, { node, at }: Replica): void {
  for (const call of state.calls.values()) {
    if (call.from !== at || state.config.links[call.link]!.from !== node) continue;
    closeCall(state, call);
    if (call.traced > 0) settled(state.traces, call, 502, world.nowUs);
    // A hedged pair is one attempt, which ends when both calls have.
    if (!unpair(state, call) && call.attempt > 1) state.links[retryOwner(state, call.link)]!.retrying -= 1;
  }
}

/** Counts the attempts of a finished call. Calls from clients also count towards `outcomes`. */
function countAttempts({ config, outcomes, monitor }: Context['state'], { link, attempt: made }: Call): void {
  monitor.links[link]!.settled += 1;
  monitor.links[link]!.attempts += made;
  if (config.nodes[config.links[link]!.from]!.kind !== 'clients') return;
  outcomes.settled += 1;
  outcomes.attempts += made;
}

/** Schedules a retry after an attempt, or settles the call with its result. */
function conclude(context: Context, call: Call, status: Status, hit: boolean): void {
  const { state, world } = context;
  const { headers } = call;
  if (headers?.row) return onRelayed(context, call, status);
  const { from, kind } = state.config.links[call.link]!;
  const owner = retryOwner(state, call.link);
  const link = state.links[owner]!;
  if (call.attempt > 1) link.retrying -= 1;
  if (status === 200 || status === dropped || !mayRetry(context, call)) {
    link.deliveries.delete(call.by);
    countAttempts(state, call);
    if (status !== 200 && status !== dropped && (call.by < 0 || state.config.nodes[from]!.kind === 'queue'))
      state.monitor.links[call.link]!.undelivered += 1;
    context.stages.settle(context, call.by, kind === 'optional' && status !== dropped ? 200 : status, hit, call.rank);
    return;
  }
  if (call.attempt > retriesOf(context, call))
    report(state, 'attempts stay within the retry limit', `${call.attempt} on ${state.config.links[call.link]!.id}`);
  link.retrying += 1;
  const waitUs = backoffUs(context, call);
  state.monitor.links[call.link]!.spentUs += waitUs;
  countRetry(state, headers, 1);
  world.schedule(waitUs, 'retry', [call.by, owner, call.attempt, call.rank, ...(headers ? [headers] : [])]);
}

/** The maximum number of attempts after the first. */
function retriesOf({ state: { config } }: Context, { link }: Call): number {
  const { retries, from } = config.links[link]!;
  const { kind, maxDeliveries } = config.nodes[from]!;
  return kind === 'queue' ? maxDeliveries - 1 : retries;
}

function mayRetry(context: Context, call: Call): boolean {
  const { state, rules } = context;
  const { budget, from } = state.config.links[call.link]!;
  const { retrying, open } = state.links[call.link]!;
  if (!rules.mayRetry(call.attempt, retriesOf(context, call))) return false;
  return state.config.nodes[from]!.kind === 'queue' || retrying < allowedRetries(budget === 1 ? null : budget, open);
}

const longestUs = 60_000_000;

/** Exponential backoff with a cap. Full and equal jitter follow the AWS backoff simulator. */
export function backoffUs({ state, world }: Context, { link, attempt: made }: Pick<Call, 'link' | 'attempt'>): number {
  const {
    id,
    backoffUs: baseUs,
    backoffJitterUs,
    maxBackoffUs = Infinity,
    backoffJitter = 'none',
  } = state.config.links[link]!;
  let waitUs = baseUs;
  for (let at = 1; at < made && waitUs < (maxBackoffUs < Infinity ? maxBackoffUs : longestUs); at += 1) waitUs *= 2;
  waitUs = Math.min(waitUs, maxBackoffUs);
  if (backoffJitter !== 'none') waitUs *= 1 - world.random(`retry ${id}`).next() / (backoffJitter === 'full' ? 1 : 2);
  return Math.round(waitUs + (backoffJitterUs === 0 ? 0 : world.random(`retry ${id}`).next() * backoffJitterUs));
}

/** Retries a call after its backoff, if the caller still exists. */
export function onRetry(context: Context, data: Retry): void {
  const { state } = context;
  const [by, link, made, rank, headers] = data;
  const job = state.jobs.get(by);
  const { from } = state.config.links[link]!;
  const isOneWay = by < 0 && state.nodes[from]!.replicas[-1 - by]?.up !== false;
  const sender = isOneWay ? oneWaySender(-1 - by, headers) : job;
  if (sender !== undefined && holdFor(context, link, sender.replica, { kind: 'retry', data })) return;
  countRetry(state, headers, -1);
  if (sender === undefined) state.links[link]!.retrying -= 1;
  else if (job !== undefined && state.config.nodes[from]!.kind === 'queue') putBack(context, job, link, made);
  else attempt(context, sender, link, made + 1, rank);
}
