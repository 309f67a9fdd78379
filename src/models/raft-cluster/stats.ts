/** Statistics of a run. Only totals and fixed-size windows, so memory is bounded. */

interface Ballot {
  candidates: number;
  won: boolean;
  split: boolean;
}

const KEPT_TERMS = 32;

export function makeStats() {
  return {
    /** Terms with at least one candidate. */
    elections: 0,
    /** Terms in which one of several candidates timed out before any had won. Only the hashes of saved runs need it. */
    splitVotes: 0,
    /** Recent terms, oldest first. */
    ballots: new Map<number, Ballot>(),
    /** A ring buffer of the last 256 write latencies in µs, from request to acknowledgement. */
    latenciesUs: [] as number[],
    nextLatency: 0,
    writesAcknowledged: 0,
    writesFailed: 0,
    writesUnknown: 0,
    /** Successful reads, and how many of them were stale. */
    reads: 0,
    readsStale: 0,
    /** Messages between servers. */
    messages: 0,
    /** Advances of the leaders' commit indexes, which repeat after a restart. Only the hashes of saved runs need it. */
    committed: 0,
  };
}

export type Stats = ReturnType<typeof makeStats>;

export function copyStats(stats: Stats): Stats {
  return {
    ...stats,
    ballots: new Map([...stats.ballots].map(([term, ballot]) => [term, { ...ballot }])),
    latenciesUs: stats.latenciesUs.slice(),
  };
}

export function countCandidate(stats: Stats, term: number): void {
  const ballot = stats.ballots.get(term);
  if (ballot !== undefined) {
    ballot.candidates += 1;
    return;
  }
  stats.elections += 1;
  stats.ballots.set(term, { candidates: 1, won: false, split: false });
  if (stats.ballots.size > KEPT_TERMS) stats.ballots.delete(stats.ballots.keys().next().value!);
}

/** Returns true if the term had been counted as split. */
export function countLeader(stats: Stats, term: number): boolean {
  const ballot = stats.ballots.get(term);
  if (ballot !== undefined) ballot.won = true;
  return ballot?.split === true;
}

/** Records that a candidate timed out without winning its term. Returns true if that makes it a split vote. */
export function countFailedBallot(stats: Stats, term: number): boolean {
  const ballot = stats.ballots.get(term);
  if (ballot === undefined || ballot.won || ballot.split || ballot.candidates < 2) return false;
  ballot.split = true;
  stats.splitVotes += 1;
  return true;
}
