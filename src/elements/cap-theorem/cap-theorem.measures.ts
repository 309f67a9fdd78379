/** The readouts and their units. The reference is generated from these comments. */
import { unitsOf } from '../../story/text/measures.ts';
import type { readouts } from './cap-theorem.words.ts';

export const measures = unitsOf<typeof readouts>()({
  /** The current trade-off: `cp`, `ap` or `ca`. */
  corner: 'word',
  /** Replicas that a read queries. */
  readQuorum: 'count',
  /** Replicas that must confirm a write. */
  writeQuorum: 'count',
  /** Whether a single copy of the data could have produced every response so far. */
  consistent: 'yes-no',
  /** Responses that violate linearizability. */
  violations: 'count',
  /** Fraction of requests to live nodes that were answered. */
  available: 'share',
  /** Requests to live nodes. */
  asked: 'count',
  /** Requests to live nodes that were answered. */
  answered: 'count',
  /** Whether the network is partitioned now. */
  partitionActive: 'yes-no',
  /** Median response time. */
  latencyP50: 'ms',
  /** 99th percentile response time. */
  latencyP99: 'ms',
  /** Reads that returned an overwritten value. */
  staleReads: 'count',
  /** Conflicts detected between concurrent versions. */
  conflicts: 'count',
  /** Confirmed writes that were lost. */
  lostWrites: 'count',
  /** Versions held for other nodes that have not acknowledged them yet. */
  hints: 'count',
  /** Requests to a node since the last partition began. */
  'sinceCut.<node>.asked': 'count',
  /** Requests that a node has answered since the last partition began. */
  'sinceCut.<node>.answered': 'count',
  /** Number of an operation that is part of a linearizability violation. */
  'witness.<n>.id': 'count',
  /** The operation's client. */
  'witness.<n>.client': 'name',
  /** The operation's key. */
  'witness.<n>.key': 'word',
  /** `read` or `write`. */
  'witness.<n>.kind': 'word',
  /** The value read or written. */
  'witness.<n>.value': 'word',
  /** When the operation started. */
  'witness.<n>.invoked': 'ms',
  /** When the operation finished. */
  'witness.<n>.answered': 'ms',
  /** Number of a request that a live node did not answer. */
  'unanswered.<n>.request': 'count',
  /** The request's client. */
  'unanswered.<n>.client': 'name',
  /** The node that the request was sent to. */
  'unanswered.<n>.node': 'name',
  /** `read` or `write`. */
  'unanswered.<n>.op': 'word',
  /** The request's key. */
  'unanswered.<n>.key': 'word',
  /** The value to write. */
  'unanswered.<n>.value': 'word',
  /** Why the request was not answered. */
  'unanswered.<n>.reason': 'word',
});
