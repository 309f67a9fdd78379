/** Run statistics. Only totals and recent 100 ms slots are kept, so memory is bounded. */

/** Telemetry received in one 100 ms slot. Immutable. */
export interface Slot {
  readonly slot: number;
  readonly logs: number;
  readonly spans: number;
  readonly logBytes: number;
  readonly metricBytes: number;
  readonly traceBytes: number;
}

export const slotUs = 100_000;
/** Number of slots in the one-second rate window. */
export const rateSlots = 10;

export function makeStats() {
  return {
    /**
     * Incoming requests and their outcomes: answered (some with an error), or refused because the entry service was down.
     */
    requests: 0,
    answered: 0,
    errors: 0,
    refused: 0,
    /** Traces started. Stripped contexts can make this exceed the number of requests. */
    traces: 0,
    /** The collector's decisions, of which a trace can have several. Readouts use `counted-traces.ts` instead. */
    kept: 0,
    headOut: 0,
    tailOut: 0,
    /** Spans and log lines lost to full buffers, crashes or exhausted retries. */
    dropped: 0,
    /** Batches that the collector rejected because its queue was full. */
    refusedBatches: 0,
    contextsLost: 0,
    /** The last 20 slots, oldest first. */
    slots: [] as Slot[],
  };
}

export type Stats = ReturnType<typeof makeStats>;

/** Copies the statistics, sharing the immutable slots. */
export const copyStats = (stats: Stats): Stats => ({ ...stats, slots: stats.slots.slice() });

export function countReceived(stats: Stats, nowUs: number, more: Omit<Slot, 'slot'>): void {
  const slot = Math.floor(nowUs / slotUs);
  const last = stats.slots.at(-1);
  if (last?.slot === slot) {
    const { logs, spans, logBytes, metricBytes, traceBytes } = last;
    stats.slots[stats.slots.length - 1] = {
      slot,
      logs: logs + more.logs,
      spans: spans + more.spans,
      logBytes: logBytes + more.logBytes,
      metricBytes: metricBytes + more.metricBytes,
      traceBytes: traceBytes + more.traceBytes,
    };
    return;
  }
  stats.slots.push({ slot, ...more });
  if (stats.slots.length > 2 * rateSlots) stats.slots.shift();
}

/** The per-second rate over the last second, or null during the first 100 ms. */
export function rateOf({ slots }: Stats, nowUs: number, of: keyof Omit<Slot, 'slot'>): number | null {
  const now = Math.floor(nowUs / slotUs);
  const span = Math.min(rateSlots, now);
  if (span === 0) return null;
  let sum = 0;
  for (const slot of slots) if (slot.slot < now && slot.slot >= now - span) sum += slot[of];
  return (sum * rateSlots) / span;
}
