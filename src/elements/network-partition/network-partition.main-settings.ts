/** The settings of the network that a reader can change. `policy` and `resolve` are fixed for a run. */
import type { MainSetting } from '../../story/main-setting.ts';
import type { Id, PartitionMoment } from './network-partition.types.ts';

export const mainSettings = ({ state }: PartitionMoment): readonly MainSetting<Id>[] => [
  state.config.policy === 'fencing-token'
    ? { name: 'lease', label: 'network-partition.main.lease', values: [1000, 2000, 3000, 5000] }
    : { name: 'detectTimeout', label: 'network-partition.main.timeout', values: [250, 500, 1000, 2000, 4000] },
  { name: 'latency', label: 'network-partition.main.latency', values: [50, 100, 200, 400, 800] },
  { name: 'writeRate', label: 'network-partition.main.rate', values: [0, 0.5, 1, 2, 4] },
];
