/** The state that `ledger.ts` maintains. */
import type { PartitionLog } from './partition-log.ts';
import { makeLog } from './partition-log.ts';

/** A record that a leader appended and that is not committed yet. */
export interface Uncommitted {
  readonly offset: number;
  readonly epoch: number;
  readonly id: string;
  settled: boolean;
}

/** A group's progress on a partition. Every offset below `floor` is accounted for. */
export interface Effects {
  floor: number;
  /** Processed at or above the floor. */
  beyond: Set<number>;
  /** Below the floor, but held by a member that has yet to process them. */
  owed: Set<number>;
  /**
   * Below the floor and reported as lost. Another leader may still have them, because brokers apply retention
   * independently. After a switch from exactly-once, a committed transaction may still make their effects visible.
   */
  missed: Set<number>;
}

export interface Ledger {
  breach: { readonly rule: string; readonly detail: string } | null;
  /** Committed records by partition: everything that was ever below a leader's high watermark. */
  history: PartitionLog[];
  uncommitted: Uncommitted[][];
  /** Epoch of the newest leader by partition. */
  epochs: number[];
  /** Unclean elections so far, by partition. */
  unclean: number[];
  /** First offset not yet visible to readers, by output partition. */
  shown: number[];
  /** The last 1,024 committed transactions. */
  decided: Set<string>;
  /** By group index, then partition. */
  effects: Effects[][];
  /** True until the delivery or commit mode changes, offsets are reset or an election is unclean. */
  pure: boolean;
  produced: number;
  processed: number;
  duplicates: number;
  losses: number;
  refusedDuplicates: number;
  fenced: number;
  rebalances: number;
  deadLetters: number;
  /** Ring buffer of recent produce-to-effect latencies, in µs. */
  latencies: number[];
  latencyAt: number;
  latestLoss: { readonly id: string; readonly reason: string; readonly timeUs: number } | null;
  latestDuplicate: { readonly id: string; readonly timeUs: number } | null;
}

const makeEffects = (): Effects => ({ floor: 0, beyond: new Set(), owed: new Set(), missed: new Set() });

export function makeLedger(partitions: number, outputs: number, groups: number): Ledger {
  const all = partitions + outputs;
  return {
    breach: null,
    history: Array.from({ length: all }, () => makeLog()),
    uncommitted: Array.from({ length: all }, () => []),
    epochs: Array.from({ length: all }, () => -1),
    unclean: Array.from({ length: all }, () => 0),
    shown: Array.from({ length: all }, () => 0),
    decided: new Set(),
    effects: Array.from({ length: groups }, () => Array.from({ length: partitions }, makeEffects)),
    pure: true,
    produced: 0,
    processed: 0,
    duplicates: 0,
    losses: 0,
    refusedDuplicates: 0,
    fenced: 0,
    rebalances: 0,
    deadLetters: 0,
    latencies: [],
    latencyAt: 0,
    latestLoss: null,
    latestDuplicate: null,
  };
}
