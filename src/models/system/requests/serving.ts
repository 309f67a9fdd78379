/** The callee's side of a call: a queue, FIFO by default, in front of workers that stay busy until the response. */
import type { Envelope } from '../../kernel/network-state.ts';
import { hold, send } from '../../kernel/network.ts';
import { settleCaches } from '../caches/cache-aside.ts';
import { fetched, lookUp } from '../caches/caching.ts';
import { endRequest } from './clients.ts';
import { holdsWorker } from '../config.ts';
import type { NodeConfig } from '../config.ts';
import { lengthOf, put } from './fifo.ts';
import { beginWork, endWork } from '../fleet/contention.ts';
import { reportResult, setTimer } from '../fleet/timers.ts';
import { accrue } from '../fleet/usage.ts';
import { recordQuery } from './replica-lag.ts';
import { sawQuery } from '../measures/key-history.ts';
import { record } from '../measures/latencies.ts';
import type { Context } from '../context.ts';
import { count, replicaId } from '../context.ts';
import { admissionLimit, dropped, limits } from '../limits.ts';
import type { Call, Job, Message, Node, Replica, Status } from '../state.ts';
import type { NewJob } from './requests.ts';
import { copyJob, reported } from './requests.ts';
import { takeToken } from './token-bucket.ts';
import { left } from '../measures/traces.ts';
import { report } from '../invariants.ts';
import { displacedBy, enqueue, isThrottled, removeFrom, shouldShed, takeNewest } from '../traffic/admission.ts';
import { applyWrite, recordResult } from '../traffic/effects.ts';
import { commitMessages } from '../traffic/outbox.ts';
import { workUs } from './work.ts';

/** Handles a call arriving at a replica. */
export function onCall(context: Context, envelope: Envelope<Message>): void {
  const { state } = context;
  const { call } = envelope.message;
  const node = state.nodes[state.config.links[call.link]!.to]!;
  const replica = node.replicas[call.replica]!;
  if (replica.frozenSinceUs !== null) {
    if ((state.network.waiting.get(replica.id)?.length ?? 0) < limits.messageLimit) hold(state.network, envelope);
    else state.monitor.parts[replica.node]!.messageLimit += 1;
    return;
  }
  node.meter.arrived += 1;
  const refusal = refusalOf(context, node, replica, call);
  if (refusal === null) admit(context, jobFor(call, replica, context.world.nowUs), replica);
  else refuse(context, call, refusal);
  if (refusal === 503 && state.config.nodes[replica.node]!.overflow === 'crash')
    setTimer(context, replica, 'overflow', 0);
}

/** A probe bypasses rate limits, but needs room in the queue. */
export function admitProbe(context: Context, job: Job): void {
  const { state, rules } = context;
  const { workers, queue } = state.config.nodes[job.node]!;
  const replica = state.nodes[job.node]!.replicas[job.replica]!;
  if (rules.hasWorker(replica.busy, workers) || rules.hasRoom(lengthOf(replica.waiting), queue))
    admit(context, copyJob(job), replica);
  else reportResult(context, job, 503);
}

/** The status with which a replica rejects a call, or null if it accepts it. */
function refusalOf(context: Context, node: Node, replica: Replica, call: Call): Status | null {
  const { state, world, rules } = context;
  const { node: at, up, busy, waiting } = replica;
  const { limit, kind, entries, workers, queue } = state.config.nodes[at]!;
  // Connection refused: the host is up, but the process is not.
  if (!up) return 502;
  if (state.traffic && isThrottled(context, call.link)) return 429;
  if (limit > 0 && !takeToken(node.tokens, limit, world.nowUs)) return 429;
  if (kind === 'queue' && !rules.hasRoom(node.inside, entries)) return 503;
  const displaced = state.traffic && displacedBy(state, replica, call);
  if (displaced) {
    state.monitor.parts[at]!.displaced += 1;
    abort(context, displaced, 503);
  }
  const count = lengthOf(waiting);
  const isFree = count === 0 && rules.hasWorker(busy, workers);
  if (!isFree && !rules.hasRoom(count, queue)) return 503;
  const reached = admissionLimit(state, at);
  if (reached === null) return null;
  state.monitor.parts[at]![reached] += 1;
  return dropped;
}

/** Gives a request to a free worker, or queues it. */
function admit(context: Context, job: NewJob, replica: Replica): void {
  const { state, world, rules } = context;
  const node = state.nodes[replica.node]!;
  const { workers, queue } = state.config.nodes[replica.node]!;
  count(node, world.nowUs);
  if (!job.internal) node.inside += 1;
  const deadlineUs = job.call?.headers?.deadlineUs;
  if (deadlineUs) world.schedule(Math.max(0, deadlineUs - world.nowUs), 'expire', job.id);
  if (lengthOf(replica.waiting) === 0 && rules.hasWorker(replica.busy, workers)) {
    serve(context, job);
    return;
  }
  if (state.traffic) enqueue(state, replica.waiting, job);
  else put(replica.waiting, job.id);
  node.waiting += 1;
  state.jobs.set(job.id, job);
  if (lengthOf(replica.waiting) > queue)
    report(state, 'the queue stays within its limit', `${lengthOf(replica.waiting)} at ${replica.id}`);
}

