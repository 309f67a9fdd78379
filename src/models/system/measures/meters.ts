/** Counters for parts and links. They are totals since the start, and rates are derived from two snapshots. */

/** A part's counters. The live meter is mutated in place, but the copies in marks are not. */
export interface Meter {
  /** Requests that arrived, including rejected ones. */
  arrived: number;
  answered: number;
  /** 503 and 429. */
  refused: number;
  /** Rejections due to a full queue. */
  full: number;
  /** 500, 502 and 504. */
  failed: number;
  /** Requests lost in a crash. */
  lost: number;
  started: number;
  /** Started requests that had to wait. */
  delayed: number;
  /** The total wait of started requests, in µs. */
  waited: number;
  /** Busy workers × time, up to `sinceUs`. */
  busy: number;
  /** Available workers × time. */
  able: number;
  /** Requests waiting × time. */
  waiting: number;
  /** Requests in progress × time. */
  inside: number;
  sinceUs: number;
  /** Stale reads from a lagging replica. */
  outdated: number;
  hits: number;
  misses: number;
}

/**
 * The initial value of a total in µs, which outgrows a small integer within seconds. V8 then discards all optimized code
 * that uses the object, unless the field has been a float from the start, and −0 is the only zero that it stores as one.
 * With 0, a system is 15% slower. Readouts use differences of totals, which are never −0.
 */
export const noTime = -0;

export const makeMeter = (): Meter => ({
  arrived: 0,
  answered: 0,
  refused: 0,
  full: 0,
  failed: 0,
  lost: 0,
  started: 0,
  delayed: 0,
  waited: noTime,
  busy: noTime,
  able: noTime,
  waiting: noTime,
  inside: noTime,
  sinceUs: 0,
  outdated: 0,
  hits: 0,
  misses: 0,
});

/** A link's counters. */
export interface Traffic {
  calls: number;
  /** Calls that were second or later attempts. */
  retries: number;
  answers: number;
  refusals: number;
  /** Errors and timeouts. */
  failures: number;
  /** Calls that were never sent because the circuit was open, too many were in flight, or no replica was available. */
  held: number;
}

export const makeTraffic = (): Traffic => ({ calls: 0, retries: 0, answers: 0, refusals: 0, failures: 0, held: 0 });

/** The values that are integrated over time. */
export interface Counted {
  readonly meter: Meter;
  readonly busy: number;
  readonly able: number;
  readonly waiting: number;
  readonly inside: number;
}

/** Returns a copy of a part's meter, brought up to `nowUs`. */
export function meterAt({ meter, busy, able, waiting, inside }: Counted, nowUs: number): Meter {
  const elapsed = nowUs - meter.sinceUs;
  return {
    ...meter,
    busy: meter.busy + busy * elapsed,
    able: meter.able + Math.max(able, busy) * elapsed,
    waiting: meter.waiting + waiting * elapsed,
    inside: meter.inside + inside * elapsed,
    sinceUs: nowUs,
  };
}
