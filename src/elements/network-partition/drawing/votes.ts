/** Counts the votes that each side of a partition can gather, where a primary needs a majority. */
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { sidesNow } from './layout.ts';
import type { Layout } from './layout.ts';
import type { PartitionMoment } from '../network-partition.types.ts';

const PITCH = 0.74;

export function drawVotes(moment: PartitionMoment, { yards, isFacing }: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const total = state.nodes.size;
  // A bridge votes for either side, so the sides do not tell who can win.
  if (!state.wall || state.wall.bridge !== null || !shows(moment, 'majority')) return;
  sidesNow(state).forEach((ids, side) => {
    const count = ids.filter((id) => state.nodes.get(id)!.up && !state.nodes.get(id)!.frozen).length;
    const { x: yard, z } = yards[side]!;
    // On a phone, the cards of the front row leave no room beside the crack.
    const x = isFacing && moment.tall ? 3.2 * yard : yard;
    // Only three nodes leave room for ticks.
    const hasTicks = total === 3;
    for (let at = 0; hasTicks && at < total; at++) {
      const look = at < count ? ({ body: 'tick', role: 'ok' } as const) : ({ body: 'missing', role: 'muted' } as const);
      picture.prop({ id: `votes-${side}/${at}`, ...look, x: x + (at - 1) * PITCH, y: 0, z: z - 0.45, size: 1.1 });
    }
    picture.label({
      id: `votes-${side}/count`,
      at: { x, y: 0, z: z + 0.35 },
      text: text('network-partition.votes', { count, total }),
      role: 'text',
      priority: 'fact',
      side: 'centre',
      ground: 'plain',
      sure: true,
      ...(!hasTicks && { strong: true }),
    });
  });
}
