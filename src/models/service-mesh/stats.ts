/** Run statistics. Only totals and fixed-size windows are kept, so memory is bounded. */

/** Counts for one simulated second. Only the latest one changes. */
export interface Second {
  readonly second: number;
  ok: number;
  failed: number;
  calls: number;
  attempts: number;
}

export interface Recent {
  /** The last 60 s, oldest first. */
  seconds: Second[];
}

const windowSize = 512;
const keptSeconds = 60;

export function makeStats() {
  return {
    issued: 0,
    ok: 0,
    /** Answered with a status of 500 or above. */
    failed: 0,
    attempts: 0,
    retries: 0,
    retriesDenied: 0,
    overflows: 0,
    aborted: 0,
    handshakes: 0,
    handshakesFailed: 0,
    /** Ring buffer of the last 512 successful latencies, in µs. */
    latencies: [] as number[],
    nextLatency: 0,
    seconds: [] as Second[],
    /** Calls routed by weight since the weights last changed, by version. */
    routed: new Map<string, number>(),
  };
}

export type Stats = ReturnType<typeof makeStats>;

/** Copies the latest second, which still changes. The others are shared. */
export const copyRecent = ({ seconds }: Recent): Recent => ({
  seconds: seconds.map((each) => (each === seconds.at(-1) ? { ...each } : each)),
});

export const copyStats = (stats: Stats): Stats => ({
  ...stats,
  ...copyRecent(stats),
  latencies: stats.latencies.slice(),
  routed: new Map(stats.routed),
});

export function count(stats: Recent, field: 'ok' | 'failed' | 'calls' | 'attempts', nowUs: number): void {
  const second = Math.floor(nowUs / 1_000_000);
  const last = stats.seconds.at(-1);
  if (last?.second === second) last[field] += 1;
  else stats.seconds.push({ second, ok: 0, failed: 0, calls: 0, attempts: 0, [field]: 1 });
  while (stats.seconds[0]!.second <= second - keptSeconds) stats.seconds.shift();
}

export function countLatency(stats: Stats, latencyUs: number): void {
  stats.latencies[stats.nextLatency] = latencyUs;
  stats.nextLatency = (stats.nextLatency + 1) % windowSize;
}

/** Sums the last `window` seconds, including the current partial one. */
export function recentTotals({ seconds }: Recent, nowUs: number, window = keptSeconds): Omit<Second, 'second'> {
  const from = Math.floor(nowUs / 1_000_000) - window;
  const sum = { ok: 0, failed: 0, calls: 0, attempts: 0 };
  for (const each of seconds) {
    if (each.second <= from) continue;
    sum.ok += each.ok;
    sum.failed += each.failed;
    sum.calls += each.calls;
    sum.attempts += each.attempts;
  }
  return sum;
}

/** Recent successful latencies, in µs. Empty after 5 s without a success, because they would be stale. */
export const recentLatencies = (stats: Stats, nowUs: number): readonly number[] =>
  recentTotals(stats, nowUs, 5).ok > 0 ? stats.latencies : [];

/** Counts a call on its first attempt, so that there are never fewer attempts than calls. */
export function countAttempt(recent: Recent, { attempt }: { readonly attempt: number }, nowUs: number): void {
  count(recent, 'attempts', nowUs);
  if (attempt === 1) count(recent, 'calls', nowUs);
}
