/** One of two nodes wonders about the other, because nobody else can tell it. */
import type { PartitionNode } from '../../../models/network-partition/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { roleOf } from './nodes.ts';

/** Whether a replica has missed its primary's last heartbeat. It cannot tell why. Four are sent in each timeout. */
export function isUnsure(moment: PartitionMoment, node: PartitionNode): boolean {
  const { config, network, nodes } = moment.state;
  const { primary, heardPrimaryUs } = node.volatile;
  if (nodes.size > 2 || !shows(moment, 'heartbeats') || primary === null || roleOf(node) !== 'replica') return false;
  const isLost = network.lost.some(
    ({ message, sentUs }) => message.kind === 'heartbeat' && message.from === primary && sentUs > heardPrimaryUs,
  );
  return isLost || moment.nowUs - heardPrimaryUs > config.detectTimeoutUs / 2;
}

export function drawDoubts(moment: PartitionMoment, layout: Layout, picture: PictureBuilder): void {
  for (const node of moment.state.nodes.values())
    if (isUnsure(moment, node))
      picture.label({
        id: `${node.id}/unsure`,
        at: { ...placeOf(layout, node.id), y: 1.75 * layout.scale },
        text: moment.text('network-partition.unsure', { name: moment.name(node.volatile.primary!) }),
        role: 'text',
        priority: 'fact',
        side: 'above',
        ground: 'plain',
        strong: true,
      });
}
