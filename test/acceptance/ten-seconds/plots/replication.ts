import type { StrategyState } from '../../../../src/models/replication/strategies.ts';
import type { Plot, Stories } from '../watch.ts';

type Holds = Plot<StrategyState>['event'];

const saw =
  (type: string, field = '', value?: unknown): Holds =>
  ({ last }) =>
    Boolean(last!(type, ({ data }) => data[field] === value));
const crashed = saw('fault.crash');
const plot = (event: Holds, consequence: Holds): Plot<StrategyState> => ({
  working: (moment) => !crashed(moment),
  event,
  consequence,
});

const isLastConfirmed: Holds = (moment) =>
  saw('replication.confirm', 'lsn', moment.last!('replication.write')!.data['lsn'])(moment);
const confirmedSinceCut: Holds = ({ last }) => last!('replication.confirm')!.seq > last!('fault.cut')!.seq;
const losesWrites: Holds = ({ last }) => Number(last!('replication.failover')?.data['lost']) > 0;

const byMode = {
  async: plot(saw('fault.cut'), losesWrites),
  sync: plot(saw('fault.cut'), (moment) => crashed(moment) && !isLastConfirmed(moment)),
  'semi-sync': plot(saw('fault.cut'), (moment) => crashed(moment) && confirmedSinceCut(moment)),
  'multi-leader': plot(
    ({ last }) => Boolean(last!('replication.taken', ({ node }) => node !== 'l1')),
    saw('replication.conflict'),
  ),
  leaderless: plot(crashed, ({ last }) => last!('replication.taken')!.seq > last!('fault.crash')!.seq),
};

const reading = plot(saw('replication.write', 'value', 'v3'), ({ state }) => state.lastRead !== undefined);
const plotOf = ({ settings, state }: Parameters<Holds>[0]) =>
  settings['scenario'] === 'intro-reads' ? reading : byMode[state.config.mode];

export const stories: Stories<StrategyState> = {
  bare: plot(
    (moment) => plotOf(moment).event(moment),
    (moment) => plotOf(moment).consequence(moment),
  ),
  ordinary: {
    mode: Object.keys(byMode),
    replicas: ['2', '3', '5'],
    names: ['Paris,Perth,Porto,Prague'],
    seed: ['1', '42'],
    latency: ['20ms', '300ms', '40ms 60ms 400ms'],
    'write-rate': ['0', '4'],
    failover: ['auto'],
    fencing: [''],
    'ack-at': ['applied'],
    'read-from': ['replica'],
    resolve: ['siblings'],
  },
  figures: {
    'replication-lag': plot(saw('replication.confirm', 'lsn', 2), saw('replication.stale-read')),
    'stale-profile': plot(saw('replication.confirm', 'value', 'Sam'), saw('replication.stale-read', 'value', 'Alex')),
    'lost-write': plot(crashed, losesWrites),
    'synchronous-replication': plot(saw('replication.ship'), saw('replication.confirm', 'acks', 1)),
    'blocked-write': plot(crashed, saw('replication.blocked')),
    'semi-synchronous': plot(crashed, saw('replication.confirm', 'lsn', 2)),
  },
};
