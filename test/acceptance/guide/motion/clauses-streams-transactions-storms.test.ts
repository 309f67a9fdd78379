/** The marked clauses of the chapters on streams, transactions and retry storms. */
import type { Picture } from '../../../../src/scene/picture.ts';
import { describeClauses } from './clause-truth.ts';

const says =
  (words: RegExp) =>
  ({ labels }: Picture) =>
    labels.some(({ text, badge = '' }) => words.test(`${text} ${badge}`));

const sendsTwo =
  (words: string) =>
  ({ packets }: Picture) =>
    packets.filter(({ label }) => label === words).length === 2;

describeClauses(['queues', 'commit', 'yours'], {
  'stream-down': {
    'waits for its email service': { when: 'refused=0; success=100%' },
    'Email crashes': { event: 'fault.crash', shows: says(/Down/) },
  },
  'stream-broker-returns': {
    'restarts as a follower': { event: 'fault.recover b1', when: 'partitions.0.leader=b2' },
    truncates: { shows: says(/out of sync 2 behind/) },
    copies: { when: 'partitions.0.inSync=2', shows: ({ packets }) => packets.length === 1 },
    rejoin: { event: 'mq.isr', when: 'partitions.0.inSync=3' },
  },
  'votes-1': {
    'asks both databases': { shows: sendsTwo('Can you commit?') },
    'locks the data': { event: 'tpc.prepare p2' },
    'sends that vote': { event: 'tpc.vote p2', shows: sendsTwo('Yes') },
  },
  'votes-2': {
    'votes yes': { shows: sendsTwo('Yes') },
    'sends out the decision': { event: 'tpc.decide c1', shows: sendsTwo('Commit') },
    'applies it': { when: 'participantsCommitted=2' },
  },
  'votes-3': {
    'decides to commit': { event: 'tpc.decide c1', when: 'committed=1' },
    crashes: { event: 'fault.crash c1', when: 'awaitingDecision=2' },
    'in doubt': { event: 'tpc.in-doubt p2', when: 'inDoubt=2' },
  },
  'votes-recovery': {
    'votes yes and crashes': { event: 'fault.crash p2', when: 'awaitingDecision=2' },
    'only the bank commits': { when: 'participantsCommitted=1' },
    'After its restart': { event: 'fault.recover p2', when: 'inDoubt=1' },
    'commits too': { when: 'participantsCommitted=2' },
  },

  'storm-1': {
    '140 requests a second': { when: 'offered>130; offered<150; capacity=200' },
    'four times slower': { when: 'capacity=50' },
  },
  'storm-3': {
    'backup job runs again': { when: 'capacity=50' },
    'above the capacity': { when: 'offered>400; capacity=200' },
    'after the job has ended': { when: 'capacity=200; success=0%' },
  },
  'storm-jitter-step': {
    'A hundred customers': { when: 'asked=100; answered=0' },

    'arrive together': { shows: (picture) => says(/retries/)(picture) && says(/10 waiting/)(picture) },
  },
});
