/** The state that `ledger.ts` maintains. */
import { makeLog } from './partition-log.ts';

/** A record that a leader appended and that is not committed yet. */
export interface Uncommitted {
  readonly offset: number;
  readonly epoch: number;
  readonly id: string;
  settled: boolean;
}

/** Why a queue took a message back from a consumer that had not acknowledged it. */
export type RequeueReason = 'ack-lost' | 'timeout' | 'disconnected';

export type DuplicateReason = RequeueReason | 'resent' | 'uncommitted' | 'reread';

/** The loss to report if no member processes a record after all. */
export interface Debt {
  readonly id: string;
  readonly reason: string;
}

/** A group's progress on a partition. Every offset below `floor` is accounted for. */
export interface Effects {
  floor: number;
  /** Processed at or above the floor. */
  beyond: Set<number>;
  /** Below the floor, but still to be processed. Null if a transaction has committed the record. */
  owed: Map<number, Debt | null>;
  /**
   * Below the floor and reported as lost. Another leader may still have them, because brokers apply retention
   * independently. After a switch from exactly-once, a committed transaction may still make their effects visible.
   */
  missed: Set<number>;
  /** Offsets below this may be read again because of an offset reset, even if they were committed. */
  resetBelow: number;
}

const makeEffects = (): Effects => ({ floor: 0, beyond: new Set(), owed: new Map(), missed: new Set(), resetBelow: 0 });

export function makeLedger(partitions: number, outputs: number, groups: number) {
  const all = partitions + outputs;
  return {
    breach: null as { readonly rule: string; readonly detail: string } | null,
    /** Committed records by partition: everything that was ever below a leader's high watermark. */
    history: Array.from({ length: all }, () => makeLog()),
    uncommitted: Array.from({ length: all }, (): Uncommitted[] => []),
    /** Epoch of the newest leader by partition. */
    epochs: Array.from({ length: all }, () => -1),
    /** Unclean elections so far, by partition. */
    unclean: Array.from({ length: all }, () => 0),
    /** First offset not yet visible to readers, by output partition. */
    shown: Array.from({ length: all }, () => 0),
    /** The last 1,024 committed transactions. */
    decided: new Set<string>(),
    /** By group index, then partition. */
    effects: Array.from({ length: groups }, () => Array.from({ length: partitions }, makeEffects)),
    /** Ids of the records that were sent, and that no broker has committed or queued yet. */
    unstored: new Set<string>(),
    /** Ids of the last 1,024 records that were reported as lost before that. Another copy may still be stored. */
    missing: new Set<string>(),
    /** True until the delivery or commit mode changes, offsets are reset or an election is unclean. */
    pure: true,
    produced: 0,
    processed: 0,
    duplicates: 0,
    losses: 0,
    refusedDuplicates: 0,
    fenced: 0,
    rebalances: 0,
    deadLetters: 0,
    /** Ring buffer of recent produce-to-effect latencies, in µs. */
    latencies: [] as number[],
    latencyAt: 0,
    latestLoss: null as { readonly id: string; readonly reason: string; readonly timeUs: number } | null,
    latestDuplicate: null as { readonly id: string; readonly reason: DuplicateReason; readonly timeUs: number } | null,
  };
}

export type Ledger = ReturnType<typeof makeLedger>;