const jobFor = (call: Call, { node, at }: Replica, nowUs: number): NewJob => ({
  id: call.id,
  node,
  replica: at,
  call,
  internal: undefined,
  phase: 'waiting',
  rank: call.rank,
  writes: call.writes,
  arrivedUs: nowUs,
  startedUs: -1,
  endsUs: -1,
  step: 0,
  pending: 0,
  status: 200,
  hit: false,
  missed: undefined,
  early: false,
  traced: call.traced,
});

/** Rejects a call without doing any work. */
function refuse(context: Context, call: Call, status: Status): void {
  const { nodes, config, monitor } = context.state;
  const { to } = config.links[call.link]!;
  const { meter } = nodes[to]!;
  if (status === 429) monitor.parts[to]!.limited += 1;
  if (status === 502) meter.failed += 1;
  else if (status === dropped) meter.lost += 1;
  else meter.refused += 1;
  if (status === 503) meter.full += 1;
  answer(context, call, status, false);
}

export function answer({ state, world }: Context, call: Call, status: Status, hit: boolean): void {
  const link = state.config.links[call.link]!;
  const from = replicaId(state, link.to, call.replica);
  const to = replicaId(state, link.from, call.from);
  if (status !== dropped) state.monitor.parts[link.to]!.responses += 1;
  send<Message>(state.network, link, { from, to, call, answer: reported(status), hit }, world);
}

const isShallow = (job: Job, config: NodeConfig): boolean => job.internal === 'probe' && config.healthCheck !== 'deep';

/** Starts a request on a worker. */
function serve(context: Context, job: NewJob): void {
  const { state, world } = context;
  const config = state.config.nodes[job.node]!;
  const node = state.nodes[job.node]!;
  const replica = node.replicas[job.replica]!;
  if (config.shed === 'codel' && shouldShed(context, replica, job)) {
    state.monitor.parts[job.node]!.shed += 1;
    return finish(context, job, 503);
  }
  const needsUs = isShallow(job, config) ? 1 : workUs(config, replica.slow, world.random(config.id));
  accrue(context, replica);
  replica.busy += 1;
  node.busy += 1;
  if (!isShallow(job, config)) {
    node.meter.started += 1;
    state.monitor.parts[job.node]!.workUs += needsUs;
    if (job.phase === 'waiting' && world.nowUs > job.arrivedUs) node.meter.delayed += 1;
    node.meter.waited += world.nowUs - job.arrivedUs;
  }
  if (job.arrivedUs < replica.servedUs && !config.order && !state.config.links.some(({ priority }) => priority))
    report(state, 'requests are served in arrival order', `${job.id} at ${replica.id}`);
  if (replica.busy > config.workers)
    report(state, 'active jobs never outnumber workers', `${replica.busy} at ${replica.id}`);
  replica.servedUs = job.arrivedUs;
  job.phase = 'working';
  job.startedUs = world.nowUs;
  job.endsUs = world.nowUs + needsUs;
  state.jobs.set(job.id, job);
  if (replica.usage) beginWork(context, replica, job.id, needsUs);
  else world.schedule(needsUs, 'done', job.id);
}

/** Frees a worker, which takes the next queued request. */
function release(context: Context, { id, node: at, replica: number }: Job): void {
  const { state, world } = context;
  const node = state.nodes[at]!;
  const replica = node.replicas[number]!;
  count(node, world.nowUs);
  if (replica.usage) endWork(context, replica, id);
  replica.busy -= 1;
  node.busy -= 1;
  if (lengthOf(replica.waiting) > 0) takeWaiting(context, at, number);
}

export function takeWaiting(context: Context, at: number, number: number): void {
  const { state, world, rules } = context;
  const node = state.nodes[at]!;
  const replica = node.replicas[number]!;
  const { workers, order } = state.config.nodes[at]!;
  while (replica.up && replica.frozenSinceUs === null && rules.hasWorker(replica.busy, workers)) {
    const next = order === 'lifo' ? takeNewest(state, replica.waiting) : rules.next(replica.waiting);
    if (next === undefined) return;
    count(node, world.nowUs);
    node.waiting -= 1;
    serve(context, copyJob(state.jobs.get(next)!));
  }
}

