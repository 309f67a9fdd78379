import type { ProtocolState } from '../../../../src/models/protocol/state.ts';
import type { Plot, Stories } from '../watch.ts';

type Holds = Plot<ProtocolState>['event'];

const is =
  (readout: string, value = 1): Holds =>
  ({ state }) =>
    state.readouts[readout] === value;
const working = is('notes');
const lost: Holds = ({ state }) => state.network.lost.length > 0;
const crashed: Holds = ({ last }) => !!last!('fault.crash');

export const stories: Stories<ProtocolState> = {
  bare: { working, event: lost, consequence: is('unpaid', 0) },
  ordinary: { retries: ['0', '2'], key: ['none', 'try'], names: ['App,Payments'], seed: ['7'] },
  figures: {
    'idempotency-key': { working, event: lost, consequence: is('repeats') },
    'double-charge': { working, event: lost, consequence: is('charges', 2) },
    'two-generals': { working, event: lost, consequence: is('unknown') },
    'dual-write': { working, event: crashed, consequence: is('withoutMug') },
    outbox: { working, event: crashed, consequence: is('paid') },
    saga: { working, event: is('unpaid', 0), consequence: is('undone') },
  },
};
