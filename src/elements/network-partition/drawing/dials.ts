/** The clocks of two nodes whose timestamps will settle a conflict. */
import { localClockUs } from '../../../models/network-partition/state.ts';
import { dial, timeOfDay, turnFor } from '../../../scene/kits/dial.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows, showsNode } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';

export const showsDials = (moment: PartitionMoment): boolean =>
  moment.state.config.resolve === 'lww' && moment.state.nodes.size === 2 && shows(moment, 'stamps');

export function drawDials(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  if (!showsDials(moment)) return;
  const trueMs = moment.nowUs / 1000;
  for (const node of moment.state.nodes.values()) {
    const shownMs = localClockUs(node, moment.nowUs) / 1000;
    const { x, z } = placeOf(layout, node.id);
    const id = `${node.id}/dial`;
    const at = { x: x + 1.45 * Math.sign(x), y: 0.45, z };
    const body = dial(shownMs, trueMs, turnFor(Math.abs(shownMs - trueMs)));
    picture.prop({ id, node: node.id, body, ...at, size: 1.15, role: 'text', shadow: false });
    const look = { role: 'text', priority: 'fact', side: 'centre', ground: 'plain', sure: true } as const;
    if (showsNode(moment, node.id))
      picture.label({ id: `${id}/time`, at: { ...at, y: 2.05 }, text: timeOfDay(shownMs), ...look });
  }
}
