/** Run statistics. Only totals and fixed-size windows are kept, so memory is bounded. */

/** An answered request. */
export interface Answered {
  readonly latencyUs: number;
  readonly backend: string;
  readonly atUs: number;
}

/** Client requests and picks within one simulated second. Only the latest one changes. */
export interface Second {
  readonly second: number;
  requests: number;
  readonly picks: Map<string, number>;
}

export interface Stats {
  issued: number;
  /** Responses with any status. */
  responses: number;
  /** Responses with a status of 500 or above. */
  errors: number;
  /** Requests that hit a full queue, were reset or timed out. */
  dropped: number;
  /** Requests rejected because no backend was available. */
  noBackend: number;
  /** Ring buffer of the last 512 successful responses. */
  answered: Answered[];
  nextAnswered: number;
  /** The last 60 s, oldest first. */
  seconds: Second[];
}

const windowSize = 512;
/** Window for computing shares, in seconds. */
export const shareWindow = 60;

export function makeStats(): Stats {
  return { issued: 0, responses: 0, errors: 0, dropped: 0, noBackend: 0, answered: [], nextAnswered: 0, seconds: [] };
}

/** Copies the arrays and the latest second, which still changes. The other records are shared. */
export const copyStats = (stats: Stats): Stats => ({
  ...stats,
  answered: stats.answered.slice(),
  seconds: stats.seconds.map((each) =>
    each === stats.seconds.at(-1) ? { ...each, picks: new Map(each.picks) } : each,
  ),
});

export function countAnswer(stats: Stats, answered: Answered): void {
  stats.answered[stats.nextAnswered] = answered;
  stats.nextAnswered = (stats.nextAnswered + 1) % windowSize;
}

function currentSecond({ seconds }: Stats, nowUs: number): Second {
  const second = Math.floor(nowUs / 1_000_000);
  if (seconds.at(-1)?.second !== second) {
    seconds.push({ second, requests: 0, picks: new Map() });
    while (seconds[0]!.second <= second - shareWindow) seconds.shift();
  }
  return seconds.at(-1)!;
}

export function countRequest(stats: Stats, nowUs: number): void {
  stats.issued += 1;
  currentSecond(stats, nowUs).requests += 1;
}

export function countPick(stats: Stats, backend: string, nowUs: number): void {
  const { picks } = currentSecond(stats, nowUs);
  picks.set(backend, (picks.get(backend) ?? 0) + 1);
}

/** Picks by backend over the last 60 s. */
export function recentPicks(stats: Stats, nowUs: number): ReadonlyMap<string, number> {
  const from = Math.floor(nowUs / 1_000_000) - shareWindow;
  const sum = new Map<string, number>();
  for (const { second, picks } of stats.seconds) {
    if (second > from) for (const [backend, count] of picks) sum.set(backend, (sum.get(backend) ?? 0) + count);
  }
  return sum;
}

/** Recent successful latencies, in µs. Empty after 5 s without a success, because they would be stale. */
export function recentLatencies({ answered }: Stats, nowUs: number, sinceUs?: number): readonly number[] {
  const isFresh = ({ atUs }: Answered): boolean => nowUs - atUs <= 5_000_000;
  const counted =
    sinceUs === undefined
      ? answered
      : answered.filter((each) => isFresh(each) && each.atUs - each.latencyUs >= sinceUs);
  return counted.some(isFresh) ? counted.map(({ latencyUs }) => latencyUs) : [];
}

/** A backend's share of recent picks, or null if there were none. */
export function shareOf(stats: Stats, backend: string, nowUs: number): number | null {
  const picks = recentPicks(stats, nowUs);
  const picked = [...picks.values()].reduce((sum, count) => sum + count, 0);
  return picked === 0 ? null : (picks.get(backend) ?? 0) / picked;
}
