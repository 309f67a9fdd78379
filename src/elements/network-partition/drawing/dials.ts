/** The clock of a node whose timestamps will settle a conflict. */
import { localClockUs } from '../../../models/network-partition/state.ts';
import type { PartitionNode } from '../../../models/network-partition/state.ts';
import { dial, timeOfDay, turnFor } from '../../../scene/kits/dial.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';

/** The dial that it carries, and what that reads. */
export function clockOf(moment: PartitionMoment, node: PartitionNode) {
  if (moment.state.config.resolve !== 'lww' || !shows(moment, 'stamps')) return undefined;
  const trueMs = moment.nowUs / 1000;
  const shownMs = localClockUs(node, moment.nowUs) / 1000;
  const body = dial(shownMs, trueMs, turnFor(Math.abs(shownMs - trueMs)));
  return { carries: { body, role: 'text', size: 0.9 }, time: timeOfDay(shownMs) } as const;
}
