/** The readouts and their units. The reference is generated from these comments. */
import { unitsOf } from '../../story/text/measures.ts';
import type { readouts } from './raft-cluster.words.ts';

export const measures = unitsOf<typeof readouts>()({
  /** Current term. */
  term: 'count',
  /** Current leader. */
  leader: 'name',
  /** Index of the latest committed entry. */
  commitIndex: 'count',
  /** Servers that have the leader’s newest entry. */
  newestAcks: 'count',
  /** Size of a majority. */
  quorum: 'count',
  /** Elections so far. */
  elections: 'count',
  /** Elections without a winner. */
  splitVotes: 'count',
  /** Median time to commit a write. */
  commitLatencyP50: 'ms',
  /** 99th percentile time to commit a write. */
  commitLatencyP99: 'ms',
  /** Writes that were confirmed to clients. */
  writesAcknowledged: 'count',
  /** Writes that were rejected. */
  writesFailed: 'count',
  /** Writes whose client never got an answer. */
  writesUnknown: 'count',
  /** Reads that returned an overwritten value. */
  readsStale: 'count',
  /** Messages between servers for each committed entry. */
  messagesPerEntry: 'ratio',
});
