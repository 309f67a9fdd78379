import type { TwoPhaseCommitState } from '../../../../src/models/two-phase-commit/state.ts';
import type { Plot, Stories } from '../watch.ts';

type Holds = Plot<TwoPhaseCommitState>['event'];

const seen =
  (type: string): Holds =>
  ({ last }) =>
    !!last!(type);
const working: Holds = ({ state }) => state.coordinators.get('c1')!.up;
const crashed = seen('fault.crash');
const everywhere =
  (decision: string): Holds =>
  ({ state }) =>
    [...state.participants.keys()].every((id) => state.transactions.get('t1')?.applied.get(id) === decision);

export const stories: Stories<TwoPhaseCommitState> = {
  bare: {
    working,
    event: crashed,
    consequence: (moment) => {
      if (moment.state.coordinators.size > 1) return seen('tpc.leader')(moment);
      // Only a participant that voted yes can be in doubt.
      return (moment.state.transactions.get('t1')?.yes.length ? seen('tpc.in-doubt') : everywhere('abort'))(moment);
    },
  },
  ordinary: {
    participants: ['2', '4', '5', '8'],
    protocol: ['presumed-nothing'],
    'coordinator-replicas': ['3'],
    'transaction-rate': ['0', '10'],
    'abort-share': ['20%'],
    timeout: ['300ms', '5s'],
    latency: ['5ms', '100ms'],
    jitter: ['5ms'],
    names: ['Shop,Payments,Stock'],
    seed: ['7'],
  },
  figures: {
    'atomic-commit': { working, event: seen('tpc.vote'), consequence: everywhere('commit') },
    'one-votes-no': { working, event: seen('tpc.vote'), consequence: everywhere('abort') },
    'coordinator-crash': { working, event: crashed, consequence: seen('tpc.in-doubt') },
    'replicated-coordinator': { working, event: crashed, consequence: everywhere('commit') },
  },
};
