import type { Exception } from '../../exceptions.ts';

/** The stories that still break a rule of composition, by element. */
export const knownFaults: Record<string, readonly Exception[]> = {
  'cap-theorem': [
    'cap-theorem.single-point-of-failure at 390 px: name astray: n1',
    'guide.cap-store-5 at 720 px: moves: n1',
    'guide.cap-store-5 at 720 px: moves: n2',
    'guide.cap-store-5 at 720 px: moves: c1',
    'guide.cap-store-5 at 720 px: moves: c3',
    'guide.cap-store-5 at 390 px: name astray: n1',
    'guide.cap-store-5 at 390 px: name astray: n2',
    'guide.whole-1 at 390 px: name astray: n1',
    'guide.whole-1 at 390 px: name astray: n2',
    'guide.whole-1 at 390 px: name astray: n3',
    'guide.whole-1 at 390 px: name jumps: n2',
  ],
  gossip: [
    'ds-gossip at 390 px: uneven: n4 and n7',
    'ds-gossip at 390 px: name jumps: n7',
    'gossip.rumor-spreading at 390 px: uneven: n4 and n7',
    'gossip.rumor-spreading at 390 px: name jumps: n7',
  ],
  'message-queue': ['guide.whole-9 at 390 px: name astray: g1-1', 'guide.whole-9 at 390 px: name astray: g3-1'],
  'network-partition': ['guide.whole-4 at 390 px: name astray: n4'],
  observability: [
    'guide.signals-5 at 390 px: name astray: s2',
    'guide.whole-5 at 390 px: name astray: s5',
    'guide.whole-5 at 390 px: name astray: o1',
  ],
  'raft-cluster': [
    'ds-raft-cluster at 390 px: name astray: n2',
    'guide.consensus-your-turn at 390 px: name astray: n4',
  ],
  replication: [
    'guide.whole-3 at 720 px: moves: p1',
    'guide.whole-3 at 720 px: moves: r1',
    'guide.whole-3 at 390 px: moves: r1',
    'guide.whole-3 at 390 px: moves: p1',
  ],
  'service-mesh': ['guide.whole-6 at 720 px: name astray: h3'],
  system: [
    'ds-system at 720 px: name astray: redis',
    'system.cold-cache at 390 px: name jumps: api',
    'system.cold-cache at 390 px: name jumps: readers',
  ],
  'two-phase-commit': ['guide.votes-3 at 720 px: name astray: c1'],
};
