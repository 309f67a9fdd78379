/** What a picture's wording supplies to the parts that draw nodes and cards. */
import type { PartitionNode } from '../../../models/network-partition/state.ts';
import type { NodeMark } from '../../../scene/picture.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import type { Layout } from './layout.ts';
import type { Strip } from './tiles.ts';

export interface Shown {
  readonly node: PartitionNode;
  readonly mark: NodeMark;
  /** Its cards, if any key has been written. */
  readonly strip: Strip | null;
}

export interface Wording {
  /** A key's name as cards have it. Undefined leaves only the value. */
  readonly onCards: (key: string, moment: PartitionMoment) => string | undefined;
  readonly beside: (moment: PartitionMoment, shown: Shown, layout: Layout) => Partial<NodeMark>;
}
