/** The inputs for drawing a system. */
import type { NodeConfig } from '../../models/system/config.ts';
import type { PartLoad } from '../../models/system/measures/rates.ts';
import type { SystemState } from '../../models/system/state.ts';
import type { Place } from './layout.contract.ts';

export interface Part {
  readonly at: number;
  readonly config: NodeConfig;
  readonly place: Place;
  readonly read: PartLoad;
  readonly node: SystemState['nodes'][number];
  /** Individually drawn requests that are currently at this part, by replica. */
  readonly held: readonly number[];
}
