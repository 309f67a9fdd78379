/** Counters for parts and links. They are totals since the start, and rates are derived from two snapshots. */

/**
 * The initial value of a total in µs, which outgrows a small integer within seconds. V8 then discards all optimized code
 * that uses the object, unless the field has been a float from the start, and −0 is the only zero that it stores as one.
 * With 0, a system is 15% slower. Readouts use differences of totals, which are never −0.
 */
export const noTime = -0;

export const makeMeter = () => ({
  /** Requests that arrived, including rejected ones. */
  arrived: 0,
  answered: 0,
  /** 503 and 429. */
  refused: 0,
  /** Rejections due to a full queue. */
  full: 0,
  /** 500, 502 and 504. */
  failed: 0,
  /** Requests lost in a crash. */
  lost: 0,
  started: 0,
  /** Started requests that had to wait. */
  delayed: 0,
  /** The total wait of started requests, in µs. */
  waited: noTime,
  /** Busy workers × time, up to `sinceUs`. */
  busy: noTime,
  /** Available workers × time. */
  able: noTime,
  /** Requests waiting × time. */
  waiting: noTime,
  /** Requests in progress × time. */
  inside: noTime,
  sinceUs: 0,
  /** Stale reads from a lagging replica. */
  outdated: 0,
  hits: 0,
  misses: 0,
});

/** A part's counters. The live meter is mutated in place, but the copies in marks are not. */
export type Meter = ReturnType<typeof makeMeter>;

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
