/** The callout on a partition that has a working primary on more than one side. */
import { canAccept } from '../../../models/network-partition/readouts.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import type { Layout } from './layout.ts';

export function nameSplitBrain(moment: PartitionMoment, picture: PictureBuilder, layout: Layout): void {
  const { state, text } = moment;
  const [crack] = layout.cracks;
  if (!layout.namesSplitBrain || !crack || state.wall?.kind !== 'full' || !shows(moment, 'crowns')) return;

  const count = [...state.nodes.values()].filter((node) => canAccept(state, node)).length;
  if (count < 2) return;
  const words = text('network-partition.two-primaries', { count });
  picture.label({ id: 'split-brain', at: { ...crack[0]!, y: 0 }, text: words, role: 'fail', ...causeLook });
}
