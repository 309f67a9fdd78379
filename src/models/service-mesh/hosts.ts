/**
 * Applications process requests and call the next service. They hold a worker while waiting, so a slow callee saturates
 * its callers.
 */
import { endRequest } from './request-outcome.ts';
import type { Context } from './context.ts';
import { send } from './context.ts';
import type { Host, Job } from './state.ts';
import type { Message } from './messages.ts';
import { isReady, proxyOf } from './state.ts';
import { recordServed } from './invariants.ts';

/** Mean of an application's exponentially distributed processing time. */
export const serviceTimeUs = 20_000;
/** Maximum concurrent requests per application. */
export const workers = 16;
/** Maximum requests waiting for a worker. */
export const backlog = 64;

/** Handles an incoming request, rejecting plaintext if mTLS is strict. */
export function onAttempt(context: Context, message: Message & { readonly kind: 'attempt' }): void {
  const { state, world, rules } = context;
  const { from, to, call, request, attempt, plain } = message;
  const host = state.hosts.get(to);
  const refuse = (status: number): void => send(context, { kind: 'answer', from: to, to: from, call, attempt, status });
  const mtls = proxyOf(state, to)?.policy?.mtls;
  if (host === undefined || !isReady(state, to) || mtls === undefined) {
    refuse(0);
  } else if (plain && !rules.admitsPlain(mtls)) {
    state.stats.handshakesFailed += 1;
    if (from === 'o1') state.counters.outsidersRefused += 1;
    world.emit('mesh.handshake', { node: from, peer: to, ok: false, identity: '', reason: 'plaintext' });
    refuse(0);
  } else {
    recordServed(state, to, plain, mtls);
    accept(context, host, { request, call, attempt, from, plain });
  }
}

/** Starts or queues a job, or rejects it if the backlog is full. */
export function accept(context: Context, host: Host, job: Job): void {
  if (host.serving.size < workers) start(context, host, job);
  else if (host.queue.length < backlog) host.queue.push(job);
  else answer(context, host, job, 503);
}

function start({ state, world }: Context, host: Host, job: Job): void {
  const number = state.next.job;
  state.next.job += 1;
  host.serving.set(number, job);
  world.schedule(
    Math.max(1, Math.round(world.random(`work ${host.id}`).exponential(serviceTimeUs) * host.slow)),
    'done',
    [host.id, number],
  );
}

/** Finishes a job with this status, unless it has already ended, and starts the next one. */
export function resume(context: Context, host: Host, number: number, status: number): void {
  const job = host.serving.get(number);
  if (job === undefined) return;
  host.serving.delete(number);
  answer(context, host, job, status);
  const next = host.queue.shift();
  if (next !== undefined) start(context, host, next);
}

/** Ambient mode: the application timed out waiting for the waypoint. */
export function onHangUp(context: Context, [id, number]: readonly [string, number]): void {
  const host = context.state.hosts.get(id);
  if (host !== undefined) resume(context, host, number, 504);
}

function answer(context: Context, host: Host, { call, attempt, from, request }: Job, status: number): void {
  if (call === null) endRequest(context, request, status);
  // If its proxy is down, the caller sees only a connection reset.
  else
    send(context, {
      kind: 'answer',
      from: host.id,
      to: from,
      call,
      attempt,
      status: proxyOf(context.state, host.id)?.up === true ? status : 0,
    });
}

/** Drops a crashed process's jobs, resetting their connections. */
export function dropJobs(context: Context, host: Host): void {
  const jobs = [...host.serving.values(), ...host.queue];
  host.serving.clear();
  host.queue = [];
  for (const job of jobs) answer(context, host, job, job.call === null ? 503 : 0);
}
