/**
 * Work slows down as concurrency rises. N concurrent jobs each take 1 + σ(N − 1) + κN(N − 1) times as long, which gives
 * the throughput of the Universal Scalability Law. The factor is fixed when a job starts.
 *
 * @see Gunther's law as implemented by https://docs.rs/usl
 */
import type { NodeConfig } from '../config.ts';
import type { Context } from '../context.ts';
import type { Replica } from '../state.ts';
import { sumOf } from '../measures/window.ts';
import { isSharded } from './shards.ts';
import { accrue, busyCores, coresOf } from './usage.ts';

/** Keeps event times exact with extreme coefficients. */
const longestUs = 1e14;

const slowdownAt = ({ contention = 0, coherency = 0 }: NodeConfig, jobs: number): number =>
  1 + Math.max(0, jobs - 1) * (contention + coherency * jobs);

/** Gives free cores to the jobs that have waited longest. */
export function runJobs(context: Context, replica: Replica): void {
  const { state, world } = context;
  const part = state.config.nodes[replica.node]!;
  const counters = state.monitor.parts[replica.node]!;
  const { working, runQueue } = replica.usage!;
  // Replicas contend for shared data, but shards do not.
  const rivals = isSharded(part) ? [replica] : state.nodes[replica.node]!.replicas;
  for (const [id, aloneUs] of runQueue) {
    if (working.size >= coresOf(part) || replica.frozenSinceUs !== null) return;
    runQueue.delete(id);
    working.add(id);
    const job = state.jobs.get(id)!;
    const concurrency = sumOf(rivals, (each) => busyCores(part, each));
    const needsUs = Math.round(Math.min(longestUs, aloneUs * slowdownAt(part, concurrency)));
    counters.aloneUs += aloneUs;
    counters.contendedUs += needsUs;
    // `aloneUs` was counted when the job got its worker.
    counters.workUs += world.nowUs - job.startedUs + needsUs - aloneUs;
    state.jobs.set(id, { ...job, endsUs: world.nowUs + needsUs });
    world.schedule(needsUs, 'done', id);
  }
}

export function beginWork(context: Context, replica: Replica, job: number, aloneUs: number): void {
  replica.usage!.runQueue.set(job, aloneUs);
  runJobs(context, replica);
}

export function endWork(context: Context, replica: Replica, job: number): void {
  accrue(context, replica);
  replica.usage!.working.delete(job);
  replica.usage!.runQueue.delete(job);
  runJobs(context, replica);
}

const mostRivals = (part: NodeConfig, replicas: number): number =>
  (isSharded(part) ? 1 : replicas) * Math.min(part.workers, coresOf(part));

/** The slowdown factor when all workers are computing. */
export const saturatedSlowdown = (part: NodeConfig, replicas: number): number =>
  slowdownAt(part, mostRivals(part, replicas));

/** Whether concurrency can exceed the point of peak throughput, √((1 − σ) / κ). */
export function isPastPeak(part: NodeConfig, replicas: number): boolean {
  const jobs = mostRivals(part, replicas);
  return jobs * jobs * (part.coherency ?? 0) > 1 - (part.contention ?? 0);
}

/** The requests per second that one of `replicas` completes when all their workers are busy. */
export function saturatedRate(part: NodeConfig, replicas: number, workUs: number, waitUs: number): number {
  const rivals = isSharded(part) ? 1 : replicas;
  const timeAt = (working: number): number =>
    workUs * slowdownAt(part, rivals * Math.min(working, coresOf(part))) * Math.max(1, working / coresOf(part));
  // The fraction of workers computing and the slowdown depend on each other. This iteration converges from above.
  let timeUs = timeAt(part.workers);
  for (let round = 0; round < 50 && waitUs > 0 && timeUs > workUs; round += 1)
    timeUs = timeAt((part.workers * timeUs) / (timeUs + waitUs));
  return (part.workers * 1_000_000) / Math.max(1, timeUs + waitUs);
}
