/** The marked clauses of the chapters on CAP, consensus, replication and partitions. */
import type { Picture } from '../../../../src/scene/picture.ts';
import { describeClauses } from './clause-truth.ts';

const carries =
  (wording: RegExp) =>
  ({ packets }: Picture) =>
    packets.some(({ label = '' }) => wording.test(label));

describeClauses(['cap', 'consensus', 'replication', 'partitions'], {
  'cap-crash': {
    'asks your database': { event: 'cap.request n1' },
    'it answers': { shows: carries(/1 left/) },
    crashes: { event: 'fault.crash n1' },
    'gets an error': { shows: carries(/Error/) },
  },
  'cap-store-5': {
    'lose contact': { event: 'cap.partition' },
    'is lost': { when: 'hints=1', shows: carries(/0 left \(lost\)/) },
    'checks the stock': { event: 'cap.request n1' },
  },
  'raft-sold-twice': {
    'each read the stock': { event: 'protocol.begin n2', when: 'sawOne=0' },
    'Both see one mug': { event: 'protocol.end n2', when: 'sawOne=2' },
  },
  'raft-2': {
    'waits for': { when: 'leader=none; elections=0' },
    'requests votes': { event: 'raft.candidate n1' },
    'becomes the leader': { event: 'raft.leader n1' },
  },
  'raft-3': {
    'adds Paris’s order': { event: 'raft.append n1' },
    committed: { event: 'raft.commit n1', when: 'commitIndex=2' },
    'comes second': { when: 'commitIndex=2; writesAcknowledged=1', shows: carries(/Tokyo/) },
  },
  'raft-4': {
    'The leader crashes': { event: 'fault.crash n1' },
    'expires first': { event: 'raft.timeout n2' },
    'wins the election': { event: 'raft.leader n2' },
  },
  'raft-complete-log': {
    'The leader crashes': { event: 'fault.crash n1', when: 'leader=none' },
    'rejects the request': {
      event: 'raft.vote n2',
      shows: (_, { timeline }) => timeline.last('raft.vote')!.data['reason'] === 'log-behind',
    },
  },
  'raft-5': {
    'cuts off the leader': { event: 'fault.cut', when: 'leader=n2; term=2' },
    'adds an order': { event: 'raft.append n2', when: 'newestAcks=1' },
    'times out': { event: 'raft.candidate n1' },
    'wins the election': { event: 'raft.leader n1', when: 'term=3' },
  },
  'copies-4': {
    'writes three orders': { event: 'replication.write p1' },
    'confirms it': { event: 'replication.confirm p1' },
    'its disk fails': { event: 'fault.wipe p1', when: 'lostInAll=3' },
  },
  'copies-5': {
    'confirms a third order': { event: 'replication.confirm p1', when: 'writesConfirmed=3' },
    'cut off': { event: 'fault.cut' },
    crashes: { event: 'fault.crash p1' },
    promote: { event: 'replication.failover r1' },
  },
  'copies-rejoin': {
    restarts: { event: 'fault.recover p1' },
    discards: { event: 'replication.rewind p1' },
    receives: { event: 'replication.ship r1' },
  },
  'split-3': {
    'to €12': { when: 'primaries=Europe', shows: carries(/€12/) },
    'promotes itself': { event: 'partition.promote n2', when: 'primaries=Europe,Asia; sides.0.accepted=2' },
    'to €8': { when: 'sides.1.accepted=0', shows: carries(/€8/) },
  },
  'split-clocks-disagree': {
    heals: { event: 'partition.heal' },
    'is kept': { event: 'partition.merge n2', when: 'lostUpdates=1' },
  },
});
