/** How many replicas each replica reaches. */
import type { CapState } from '../../../models/cap-theorem/state.ts';
import { isCut } from '../../../models/kernel/network-state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';

/** Whether a round trip from one replica to another is possible. */
export const reaches = ({ network, replicas }: CapState, from: string, to: string): boolean =>
  [from, to].every((id) => replicas.get(id)?.up) &&
  (from === to || (!isCut(network, from, to) && !isCut(network, to, from)));

export const reachedBy = (state: CapState, id: string): readonly boolean[] =>
  [...state.replicas.keys()].map((other) => reaches(state, id, other));

export function drawReach(moment: CapMoment, layout: Layout, picture: PictureBuilder): void {
  if (!shows(moment, 'reach')) return;
  // The body hides the floor behind it, so the segments share the front of a ring, from left to right.
  const turnAt = (order: number): number => 0.78 - (0.56 * order) / moment.state.replicas.size;
  for (const { id } of [...moment.state.replicas.values()].filter(({ up }) => up))
    for (const [order, isReached] of reachedBy(moment.state, id).entries())
      picture.paint({
        form: 'ring',
        id: `${id}/quorum/part-${order}`,
        tone: isReached ? 'replica' : 'link',
        opacity: isReached ? 1 : 0.3,
        at: placeOf(layout, id),
        radius: 0.79 * layout.scale,
        width: 0.17 * layout.scale,
        from: turnAt(order + 1) + 0.01,
        to: turnAt(order) - 0.01,
      });
}

/** The caption of a replica that reaches fewer than `enough`. */
export function reachCount(moment: CapMoment, id: string, enough = moment.state.replicas.size): string {
  const copies = moment.state.replicas.size;
  const count = reachedBy(moment.state, id).filter(Boolean).length;
  return shows(moment, 'reach') && count < enough ? moment.text('cap-theorem.reaches', { count, copies }) : '';
}
