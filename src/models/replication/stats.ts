/** Run statistics. Only totals and a fixed-size window are kept, so memory is bounded. */

export function makeStats() {
  return {
    /** Ring buffer of the last 256 latencies from write to confirmation, in µs. */
    latenciesUs: [] as number[],
    nextLatency: 0,
    writesConfirmed: 0,
    /** Writes rejected because the server was not a running primary, or too many were waiting. */
    writesRefused: 0,
    /** Accepted writes whose primary went down before responding. */
    writesUnknown: 0,
    reads: 0,
    staleReads: 0,
    failovers: 0,
    /** Confirmed writes lost in the last failover, or null if there has been none. */
    lastLost: null as number | null,
    /** Total confirmed writes lost, including those of deposed primaries once they are rewound. */
    lost: 0,
    rewound: 0,
    degradations: 0,
  };
}

export type Stats = ReturnType<typeof makeStats>;

export const copyStats = (stats: Stats): Stats => ({ ...stats, latenciesUs: stats.latenciesUs.slice() });

/** Nearest-rank quantile of recent write latencies in µs, or null if there are none. */
export function latencyQuantile({ latenciesUs }: Stats, quantile: number): number | null {
  const sorted = latenciesUs.slice().sort((a, b) => a - b);
  return sorted[Math.max(0, Math.min(sorted.length, Math.ceil(quantile * sorted.length - 1e-9)) - 1)] ?? null;
}
