/** The readouts and their units. The reference is generated from these comments. */
import { unitsOf } from '../../story/text/measures.ts';
import type { readouts } from './raft-cluster.words.ts';

export const measures = unitsOf<typeof readouts>()({
  /** The leader’s term or, without a leader, the highest. */
  term: 'count',
  /** The leader with the highest term. */
  leader: 'name',
  /** The leader’s commit index or, without a leader, the highest. A server forgets its own in a crash. */
  commitIndex: 'count',
  /** Voters that have the leader’s newest entry. */
  newestAcks: 'count',
  /** Size of a majority. */
  quorum: 'count',
  /** Terms in which a server stood for election. A term counts again if a server reaches it over 32 elections late. */
  elections: 'count',
  /** Elections that nobody won, and in which one of several candidates timed out. */
  splitVotes: 'count',
  /** Median time from a write’s request to its confirmation, over the last 256. */
  commitLatencyP50: 'ms',
  /** 99th percentile of the same times. */
  commitLatencyP99: 'ms',
  /** Writes that were confirmed to clients. */
  writesAcknowledged: 'count',
  /** Writes that were rejected, or that a later leader overwrote. */
  writesFailed: 'count',
  /** Orders whose client heard that the `stock` is sold out. They also count in `writesFailed`. */
  soldOut: 'count',
  /** Writes whose client timed out. */
  writesUnknown: 'count',
  /** Reads that returned an overwritten value. */
  readsStale: 'count',
  /** Messages between servers for each committed entry. */
  messagesPerEntry: 'ratio',
});
