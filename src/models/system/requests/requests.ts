/** Plain data types for requests in progress and their open calls. */
import type { Headers } from '../traffic/types.ts';

/**
 * As in HTTP: 200 success, 429 and 503 rejected, 500 an error, 502 a lost connection, 504 a timeout. 0 means that the simulator
 * dropped the request; see `limits.ts`.
 */
export type Status = 0 | 200 | typeof gaveUp | 429 | 500 | 502 | 503 | 504;

/** The caller's own timeout expired, as opposed to a 504 that it received. */
export const gaveUp = 408;

/** The status reported upstream: a caller that timed out reports 504. */
export const reported = (status: Status): Status => (status === gaveUp ? 504 : status);

/**
 * A request in progress at one part, from when it is sent (at clients) or arrives until it ends. Immutable, so that
 * copies of the state can share it. Its id is that of the call that created it.
 */
export interface Job {
  readonly id: number;
  readonly node: number;
  /** 0 for clients. */
  readonly replica: number;
  /** The call that created it, or null for clients and internal jobs. */
  readonly call: Call | null;
  /** Set if the replica started this job itself. It does not count as a request. */
  readonly internal: 'probe' | 'dependency' | undefined;
  /** A `parked` job waits in a cache or a queue without holding a worker. */
  readonly phase: 'waiting' | 'working' | 'calling' | 'parked';
  /** The popularity quantile of its key, from 0 (most popular) to 1. Each cache maps it to its own key. */
  readonly rank: number;
  readonly writes: boolean;
  readonly arrivedUs: number;
  /** When a worker picked it up, or −1 if none has yet. */
  readonly startedUs: number;
  /** When its own work ends, or ended. */
  readonly endsUs: number;
  readonly step: number;
  /** The number of unsettled calls in this step. */
  readonly pending: number;
  /** The combined status of its calls so far. */
  readonly status: Status;
  /** Whether a cache lookup hit. */
  readonly hit: boolean;
  /** The lookups of a fan-out that missed. Each has its own key. */
  readonly missed: readonly Pick<Job, 'step' | 'rank'>[] | undefined;
  /** Whether the response has already been sent, so that the remaining work is in the background. */
  readonly early: boolean;
  /** The id of its client request if that is traced, or else 0. */
  readonly traced: number;
}

/** A job that is not in the state yet, so it can still be changed. */
export type NewJob = { -readonly [Field in keyof Job]: Job[Field] };

/** A request's progress through its steps. */
export type Progress = Pick<Job, 'step' | 'status' | 'hit' | 'writes'>;

/** An immutable record of a call that is awaiting a response. */
export interface Call {
  readonly id: number;
  readonly link: number;
  /** The calling job and its replica. */
  readonly by: number;
  readonly from: number;
  readonly replica: number;
  /** Starts at 1. */
  readonly attempt: number;
  readonly rank: number;
  readonly writes: boolean;
  readonly sentUs: number;
  readonly headers?: Headers;
  /** The traced request that caused it without waiting for it. */
  readonly origin?: number;
  readonly traced: number;
}

/**
 * Returns a copy of a job to change before it is stored. The fields are written out because V8 takes its slow path for
 * `{ ...job }`, which makes a system of 37 parts 33% slower.
 */
export const copyJob = (job: Job): NewJob => ({
  id: job.id,
  node: job.node,
  replica: job.replica,
  call: job.call,
  internal: job.internal,
  phase: job.phase,
  rank: job.rank,
  writes: job.writes,
  arrivedUs: job.arrivedUs,
  startedUs: job.startedUs,
  endsUs: job.endsUs,
  step: job.step,
  pending: job.pending,
  status: job.status,
  hit: job.hit,
  missed: job.missed,
  early: job.early,
  traced: job.traced,
});
