/** Runs a request's downstream calls step by step, and combines their responses. */
import { attempt, oneWaySender } from './attempts.ts';
import { settleCaches } from '../caches/cache-aside.ts';
import { pick, pickAll } from './choices.ts';
import type { Step } from '../config.ts';
import { storeMessage } from './messages.ts';
import { copyJob } from './requests.ts';
import type { Context } from '../context.ts';
import { callLimit, dropped } from '../limits.ts';
import type { Job, Progress, Status } from '../state.ts';
import { originOf } from '../measures/traces.ts';
import { headersFor } from '../traffic/headers.ts';
import { commitAfterHit } from '../traffic/outbox.ts';
import { writeDraw } from './writes.ts';

/** Starts a request's calls after its own work is done, or responds if there are none. */
export function callOthers(context: Context, job: Job): void {
  const { steps, kind } = context.state.config.nodes[job.node]!;
  if (kind === 'queue')
    storeMessage(
      context,
      job,
      pickAll(
        context,
        job.node,
        steps.flatMap(({ choices }) => choices),
      ),
    );
  else takeStep(context, job, { step: 0, status: 200, hit: job.hit, writes: isWrite(context, job) });
}

/** Sends a request's one-way messages. A database with a write share replicates only the writes. */
export function sendOneWay(context: Context, job: Job): void {
  const { state } = context;
  const { sends, writes } = state.config.nodes[job.node]!;
  if (sends === undefined) return;
  for (const options of sends) {
    const link = pick(context, job.node, options);
    const { kind, fanOut, hasOwnKeys } = state.config.links[link]!;
    if (kind === 'replication' && writes > 0 && !job.writes) continue;
    const limit = callLimit(state, job, [link], fanOut);
    if (limit !== null) state.monitor.parts[job.node]![limit] += 1;
    else
      for (let sent = 0; sent < fanOut; sent += 1)
        attempt(
          context,
          oneWaySender(job.replica, state.traffic && headersFor(context, job, link, sent), originOf(job)),
          link,
          1,
          hasOwnKeys ? context.world.random('keys').next() : job.rank,
        );
  }
}

/** Whether a request writes to a database that this part calls. */
function isWrite({ state }: Context, { node, internal, rank }: Job): boolean {
  const { writing } = state.config.nodes[node]!;
  return writing > 0 && !internal && writeDraw(rank) < writing;
}

/** Starts the next applicable step, or responds if there is none or a call has failed. */
function takeStep(context: Context, job: Job, { step: from, status, hit, writes }: Progress): void {
  const { state, world } = context;
  const { steps } = state.config.nodes[job.node]!;
  let at = from;
  while (at < steps.length && (!applies(steps[at]!, hit, writes) || skips(context, steps[at]!))) at += 1;
  const step = steps[at];
  if (step === undefined || status !== 200) {
    if (state.traffic && hit && status === 200) commitAfterHit(context, job);
    context.stages.finish(context, job, status, hit);
    return;
  }
  const links = pickAll(context, job.node, step.choices);
  let pending = 0;
  for (const link of links) pending += state.config.links[link]!.fanOut;
  const limit = callLimit(state, job, links, pending);
  if (limit !== null) {
    state.monitor.parts[job.node]![limit] += 1;
    context.stages.finish(context, job, dropped, hit);
    return;
  }
  const calling = copyJob(job);
  calling.phase = 'calling';
  calling.step = at;
  calling.pending = pending;
  calling.status = status;
  calling.hit = hit;
  calling.writes = writes;
  state.jobs.set(job.id, calling);
  for (const link of links) {
    const { fanOut, hasOwnKeys } = state.config.links[link]!;
    // Each call in a fan-out uses a different key.
    for (let sent = 0; sent < fanOut; sent += 1)
      attempt(context, calling, link, 1, fanOut === 1 && !hasOwnKeys ? job.rank : world.random('keys').next());
  }
}

/** Writes bypass the caches. */
function applies({ when }: Step, hit: boolean, writes: boolean): boolean {
  return when === 'always' || (!hit && !(writes && when === 'lookup'));
}

const skips = ({ world }: Context, { share }: Step): boolean =>
  share !== undefined && !world.random('sometimes').chance(share);

function withMiss(job: Job, rank: number): Job {
  const copy = copyJob(job);
  copy.missed = [...(job.missed ?? []), { step: job.step, rank }];
  return copy;
}

/** Records a call's final result. The last call of a step advances the request. */
export function settle(context: Context, id: number, result: Status, found: boolean, rank: number): void {
  const { state } = context;
  let job = state.jobs.get(id);
  if (job === undefined) return;
  const { steps, kind } = state.config.nodes[job.node]!;
  const isDependency = job.internal === 'dependency';
  const isLookup = !isDependency && steps[job.step]?.when === 'lookup';
  // A failed cache lookup counts as a miss.
  const status = job.status !== 200 || (isLookup && result !== dropped) ? job.status : result;
  if (isLookup && !found && rank !== job.rank) job = withMiss(job, rank);
  // A fan-out needs all of its keys.
  const hit = isLookup ? found && job.missed?.at(-1)?.step !== job.step : job.hit;
  if (job.pending > 1) {
    const waiting = copyJob(job);
    waiting.pending -= 1;
    waiting.status = status;
    waiting.hit = hit;
    state.jobs.set(id, waiting);
  } else if (kind === 'queue' || isDependency) context.stages.finish(context, job, status);
  else {
    const { step, writes } = job;
    settleCaches(context, job, { step, status, hit, writes });
    takeStep(context, job, { step: step + 1, status, hit, writes });
  }
}