/** After a job's own work is done, it fails, calls others or responds. */
export function onDone(context: Context, id: number): void {
  const { state, world } = context;
  const job = state.jobs.get(id);
  if (job?.phase !== 'working' || job.endsUs > world.nowUs) return;
  // A frozen replica's work is paused. `thaw` reschedules it.
  const replica = state.nodes[job.node]!.replicas[job.replica]!;
  if (replica.frozenSinceUs !== null) return;
  if (replica.usage) endWork(context, replica, id);
  const config = state.config.nodes[job.node]!;
  const isWrong = config.errors > 0 && world.random(`errors ${config.id}`).chance(config.errors);
  if (job.internal) return onProbeDone(context, job, isWrong);
  if (isWrong) state.monitor.parts[job.node]!.errors += 1;
  if (config.kind === 'database') recordQuery(context, job);
  if (!holdsWorker(config.kind)) release(context, job);
  if (state.traffic && !isWrong) {
    const replayed = applyWrite(state, job);
    if (replayed !== undefined) return finish(context, job, replayed);
    commitMessages(context, job);
  }
  if (!isWrong && config.kind === 'database') sawQuery(state.monitor, job);
  if (!isWrong) context.stages.sendOneWay(context, job);
  if (isWrong) finish(context, job, 500);
  else if (config.kind === 'cache') lookUp(context, job);
  else context.stages.callOthers(context, job);
}

function onProbeDone(context: Context, job: Job, isWrong: boolean): void {
  const config = context.state.config.nodes[job.node]!;
  if (isShallow(job, config)) finish(context, job, 200);
  else if (isWrong || !holdsWorker(config.kind)) finish(context, job, isWrong ? 500 : 200);
  else context.stages.callOthers(context, job);
}

function recordLatency({ state, world }: Context, { node, arrivedUs }: Job, status: Status): void {
  const { parts, slowestUs, latencies } = state.monitor;
  const tookUs = world.nowUs - arrivedUs;
  record(latencies[node]!, tookUs);
  parts[node]!.timed += 1;
  if (status === 200) parts[node]!.succeeded += 1;
  if (status === 200 && tookUs > slowestUs[node]!) slowestUs[node] = tookUs;
}

/** Responds now, and leaves the job running in the background. */
export function answerEarly(context: Context, job: Job, status: Status): Job {
  recordLatency(context, job, status);
  answer(context, job.call!, status, job.hit);
  return { ...job, early: true };
}

/** Removes a request from its part, and responds to the caller. */
export function finish(context: Context, job: Job, status: Status, hit = job.hit): void {
  const { state, world } = context;
  const { kind } = state.config.nodes[job.node]!;
  const node = state.nodes[job.node]!;
  state.jobs.delete(job.id);
  if (job.internal) {
    if (job.startedUs >= 0) release(context, job);
    return reportResult(context, job, status);
  }
  count(node, world.nowUs);
  node.inside -= 1;
  if (!job.early && status !== dropped) recordLatency(context, job, status);
  if (status === 200) node.meter.answered += 1;
  else if (status === dropped) node.meter.lost += 1;
  else if (status === 503 || status === 429) node.meter.refused += 1;
  else node.meter.failed += 1;
  if (state.traffic) recordResult(state, job, status);
  if (job.call === null) {
    endRequest(context, job, status);
    return;
  }
  if (job.traced > 0) left(state.traces, job, world.nowUs);
  if (!job.early) answer(context, job.call, status, hit);
  if (holdsWorker(kind) && job.phase !== 'waiting') release(context, job);
  if (kind === 'cache' && job.phase === 'calling') fetched(context, job, status);
}

/** Ends a job in any phase. */
function abort(context: Context, job: Job, status: Status): void {
  const { state, world } = context;
  const node = state.nodes[job.node]!;
  if (job.phase === 'waiting') {
    count(node, world.nowUs);
    node.waiting -= 1;
    removeFrom(node.replicas[job.replica]!.waiting, job.id);
  } else if (job.phase === 'calling') settleCaches(context, job, { ...job, status });
  else if (job.phase === 'working' && !holdsWorker(state.config.nodes[job.node]!.kind)) release(context, job);
  finish(context, { ...job, endsUs: Math.min(job.endsUs, world.nowUs) }, status);
}

/** The deadline of a job has passed, or its hedged twin has won. */
export function onCancel(context: Context, kind: 'expire' | 'cancel', id: number): void {
  const { jobs, nodes, monitor } = context.state;
  const job = jobs.get(id);
  if (job === undefined || job.early) return;
  const replica = nodes[job.node]!.replicas[job.replica]!;
  if (replica.frozenSinceUs !== null) return void (replica.held = [...replica.held, { kind, data: id }]);
  if (kind === 'expire') monitor.parts[job.node]!.cancelled += 1;
  abort(context, job, kind === 'expire' ? 504 : dropped);
}
